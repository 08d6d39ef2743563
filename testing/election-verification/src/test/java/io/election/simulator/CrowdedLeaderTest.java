package io.election.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.named.Client;
import io.election.api.named.NamedRequest;
import io.election.client.named.Change;
import io.election.client.named.ClientSession;
import io.election.client.named.ClientSession.Sent;
import io.election.engine.Timings;
import io.election.engine.named.NamedSettings;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The leader crashes, and all holders search for the next one on a machine whose processors are the
 * limit (rules K17, N29). Each copy of a request costs time there, even if its client has given up.
 */
class CrowdedLeaderTest {

  private static final long MILLI = 1_000_000;
  private static final Duration TTL = Duration.ofSeconds(5);
  private static final int HOLDERS = 20;
  private static final int NAMES_EACH = 100;

  /** The time for one request of every holder: about that of 1,000 sessions on two idle cores. */
  private static final long ROUND_NANOS = 350 * MILLI;

  /** So many operations cost as much as the request that carries them. */
  private static final int OPERATIONS_IN_REQUEST = 30;

  private long busyUntilNanos;
  private int acquired;
  private int lost;

  @ParameterizedTest
  @CsvSource({"1.5, false", "1.75, false", "1.5, true", "2.25, true"})
  void slowMachineCostsNoName(double slowdown, boolean followersQueue) {
    SplittableRandom random = new SplittableRandom(1);
    Duration usual = Duration.ofMillis(1);
    // The election is as quick as after a crash notification.
    Timings timings =
        new Timings(
            Duration.ofMillis(30),
            Duration.ofMillis(100),
            Duration.ofMillis(200),
            Duration.ofMillis(50),
            0.05);
    SimulatedCluster cluster =
        new SimulatedCluster(
            Setting.uniform(3, timings, usual, usual), random.split(), Onlookers.judging());
    ClientNetwork network = new ClientNetwork(cluster, random.split(), MILLI);
    cluster.nodes().forEach(node -> node.limits = NamedSettings.Limits.DEFAULT);
    cluster.start();
    Convergence.await(cluster, ChaosTrial.TIMEOUTS_TO_CONVERGE);
    SimulatedNode first = cluster.leader().orElseThrow();
    long requestNanos = (long) (slowdown * ROUND_NANOS / HOLDERS);
    ClientRoutes.Backlog backlog =
        (node, request, handling) -> {
          long delay = first.runs() ? 0 : occupy(cluster.agenda().now(), requestNanos, request);
          boolean queues = followersQueue || cluster.leader().filter(node::equals).isPresent();
          cluster.agenda().after(queues ? delay : 0, handling);
        };
    for (int id = 1; id <= HOLDERS; id++) {
      ClientRoutes routes =
          new ClientRoutes(
              ClientRoutes.Kind.MEMBERS, id, cluster.nodes(), cluster, network, random.split());
      routes.backlog = backlog;
      new Holder(id, routes, cluster.agenda()).turn();
      cluster.run(random.nextLong(100 * MILLI));
    }
    cluster.run(TTL.toNanos() / 2);

    first.crash();
    cluster.run(5 * TTL.toNanos());

    assertThat(lost).isZero();
    assertThat(acquired).isEqualTo(HOLDERS * NAMES_EACH);
  }

  /** The session and the finder of a real client. */
  private final class Holder {

    private final Agenda agenda;
    private final SimulatedClock clock;
    private final ClientSession session;
    private final FinderLine line;
    private long turns;

    private Holder(int id, ClientRoutes routes, Agenda agenda) {
      this.agenda = agenda;
      this.clock = new SimulatedClock(agenda, 0);
      this.session = new ClientSession(new UUID(0, id), new Client("holder", ""), TTL.toMillis());
      this.line = new FinderLine(routes, agenda, clock, TTL);
      for (int name = 0; name < NAMES_EACH; name++) {
        session.want(id + "/" + name, clock.read());
      }
    }

    private void turn() {
      for (Sent sent = session.next(clock.read());
          sent != null;
          sent = session.next(clock.read())) {
        send(sent);
      }
      for (Change change : session.takeChanges()) {
        acquired += change instanceof Change.Acquired ? 1 : 0;
        lost += change instanceof Change.Lost ? 1 : 0;
      }
      long turn = ++turns;
      long wakeUp = session.wakeUpAtNanos();
      if (wakeUp != Long.MAX_VALUE) {
        agenda.after(
            Math.max(1, clock.untilItShows(wakeUp)),
            () -> {
              if (turn == turns) {
                turn();
              }
            });
      }
    }

    private void send(Sent sent) {
      line.ask(
          sent.request(),
          answer -> {
            if (answer == null) {
              session.failed(sent, clock.read());
            } else {
              session.answered(sent, answer, clock.read());
            }
            turn();
          });
    }
  }

  /** Returns how long it takes until this request has been worked off. */
  private long occupy(long now, long requestNanos, NamedRequest request) {
    int operations = request instanceof NamedRequest.KeepAlive page ? page.operations().size() : 0;
    busyUntilNanos =
        Math.max(busyUntilNanos, now)
            + requestNanos
            + requestNanos * operations / OPERATIONS_IN_REQUEST;
    return busyUntilNanos - now;
  }
}
