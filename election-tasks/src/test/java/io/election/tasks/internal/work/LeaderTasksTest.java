package io.election.tasks.internal.work;

import static io.election.tasks.internal.work.ShownNode.LEASE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.LeaderTask.OnFailure;
import io.election.api.Registration;
import io.election.engine.loop.Container;
import io.election.fixtures.Awaiting;
import io.election.fixtures.LogLines;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/**
 * What {@code Election.runAsLeader} promises, sentence by sentence. The test is the watch: it looks
 * when it likes, so what has not happened after a look does not happen.
 */
class LeaderTasksTest {

  private static final Duration QUARTER = LEASE.dividedBy(4);

  private final ShownNode node = new ShownNode();
  private final ListenerFailures failures = new ListenerFailures("node 1");
  private final BlockingQueue<Long> runsThatAreOver = new LinkedBlockingQueue<>();
  private final AtomicInteger resignations = new AtomicInteger();
  private final LeaderTasks tasks =
      new LeaderTasks(
          node.shown,
          new Watch("1", node.clock),
          LEASE::toNanos,
          (task, term) ->
              TaskRun.start(
                  "1",
                  task,
                  node.shown.leadershipOf(term),
                  failures,
                  Container.NONE,
                  () -> runsThatAreOver.add(term)),
          resignations::incrementAndGet,
          true);
  private final ObservedTask task = new ObservedTask();

  /** The watch sees that a run has ended. */
  private void awaitEndOfRun() {
    Awaiting.next(runsThatAreOver);
    tasks.look();
  }

  private ObservedTask.Run runInTerm(long term) {
    node.leads(term);
    tasks.add(task, OnFailure.RETRY);
    tasks.look();
    return task.awaitRun();
  }

  private void assertNotStarted() {
    tasks.look();
    CompletableFuture<Void> noRun = tasks.ended(Long.MAX_VALUE);
    tasks.look();
    assertThat(noRun).as("nothing runs").isCompleted();
    assertThat(task.hasNoOtherRun()).isTrue();
  }

  @Test
  void startedWhenThisNodeIsElected() {
    tasks.add(task, OnFailure.RETRY);
    assertNotStarted();

    node.leads(3);
    tasks.look();

    assertThat(task.awaitRun().leadership.term()).isEqualTo(3);
  }

  /** However late it begins to wait, also when nothing else brings about another look. */
  @Test
  void runThatBeginsToWaitForAHandOverIsNotWaitedFor() {
    HeldUp<String> handOver = new HeldUp<>();
    CountDownLatch begun = new CountDownLatch(1);
    node.leads(3);
    tasks.add(
        leadership -> {
          Awaiting.await(begun);
          handOver.join();
        },
        OnFailure.RETRY);
    tasks.look();
    CompletableFuture<Void> ended = tasks.ended(3);
    tasks.look();
    assertThat(ended).isNotDone();

    begun.countDown();
    awaitEndOfRun();

    assertThat(ended).isCompleted();
    handOver.complete("handed over");
  }

  @Test
  void startedAtOnceIfThisNodeLeads() {
    node.leads(3);
    tasks.look();

    tasks.add(task, OnFailure.RETRY);
    tasks.look();

    assertThat(task.awaitRun().leadership.term()).isEqualTo(3);
  }

  @Test
  void runsOnAThreadOfItsOwnThatKeepsNoProcessAlive() {
    ObservedTask other = new ObservedTask();
    Thread first = runInTerm(3).thread;
    tasks.add(other, OnFailure.RETRY);
    tasks.look();

    Thread second = other.awaitRun().thread;

    assertThat(first).isNotSameAs(second).isNotSameAs(Thread.currentThread());
    assertThat(first.isDaemon()).isTrue();
    assertThat(first.getName()).isEqualTo("election-task-1-term-3");
  }

  @Test
  void isGivenTheLeadershipInWhichItWasStarted() {
    ObservedTask.Run run = runInTerm(3);

    assertThat(run.leadership.remaining()).isEqualTo(LEASE);
    node.leadsNoMore();
    assertThat(run.leadership.remaining()).isZero();
  }

  @Test
  void interruptedBeforeTheLeaseEndsWhenAQuarterOfItIsLeft() {
    ObservedTask.Run run = runInTerm(3);

    node.clock.advance(LEASE.minus(QUARTER).minusNanos(1));
    assertThat(tasks.look()).isEqualTo(node.clock.getAsLong() + 1);
    assertThat(run.thread.isInterrupted() || run.isInterrupted()).isFalse();

    node.clock.advance(Duration.ofNanos(1));
    tasks.look();
    run.awaitInterrupt();
    assertThat(node.shown.glance().leads()).isTrue();
  }

  @Test
  void leaseThatIsRenewedInTimeInterruptsNothing() {
    ObservedTask.Run run = runInTerm(3);

    for (int round = 0; round < 10; round++) {
      node.clock.advance(Duration.ofMillis(100));
      node.leads(3);
      assertThat(tasks.look()).isEqualTo(node.clock.getAsLong() + LEASE.minus(QUARTER).toNanos());
    }

    assertThat(run.thread.isInterrupted() || run.isInterrupted()).isFalse();
    assertThat(task.hasNoOtherRun()).isTrue();
  }

  @Test
  void interruptedWhenLeadershipIsLostOrHandedOver() {
    ObservedTask.Run run = runInTerm(3);

    node.leadsNoMore();
    tasks.look();

    run.awaitInterrupt();
  }

  @Test
  void renewedLeaseStartsItAgainOnceItHasEnded() {
    ObservedTask.Run first = runInTerm(3);
    node.clock.advance(LEASE.minus(QUARTER));
    tasks.look();
    first.awaitInterrupt();

    node.leads(3);
    tasks.look();
    assertThat(task.hasNoOtherRun()).isTrue();

    first.returns();
    awaitEndOfRun();
    assertThat(task.awaitRun().leadership.term()).isEqualTo(3);
  }

  @Test
  void notStartedAgainWhileTheLeaseIsNotRenewed() {
    ObservedTask.Run first = runInTerm(3);
    node.clock.advance(LEASE.minus(QUARTER));
    tasks.look();
    first.returns();
    awaitEndOfRun();

    assertNotStarted();
  }

  @Test
  void laterLeadershipWaitsForARunThatDoesNotEnd() {
    ObservedTask.Run stubborn = runInTerm(3);
    node.leadsNoMore();
    tasks.look();
    stubborn.awaitInterrupt();

    node.leads(5);
    tasks.look();
    assertThat(task.hasNoOtherRun()).isTrue();

    stubborn.returns();
    awaitEndOfRun();
    assertThat(task.awaitRun().leadership.term()).isEqualTo(5);
  }

  @Test
  void laterLeadershipInterruptsTheRunOfAnEarlierOneThatNobodySawEnd() {
    ObservedTask.Run run = runInTerm(3);

    node.leads(5);
    tasks.look();

    run.awaitInterrupt();
  }

  @Test
  void taskThatReturnsIsStartedAgainInTheNextLeadershipOnly() {
    runInTerm(3).returns();
    awaitEndOfRun();
    assertNotStarted();

    node.leads(4);
    tasks.look();
    assertThat(task.awaitRun().leadership.term()).isEqualTo(4);
  }

  @Test
  void taskThatFailsIsLoggedAndCountedAndRunAgain() {
    IllegalStateException failure = new IllegalStateException("mine");
    try (LogLines lines = LogLines.open()) {
      runInTerm(3).throwsIt(failure);
      awaitEndOfRun();

      assertThat(lines.told())
          .containsExactly(
              "WARNING node 1: leader task io.election.tasks.internal.work.ObservedTask failed in term 3");
      assertThat(lines.thrown()).containsExactly(failure);
    }
    assertThat(failures.getAsLong()).isEqualTo(1);
    assertNotStarted();

    renewAfter(SupervisedTask.FIRST_PAUSE);
    assertThat(task.awaitRun().leadership.term()).isEqualTo(3);
    assertThat(resignations).hasValue(0);
  }

  @Test
  void taskThatKeepsFailingIsRunLessAndLessOften() {
    ObservedTask.Run run = runInTerm(3);
    Duration pause = SupervisedTask.FIRST_PAUSE;
    for (int failure = 0; failure < 10; failure++) {
      run.throwsIt(new IllegalStateException("mine"));
      awaitEndOfRun();
      renewAfter(pause.minusNanos(1));
      assertNotStarted();
      renewAfter(Duration.ofNanos(1));
      run = task.awaitRun();
      pause = pause.multipliedBy(2);
      if (pause.compareTo(SupervisedTask.LONGEST_PAUSE) > 0) {
        pause = SupervisedTask.LONGEST_PAUSE;
      }
    }
  }

  @Test
  void nextLeadershipRunsATaskThatFailedAtOnce() {
    runInTerm(3).throwsIt(new IllegalStateException("mine"));
    awaitEndOfRun();

    node.leads(4);
    tasks.look();

    assertThat(task.awaitRun().leadership.term()).isEqualTo(4);
  }

  @Test
  void leaderWithoutItsTaskIsToldFromOneWithIt() {
    assertThat(tasks.missing()).isZero();
    runInTerm(3).throwsIt(new IllegalStateException("mine"));
    awaitEndOfRun();
    assertThat(tasks.missing()).isEqualTo(1);

    renewAfter(SupervisedTask.FIRST_PAUSE);
    assertThat(tasks.missing()).isZero();

    task.awaitRun().throwsIt(new IllegalStateException("mine"));
    awaitEndOfRun();
    node.leadsNoMore();
    tasks.look();
    assertThat(tasks.missing()).as("nobody leads here").isZero();
  }

  @Test
  void leaderResignsWhoseTaskFailsIfThatIsItsChoice() {
    node.leads(3);
    tasks.add(task, OnFailure.RESIGN);
    tasks.look();
    task.awaitRun().throwsIt(new IllegalStateException("mine"));
    awaitEndOfRun();
    assertThat(resignations).hasValue(1);

    // Nobody took it.
    renewAfter(SupervisedTask.FIRST_PAUSE);
    assertThat(task.awaitRun().leadership.term()).isEqualTo(3);
  }

  @Test
  void leaderLeadsOnWhoseRetriedTaskCannotLoadAClass() {
    node.leads(3);
    tasks.add(
        leadership -> {
          throw new NoClassDefFoundError("mine");
        },
        OnFailure.RETRY);
    tasks.look();

    awaitEndOfRun();

    assertThat(resignations).hasValue(0);
  }

  @Test
  void leaderResignsThatCannotLoadTheClassesToStartATask() {
    SupervisedTask unstartable =
        new SupervisedTask(
            task,
            OnFailure.RETRY,
            (never, term) -> {
              throw new NoClassDefFoundError("ours");
            },
            resignations::incrementAndGet);
    long pauseNanos = SupervisedTask.FIRST_PAUSE.toNanos();

    assertThatThrownBy(() -> unstartable.supervise(3, true, 0)).hasMessage("ours");

    assertThat(resignations).hasValue(1);
    assertThat(unstartable.supervise(4, true, pauseNanos - 1)).isEqualTo(pauseNanos);
    assertThat(unstartable.isMissing()).isTrue();
  }

  @Test
  void pauseOfATaskThatResignsLastsAcrossTerms() {
    node.leads(3);
    tasks.add(task, OnFailure.RESIGN);
    tasks.look();
    ObservedTask.Run run = task.awaitRun();
    Duration pause = SupervisedTask.FIRST_PAUSE;
    for (long term = 4; term < 8; term++) {
      run.throwsIt(new IllegalStateException("mine"));
      awaitEndOfRun();
      leadAfter(pause.minusNanos(1), term);
      assertNotStarted();
      assertThat(tasks.missing()).isEqualTo(1);

      leadAfter(Duration.ofNanos(1), term);
      run = task.awaitRun();
      pause = pause.multipliedBy(2);
    }

    leadAfter(SupervisedTask.LONGEST_PAUSE, 7);
    run.throwsIt(new IllegalStateException("after a long run"));
    awaitEndOfRun();
    leadAfter(SupervisedTask.FIRST_PAUSE, 8);
    assertThat(task.awaitRun().leadership.term()).isEqualTo(8);
  }

  @Test
  void taskThatSwallowsItsInterruptIsMissingAndLoggedWithItsStack() {
    ObservedTask.Run stubborn = runInTerm(3);
    try (LogLines lines = LogLines.open()) {
      leadAfter(Duration.ZERO, 5);
      stubborn.awaitInterrupt();
      leadAfter(SupervisedTask.PATIENCE.minusNanos(1), 5);
      assertThat(tasks.missing()).isZero();

      leadAfter(Duration.ofNanos(1), 5);
      leadAfter(SupervisedTask.PATIENCE, 5);
      leadAfter(SupervisedTask.PATIENCE, 5);

      assertThat(tasks.missing()).isEqualTo(1);
      assertThat(lines.told())
          .singleElement()
          .asString()
          .contains("WARNING", "ObservedTask of term 3 has not ended after its interrupt");
      assertThat(lines.thrown().get(0).getStackTrace())
          .anyMatch(frame -> frame.getClassName().contains("ObservedTask"));
    }
    stubborn.returns();
    awaitEndOfRun();
    assertThat(tasks.missing()).isZero();
    assertThat(task.awaitRun().leadership.term()).isEqualTo(5);
  }

  /** A hand-over that was refused must not excuse the task from every later one. */
  @Test
  void runThatGoesOnAfterItsWaitForAHandOverIsWaitedFor() {
    HeldUp<String> handOver = new HeldUp<>();
    node.leads(3);
    tasks.add(
        leadership -> {
          handOver.join();
          task.run(leadership);
        },
        OnFailure.RETRY);
    tasks.look();
    awaitEndOfRun();
    handOver.complete("refused");
    ObservedTask.Run run = task.awaitRun();

    CompletableFuture<Void> ended = tasks.ended(3);
    tasks.look();

    assertThat(ended).isNotDone();
    run.returns();
  }

  private void renewAfter(Duration pause) {
    leadAfter(pause, 3);
  }

  private void leadAfter(Duration pause, long term) {
    node.clock.advance(pause);
    node.leads(term);
    tasks.look();
  }

  @Test
  void taskThatEndsBecauseItWasInterruptedHasNotFailed() {
    ObservedTask.Run run = runInTerm(3);
    node.leadsNoMore();
    tasks.look();
    run.awaitInterrupt();

    run.throwsIt(new IllegalStateException(new InterruptedException()));
    awaitEndOfRun();

    assertThat(failures.getAsLong()).isZero();
  }

  @Test
  void taskThatFailsWhileItEndsIsCounted() {
    ObservedTask.Run run = runInTerm(3);
    node.leadsNoMore();
    tasks.look();
    run.awaitInterrupt();

    run.throwsIt(new IllegalStateException("cannot roll back"));
    awaitEndOfRun();

    assertThat(failures.getAsLong()).isEqualTo(1);
  }

  @Test
  void interruptThatNobodySentIsAFailure() {
    runInTerm(3).throwsIt(new InterruptedException());
    awaitEndOfRun();

    assertThat(failures.getAsLong()).isEqualTo(1);
    assertNotStarted();
  }

  @Test
  void taskThatIsTakenBackIsInterruptedAndNotStartedAgain() {
    node.leads(3);
    Registration registration = tasks.add(task, OnFailure.RETRY);
    tasks.look();
    ObservedTask.Run run = task.awaitRun();

    registration.close();
    registration.close();
    tasks.look();
    run.awaitInterrupt();

    run.returns();
    awaitEndOfRun();
    node.leads(4);
    assertNotStarted();
  }

  @Test
  void taskThatIsTakenBackBeforeItsFirstRunNeverRuns() {
    tasks.add(task, OnFailure.RETRY).close();
    node.leads(3);

    assertNotStarted();
  }

  @Test
  void endOfALeadershipWaitsForItsRuns() {
    ObservedTask.Run run = runInTerm(3);
    node.leadsNoMore();

    CompletableFuture<Void> earlier = tasks.ended(2);
    CompletableFuture<Void> ended = tasks.ended(3);
    tasks.look();
    run.awaitInterrupt();
    tasks.look();
    assertThat(earlier).isCompleted();
    assertThat(ended).isNotDone();

    run.returns();
    awaitEndOfRun();
    assertThat(ended).isCompleted();
  }
}
