package io.election.http;

import io.election.api.named.NamedRequest;
import io.election.api.named.NamedResponse;
import io.election.api.named.NamedResponse.Attached;
import io.election.api.named.NamedResponse.KeptAlive;
import io.election.api.named.Operation;
import io.election.http.access.Applicant;
import io.election.http.access.Demand;
import io.election.http.access.NameGuard;
import io.election.http.access.Takes;
import io.election.http.json.Json;
import io.election.http.json.JsonFields;
import io.election.http.json.Problem;
import io.election.http.json.UnreadableMessageException;
import io.election.http.named.AnswerWriter;
import io.election.http.named.Inquiry;
import io.election.http.named.RequestReader;
import io.election.http.named.SessionStream;
import io.election.http.named.Target;
import io.smallrye.common.annotation.NonBlocking;
import io.smallrye.mutiny.Uni;
import io.vertx.ext.web.RoutingContext;
import jakarta.annotation.security.PermitAll;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.eclipse.microprofile.config.Config;
import org.jboss.resteasy.reactive.server.ServerExceptionMapper;
import org.jspecify.annotations.Nullable;

/**
 * The sessions of programs that take part in many named elections. One request renews all that a
 * session leads. What a later version of a client says beside what is known here is passed over.
 */
@Path("/named/v1/sessions/{id}")
@Takes(Demand.ELECT)
@PermitAll
@Consumes(MediaType.WILDCARD)
@NonBlocking
public class SessionResource {

  private final Inquiry inquiry;
  private final NameGuard names;
  private final Config config;

  SessionResource(Inquiry inquiry, NameGuard names, Config config) {
    this.inquiry = inquiry;
    this.names = names;
    this.config = config;
  }

  /**
   * Begins an incarnation. What comes with it, names that the session leads since an earlier
   * leader's time and wishes, is its first keep-alive.
   */
  @POST
  @Path("/attach")
  public Uni<Response> attach(
      @PathParam("id") String id,
      @HeaderParam(HttpHeaders.CONTENT_TYPE) @Nullable String contentType,
      byte @Nullable [] body,
      @Context RoutingContext request) {
    Applicant applicant = Applicant.of(request);
    JsonFields fields = read(contentType, body);
    UUID session = session(id);
    NamedRequest.Attach attach = RequestReader.attach(session, fields);
    return refuse(applicant, attach.claims())
        .map(refused -> Uni.createFrom().item(refused))
        .orElseGet(
            () ->
                inquiry.answer(
                    applicant.principal(),
                    attach,
                    Attached.class,
                    attached -> AnswerWriter.attached(attached, attached.claims())));
  }

  /** Renews the session, and tells it what is new, now or a little later. */
  @POST
  @Path("/keep-alive")
  public Uni<Response> keepAlive(
      @PathParam("id") String id,
      @HeaderParam(HttpHeaders.CONTENT_TYPE) @Nullable String contentType,
      byte @Nullable [] body,
      @Context RoutingContext request) {
    Applicant applicant = Applicant.of(request);
    UUID session = session(id);
    JsonFields fields = read(contentType, body);
    NamedRequest.KeepAlive keepAlive = RequestReader.keepAlive(session, fields);
    return refuse(applicant, keepAlive.operations())
        .map(refused -> Uni.createFrom().item(refused))
        .orElseGet(
            () ->
                inquiry.answer(
                    applicant.principal(),
                    keepAlive,
                    KeptAlive.class,
                    keptAlive ->
                        AnswerWriter.keptAlive(keptAlive)
                            .put("members", inquiry.membersVersion())));
  }

  /** Opens a WebSocket for the session's keep-alives, which costs the node less than requests. */
  @GET
  @Path("/stream")
  public Uni<Response> stream(@PathParam("id") String id, @Context RoutingContext request) {
    return SessionStream.open(
        request,
        inquiry.handler(),
        inquiry::membersVersion,
        Applicant.of(request).principal(),
        session(id),
        config);
  }

  /** The session is over, and leads nothing any more since before it said so. */
  @DELETE
  public Uni<Response> detach(@PathParam("id") String id, @Context RoutingContext request) {
    return inquiry.answer(
        Applicant.of(request).principal(),
        new NamedRequest.Detach(session(id), Target.of(request).number("incarnation")),
        NamedResponse.Ended.class,
        ended -> Json.object());
  }

  /** Names the first name that the client may not lead, so that it can do without. */
  private Optional<Response> refuse(Applicant applicant, List<Operation> operations) {
    for (Operation operation : operations) {
      String name = nameToLead(operation);
      if (name != null) {
        Optional<Problem> refusal = names.refuse(applicant, name);
        if (refusal.isPresent()) {
          return Optional.of(naming(name, refusal.get()));
        }
      }
    }
    return Optional.empty();
  }

  private static Response naming(String name, Problem problem) {
    return problem.toResponse(problem.toJson().put("name", name));
  }

  private static @Nullable String nameToLead(Operation operation) {
    return switch (operation) {
      case Operation.Want want -> want.wish().name();
      case Operation.Reassert claim -> claim.hold().name();
      case Operation.Withdraw _, Operation.Release _ -> null;
    };
  }

  private static JsonFields read(@Nullable String contentType, byte @Nullable [] body) {
    Json.requireType(contentType);
    return Json.read(body == null ? new byte[0] : body, Json.MAX_BYTES_OF_SESSIONS);
  }

  private static UUID session(String id) {
    try {
      return UUID.fromString(id);
    } catch (IllegalArgumentException noId) {
      throw new UnreadableMessageException("the id of a session must be a UUID");
    }
  }

  /** Declared here and not in a provider: it must not see a host application's exceptions. */
  @ServerExceptionMapper
  public Response refuse(UnreadableMessageException unreadable) {
    return unreadable.problem().toResponse();
  }
}
