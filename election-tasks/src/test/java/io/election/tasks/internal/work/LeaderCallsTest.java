package io.election.tasks.internal.work;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.election.api.Election;
import io.election.tasks.internal.calls.GuardedCall;
import io.election.tasks.internal.calls.GuardedCalls;
import java.lang.reflect.Proxy;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** A hand-over waits for the calls that act as the leader (rule H1). */
class LeaderCallsTest {

  @Test
  void callThatHasEndedIsNotWaitedFor() {
    LeaderCalls calls = new LeaderCalls();

    calls.begin("a @LeaderOnly call").complete(null);
    CompletableFuture<Void> failed = calls.begin("a @LeaderOnly call");
    failed.completeExceptionally(new IllegalStateException());

    assertThat(calls.ended()).isCompleted();
  }

  @Test
  void callThatBeginsLaterIsNotWaitedFor() {
    LeaderCalls calls = new LeaderCalls();
    CompletableFuture<Void> ended = calls.ended();

    calls.begin("a @LeaderOnly call");

    assertThat(ended).isCompleted();
    assertThat(calls.ended()).isNotCompleted();
  }

  /** The lease may be lost and won again while a call runs. */
  @Test
  void callIsWaitedForUntilItIsAbandoned() {
    LeaderCalls calls = new LeaderCalls();
    calls.begin("a @LeaderOnly call");

    assertThat(calls.ended()).isNotCompleted();
    assertThat(calls.ended()).isNotCompleted();
    calls.abandonment().run();
    assertThat(calls.ended()).isCompleted();
  }

  /** The node may lose its lease during a drain, and lead again before that drain's timeout. */
  @Test
  void drainAbandonsNoCallThatBeganAfterIt() {
    LeaderCalls calls = new LeaderCalls();
    calls.begin("old");
    Runnable timeout = calls.abandonment();
    calls.begin("new");

    timeout.run();

    assertThat(calls.running()).containsExactly("new");
  }

  @Test
  void callThatGoesOnAfterItsWaitForAHandOverIsWaitedFor() throws Exception {
    LeaderCalls calls = new LeaderCalls();
    GuardedCall call = GuardedCalls.begin(follower(calls), "a call");
    CompletableFuture<Void> meanwhile = calls.ended();

    call.proceed(LeaderCallsTest::waitForHandOverInVain);

    assertThat(meanwhile).isCompleted();
    assertThat(calls.ended()).isNotCompleted();
  }

  /** The node's hand-over does not wait for it, so it cannot wait for itself. */
  @Test
  void callOfANamedElectionIsWaitedForWhileItWaitsForTheNode() throws Exception {
    LeaderCalls calls = new LeaderCalls(false);
    GuardedCall call = GuardedCalls.begin(follower(calls), "a call");
    CompletableFuture<Void> meanwhile = calls.ended();

    call.proceed(LeaderCallsTest::waitForHandOverInVain);

    assertThat(meanwhile).isNotCompleted();
  }

  private static Throwable waitForHandOverInVain() {
    return catchThrowable(() -> new HeldUp<String>().get(1, TimeUnit.NANOSECONDS));
  }

  /** A call that goes on elsewhere does not end because its first thread does something else. */
  @Test
  void callIsWaitedForWhoseThreadWaitsAfterIt() throws Exception {
    LeaderCalls calls = new LeaderCalls();
    GuardedCall call = GuardedCalls.begin(follower(calls), "a call");
    call.proceed(() -> "it goes on elsewhere");

    HeldUp<String> another = new HeldUp<>();
    another.complete("handed over");
    another.join();

    assertThat(calls.ended()).isNotDone();
  }

  private static Election follower(LeaderCalls calls) {
    return (Election)
        Proxy.newProxyInstance(
            Election.class.getClassLoader(),
            new Class<?>[] {Election.class, LeaderCalls.Awaited.class},
            (election, method, arguments) ->
                method.getName().equals("leaderCalls") ? calls : Optional.empty());
  }
}
