package io.election.transport.rest.server;

import io.election.api.internal.PemTls;
import io.election.api.transport.HeartbeatResponse;
import io.election.api.transport.PeerRequest;
import io.election.api.transport.PeerRequestHandler;
import io.election.api.transport.PeerResponse;
import io.election.api.transport.Refusal;
import io.election.api.transport.SharedSecret;
import io.election.api.transport.TableResponse;
import io.election.api.transport.TimeoutNowResponse;
import io.election.api.transport.TransportSettings;
import io.election.api.transport.VoteResponse;
import io.election.http.access.Demand;
import io.election.http.access.LoginDigest;
import io.election.http.access.Takes;
import io.election.http.json.Json;
import io.election.http.json.JsonFields;
import io.election.http.json.Problem;
import io.election.http.json.UnreadableMessageException;
import io.election.transport.rest.security.PeerAuthentication;
import io.election.transport.rest.security.ProvenSender;
import io.election.transport.rest.security.ReceivedRequest;
import io.election.transport.rest.security.RequestSignature;
import io.election.transport.rest.security.UnprovenSenderException;
import io.election.transport.rest.wire.PeerMessages;
import io.election.transport.rest.wire.Refusals;
import io.election.transport.rest.wire.UnknownProtocolException;
import io.smallrye.common.annotation.NonBlocking;
import io.smallrye.mutiny.Uni;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import jakarta.annotation.security.PermitAll;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jboss.resteasy.reactive.server.ServerExceptionMapper;
import org.jspecify.annotations.Nullable;

/**
 * Takes in what other nodes ask. Runs on the event loop and waits for nothing: the answer leaves
 * when the election has made it. A message that is not exactly right is refused here, so that it
 * can change nothing: not a term, not a vote, not a timer. So is one whose sender is not proven.
 */
@Path("/raft/v1")
@Takes(Demand.PEER)
@PermitAll
// The type of a body is looked at here: JSON declared to Quarkus makes it ask every application for
// an extension.
@Consumes(MediaType.WILDCARD)
public class PeerResource {

  private static final Problem NOT_BELIEVED =
      new Problem(
          409,
          "this node does not stand for election: it does not follow that leader in that term, the transfer secret is not the leader's, or it may not lead");

  private final PeerRequestHandler election;
  private final PeerAuthentication authentication;
  private final LoginDigest logins;
  private final Optional<SharedSecret> secret;

  PeerResource(
      PeerRequestHandler election,
      PeerAuthentication authentication,
      LoginDigest logins,
      TransportSettings settings) {
    this.logins = logins;
    this.secret = settings.security().sharedSecret();
    this.election = election;
    this.authentication = authentication;
  }

  /** RequestVote, or the pre-vote that comes before it. */
  @POST
  @Path("/request-vote")
  public Uni<Response> requestVote(
      @HeaderParam(HttpHeaders.CONTENT_TYPE) @Nullable String contentType,
      @Context HttpServerRequest request,
      byte[] body) {
    Json.requireType(contentType);
    return answer(request, body, PeerMessages::readVoteRequest);
  }

  /** The heartbeat. */
  @POST
  @Path("/append-entries")
  public Uni<Response> appendEntries(
      @HeaderParam(HttpHeaders.CONTENT_TYPE) @Nullable String contentType,
      @Context HttpServerRequest request,
      byte[] body) {
    Json.requireType(contentType);
    return answer(request, body, PeerMessages::readHeartbeatRequest);
  }

  /** TimeoutNow: the leader hands over to this node. */
  @POST
  @Path("/timeout-now")
  public Uni<Response> timeoutNow(
      @HeaderParam(HttpHeaders.CONTENT_TYPE) @Nullable String contentType,
      @Context HttpServerRequest request,
      byte[] body) {
    Json.requireType(contentType);
    return answer(request, body, PeerMessages::readTimeoutNowRequest);
  }

  /** A leader that is about to hand over tells this node what it knows of named elections. */
  @POST
  @Path("/named-table")
  public Uni<Response> namedTable(
      @HeaderParam(HttpHeaders.CONTENT_TYPE) @Nullable String contentType,
      @Context HttpServerRequest request,
      byte[] body) {
    Json.requireType(contentType);
    return answer(request, body, PeerMessages::readTableRequest);
  }

  /**
   * A leader has died, and this node may stand for election at once (rule H5). Whoever knows the
   * leader's number may say so; who that is does not matter, and he has no name to show.
   */
  @POST
  @Path("/last-words")
  public Uni<Response> lastWords(
      @HeaderParam(HttpHeaders.CONTENT_TYPE) @Nullable String contentType, byte[] body) {
    Json.requireType(contentType);
    return Uni.createFrom()
        .completionStage(election.hearLastWords(PeerMessages.readLastWords(body)))
        .map(
            stands ->
                stands
                    ? answer(200, Json.write(Json.object().put("accepted", true))).build()
                    : NOT_BELIEVED.toResponse());
  }

  /** A member asks whether this node has the same logins (rule E4). */
  @POST
  @Path("/logins")
  @NonBlocking
  public Response logins(
      @HeaderParam(HttpHeaders.CONTENT_TYPE) @Nullable String contentType,
      @Context HttpServerRequest request,
      byte[] body) {
    Json.requireType(contentType);
    try {
      ProvenSender sender = authentication.prove(received(request, body));
      JsonFields fields = Json.read(body);
      sender.mustBe(fields.id("senderId"));
      boolean same = logins.matches(fields.text("digest"), secret);
      return signed(sender, 200, Json.write(Json.object().put("same", same)));
    } catch (UnprovenSenderException unproven) {
      return refuse(request, unproven);
    }
  }

  /** Who sends is proven before anything that is sent is read. */
  private Uni<Response> answer(
      HttpServerRequest request, byte[] body, Function<byte[], ? extends PeerRequest> reader) {
    try {
      ProvenSender sender = authentication.prove(received(request, body));
      return Uni.createFrom()
          .completionStage(answer(request, sender, body, reader))
          .map(response -> signed(sender, status(response), write(response)));
    } catch (UnprovenSenderException unproven) {
      return Uni.createFrom().item(refuse(request, unproven));
    }
  }

  private CompletionStage<PeerResponse> answer(
      HttpServerRequest request,
      ProvenSender sender,
      byte[] body,
      Function<byte[], ? extends PeerRequest> reader) {
    PeerRequest message;
    try {
      message = reader.apply(body);
    } catch (UnknownProtocolException unknown) {
      return CompletableFuture.completedStage(
          election.refuse(
              Refusal.Reason.UNKNOWN_PROTOCOL,
              String.format(
                  Locale.ROOT,
                  "a message from %s was not read: %s",
                  sender.address(),
                  unknown.getMessage())));
    }
    sender.mustBe(message.sender().nodeId());
    return election.handle(message);
  }

  /** Not signed: who has not proven itself is proven nothing. */
  private Response refuse(HttpServerRequest request, UnprovenSenderException unproven) {
    int status = Refusals.status(unproven.reason());
    String detail = String.valueOf(unproven.getMessage());
    byte[] body =
        unproven.isGreeting()
            ? Json.write(new Problem(status, detail).toJson())
            : write(election.refuse(unproven.reason(), detail));
    Response.ResponseBuilder answer = answer(status, body);
    if (unproven.clock().isPresent()) {
      return answer.header(RequestSignature.HEADER, unproven.clock().get()).build();
    }
    // A member whose certificate was renewed meanwhile comes back with the new one.
    return request.version() == HttpVersion.HTTP_2
        ? answer.build()
        : answer.header("Connection", "close").build();
  }

  private static ReceivedRequest received(HttpServerRequest request, byte[] body) {
    return new ReceivedRequest(
        request.remoteAddress().hostAddress(),
        request.method().name(),
        request.path(),
        body,
        PemTls.peerCertificate(request.sslSession()),
        request.getHeader(RequestSignature.HEADER));
  }

  private Response signed(ProvenSender asker, int status, byte[] body) {
    Response.ResponseBuilder answer = answer(status, body);
    authentication
        .signAnswer(asker, status, body)
        .ifPresent(signature -> answer.header(RequestSignature.HEADER, signature));
    return answer.build();
  }

  private static int status(PeerResponse response) {
    return response instanceof Refusal refusal ? Refusals.status(refusal.reason()) : 200;
  }

  private static byte[] write(PeerResponse response) {
    return switch (response) {
      case VoteResponse vote -> PeerMessages.write(vote);
      case HeartbeatResponse heartbeat -> PeerMessages.write(heartbeat);
      case TableResponse table -> PeerMessages.write(table);
      case TimeoutNowResponse timeoutNow -> PeerMessages.write(timeoutNow);
      case Refusal refusal -> Refusals.write(refusal);
    };
  }

  private static Response.ResponseBuilder answer(int status, byte[] body) {
    return Response.status(status)
        .entity(body)
        .type(status == 200 ? MediaType.APPLICATION_JSON_TYPE : Problem.MEDIA_TYPE_VALUE);
  }

  /** Declared here and not in a provider: it must not see a host application's exceptions. */
  @ServerExceptionMapper
  public Response refuse(UnreadableMessageException unreadable) {
    return unreadable.problem().toResponse();
  }
}
