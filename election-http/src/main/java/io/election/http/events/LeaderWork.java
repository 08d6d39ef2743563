package io.election.http.events;

import io.election.api.Election;
import io.election.api.ElectionControl;
import io.election.api.ElectionMonitor;
import io.election.api.ElectionStatus;
import io.election.api.HandOverResult;
import io.election.api.Member;
import io.election.api.Registration;
import io.election.api.log.QueuedLogger;
import io.election.api.transport.PromiseRequest;
import io.election.api.work.RemoteWork;
import io.election.http.json.Problem;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Vertx;
import io.vertx.ext.web.RoutingContext;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Instance;
import jakarta.ws.rs.core.Response;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongFunction;
import org.eclipse.microprofile.config.Config;
import org.jspecify.annotations.Nullable;

/**
 * Lets programs beside this node work while it leads, each by a connection of its own: what a
 * {@link io.election.api.LeaderTask} is inside the process.
 */
@ApplicationScoped
class LeaderWork {

  /** Each has a thread while this node leads. */
  private static final int MOST = 100;

  private static final int MOST_OF_ONE_CLIENT = 20;

  private static final double USUAL_CLOCK_DRIFT = 0.05;

  private static final System.Logger LOG = QueuedLogger.create();

  private final Vertx vertx;
  private final Election election;
  private final ElectionMonitor monitor;

  /** Is asked for only if there are other members; another engine has none. */
  private final Instance<ElectionControl> control;

  private final FailingWork failures = new FailingWork();
  private final OpenStreams open = new OpenStreams(MOST, MOST_OF_ONE_CLIENT);
  private final Map<String, RemoteTask> running = new ConcurrentHashMap<>();
  private final LongFunction<RemoteWork> workOfTerm;
  private final long keepAliveTimer;

  LeaderWork(
      Vertx vertx,
      Election election,
      ElectionMonitor monitor,
      Instance<ElectionControl> control,
      Config config) {
    this.control = control;
    this.vertx = vertx;
    this.election = election;
    this.monitor = monitor;
    double drift =
        config.getOptionalValue("election.max-clock-drift", Double.class).orElse(USUAL_CLOCK_DRIFT);
    workOfTerm = term -> new RemoteWork(term, drift);
    keepAliveTimer = vertx.setPeriodic(Watchers.KEEP_ALIVE_MILLIS, due -> keepAlive());
  }

  /** Tells a program when to start and when to stop. To be called on an event loop. */
  Uni<Response> add(RoutingContext request) {
    String millis = request.queryParams().get("leaseMs");
    long longest = PromiseRequest.LONGEST.toMillis();
    if (millis != null && !(millis.matches("[0-9]{1,5}") && Long.parseLong(millis) <= longest)) {
      String detail = "leaseMs must be a whole number from 0 to " + longest;
      return Uni.createFrom().item(new Problem(400, detail).toResponse());
    }
    Duration lease = Duration.ofMillis(millis == null ? 0 : Long.parseLong(millis));
    return open.open(request, stream -> opened(request, stream, lease), stream -> {});
  }

  private void opened(RoutingContext request, EventStream stream, Duration lease) {
    // So that the program knows that it is heard, however long this node does not lead.
    stream.send(EventStream.COMMENT);
    RemoteTask task = new RemoteTask(stream, lease, monitor, workOfTerm, running);
    Registration registration = election.runAsLeader(task);
    request.addEndHandler(
        ended -> {
          task.disconnect();
          // A run that has begun goes on, and a hand-over waits for it.
          registration.close();
        });
  }

  /**
   * A program says that it has stopped. An id that is not known, or no longer, changes nothing.
   *
   * @param failedAfter how long it ran if it has failed by itself, else null
   * @param isCounted false if its end neither adds to a row of failures nor ends one (rule R5)
   */
  void acknowledge(String workId, @Nullable Duration failedAfter, boolean isCounted) {
    RemoteTask task = running.get(workId);
    if (task == null || !task.acknowledge() || !isCounted) {
      return;
    }
    ElectionStatus status = monitor.status();
    if (failedAfter == null) {
      failures.ended();
    } else if (status.isLeader()
        && failures.failed(failedAfter, task.leaseNanos(), status.uptime().toNanos())) {
      LOG.log(
          Level.WARNING,
          "the program beside node "
              + status.nodeId()
              + " has failed soon after its start three times in a row, so the node hands over if another can lead; if these failures are normal, start that program with election run --ignore-failures");
      // In turn by id: the best follower could pass leadership back and forth with this node.
      handOver(
          status.configuration().members().stream()
              .filter(member -> member.kind() == Member.Kind.VOTER)
              .map(Member::id)
              .filter(id -> id != status.nodeId())
              .sorted(Comparator.comparing(id -> id < status.nodeId()))
              .toList());
    }
  }

  private void handOver(List<Integer> successors) {
    if (!successors.isEmpty()) {
      control
          .get()
          .transfer(successors.get(0))
          .thenAccept(
              result -> {
                if (result instanceof HandOverResult.NotHandedOver) {
                  handOver(successors.subList(1, successors.size()));
                }
              });
    }
  }

  void keepAlive() {
    open.post(EventStream.COMMENT);
  }

  @PreDestroy
  void stop() {
    vertx.cancelTimer(keepAliveTimer);
    open.finish();
  }
}
