package io.election.http;

import io.election.api.ElectionControl;
import io.election.api.ElectionMonitor;
import io.election.api.ElectionStatus;
import io.election.api.ElectionStatus.MemberStatus;
import io.election.api.HandOverResult;
import io.election.api.HandOverResult.HandedOver;
import io.election.api.HandOverResult.NotHandedOver;
import io.election.api.HandOverResult.NotLeading;
import io.election.api.HandOverResult.UnknownMember;
import io.election.api.Leader;
import io.election.api.internal.StatusDocument;
import io.election.http.access.Demand;
import io.election.http.access.Takes;
import io.election.http.json.Json;
import io.election.http.json.JsonFields;
import io.election.http.json.Problem;
import io.election.http.json.UnreadableMessageException;
import io.smallrye.common.annotation.NonBlocking;
import io.smallrye.mutiny.Uni;
import jakarta.annotation.security.PermitAll;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Locale;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jboss.resteasy.reactive.server.ServerExceptionMapper;
import org.jspecify.annotations.Nullable;

/**
 * Lets people and tools steer the election. A request that is not exactly right changes nothing.
 */
@Path("/election")
@Takes(Demand.STEER)
@PermitAll
// Clients give all sorts of types to no body; that of a body is looked at here.
@Consumes(MediaType.WILDCARD)
@NonBlocking
public class SteeringResource {

  private static final byte[] EMPTY_OBJECT = {'{', '}'};

  private final ElectionControl control;
  private final ElectionMonitor monitor;

  SteeringResource(ElectionControl control, ElectionMonitor monitor) {
    this.control = control;
    this.monitor = monitor;
  }

  /** Hands leadership to the member {@code to}, or to the best follower. */
  @POST
  @Path("/transfer")
  public Uni<Response> transfer(
      @HeaderParam(HttpHeaders.CONTENT_TYPE) @Nullable String contentType, byte @Nullable [] body) {
    JsonFields fields = read(contentType, body);
    fields.allowOnly("to");
    if (fields.has("to")) {
      int member = fields.id("to");
      return answer(() -> control.transfer(member));
    }
    return answer(control::transfer);
  }

  /** Hands leadership to the best follower. */
  @POST
  @Path("/resign")
  public Uni<Response> resign(
      @HeaderParam(HttpHeaders.CONTENT_TYPE) @Nullable String contentType, byte @Nullable [] body) {
    read(contentType, body).allowOnly();
    return answer(control::resign);
  }

  /** From now on this node does not stand. */
  @POST
  @Path("/pause")
  public Response pause(
      @HeaderParam(HttpHeaders.CONTENT_TYPE) @Nullable String contentType, byte @Nullable [] body) {
    read(contentType, body).allowOnly();
    control.pause();
    return Json.ok(Json.object().put("paused", true)).build();
  }

  /** From now on this node stands again. */
  @POST
  @Path("/resume")
  public Response resume(
      @HeaderParam(HttpHeaders.CONTENT_TYPE) @Nullable String contentType, byte @Nullable [] body) {
    read(contentType, body).allowOnly();
    control.resume();
    return Json.ok(Json.object().put("paused", false)).build();
  }

  /** No body says the same as an empty object, whatever type a client gives to nothing. */
  static JsonFields read(@Nullable String contentType, byte @Nullable [] body) {
    if (body == null || body.length == 0) {
      return Json.read(EMPTY_OBJECT);
    }
    Json.requireType(contentType);
    return Json.read(body);
  }

  private Uni<Response> answer(Supplier<CompletionStage<HandOverResult>> handOver) {
    return Uni.createFrom().completionStage(handOver).map(this::toHttp);
  }

  private Response toHttp(HandOverResult result) {
    if (result instanceof HandedOver handedOver) {
      return Json.ok(
              Json.object().put("leaderId", handedOver.leaderId()).put("term", handedOver.term()))
          .build();
    }
    if (result instanceof NotLeading) {
      return notLeading(monitor.status());
    }
    if (result instanceof UnknownMember unknown) {
      return new Problem(404, unknownMember(unknown.id(), monitor.status())).toResponse();
    }
    return new Problem(504, ((NotHandedOver) result).reason()).toResponse();
  }

  static Response notLeading(ElectionStatus status) {
    Leader leader = status.leader();
    String detail =
        leader == null || leader.id().equals(String.valueOf(status.nodeId()))
            ? String.format(
                Locale.ROOT, "node %d does not lead, or is already handing over", status.nodeId())
            : String.format(
                Locale.ROOT,
                "node %d does not lead; node %s at %s does",
                status.nodeId(),
                leader.id(),
                leader.address());
    Problem problem = new Problem(409, detail);
    return problem.toResponse(problem.toJson().setAll(Json.object(StatusDocument.leader(leader))));
  }

  static String unknownMember(int id, ElectionStatus status) {
    return String.format(
        Locale.ROOT,
        "node %d is not a member; the members are %s",
        id,
        status.members().stream()
            .map(MemberStatus::id)
            .map(String::valueOf)
            .collect(Collectors.joining(", ")));
  }

  /** Declared here and not in a provider: it must not see a host application's exceptions. */
  @ServerExceptionMapper
  public Response refuse(UnreadableMessageException unreadable) {
    return unreadable.problem().toResponse();
  }
}
