package io.election.simulator.jobs;

import io.election.tasks.schedule.JobSchedule;
import io.election.tasks.schedule.JobSpec;
import io.election.tasks.schedule.ZonedCron;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.function.Function;

/**
 * A job as the simulated application declares it.
 *
 * @param ledger names the job as its user thinks of it, whatever its id is
 * @param period of its timer, in milliseconds
 * @param retryDelay zero if failed runs are not repeated
 * @param isInCode whether it is owed from its declaration
 */
record JobPlan(String ledger, JobSpec spec, long period, Duration retryDelay, boolean isInCode) {

  JobPlan(String ledger, JobSpec spec, long period) {
    this(ledger, spec, period, Duration.ZERO, false);
  }

  static JobPlan of(String name, JobSchedule schedule, long period) {
    return new JobPlan(
        name,
        new JobSpec(name, "", name, "", schedule, JobSpec.USUAL_CATCH_UP, 0, false, true),
        period);
  }

  static JobPlan cron(String name, long period) {
    return cron(name, period, 0);
  }

  static JobPlan cron(String name, long period, long offset) {
    return of(
        name,
        new JobSchedule.Cron(
            "every " + period + " from " + offset,
            time ->
                Optional.of(
                    Instant.ofEpochMilli(after(time.toEpochMilli() - offset, period) + offset))),
        period);
  }

  /** It is due when the clocks of its zone show a multiple of the period, plus the offset. */
  static JobPlan zoned(String name, ZoneId zone, long period, long offset) {
    Function<Instant, Optional<Instant>> inUtc =
        ((JobSchedule.Cron) cron(name, period, offset).spec.schedule()).next();
    ZonedCron times =
        new ZonedCron(
            zone, time -> inUtc.apply(time.toInstant()).map(due -> due.atZone(ZoneOffset.UTC)));
    return of(
        name,
        new JobSchedule.Cron("every " + period + " from " + offset + " " + zone, times),
        period);
  }

  static JobPlan rate(String name, long period) {
    return of(
        name, new JobSchedule.Interval(Duration.ofMillis(period), false, Duration.ZERO), period);
  }

  static long after(long millis, long period) {
    return (Math.floorDiv(millis, period) + 1) * period;
  }

  JobPlan with(Duration catchUp, int retries, boolean overlap) {
    return new JobPlan(
        ledger,
        new JobSpec(
            spec.method(),
            "",
            spec.name(),
            spec.qualifier(),
            spec.schedule(),
            catchUp,
            retries,
            overlap,
            true),
        period);
  }

  JobPlan retrying() {
    return with(spec.catchUp(), 1, spec.mayOverlap());
  }

  /** It must follow the other options. */
  JobPlan retryingFailures(int retries, long delay) {
    JobSpec retrying = with(spec.catchUp(), retries, spec.mayOverlap()).spec();
    return new JobPlan(ledger, retrying, period, Duration.ofMillis(delay), isInCode);
  }

  /** It must follow the other options. */
  JobPlan limitedTo(long millis) {
    return new JobPlan(
        ledger, spec.withTimeout(Duration.ofMillis(millis)), period, retryDelay, isInCode);
  }

  JobPlan inCode() {
    return new JobPlan(ledger, spec, period, retryDelay, true);
  }

  JobSpec declaredAt(Instant now) {
    return isInCode && spec.schedule() instanceof JobSchedule.Cron cron
        ? spec.withSchedule(new JobSchedule.Cron(cron.text(), cron.next(), now))
        : spec;
  }

  /** Makes it a schedule or a bean of a method. */
  JobPlan as(String method, String qualifier) {
    return new JobPlan(
        ledger,
        new JobSpec(
            method,
            "",
            method,
            qualifier,
            spec.schedule(),
            spec.catchUp(),
            spec.retries(),
            spec.mayOverlap(),
            true),
        period);
  }

  /** Returns another job with the same name and schedule, for another election. */
  JobPlan namesake() {
    return new JobPlan(
        "namesake",
        new JobSpec(
            "namesake", "", spec.name(), "", spec.schedule(), spec.catchUp(), 0, false, true),
        period);
  }

  boolean repeatsFailureOf(int attempt) {
    return !retryDelay.isZero() && attempt <= spec.retries();
  }

  boolean isRunOnce() {
    return spec.schedule().equals(JobSchedule.Stated.RUN_ONCE);
  }

  String id() {
    return spec.in("shop").id();
  }
}
