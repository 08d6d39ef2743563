package io.election.http;

import io.election.api.ElectionMonitor;
import io.election.api.ElectionStatus;
import io.election.api.Member;
import io.election.api.MembersChange;
import io.election.api.MembersControl;
import io.election.api.MembersResult;
import io.election.api.MembersResult.ChangeInProgress;
import io.election.api.MembersResult.Changed;
import io.election.api.MembersResult.Impossible;
import io.election.api.MembersResult.NotLeading;
import io.election.api.MembersResult.WouldLoseMajority;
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
import jakarta.enterprise.inject.Instance;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Locale;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jboss.resteasy.reactive.server.ServerExceptionMapper;
import org.jspecify.annotations.Nullable;

/** Tells who the members are, and changes that: one voter at a time, on the node that leads. */
@Path("/election/members")
@Takes(Demand.STEER)
@PermitAll
@Consumes(MediaType.WILDCARD)
@NonBlocking
public class MembersResource {

  private final Instance<MembersControl> control;
  private final ElectionMonitor monitor;

  /**
   * @param control missing where somebody else decides who the members are
   */
  MembersResource(Instance<MembersControl> control, ElectionMonitor monitor) {
    this.control = control;
    this.monitor = monitor;
  }

  /** The list as this node knows it. */
  @GET
  @Takes(Demand.READ)
  public Response members() {
    return list(monitor.status());
  }

  /** Adds a member that learns first, and then votes unless it is to stay a learner. */
  @POST
  public Uni<Response> add(
      @HeaderParam(HttpHeaders.CONTENT_TYPE) @Nullable String contentType, byte @Nullable [] body) {
    JsonFields fields = SteeringResource.read(contentType, body);
    fields.allowOnly("id", "address", "learner", "witness");
    boolean learner = fields.has("learner") && fields.flag("learner");
    boolean witness = fields.has("witness") && fields.flag("witness");
    if (learner && witness) {
      throw new UnreadableMessageException("a member is a learner or a witness, not both");
    }
    Member member = member(fields.id("id"), fields);
    Member.Kind kind =
        learner ? Member.Kind.LEARNER : witness ? Member.Kind.WITNESS : Member.Kind.VOTER;
    return change(new MembersChange.Add(member.as(kind)));
  }

  /** Founds a cluster of nodes that wait for that (rule B3). Any of them may be asked. */
  @POST
  @Path("/init")
  public Uni<Response> init(
      @HeaderParam(HttpHeaders.CONTENT_TYPE) @Nullable String contentType, byte @Nullable [] body) {
    SteeringResource.read(contentType, body).allowOnly();
    return ask(MembersControl::init);
  }

  /** Lets a learner or a witness vote and lead. */
  @POST
  @Path("/{id}/promote")
  public Uni<Response> promote(
      @PathParam("id") int id,
      @HeaderParam(HttpHeaders.CONTENT_TYPE) @Nullable String contentType,
      byte @Nullable [] body) {
    SteeringResource.read(contentType, body).allowOnly();
    return changeOf(id, () -> new MembersChange.Become(id, Member.Kind.VOTER));
  }

  /** Says where a member listens from now on. */
  @PUT
  @Path("/{id}")
  public Uni<Response> move(
      @PathParam("id") int id,
      @HeaderParam(HttpHeaders.CONTENT_TYPE) @Nullable String contentType,
      byte @Nullable [] body) {
    JsonFields fields = SteeringResource.read(contentType, body);
    fields.allowOnly("address");
    return changeOf(
        id,
        () -> {
          Member moved = member(id, fields);
          return new MembersChange.Move(id, moved.host(), moved.port());
        });
  }

  /** Takes a member off the list. The leader hands over first. */
  @DELETE
  @Path("/{id}")
  public Uni<Response> remove(@PathParam("id") int id) {
    return changeOf(id, () -> new MembersChange.Remove(id));
  }

  private static Member member(int id, JsonFields fields) {
    try {
      return Member.of(id, fields.text("address"));
    } catch (IllegalArgumentException unusable) {
      throw new UnreadableMessageException("\"address\" cannot be used: " + unusable.getMessage());
    }
  }

  private Uni<Response> changeOf(int id, Supplier<MembersChange> change) {
    ElectionStatus status = monitor.status();
    return status.configuration().member(id).isEmpty()
        ? Uni.createFrom()
            .item(new Problem(404, SteeringResource.unknownMember(id, status)).toResponse())
        : change(change.get());
  }

  private Uni<Response> change(MembersChange change) {
    return ask(members -> members.change(change));
  }

  private Uni<Response> ask(Function<MembersControl, CompletionStage<MembersResult>> wish) {
    if (!control.isResolvable()) {
      return Uni.createFrom()
          .item(new Problem(501, "this node does not support changes of the members").toResponse());
    }
    MembersControl members = control.get();
    return Uni.createFrom().completionStage(() -> wish.apply(members)).map(this::toHttp);
  }

  private Response toHttp(MembersResult result) {
    if (result instanceof Changed) {
      return list(monitor.status());
    }
    if (result instanceof NotLeading) {
      return SteeringResource.notLeading(monitor.status());
    }
    if (result instanceof ChangeInProgress) {
      return refused(
          409,
          "CHANGE_IN_PROGRESS",
          "the last change of the members is not on the disks of a majority yet; try again in a moment");
    }
    if (result instanceof WouldLoseMajority lost) {
      return refused(
          412,
          "WOULD_LOSE_MAJORITY",
          lost.answering() > lost.voters() / 2
              ? "the voters of the new list answer too slowly right now; nothing was changed, try again in a moment"
              : String.format(
                  Locale.ROOT,
                  "only %d of the %d voters of the new list answer, so nobody could lead; nothing was changed",
                  lost.answering(),
                  lost.voters()));
    }
    if (result instanceof Impossible impossible) {
      return refused(409, "IMPOSSIBLE", impossible.reason());
    }
    return refused(
        504,
        "UNKNOWN",
        "this node ceased to lead before a majority had the new list; list the members of the next leader to see whether the change was made");
  }

  private static Response refused(int status, String reason, String detail) {
    Problem problem = new Problem(status, detail);
    return problem.toResponse(problem.toJson().put("reason", reason));
  }

  private static Response list(ElectionStatus status) {
    return Json.ok(Json.object(StatusDocument.members(status))).build();
  }

  /** Declared here and not in a provider: it must not see a host application's exceptions. */
  @ServerExceptionMapper
  public Response refuse(UnreadableMessageException unreadable) {
    return unreadable.problem().toResponse();
  }
}
