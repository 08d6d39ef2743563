package io.election.client.internal.elections;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Leader;
import io.election.api.LockNames;
import io.election.api.lease.Owner;
import io.election.api.named.Client;
import io.election.api.named.NamedRequest;
import io.election.api.named.NamedResponse;
import io.election.api.named.Operation;
import io.election.client.internal.elections.DemandedNames.Demanded;
import io.election.client.lease.LeaseSession;
import io.election.client.lease.RecordBackend;
import io.election.client.named.ClientSession;
import io.election.client.participation.ClientStates;
import io.election.client.participation.Leases;
import io.election.engine.loop.Container;
import io.election.fixtures.nodes.ScriptedLeader;
import io.election.tasks.internal.calls.DirectCall;
import io.election.tasks.internal.calls.GuardedCall;
import io.election.tasks.internal.work.ApplicationThreads;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * An event visits only the names that it changes (rule K24). Time is virtual, and each visit of a
 * lock or a leadership reads the clock.
 */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class VisitsTest {
  private static final Duration TTL = Duration.ofMillis(ScriptedLeader.LEASE_MILLIS);
  private static final Client CLIENT = new Client("ada", "");

  /** No call waits in real time. */
  private static final Container EVENT_LOOP =
      new Container() {
        @Override
        public boolean isEventLoop() {
          return true;
        }

        @Override
        public Executor callersContext() {
          return Runnable::run;
        }
      };

  private final Queue<Runnable> underWay = new ArrayDeque<>();
  private final KeyTable table = new KeyTable();
  private final GrantingLine line = new GrantingLine();
  private long nowNanos;
  private long readings;
  private int keys;
  private LeaseKeeper keeper;

  @AutoClose
  private final ApplicationThreads threads =
      new ApplicationThreads("client", "ada", () -> 0, TTL, Container.NONE);

  enum Engine {
    RECORDS,
    RAFT
  }

  private static final class GrantingLine implements SessionKeeper.Line {
    private final ScriptedLeader leader = new ScriptedLeader(false);

    /** Whether the latest request and its answer were empty. */
    private boolean isIdle;

    @Override
    public NamedResponse ask(NamedRequest request) {
      NamedResponse response = leader.ask(request);
      isIdle = false;
      if (request instanceof NamedRequest.KeepAlive keepAlive) {
        isIdle = keepAlive.operations().isEmpty() && leader.isAcknowledged();
        for (Operation operation : keepAlive.operations()) {
          if (operation instanceof Operation.Want want) {
            leader.grants(want.wish().name());
          }
        }
      }
      return response;
    }

    @Override
    public Optional<Leader> leaderOf(String name) {
      return Optional.empty();
    }
  }

  private long clock() {
    readings++;
    return nowNanos;
  }

  private Leases session(Engine engine) {
    return switch (engine) {
      case RECORDS -> new LeaseSession(new Owner("ada", "", "1"), TTL, 0.05, table.callPolicy());
      case RAFT -> new ClientSession(new UUID(1, 2), CLIENT, TTL.toMillis());
    };
  }

  private void start(Engine engine) {
    Leases session = session(engine);
    keeper =
        session instanceof LeaseSession leased
            ? new BackendKeeper(
                leased,
                CLIENT,
                TTL,
                this::clock,
                new RecordBackend(table, this::clock),
                underWay::add)
            : new SessionKeeper(
                (ClientSession) session,
                CLIENT,
                TTL.toNanos(),
                TTL,
                this::clock,
                line,
                underWay::add);
  }

  private CompletableFuture<GuardedCall> askForNewKey() {
    String name = LockNames.of("account", ++keys);
    Demanded lock =
        keeper.demanded.open(
            name, () -> new LeasedElection(name, CLIENT, keeper, threads), EVENT_LOOP);
    return DirectCall.request(lock.lock, lock.election, "the call", null, null).answer();
  }

  /** Answers all requests while no time passes. A cluster's client always has one more. */
  private void settle() {
    for (int idleAnswers = 0; idleAnswers < 3; ) {
      boolean isDue = keeper.turn() <= nowNanos;
      if (underWay.isEmpty() && !isDue) {
        return;
      }
      while (!underWay.isEmpty()) {
        underWay.remove().run();
        idleAnswers = line.isIdle && !isDue ? idleAnswers + 1 : 0;
      }
    }
  }

  private void hold(int count) {
    List<CompletableFuture<GuardedCall>> answers = new ArrayList<>();
    while (answers.size() < count) {
      answers.add(askForNewKey());
    }
    settle();
    assertThat(answers).allMatch(answer -> answer.isDone() && answer.join().leads());
  }

  /** Makes one call, from its request to the confirmed release. */
  private long readingsOfCall() {
    long before = readings;
    CompletableFuture<GuardedCall> answer = askForNewKey();
    settle();
    assertThat(answer).as("the grant wakes its lock").isCompleted();
    CompletableFuture<Void> released = answer.join().finish(null);
    assertThat(released).isNotDone();
    settle();
    assertThat(released).as("the release wakes its lock").isCompleted();
    return readings - before;
  }

  @ParameterizedTest
  @EnumSource
  void callCostsTheSameBesideManyHeldKeys(Engine engine) {
    start(engine);
    hold(10);
    long besideFew = readingsOfCall();

    hold(1_000);

    assertThat(readingsOfCall()).isEqualTo(besideFew);
  }

  @ParameterizedTest
  @EnumSource
  void statesVisitNoOtherLock(Engine engine) throws Exception {
    Leases session = session(engine);
    RecordBackend backend = new RecordBackend(table, () -> 0);
    List<String> visits = new ArrayList<>();
    ClientStates<String> states =
        new ClientStates<>(
            session,
            TTL,
            name -> false,
            name -> {
              visits.add(name);
              return Optional.empty();
            },
            name -> true);
    for (int key = 0; key < 100; key++) {
      String name = "key-" + key;
      visits.clear();
      states.enter(name, () -> name, 0);
      while (session.leaseEndNanos(name) <= 0) {
        if (session instanceof ClientSession cluster) {
          ClientSession.Sent sent = cluster.next(0);
          cluster.answered(sent, line.ask(sent.request()), 0);
        } else {
          ((LeaseSession) session).next(0).get(0).make(backend).tell(0);
        }
        states.advance(0);
      }

      assertThat(visits).containsOnly(name);
    }
  }

  @Test
  void renewalDoesNotWaitForTheLocksOfABurst() {
    start(Engine.RECORDS);
    keeper.enter("billing", () -> new LeasedElection("billing", CLIENT, keeper, threads));
    settle();
    for (int caller = 0; caller < 2_000; caller++) {
      assertThat(askForNewKey()).isNotDone();
    }
    nowNanos += TTL.toNanos() / 5;
    List<String> requests = new ArrayList<>();
    table.listener = requests::add;
    long before = readings;

    keeper.turn();

    assertThat(readings - before).as("visits before the requests").isLessThan(1_000);
    List.copyOf(underWay).forEach(Runnable::run);
    assertThat(requests).contains("write billing");
    assertThat(requests).as("look-ups").noneMatch(request -> request.endsWith("account=1]"));
  }
}
