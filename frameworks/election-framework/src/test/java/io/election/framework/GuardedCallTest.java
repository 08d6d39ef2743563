package io.election.framework;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.Election;
import io.election.api.LeaderOnly.OnFollower;
import io.election.api.Leadership;
import io.election.api.thread.DaemonThreads;
import io.election.engine.loop.Container;
import io.election.framework.calls.internal.ClientLocks;
import io.election.framework.calls.internal.GuardedMethod;
import io.election.framework.calls.internal.NameKinds;
import io.election.framework.internal.elections.RestartableElections;
import io.election.member.keys.KeySource;
import io.election.tasks.internal.calls.CallNesting;
import io.election.tasks.internal.calls.GuardedCall;
import io.election.tasks.internal.calls.GuardedCalls;
import io.election.test.FakeElection;
import io.election.test.FakeElections;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Guarded calls of an application on real elections. */
@Timeout(120)
class GuardedCallTest {

  private final ApplicationElections application = started("1m");

  private static ApplicationElections started(String ttl) {
    KeySource keys =
        KeySource.of(Map.of("election.drain-timeout", "100ms", "election.client.ttl", ttl));
    ApplicationElections made =
        new ApplicationElections(() -> ElectionRuntime.builder(keys, "shop").inProcess());
    made.start();
    return made;
  }

  private static GuardedMethod leading(ApplicationElections owner, String name) throws Exception {
    Election election = owner.declared(owner.runtime().elections(), name);
    assertThat(election.awaitLeadership(Duration.ofMinutes(1))).isPresent();
    return Guards.of(owner, name, OnFollower.THROW, election);
  }

  /** Begins a call that lasts until the latch opens. */
  private static Future<Object> blocked(GuardedMethod method, CountDownLatch end)
      throws InterruptedException {
    CountDownLatch begun = new CountDownLatch(1);
    FutureTask<Object> call =
        new FutureTask<>(
            () ->
                method.call(
                    Guards.NO_ARGUMENTS,
                    () -> {
                      begun.countDown();
                      end.await();
                      return Thread.interrupted() ? "interrupted" : "done";
                    }));
    DaemonThreads.named("caller", call).start();
    begun.await();
    return call;
  }

  @AfterEach
  void stop() {
    application.stop();
  }

  @Test
  void threadKnowsItsNestedCalls() throws Exception {
    GuardedCall outer = leading(application, "outer").beginLater(null).join();
    GuardedCall inner = leading(application, "inner").beginLater(null).join();

    outer.proceed(
        () -> {
          assertThat(inner.proceed(CallNesting::ofThisThread)).containsExactly(inner, outer);
          return assertThat(CallNesting.ofThisThread()).containsExactly(outer);
        });

    assertThat(CallNesting.ofThisThread()).isEmpty();
    inner.end();
    outer.end();
  }

  @Test
  void callKeepsTheTokenUnderWhichItBegan() throws Exception {
    GuardedCall call = leading(application, "billing").beginLater(null).join();
    Election election = application.declared(application.runtime().elections(), "billing");
    long token = election.leadership().orElseThrow().term();

    application.runtime().elections().leave("billing");
    application.runtime().elections().election("billing");
    call.end();

    assertThat(election.awaitLeadership(Duration.ofMinutes(1)).orElseThrow().term())
        .isGreaterThan(token);
    assertThat(call.token()).isEqualTo(token);
  }

  @Test
  void stopInterruptsACallWhoseNameWasLeftAndNoneOfAnotherApplication() throws Exception {
    // R3: its stop lasts for the lease that the call was shown.
    ApplicationElections stopping = started("5s");
    CountDownLatch end = new CountDownLatch(1);
    Future<Object> own = blocked(leading(stopping, "billing"), end);
    Future<Object> other = blocked(leading(application, "billing"), end);
    stopping.runtime().elections().leave("billing");

    stopping.stop();

    assertThatThrownBy(own::get).hasCauseInstanceOf(InterruptedException.class);
    end.countDown();
    assertThat(other.get()).isEqualTo("done");
  }

  @Test
  void releaseStopsAHungExclusiveTask() throws Exception {
    ApplicationElections owner = started("5s");
    CountDownLatch begun = new CountDownLatch(1);
    Runnable hang =
        () -> {
          begun.countDown();
          assertThatThrownBy(new CountDownLatch(1)::await).isInstanceOf(InterruptedException.class);
        };
    FutureTask<Boolean> call =
        new FutureTask<>(() -> owner.runtime().elections().runExclusively("orders/17", hang));
    DaemonThreads.named("caller", call).start();
    begun.await();
    try {
      owner.admin().release("orders/17");

      assertThat(call.get()).isTrue();
    } finally {
      owner.stop();
    }
  }

  @Test
  void followingAPinnedNameThatWasLeftDoesNotEnterIt() {
    FakeElections elections = new FakeElections();
    FakeElection pinned = (FakeElection) elections.pin("billing");
    elections.leave("billing");

    application.declared(elections, "billing");

    assertThatThrownBy(pinned::grant).hasMessageContaining("has stopped");
  }

  @Test
  void stubThatImplementsOnlyIsLeaderGuardsACall() {
    FakeElection stub =
        new FakeElection() {
          @Override
          public boolean isLeader() {
            return true;
          }

          @Override
          public Optional<Leadership> leadership() {
            throw new UnsupportedOperationException();
          }
        };

    assertThat(GuardedCalls.begin(stub, "a call").leads()).isTrue();
  }

  @Test
  void followingAPinnedNameThatWasLeftAsksNoServer() {
    FakeElections server = new FakeElections();
    List<Election> entries = new ArrayList<>();
    server.follow("billing", entries::add);
    RestartableElections elections =
        new RestartableElections(new ClientLocks(new NameKinds()), Container.NONE);
    elections.attach(() -> server);
    elections.pin("billing");
    elections.leave("billing");

    application.declared(elections, "billing");

    assertThat(entries).hasSize(1);
  }
}
