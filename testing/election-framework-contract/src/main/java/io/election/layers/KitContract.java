package io.election.layers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.Elections;
import io.election.api.JobFailed;
import io.election.api.JobMissed;
import io.election.api.JobRunEvent;
import io.election.api.JobSkipped;
import io.election.api.LeaderCall;
import io.election.api.LeaderScheduler;
import io.election.api.LockNames;
import io.election.api.NotLeaderException;
import io.election.api.admin.ElectionAdmin;
import io.election.api.admin.Overview;
import io.election.api.lease.JobRecord.Outcome;
import io.election.test.FakeElection;
import io.election.test.FakeElections;
import io.election.test.FakeRun;
import io.election.test.FakeScheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * The test kit works alike in each framework. The application has {@link KitWork} and all three
 * fakes.
 */
public abstract class KitContract {

  /** A due time that has long passed. */
  protected static final Instant DUE = Instant.parse("2001-02-03T04:00:00Z");

  private final List<String> seen = new CopyOnWriteArrayList<>();

  /** Returns a bean of the application. */
  protected abstract <T> T bean(Class<T> type);

  @BeforeEach
  void beginAsLeader() {
    // Quarkus uses one object for all tests of a class.
    seen.clear();
    bean(FakeElection.class).grant();
    bean(FakeElections.class).nobodyLeads();
  }

  /** Describes the call of this thread. */
  public static String describeCall() {
    LeaderCall call = LeaderCall.current();
    return call.due().orElse(null) + " " + call.attempt() + " " + call.mayWork();
  }

  private void note() {
    seen.add(describeCall());
  }

  /** A timer would fire this job at once. */
  private LeaderScheduler.Builder job(String id) {
    return bean(LeaderScheduler.class).job(id).fixedRate(Duration.ofHours(1));
  }

  private boolean fire(String id) {
    return bean(FakeScheduler.class).fire(id, DUE);
  }

  private Overview.Job shown(String id) {
    return bean(ElectionAdmin.class).overview().jobs().stream()
        .filter(job -> job.id().endsWith("/" + id))
        .findFirst()
        .orElseThrow();
  }

  private Outcome outcome(String id) {
    return Objects.requireNonNull(Objects.requireNonNull(shown(id).record()).result()).outcome();
  }

  @Test
  void beanSeesTheRunAroundIt() {
    FakeRun run = new FakeRun("billing", DUE).withAttempt(2);

    run.run(() -> bean(KitWork.class).lead(this::note));
    run.loseLease();
    run.run(() -> bean(KitWork.class).lead(this::note));
    bean(KitWork.class).lead(this::note);

    assertThat(seen).containsExactly(DUE + " 2 true", DUE + " 2 false", "null 1 true");
  }

  @Test
  void jobRunsOnlyWhenFiredAndOnlyOnTheLeader() {
    job("report").schedule(() -> bean(KitWork.class).lead(this::note));

    assertThat(fire("report")).isTrue();
    assertThat(bean(FakeScheduler.class).fire(new FakeRun("report", DUE).withAttempt(3))).isTrue();
    bean(FakeElection.class).leaderIs(2);
    assertThat(fire("report")).isFalse();

    assertThat(seen).containsExactly(DUE + " 1 true", DUE + " 3 true");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> fire("reprot"))
        .withMessageContaining("report");
  }

  @Test
  void failureIsPassedOnAndRecorded() {
    ArithmeticException failure = new ArithmeticException("no money");
    job("failing")
        .retries(3)
        .retryDelay(Duration.ofMillis(1))
        .schedule(
            () -> {
              throw failure;
            });

    assertThatThrownBy(() -> fire("failing")).isSameAs(failure);
    assertThat(outcome("failing")).isEqualTo(Outcome.FAILED);
  }

  @Test
  void runThatATestTimesOutIsInterruptedAndAbandoned() {
    FakeRun run = new FakeRun("slow", DUE);
    job("slow")
        .timeout(Duration.ofMinutes(30))
        .schedule(
            () -> {
              run.timeOut();
              seen.add("interrupted: " + Thread.currentThread().isInterrupted());
              note();
            });

    assertThat(bean(FakeScheduler.class).fire(run)).isTrue();

    assertThat(seen).containsExactly("interrupted: true", DUE + " 1 false");
    assertThat(outcome("slow")).isEqualTo(Outcome.ABANDONED);
  }

  @Test
  void runThatLosesItsLeaseIsAbandoned() {
    FakeRun run = new FakeRun("lost", DUE);
    job("lost")
        .schedule(
            () -> {
              run.loseLease();
              note();
            });

    assertThat(bean(FakeScheduler.class).fire(run)).isTrue();

    assertThat(seen).containsExactly(DUE + " 1 false");
    assertThat(outcome("lost")).isEqualTo(Outcome.ABANDONED);
  }

  @Test
  void listenersHaveHeardOfARunWhenItsFiringReturns() {
    ArithmeticException failure = new ArithmeticException("no money");
    FakeRun lost = new FakeRun("heard", DUE).withAttempt(3);
    job("heard")
        .schedule(
            () -> {
              if (LeaderCall.current().attempt() == 2) {
                throw failure;
              } else if (LeaderCall.current().attempt() == 3) {
                lost.loseLease();
              }
            });
    FakeScheduler scheduler = bean(FakeScheduler.class);
    List<JobRunEvent> subscribed = new CopyOnWriteArrayList<>();

    try (var _ = bean(Elections.class).subscribeToJobs(subscribed::add)) {
      fire("heard");
      assertThatThrownBy(() -> scheduler.fire(new FakeRun("heard", DUE).withAttempt(2)))
          .isSameAs(failure);
      scheduler.fire(lost);
      scheduler.send(new JobMissed("heard", DUE, DUE, 1, "it was too late", DUE));
      scheduler.send(new JobSkipped("heard", DUE, DUE, 1, DUE));
      bean(Elections.class).runOnce("once heard", DUE, () -> {});
    }

    assertThat(bean(KitWork.class).heardOf("heard"))
        .isEqualTo(subscribed)
        .allMatch(event -> event.due().equals(DUE))
        .extracting(event -> event.getClass().getSimpleName())
        .containsExactly(
            "JobSucceeded", "JobFailed", "JobAbandoned", "JobMissed", "JobSkipped", "JobSucceeded");
    assertThat(subscribed.get(1))
        .isInstanceOfSatisfying(
            JobFailed.class,
            run ->
                assertThat(List.of(run.job(), run.attempt(), run.failure()))
                    .containsExactly(shown("heard").id(), 2, failure));
  }

  @Test
  void operatorPausesAndRunsAJob() throws Exception {
    CompletableFuture<Instant> requested = new CompletableFuture<>();
    job("operated")
        .schedule(
            () -> LeaderCall.current().due().filter(DUE::isBefore).ifPresent(requested::complete));
    assertThat(fire("operated")).isTrue();
    ElectionAdmin admin = bean(ElectionAdmin.class);
    String id = shown("operated").id();

    admin.pause(id);
    assertThat(fire(id)).isFalse();
    admin.resume(id);
    admin.runNow(id);

    assertThat(requested.get(1, TimeUnit.MINUTES)).isAfter(DUE);
  }

  @Test
  void lockIsFreeUnlessTheTestOccupiesIt() {
    String name = "stock";
    KitWork work = bean(KitWork.class);
    FakeElections elections = bean(FakeElections.class);
    job("refill-" + name)
        .election(name)
        .schedule(() -> assertThat(work.lock(this::note)).isPositive());

    long first = work.lock(() -> {});
    elections.occupyLock(name);
    assertThatThrownBy(() -> work.lock(this::note))
        .isInstanceOfSatisfying(
            NotLeaderException.class,
            busy -> assertThat(busy.reason()).isEqualTo(NotLeaderException.Reason.BUSY));
    assertThat(elections.runExclusively(name, this::note)).isFalse();
    assertThat(fire("refill-" + name)).isFalse();
    elections.freeLock(name);

    assertThat(fire("refill-" + name)).isTrue();
    assertThat(work.lock(() -> {})).isGreaterThanOrEqualTo(first);
    assertThat(seen).containsExactly(DUE + " 1 true");
  }

  private static void assertRefused(NotLeaderException.Reason reason, Runnable call) {
    assertThatThrownBy(call::run)
        .isInstanceOfSatisfying(
            NotLeaderException.class, refusal -> assertThat(refusal.reason()).isEqualTo(reason));
  }

  @Test
  void occupiedLockOccupiesAllItsKeys() {
    KitWork work = bean(KitWork.class);
    FakeElections elections = bean(FakeElections.class);
    elections.occupyLock(LockNames.of("shelf", 1));

    elections.occupyLock("shelf");
    assertRefused(NotLeaderException.Reason.BUSY, () -> work.lockKey(2, this::note));
    assertThat(elections.runExclusively(LockNames.of("shelf", 3), this::note)).isFalse();
    assertThatThrownBy(() -> elections.freeLock(LockNames.of("shelf", 2)))
        .hasMessageContaining("has occupied all keys of shelf");
    assertThat(seen).isEmpty();

    elections.freeLock("shelf");
    work.lockKey(1, this::note);
    work.lockKey(2, this::note);
    assertThat(seen).hasSize(2);
  }

  @Test
  void outageRefusesEachCallOfALock() {
    KitWork work = bean(KitWork.class);
    FakeElections elections = bean(FakeElections.class);
    job("recount").election("stock").schedule(this::note);
    List<Runnable> calls =
        List.of(
            () -> work.lockOrSkip(this::note),
            () -> work.lockKey(1, this::note),
            () -> elections.runExclusively("stock", this::note),
            () -> elections.runExclusively("undeclared", this::note));

    elections.beginOutage();
    calls.forEach(call -> assertRefused(NotLeaderException.Reason.OUTAGE, call));
    assertThat(fire("recount")).isFalse();
    assertThat(elections.runOnce("export", DUE, this::note)).isFalse();
    assertThat(seen).isEmpty();

    elections.endOutage();
    calls.forEach(Runnable::run);
    assertThat(fire("recount")).isTrue();
    assertThat(seen).hasSize(calls.size() + 1);
  }

  @Test
  void callOfAFreeLockExcludesOtherThreads() {
    checkExclusion();
  }

  @Test
  void exclusiveNameStaysALockWhenTheTestGrantsIt() {
    bean(FakeElections.class).election("stock").grant();

    checkExclusion();
  }

  private void checkExclusion() {
    KitWork work = bean(KitWork.class);
    FakeElections elections = bean(FakeElections.class);
    Runnable rival =
        () -> seen.add("ran=" + elections.runExclusively("stock", Duration.ZERO, () -> {}));

    assertThat(work.lock(() -> CompletableFuture.runAsync(rival).join())).isPositive();
    rival.run();

    assertThat(seen).containsExactly("ran=false", "ran=true");
  }
}
