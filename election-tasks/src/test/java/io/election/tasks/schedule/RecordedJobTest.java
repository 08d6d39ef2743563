package io.election.tasks.schedule;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.lease.JobRecord;
import io.election.api.lease.JobRecord.Outcome;
import io.election.api.lease.JobStore;
import io.election.tasks.internal.MemoryJobStore;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Single cases of the recorded policy, with exact times. */
class RecordedJobTest {

  private static final Instant MIDNIGHT = Instant.parse("2026-03-01T00:00:00Z");
  private static final Instant EVENING = MIDNIGHT.minus(ofMinutes(30));
  private static final JobSchedule NIGHTLY = each(ChronoUnit.DAYS);

  private final MemoryJobStore store = new MemoryJobStore();

  private static JobSchedule each(ChronoUnit unit) {
    return new JobSchedule.Cron(
        unit.name(), time -> Optional.of(time.truncatedTo(unit).plus(1, unit)));
  }

  private SteppedJob leader(JobSchedule schedule, Instant start) {
    return new SteppedJob(store, schedule, ofMinutes(10), start);
  }

  private SteppedJob leaderAtMidnight() {
    SteppedJob leader = leader(NIGHTLY, EVENING);
    leader.pass(ofMinutes(30));
    return leader;
  }

  @Test
  void owesNothingForTheTimeBeforeTheRecord() {
    assertThat(leader(NIGHTLY, MIDNIGHT.plusSeconds(1)).run()).isEmpty();
  }

  @Test
  void leaderThatIsSlowToCreateTheRecordDoesNotWarnOfAnotherLeader() {
    SteppedJob replica = leader(NIGHTLY, EVENING);

    replica.missRecord(ofMinutes(1), true);
    assertThat(replica.events(JobEvent.LacksLeader.class)).isEmpty();

    replica.missRecord(ofMinutes(1), false);
    assertThat(replica.events(JobEvent.LacksLeader.class)).hasSize(1);
  }

  @Test
  void catchesUpOnceWithinTheWindow() {
    leader(NIGHTLY, EVENING);
    assertThat(leader(NIGHTLY, MIDNIGHT.plus(ofMinutes(10))).run()).contains(MIDNIGHT);
    assertThat(leader(NIGHTLY, MIDNIGHT.plus(ofMinutes(10))).run()).isEmpty();
  }

  @Test
  void reportsOlderFiringsOnce() {
    leader(NIGHTLY, EVENING);
    Instant last = MIDNIGHT.plus(ofDays(2));
    SteppedJob late = leader(NIGHTLY, last.plus(ofMinutes(11)));
    assertThat(late.run()).isEmpty();
    assertThat(late.events(JobEvent.Missed.class))
        .containsExactly(new JobEvent.Missed(MIDNIGHT, last, 3, FiringPlan.TOO_LATE));
    assertThat(leader(NIGHTLY, last.plus(ofMinutes(12))).events).isEmpty();
  }

  @Test
  void mergesAYearOfFiringsWithoutVisitingEach() {
    AtomicInteger asked = new AtomicInteger();
    JobSchedule eachSecond =
        new JobSchedule.Cron(
            "seconds",
            time -> {
              asked.incrementAndGet();
              return Optional.of(Instant.ofEpochSecond(time.getEpochSecond() + 1));
            });
    leader(eachSecond, MIDNIGHT.minus(ofDays(365)));
    assertThat(new SteppedJob(store, eachSecond, JobSpec.ALWAYS, MIDNIGHT.plusMillis(700)).run())
        .contains(MIDNIGHT);
    assertThat(asked).hasValueLessThan(1000);
  }

  @Test
  void firingThatWaitedForAThreadRunsWithoutAWindow() {
    SteppedJob leader = new SteppedJob(store, NIGHTLY, Duration.ZERO, EVENING);
    leader.pass(ofHours(2));
    assertThat(leader.run()).contains(MIDNIGHT);
  }

  @Test
  void skippedFiringIsNotOwedByTheSuccessor() {
    SteppedJob leader = leaderAtMidnight();
    leader.job.skip(MIDNIGHT);
    leader.exchange();
    assertThat(leader(NIGHTLY, MIDNIGHT.plusSeconds(5)).run()).isEmpty();
  }

  @Test
  void owesNothingForAPause() {
    SteppedJob leader = leader(NIGHTLY, EVENING);
    leader.edit(record -> record.withFlags(true, false));
    leader.pass(ofMinutes(31));
    assertThat(leader.run()).isEmpty();
    leader.edit(record -> record.withFlags(false, false));
    assertThat(leader.run()).isEmpty();
    assertThat(leader.record().nextDue()).isEqualTo(MIDNIGHT.plus(ofDays(1)));
  }

  @Test
  void firingBetweenAResumeAndTheLeadersNextReadRuns() {
    SteppedJob leader = leader(NIGHTLY, EVENING);
    leader.edit(JobActions::pause);
    leader.pass(ofMinutes(30).plusSeconds(3));
    assertThat(leader.record().nextDue()).isNull();
    JobSpec spec = SteppedJob.spec(NIGHTLY, ofMinutes(10), 0, false);
    leader.edit(record -> JobActions.resume(record, spec, MIDNIGHT.minusSeconds(1)));
    assertThat(leader.run()).contains(MIDNIGHT);
  }

  @Test
  void requestOutlastsARunAndAPauseAndItsRepetitionAddsNoRun() {
    SteppedJob leader = leaderAtMidnight();
    JobEvent.Started run = leader.begin().orElseThrow();
    JobRecord first = leader.record();
    leader.edit(record -> JobActions.pause(JobActions.run(record, first, null)));
    leader.end(run);
    assertThat(leader.run()).isEmpty();
    leader.edit(record -> JobActions.resume(record, null, MIDNIGHT));
    assertThat(leader.run()).isPresent();
    leader.edit(record -> JobActions.run(record, first, null));
    assertThat(leader.run()).isEmpty();
  }

  @Test
  void runsOnceOnRequestAndKeepsTheSchedule() {
    SteppedJob leader = leader(NIGHTLY, EVENING);
    leader.edit(record -> record.withFlags(false, true));
    assertThat(leader.job.demands()).isTrue();
    assertThat(leader.run()).contains(EVENING);
    assertThat(leader.run()).isEmpty();
    assertThat(leader.record().nextDue()).isEqualTo(MIDNIGHT);
  }

  @Test
  void newScheduleKeepsTheClaimAndOwesNothingEarlier() {
    leaderAtMidnight().run();
    SteppedJob changed = leader(each(ChronoUnit.HOURS), MIDNIGHT.plus(ofMinutes(61)));
    assertThat(changed.run()).isEmpty();
    assertThat(changed.record().claim().due()).isEqualTo(MIDNIGHT);
    assertThat(changed.record().nextDue()).isEqualTo(MIDNIGHT.plus(ofHours(2)));
  }

  @Test
  void firingBeforeANewScheduleInCodeIsStoredIsReported() {
    JobSchedule.Cron hourly = (JobSchedule.Cron) each(ChronoUnit.HOURS);
    Instant due = MIDNIGHT.minus(ofHours(3));
    leader(NIGHTLY, due.minusSeconds(60));
    JobSchedule declared = new JobSchedule.Cron(hourly.text(), hourly.next(), due.minusSeconds(2));

    SteppedJob successor = leader(declared, due.plusSeconds(2));

    assertThat(successor.run()).isEmpty();
    assertThat(successor.events(JobEvent.Missed.class))
        .containsExactly(
            new JobEvent.Missed(due, due, 1, "no leader had stored its new schedule yet"));
  }

  @Test
  void fixedDelayCountsFromTheEndOnAnyReplica() {
    JobSchedule hourly = new JobSchedule.Interval(ofHours(1), true, Duration.ZERO);
    SteppedJob leader = leader(hourly, EVENING);
    JobEvent.Started run = leader.begin().orElseThrow();
    leader.pass(ofMinutes(30));
    leader.end(run);
    assertThat(leader(hourly, MIDNIGHT.plus(ofMinutes(59))).run()).isEmpty();
    assertThat(leader(hourly, MIDNIGHT.plus(ofDays(3))).run()).isPresent();
  }

  @Test
  void deploymentsDoNotRestartALongInitialDelay() {
    JobSchedule daily = new JobSchedule.Interval(ofDays(1), false, ofMinutes(30));
    assertThat(leader(daily, EVENING).run()).isEmpty();
    assertThat(leader(daily, MIDNIGHT).run()).isPresent();
  }

  @Test
  void eachReplicaWaitsOutAShortInitialDelay() {
    JobSchedule warmingUp = new JobSchedule.Interval(ofMinutes(1), false, ofSeconds(30));
    leader(warmingUp, EVENING);
    SteppedJob next = leader(warmingUp, MIDNIGHT);
    assertThat(next.run()).isEmpty();
    next.pass(ofSeconds(30));
    assertThat(next.run()).isPresent();
  }

  @Test
  void intervalGoesOnAfterTheClockWasTurnedBack() {
    SteppedJob leader =
        leader(new JobSchedule.Interval(ofMinutes(1), false, Duration.ZERO), MIDNIGHT);
    leader.run();
    leader.jump(ofDays(-1));
    leader.pass(ofMinutes(1));
    assertThat(leader.run()).isPresent();
    assertThat(leader.run()).isEmpty();
  }

  @Test
  void reportsAClaimFarAheadUntilItIsReset() {
    SteppedJob leader = leader(NIGHTLY, EVENING);
    leader.jump(ofDays(365).plusMinutes(30));
    leader.run();
    leader.jump(ofDays(-365).minusMinutes(30));
    assertThat(leader.job.problem().orElseThrow()).contains("2027-03-01", "delete the record");
    leader.edit(record -> JobRecord.of(record.id(), record.schedule()));
    leader.pass(ofMinutes(30));
    assertThat(leader.run()).contains(MIDNIGHT);
    assertThat(leader.job.problem()).isEmpty();
  }

  @Test
  void restoreRepeatsNoFiringAndKeepsTheRun() {
    SteppedJob leader = leaderAtMidnight();
    JobRecord backup = leader.record();
    JobEvent.Started run = leader.begin().orElseThrow();
    leader.edit(record -> backup);
    assertThat(leader.record().run()).isNotNull();
    assertThat(run.lease().isValid(leader.now().nanos())).isTrue();
    leader.end(run);
    leader.edit(record -> backup);
    assertThat(leader.run()).isEmpty();
  }

  @Test
  void goesOnAfterAnOperatorHasAbandonedARun() {
    SteppedJob leader = leaderAtMidnight();
    JobEvent.Started hanging = leader.begin().orElseThrow();
    leader.edit(record -> record.withRun(record.claim(), null));
    assertThat(leader.events).contains(new JobEvent.Lost(hanging.claim(), hanging.lease(), true));
    assertThat(hanging.lease().isValid(leader.now().nanos())).isFalse();
    leader.pass(ofDays(1));
    assertThat(leader.run()).isPresent();
  }

  @Test
  void recordsAFailureAsOneLineAndDoesNotRepeatIt() {
    SteppedJob leader = leaderAtMidnight();
    leader.job.end(
        leader.begin().orElseThrow().request(), Outcome.FAILED, "no\nstock" + "!".repeat(300));
    leader.exchange();
    assertThat(leader.record().result().error()).startsWith("no stock").hasSize(255);
    assertThat(leader.record().lastSuccess()).isNull();
    assertThat(leader.run()).isEmpty();
  }

  @Test
  void takesBackAClaimWhoseCallHasGivenUp() {
    SteppedJob leader = leaderAtMidnight();
    leader.job.request(SteppedJob.fired(MIDNIGHT, null));
    JobCall.Write claim = (JobCall.Write) leader.job.nextCall().orElseThrow();
    store.write(claim.record(), claim.version());
    leader.job.failed(claim, "no answer");
    leader.job.refuse();
    leader.exchange();
    assertThat(leader.events(JobEvent.Started.class)).isEmpty();
    assertThat(leader(NIGHTLY, MIDNIGHT.plusSeconds(9)).run()).contains(MIDNIGHT);
  }

  @Test
  void reportsTheMissOfATimerThatCannotFireOnDemand() {
    JobSchedule stated = new JobSchedule.Stated("timer");
    SteppedJob leader = leader(stated, EVENING);
    leader.end(leader.begin(SteppedJob.fired(EVENING, MIDNIGHT)).orElseThrow());
    assertThat(leader(stated, MIDNIGHT.plusSeconds(3)).events)
        .containsExactly(new JobEvent.Missed(MIDNIGHT, MIDNIGHT, 1, FiringPlan.TOO_LATE));
  }

  @Test
  void longIdsStayApart() {
    String prefix = "x".repeat(300);
    assertThat(JobSpec.storableKey(prefix + 1))
        .hasSize(255)
        .isNotEqualTo(JobSpec.storableKey(prefix + 2));
  }

  @Test
  void plansAgainAfterAWrongClockHasDroppedFirings() {
    SteppedJob leader = leader(NIGHTLY, EVENING);
    leader.jump(ofDays(30));
    assertThat(leader.record().nextDue()).isEqualTo(MIDNIGHT.plus(ofDays(30)));
    leader.jump(ofDays(-30));
    leader.pass(ofMinutes(30));
    assertThat(leader.run()).contains(MIDNIGHT);
  }

  @Test
  void followsAShortenedInitialDelay() {
    leader(new JobSchedule.Interval(ofDays(1), false, ofDays(30)), EVENING);
    assertThat(leader(new JobSchedule.Interval(ofDays(1), false, Duration.ZERO), MIDNIGHT).run())
        .isPresent();
  }

  @Test
  void windowCountsAfterAnOutageThatTheLeadershipSurvived() {
    SteppedJob leader = leaderAtMidnight();
    leader.outage(ofHours(7), false);
    leader.exchange();
    assertThat(leader.run()).isEmpty();
    assertThat(leader.events(JobEvent.Missed.class)).hasSize(1);
  }

  @Test
  void keepsReadingARecordThatWasDamagedDuringARun() {
    SteppedJob leader = leaderAtMidnight();
    JobEvent.Started run = leader.begin().orElseThrow();
    leader.read(new JobStore.Damaged("no outcome"));
    leader.job.end(run.request(), Outcome.SUCCEEDED, "");
    assertThat(leader.job.wantsRead(JobMachine.Poll.ACTIVE)).isTrue();
    assertThat(leader.job.holdNanos()).isZero();
    leader.exchange();
    assertThat(leader.record().run()).isNull();
  }

  @Test
  void drainWaitsForTheLastWriteUnlessTheStoreFails() {
    SteppedJob leader = leaderAtMidnight();
    leader.job.end(leader.begin().orElseThrow().request(), Outcome.SUCCEEDED, "");
    assertThat(leader.job.holdNanos()).isPositive();
    leader.outage(Duration.ZERO, false);
    assertThat(leader.job.holdNanos()).isZero();
  }
}
