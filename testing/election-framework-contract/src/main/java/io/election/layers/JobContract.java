package io.election.layers;

import static io.election.fixtures.servers.LocalHost.await;
import static io.election.layers.JobWork.SECOND;
import static io.election.layers.JobWork.YEARLY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.election.api.Elections;
import io.election.api.JobFailed;
import io.election.api.JobRunEvent;
import io.election.api.JobSucceeded;
import io.election.api.LeaderCall;
import io.election.api.LeaderScheduler;
import io.election.api.NotLeaderException;
import io.election.api.admin.ElectionAdmin;
import io.election.api.admin.Overview;
import io.election.api.lease.JobRecord;
import java.time.Duration;
import java.time.Instant;
import java.time.Year;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Scheduled jobs with records, in any framework. All tests of a class share one application, which
 * has the {@link #KEYS} and one bean each of {@link JobBackend} and {@link JobWork}. A test plays
 * the other replicas by editing the records while the application does not lead.
 */
@Timeout(120)
public abstract class JobContract {
  /** The application's configuration. Only {@link HangingRunContract} needs the short ttl. */
  public static final Map<String, String> KEYS =
      Map.of(
          "election.engine",
          "own-jobs",
          "election.client.ttl",
          "2s",
          "election.schedule.max-clock-skew",
          "1ms");

  /** Returns the bean of this type, as the application would inject it. */
  protected abstract <T> T bean(Class<T> type);

  /** Reads the metric of missed firings for the method of {@link JobWork} with this name. */
  protected abstract long missedFirings(String method);

  /** Reads the meter {@code election.schedule.NAME} of the job {@link JobWork#SECOND}. */
  protected abstract double meterOfSecond(String name);

  /** Whether the framework can begin a run at any time. */
  protected boolean firesOnDemand() {
    return false;
  }

  protected final List<LeaderCall> runs(String job) {
    return bean(JobWork.class).runs(job);
  }

  protected final JobRecord record(String job) {
    return bean(JobBackend.class).record(job + "/" + JobWork.ID);
  }

  /** Lets the application take over from a leader that has changed the record. */
  protected final void takeOver(String job, UnaryOperator<JobRecord> change) {
    record(job);
    bean(Elections.class).leave(job);
    await(() -> record(job).run() == null);
    edit(job, change);
    runs(job).clear();
    await(bean(Elections.class).election(job)::isLeader);
  }

  private void edit(String job, UnaryOperator<JobRecord> change) {
    bean(JobBackend.class).edit(job + "/" + JobWork.ID, change);
  }

  protected final LeaderCall awaitRun(String job) {
    await(() -> !runs(job).isEmpty());
    return runs(job).get(0);
  }

  protected static JobRecord.Claim claimOfOther(Instant due) {
    return new JobRecord.Claim(due, null, 1, "other", 1, due);
  }

  private static Instant thisSecond() {
    return Instant.now().truncatedTo(ChronoUnit.SECONDS);
  }

  private static Instant newYear(int yearsAgo) {
    return Year.now(ZoneOffset.UTC)
        .minusYears(yearsAgo)
        .atDay(1)
        .atStartOfDay(ZoneOffset.UTC)
        .toInstant();
  }

  /** Rule J6. */
  @Test
  public void firingsThatNobodyClaimedRunOnceOrAreCounted() {
    takeOver(
        YEARLY,
        record ->
            record.withRun(claimOfOther(newYear(2)), null).withPlan(record.schedule(), newYear(1)));

    if (firesOnDemand()) {
      assertThat(awaitRun(YEARLY).due()).hasValue(newYear(0));
      assertThat(awaitRun(YEARLY).previousDue()).hasValue(newYear(2));
      bean(JobBackend.class).awaitCalls();
      assertThat(runs(YEARLY)).hasSize(1);
      assertThat(record(YEARLY).nextDue()).isEqualTo(newYear(-1));
      assertThat(missedFirings(YEARLY)).isZero();
    } else {
      await(() -> missedFirings(YEARLY) > 0);
      assertThat(runs(YEARLY)).isEmpty();
    }
  }

  /** Rules J7 and J28. */
  @Test
  public void slowRunShowsItsAgeAndThenTheFiringsThatItHasSkipped() {
    String id = record(SECOND).id();
    double before = meterOfSecond("skipped");
    CompletableFuture<LeaderCall> begun = new CompletableFuture<>();
    CompletableFuture<Void> end = new CompletableFuture<>();
    bean(JobWork.class)
        .inNextRun(
            () -> {
              begun.complete(LeaderCall.current());
              end.join();
            });
    Optional<Instant> due = begun.join().due();
    try {
      await(() -> meterOfSecond("oldest.run") > 2);
    } finally {
      end.complete(null);
    }

    await(() -> meterOfSecond("skipped") >= before + 2);
    assertThat(bean(ElectionAdmin.class).history(id).events())
        .filteredOn(event -> due.equals(Optional.ofNullable(event.due())))
        .singleElement()
        .matches(event -> event.detail().matches("skipped \\d+ firings"));
    await(() -> meterOfSecond("oldest.run") == 0);
  }

  /** Rules J29 and J32. */
  @Test
  public void runIsInterruptedAtItsLimitAndItsRetryWaitsForItsCode() {
    ElectionAdmin admin = bean(ElectionAdmin.class);
    String id = record(JobWork.LIMITED).id();
    CompletableFuture<Void> end = new CompletableFuture<>();
    CompletableFuture<Boolean> mayWorkAfterInterrupt = new CompletableFuture<>();
    bean(JobWork.class)
        .inNextCall(
            () -> {
              awaitInterrupt();
              mayWorkAfterInterrupt.complete(LeaderCall.current().mayWork());
              end.join();
            });
    admin.runNow(id);
    try {
      assertThat(mayWorkAfterInterrupt.join()).isFalse();
      await(() -> record(JobWork.LIMITED).result() != null);
      bean(JobBackend.class).awaitCalls();
      assertThat(runs(JobWork.LIMITED)).hasSize(1);
      assertThat(admin.history(id).events())
          .anyMatch(event -> event.detail().equals("the run reached its time limit of 0.3s"));
      await(() -> String.valueOf(admin.overview().jobs()).contains("its time limit of 0.3s"));
    } finally {
      end.complete(null);
    }

    await(
        () ->
            Objects.requireNonNull(record(JobWork.LIMITED).claim()).attempt() == 2
                && record(JobWork.LIMITED).run() == null);
  }

  /** Rule J29. */
  @Test
  public void nextFiringOfAJobInCodeRunsBesideARunThatIgnoresItsInterrupt() {
    LeaderScheduler scheduler = bean(LeaderScheduler.class);
    CompletableFuture<Void> end = new CompletableFuture<>();
    scheduler
        .job("stuck")
        .election(SECOND)
        .fixedDelay(Duration.ofSeconds(1))
        .timeout(Duration.ofMillis(300))
        .schedule(
            () -> {
              runs("stuck").add(LeaderCall.current());
              if (runs("stuck").size() == 1) {
                end.join();
              }
            });
    try {
      await(() -> runs("stuck").size() > 1);
      assertThat(awaitRun("stuck").mayWork()).isFalse();
    } finally {
      end.complete(null);
      scheduler.cancel("stuck");
    }
  }

  private static void awaitInterrupt() {
    while (!Thread.interrupted()) {
      LockSupport.park();
    }
  }

  @Test
  public void wrongTimeLimitIsRefused() {
    Supplier<LeaderScheduler.Builder> job =
        () -> bean(LeaderScheduler.class).job("wrong").cron("0 0 0 1 1 *");
    for (Duration limit :
        List.of(
            Duration.ZERO,
            Duration.ofSeconds(-1),
            Duration.ofNanos(1),
            ChronoUnit.FOREVER.getDuration())) {
      assertThatIllegalArgumentException()
          .isThrownBy(() -> job.get().timeout(limit).schedule(() -> {}))
          .withMessageContaining("timeout = " + limit + " is not from 1 ms to 365 days");
    }
    assertThatIllegalArgumentException()
        .isThrownBy(() -> job.get().timeout(Duration.ofHours(1)).overlap().schedule(() -> {}))
        .withMessageContaining("cannot have a timeout");
  }

  /** The store of these tests implements only the methods of version 0.3.0. */
  @Test
  public void replicaRemembersAFailureIfTheStoreKeepsNoHistory() {
    ElectionAdmin admin = bean(ElectionAdmin.class);
    String id = record(SECOND).id();
    bean(JobWork.class)
        .inNextRun(
            () -> {
              throw new IllegalStateException("export", new ArithmeticException("no rate"));
            });

    await(
        () ->
            admin.history(id).events().stream()
                .anyMatch(
                    event ->
                        event
                            .detail()
                            .contains("root cause: java.lang.ArithmeticException: no rate; at ")));
    assertThat(admin.history(id).isStored()).isFalse();
    assertThat(admin.history(id).note()).endsWith("the job store keeps no history");
  }

  /** Rule J4. The predecessor's clock was ahead, or this timer fires late. */
  @Test
  public void claimedFiringIsNotRepeated() {
    Instant claimed = thisSecond().plusSeconds(2);

    takeOver(SECOND, record -> record.withRun(claimOfOther(claimed), null));

    assertThat(awaitRun(SECOND).due().orElseThrow()).isAfter(claimed);
    assertThat(awaitRun(SECOND).previousDue()).hasValue(claimed);
  }

  /** Rule J9. */
  @Test
  public void newLeaderWaitsForTheRunOfItsPredecessor() {
    JobRecord.Run running = new JobRecord.Run("of the other", Duration.ofMinutes(1));
    takeOver(SECOND, record -> record.withRun(claimOfOther(thisSecond()), running));

    Instant fired = thisSecond().plusMillis(1500);
    await(() -> Instant.now().isAfter(fired));
    assertThat(runs(SECOND)).isEmpty();

    edit(SECOND, record -> record.withRun(record.claim(), null));
    awaitRun(SECOND);
  }

  /** Rules J10 and J13. */
  @Test
  public void innerCallBelongsToTheRunAndAFailureIsRecorded() throws Exception {
    JobWork work = bean(JobWork.class);
    List<LeaderCall> calls = new CopyOnWriteArrayList<>();
    CompletableFuture<JobRecord> seenByNextRun = new CompletableFuture<>();
    work.inNextRun(
        () -> {
          work.inNextRun(() -> seenByNextRun.complete(record(SECOND)));
          calls.add(LeaderCall.current());
          work.inner(calls);
          throw new IllegalStateException("its own");
        });

    JobRecord.Result result = Objects.requireNonNull(seenByNextRun.get().result());

    assertThat(result.outcome()).isEqualTo(JobRecord.Outcome.FAILED);
    assertThat(result.error()).contains("IllegalStateException");
    assertThat(calls.get(1).job()).hasValue(SECOND + "/" + JobWork.ID);
    assertThat(calls.get(1).due()).isPresent().isEqualTo(calls.get(0).due());
  }

  /** Rule J5. */
  @Test
  public void errorEndsARunAsAFailure() throws Exception {
    JobWork work = bean(JobWork.class);
    CompletableFuture<JobRecord> seenByNextRun = new CompletableFuture<>();
    work.inNextRun(
        () -> {
          work.inNextRun(() -> seenByNextRun.complete(record(SECOND)));
          throw new NoSuchMethodError("of a library");
        });

    JobRecord.Result result = Objects.requireNonNull(seenByNextRun.get().result());

    assertThat(result.outcome()).isEqualTo(JobRecord.Outcome.FAILED);
    assertThat(result.error()).contains("NoSuchMethodError: of a library");
  }

  /** Rule J23. */
  @Test
  public void callOfAJobIsRefusedDuringItsRunUnlessTheRunMakesIt() {
    JobWork work = bean(JobWork.class);
    CompletableFuture<Void> end = new CompletableFuture<>();
    await(bean(Elections.class).election(JobWork.CALLED)::isLeader);
    runs(JobWork.CALLED).clear();
    work.inNextCall(
        () -> {
          work.called();
          end.join();
        });
    bean(ElectionAdmin.class).runNow(record(JobWork.CALLED).id());
    await(() -> runs(JobWork.CALLED).size() == 2);

    try {
      assertThatExceptionOfType(NotLeaderException.class)
          .isThrownBy(work::called)
          .withMessageContaining("call an unscheduled method with the same body")
          .matches(refusal -> refusal.reason() == NotLeaderException.Reason.BUSY);
    } finally {
      end.complete(null);
    }
    await(() -> record(JobWork.CALLED).run() == null);
    work.called();

    assertThat(runs(JobWork.CALLED))
        .map(call -> call.job().isPresent())
        .containsExactly(true, true, false);
  }

  /** Rule J23. */
  @Test
  public void pausedJobCanBeCalledAndItsRunWaitsForTheCall() {
    JobWork work = bean(JobWork.class);
    ElectionAdmin admin = bean(ElectionAdmin.class);
    String id = record(JobWork.CALLED).id();
    await(bean(Elections.class).election(JobWork.CALLED)::isLeader);
    runs(JobWork.CALLED).clear();
    admin.pause(id);
    work.inNextCall(
        () -> {
          admin.resume(id);
          admin.runNow(id);
          bean(JobBackend.class).awaitCalls();
          assertThat(record(JobWork.CALLED).runRequested()).isTrue();
          assertThat(runs(JobWork.CALLED)).hasSize(1);
        });

    work.called();

    await(() -> runs(JobWork.CALLED).size() == 2 && record(JobWork.CALLED).run() == null);
    assertThat(runs(JobWork.CALLED).get(1).job()).hasValue(id);
  }

  /** Rule J15. */
  @Test
  public void operatorPausesAndResumesAJob() {
    ElectionAdmin admin = bean(ElectionAdmin.class);
    String id = record(YEARLY).id();
    admin.pause(id);
    assertThat(admin.overview().jobs())
        .filteredOn(job -> job.record() != null && job.record().paused())
        .extracting(Overview.Job::id)
        .containsExactly(id);
    admin.resume(id);
    assertThat(record(YEARLY).paused()).isFalse();
    assertThat(admin.overview().jobs())
        .filteredOn(job -> job.id().equals(id))
        .extracting(Overview.Job::mayRun)
        .containsExactly(firesOnDemand());
  }

  /** Rule J6. */
  @Test
  public void jobsInCodeAreCaughtUpBeforeTheyHaveEverFired() {
    LeaderScheduler scheduler = bean(LeaderScheduler.class);
    Map<String, LeaderScheduler.Builder> jobs =
        Map.of(
            "tenant", scheduler.job("tenant").cron("0 0 0 1 1 *").zone(ZoneOffset.UTC),
            "stored",
                scheduler
                    .job("stored")
                    .cron(() -> "0 0 0 1 1 *", Duration.ofMillis(100))
                    .zone(ZoneOffset.UTC));
    jobs.forEach(
        (id, job) ->
            job.election("code")
                .catchUp(Duration.ofDays(400))
                .schedule(() -> runs(id).add(LeaderCall.current())));
    JobBackend backend = bean(JobBackend.class);
    jobs.keySet()
        .forEach(id -> assertThat(backend.record("code/" + id).nextDue()).isEqualTo(newYear(-1)));

    bean(Elections.class).leave("code");
    jobs.keySet()
        .forEach(
            id ->
                backend.edit(
                    "code/" + id, record -> record.withPlan(record.schedule(), newYear(0))));
    bean(Elections.class).election("code");

    for (String id : jobs.keySet()) {
      await(() -> backend.record("code/" + id).lastSuccess() != null);
      assertThat(runs(id)).map(LeaderCall::due).containsExactly(Optional.of(newYear(0)));
      assertThat(scheduler.cancel(id)).isTrue();
    }
  }

  /** Rule J13. */
  @Test
  public void jobInCodeIncludesItsGuardedCallsAndRecordsItsFailure() {
    LeaderScheduler scheduler = bean(LeaderScheduler.class);
    JobWork work = bean(JobWork.class);
    scheduler
        .job("failing")
        .election(SECOND)
        .fixedDelay(Duration.ofDays(1))
        .schedule(
            () -> {
              work.inner(work.runs("failing"));
              throw new IllegalStateException("its own");
            });

    String id = SECOND + "/failing";
    assertThat(awaitRun("failing").job()).hasValue(id);
    await(() -> String.valueOf(bean(JobBackend.class).record(id).result()).contains("its own"));
    assertThat(bean(ElectionAdmin.class).overview().jobs()).map(Overview.Job::id).contains(id);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> scheduler.job("failing").cron("0 0 0 1 1 *").schedule(() -> {}))
        .withMessageContaining("its id is taken");
    assertThat(scheduler.cancel("failing")).isTrue();
    assertThat(scheduler.cancel("failing")).isFalse();
  }

  /** Rule J20. */
  @Test
  public void failedJobInCodeIsRepeatedAfterItsDelay() {
    LeaderScheduler scheduler = bean(LeaderScheduler.class);
    scheduler
        .job("flaky")
        .election(SECOND)
        .fixedRate(Duration.ofDays(1))
        .retryDelay(Duration.ofMillis(50))
        .retries(5)
        .schedule(
            () -> {
              runs("flaky").add(LeaderCall.current());
              if (LeaderCall.current().attempt() == 1) {
                throw new IllegalStateException("not yet");
              } else if (LeaderCall.current().attempt() == 2) {
                throw new NoSuchMethodError("of a library");
              }
            });

    await(() -> bean(JobBackend.class).record(SECOND + "/flaky").lastSuccess() != null);
    assertThat(runs("flaky")).map(LeaderCall::attempt).containsExactly(1, 2, 3);
    assertThat(runs("flaky")).map(LeaderCall::due).containsOnly(awaitRun("flaky").due());
    assertThat(scheduler.cancel("flaky")).isTrue();
  }

  /** Rule J21. */
  @Test
  public void jobKeepsItsLastRunAndItsPauseInANewElection() {
    LeaderScheduler scheduler = bean(LeaderScheduler.class);
    JobBackend backend = bean(JobBackend.class);
    Runnable task = () -> runs("moving").add(LeaderCall.current());
    scheduler.job("moving").fixedRate(Duration.ofDays(1)).schedule(task);
    String former = awaitRun("moving").job().orElseThrow();
    await(() -> backend.record(former).lastSuccess() != null);
    bean(ElectionAdmin.class).pause(former);
    scheduler.cancel("moving");

    scheduler.job("moving").election(SECOND).fixedRate(Duration.ofDays(1)).schedule(task);

    String id = SECOND + "/moving";
    assertThat(backend.record(id).paused()).isTrue();
    bean(ElectionAdmin.class).resume(id);
    await(() -> backend.record(id).nextDue() != null && !backend.record(former).paused());
    backend.awaitCalls();
    assertThat(runs("moving")).hasSize(1);
    assertThat(scheduler.cancel("moving")).isTrue();
  }

  @Test
  public void wrongJobInCodeIsRefused() {
    LeaderScheduler scheduler = bean(LeaderScheduler.class);
    Map<String, Supplier<LeaderScheduler.Builder>> wrong =
        Map.of(
            "not blank", () -> scheduler.job(" "),
            "no schedule", () -> scheduler.job("wrong"),
            "'soon' is no cron", () -> scheduler.job("wrong").cron("soon"),
            "is empty", () -> scheduler.job("wrong").cron(() -> "", Duration.ofDays(1)),
            "two schedules",
                () -> scheduler.job("wrong").cron("soon").fixedRate(Duration.ofDays(1)),
            "not from 1 ms", () -> scheduler.job("wrong").fixedRate(Duration.ZERO),
            "not after",
                () -> scheduler.job("wrong").trigger("constant", after -> Optional.of(newYear(-1))),
            "retries = -1", () -> scheduler.job("wrong").retries(-1),
            "since retries is 0",
                () -> scheduler.job("wrong").cron("0 0 0 1 1 *").retryDelay(Duration.ofDays(1)),
            "the same job id",
                () -> scheduler.job(JobWork.ID).election(YEARLY).cron("0 0 0 1 1 *"));

    wrong.forEach(
        (cause, job) ->
            assertThatIllegalArgumentException()
                .isThrownBy(() -> job.get().schedule(() -> {}))
                .withMessageContaining(cause));
    assertThat(scheduler.ids()).doesNotContain("wrong", JobWork.ID);
  }

  @Test
  public void subscriberHearsOfEachAttemptOfAJob() throws Exception {
    IllegalStateException failure = new IllegalStateException("no stock");
    BlockingQueue<JobRunEvent> heard = new LinkedBlockingQueue<>();
    LeaderScheduler scheduler = bean(LeaderScheduler.class);
    try (var _ =
        bean(Elections.class)
            .subscribeToJobs(
                event -> {
                  if (event.job().endsWith("/heard")) {
                    heard.add(event);
                  }
                })) {
      scheduler
          .job("heard")
          .election("hearing")
          .fixedDelay(Duration.ofDays(1))
          .retries(1)
          .retryDelay(Duration.ofMillis(1))
          .schedule(
              () -> {
                if (LeaderCall.current().attempt() == 1) {
                  throw failure;
                }
              });

      assertThat(heard.poll(1, TimeUnit.MINUTES))
          .isInstanceOfSatisfying(
              JobFailed.class,
              run ->
                  assertThat(List.of(run.failure(), run.willRetry()))
                      .containsExactly(failure, true));
      assertThat(heard.poll(1, TimeUnit.MINUTES))
          .isInstanceOfSatisfying(
              JobSucceeded.class, run -> assertThat(run.attempt()).isEqualTo(2));
    } finally {
      scheduler.cancel("heard");
      bean(Elections.class).leave("hearing");
    }
  }

  @Test
  public void runOnceReplaysNoFiring() {
    Elections elections = bean(Elections.class);
    Instant due = thisSecond();
    List<String> log = new ArrayList<>();

    assertThat(elections.runOnce("once", due, () -> log.add("first"))).isTrue();
    assertThat(elections.runOnce("once", due, () -> log.add("same"))).isFalse();
    assertThat(elections.runOnce("once", due.minusSeconds(1), () -> log.add("older"))).isFalse();

    assertThat(log).containsExactly("first");
  }
}
