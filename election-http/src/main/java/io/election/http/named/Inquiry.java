package io.election.http.named;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.election.api.Configuration;
import io.election.api.ElectionMonitor;
import io.election.api.ElectionStatus;
import io.election.api.Leader;
import io.election.api.named.NamedRequest;
import io.election.api.named.NamedRequestHandler;
import io.election.api.named.NamedResponse;
import io.election.api.named.NamedResponse.Reason;
import io.election.api.named.NamedResponse.Refused;
import io.election.http.json.Json;
import io.election.http.json.Problem;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Instance;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import java.util.Locale;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Asks this node about named elections, and says where to ask if it is not the leader. */
@ApplicationScoped
public class Inquiry {

  /** About as long as it takes to elect a leader. */
  private static final long LEADERLESS_RETRY_MILLIS = 1_000;

  /** A status costs too much to read one for each keep-alive. */
  private static final long VERSION_NANOS = 10_000_000;

  private static final Problem NOT_HERE =
      new Problem(501, "this cluster does not support named elections");

  private final Instance<NamedRequestHandler> handler;
  private final ElectionMonitor monitor;
  private volatile @Nullable Version version;

  private record Version(String text, long readAtNanos) {}

  /**
   * @param handler missing where an application has an election of its own
   */
  Inquiry(Instance<NamedRequestHandler> handler, ElectionMonitor monitor) {
    this.handler = handler;
    this.monitor = monitor;
  }

  /** Returns the node, for a caller that asks it many times. */
  public NamedRequestHandler handler() {
    if (!handler.isResolvable()) {
      throw new WebApplicationException(NOT_HERE.toResponse());
    }
    return handler.get();
  }

  /** Returns the term and the version of the list of members, at most 10 ms old, with a dot. */
  public String membersVersion() {
    long now = System.nanoTime();
    Version known = version;
    if (known == null || now - known.readAtNanos() > VERSION_NANOS) {
      Configuration members = monitor.status().configuration();
      known = new Version(members.term() + "." + members.version(), now);
      version = known;
    }
    return known.text();
  }

  /**
   * Asks, on an event loop, and answers there: the thread that decides elections writes no JSON.
   *
   * @param principal as in {@link NamedRequestHandler#handle}
   */
  public Uni<NamedResponse> ask(String principal, NamedRequest request) {
    if (!handler.isResolvable()) {
      return Uni.createFrom().failure(new WebApplicationException(NOT_HERE.toResponse()));
    }
    Context loop = Vertx.currentContext();
    SuccessorWait wait =
        new SuccessorWait(request, loop, () -> otherLeader(monitor.status()) != null);
    return Uni.createFrom()
        .completionStage(() -> handler.get().handle(principal, request))
        .emitOn(task -> loop.runOnContext(now -> task.run()))
        .chain(wait::pass);
  }

  /**
   * The same as the answer of an endpoint.
   *
   * @param kind what the node answers unless it refuses
   */
  public <T extends NamedResponse> Uni<Response> answer(
      String principal, NamedRequest request, Class<T> kind, Function<T, ObjectNode> written) {
    return ask(principal, request)
        .map(
            answer ->
                answer instanceof Refused refused
                    ? refuse(refused)
                    : done(written.apply(kind.cast(answer))));
  }

  /** An answer that is no refusal. */
  public static Response done(ObjectNode json) {
    return Json.ok(json).build();
  }

  /** Says why nothing was done, and where or when to ask again. */
  public Response refuse(Refused refused) {
    if (refused.reason() == Reason.NOT_LEADING) {
      return sendToLeader(refused);
    }
    return response(
        new Problem(refused.reason().status(), refused.detail()), refused, refused.retryMillis());
  }

  private Response sendToLeader(Refused refused) {
    ElectionStatus status = monitor.status();
    Leader leader = otherLeader(status);
    if (leader == null) {
      String detail =
          status.leader() == null
              ? "nobody leads the cluster at present; ask again in a moment"
              : refused.detail();
      return response(new Problem(503, detail), refused, LEADERLESS_RETRY_MILLIS);
    }
    Problem problem =
        new Problem(
            refused.reason().status(),
            String.format(
                Locale.ROOT,
                "node %d does not lead; node %s at %s does",
                status.nodeId(),
                leader.id(),
                leader.address()));
    return problem.toResponse(
        withReason(problem, refused)
            .put("leaderId", Integer.valueOf(leader.id()))
            .put("leaderAddress", leader.address()));
  }

  /** This node knows itself as the leader for a moment before and after it may act as one. */
  private static @Nullable Leader otherLeader(ElectionStatus status) {
    Leader leader = status.leader();
    return leader == null || leader.id().equals(String.valueOf(status.nodeId())) ? null : leader;
  }

  private static Response response(Problem problem, Refused refused, long retryMillis) {
    ObjectNode json = withReason(problem, refused);
    if (refused.term() > 0) {
      json.put("term", refused.term());
    }
    if (retryMillis == 0) {
      return problem.toResponse(json);
    }
    return Response.fromResponse(problem.toResponse(json.put("retryMs", retryMillis)))
        .header(HttpHeaders.RETRY_AFTER, (retryMillis + 999) / 1_000)
        .build();
  }

  private static ObjectNode withReason(Problem problem, Refused refused) {
    return problem.toJson().put("reason", refused.reason().name());
  }
}
