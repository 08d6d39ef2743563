package io.election.tasks.internal;

import io.election.tasks.schedule.JobEvent;
import io.election.tasks.schedule.JobSpec;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Puts the events of one job into words. */
final class JobLog {

  /** A job that always outlasts its interval would fill the log. */
  private static final long BETWEEN_SKIPS_NANOS = TimeUnit.MINUTES.toNanos(10);

  private final JobPlatform platform;
  private final JobTimer timer;
  private final ProblemLines problems;
  private long quietUntilNanos;

  // The job's present problem is in the log by name, or by count, or it has none.
  private boolean isNamed;
  private boolean isCounted;

  JobLog(JobPlatform platform, JobTimer timer, ProblemLines problems) {
    this.problems = problems;
    this.timer = timer;
    this.platform = platform;
    this.quietUntilNanos = platform.nanos();
  }

  void write(String id, JobSpec spec, JobEvent event) {
    Consumer<String> info = text -> platform.log(Level.INFO, "job " + id + " " + text, null);
    Consumer<String> warn = text -> platform.log(Level.WARNING, "job " + id + " " + text, null);
    switch (event) {
      case JobEvent.CaughtUp(Instant first, Instant due) ->
          info.accept("catches up on " + firings(first, due) + " with one run");
      case JobEvent.Missed missed ->
          warn.accept("missed " + firings(missed.first(), missed.last()) + ": " + missed.cause());
      case JobEvent.MissedUnrecorded missed when missed.warns() ->
          platform.log(
              Level.WARNING,
              spec.method()
                  + " missed its firing of "
                  + missed.due()
                  + ": this replica did not lead then, and knows no other that did ("
                  + missed.total()
                  + " missed since the start)",
              null);
      case JobEvent.Skipped skipped when platform.nanos() - quietUntilNanos >= 0 -> {
        quietUntilNanos = platform.nanos() + BETWEEN_SKIPS_NANOS;
        warn.accept(
            "skips "
                + firings(skipped.first(), skipped.last())
                + ", since its previous run had not ended; further skips within ten minutes are not logged");
      }
      case JobEvent.Inherited state ->
          warn.accept(
              "takes over the state of "
                  + state.from().stream()
                      .map(
                          record ->
                              record.id()
                                  + (record.run() == null ? "" : " (whose run has not ended)"))
                      .collect(Collectors.joining(" and "))
                  + ", since the beans or schedules of its method have changed"
                  + (state.isPaused() ? "; it is paused" : ""));
      case JobEvent.Stopped run ->
          warn.accept(
              "abandons its run of "
                  + run.claim().due()
                  + ", which stopped because it had no lease; the firing is "
                  + (run.isRepeated() ? "repeated" : "not repeated"));
      case JobEvent.FailedAttempt run -> warn.accept(afterFailure(run, spec));
      case JobEvent.Queued queue -> platform.log(Level.WARNING, describe(queue), null);
      case JobEvent.LacksLeader _ when !problems.admits(id) -> problems.count(true);
      case JobEvent.LacksLeader _ ->
          warn.accept(
              "does not run until a replica that has it leads "
                  + spec.election()
                  + "; if another service or role uses that election, give the job a named election or make it @Exclusive");
      case JobEvent.Problem problem -> {
        if (isToBeNamed(id, problem.text().isPresent())) {
          problem
              .text()
              .ifPresentOrElse(
                  problems.needsWarning(problem) ? warn : info,
                  () -> info.accept("is on schedule again"));
        }
      }
      case JobEvent.LeftToUnmarked(Instant first, Instant last) ->
          info.accept(
              "does not catch up on "
                  + firings(first, last)
                  + ", since a replica without job records led then");
      case JobEvent.Rescheduled(String before, String after) ->
          info.accept("changes its schedule from '" + before + "' to '" + after + "'");
      case JobEvent.Abandoned run ->
          warn.accept(
              "abandons its run of "
                  + run.claim().due()
                  + ", since replica "
                  + run.claim().replica()
                  + " stopped renewing it; the firing is "
                  + (run.isRepeated() ? "repeated" : "not repeated")
                  + (run.mayOverlap() ? ", and earlier runs may be unfinished" : ""));
      case JobEvent.Lost run ->
          warn.accept(
              "has lost the lease of its run of "
                  + run.claim().due()
                  + (run.isByOperator()
                      ? " to an operator, and interrupts the run"
                      : ", which goes on; another replica may run the job meanwhile"));
      case JobEvent.Refused refused when refused.isStoreFailing() ->
          info.accept("could not claim a firing, since the job store fails");
      case JobEvent.MissedUnrecorded _,
          JobEvent.Skipped _,
          JobEvent.Refused _,
          JobEvent.Started _,
          JobEvent.StartedUnrecorded _,
          JobEvent.Reserve _,
          JobEvent.TimedOut _,
          JobEvent.Failed _ -> {}
    }
  }

  /** Only the firing knows where its run stands, and whether that had a result to cancel. */
  void timedOut(
      String id,
      JobSpec spec,
      JobEvent.TimedOut run,
      boolean isCancelled,
      @Nullable Throwable stack) {
    String sequel = "not repeated";
    if (run.isRepeated()) {
      sequel =
          isCancelled
              ? "not repeated, since the work of a cancelled result may go on"
              : "repeated when that code has ended, unless the next firing comes first";
    }
    platform.log(
        Level.WARNING,
        "job "
            + id
            + " abandons and "
            + (isCancelled ? "cancels" : "interrupts")
            + " its run of "
            + run.claim().due()
            + ", since "
            + spec.timeoutCause()
            + "; the firing is "
            + sequel
            + timer
                .threadsKey()
                .filter(_ -> stack != null)
                .map(key -> ". If the code goes on, other runs need another thread (" + key + ")")
                .orElse(""),
        stack);
  }

  /** The end of a problem is told in the same way as its beginning. */
  private boolean isToBeNamed(String id, boolean hasProblem) {
    boolean names = !isCounted && (isNamed || problems.admits(id));
    if (!names && hasProblem != isCounted) {
      problems.count(hasProblem);
    }
    isNamed = names && hasProblem;
    isCounted = !names && hasProblem;
    return names;
  }

  private static String afterFailure(JobEvent.FailedAttempt run, JobSpec spec) {
    String firing = "its failed firing of " + run.claim().due();
    if (!run.hasDelay()) {
      return "does not repeat "
          + firing
          + ", since retries alone repeats only abandoned runs; set retryDelay too";
    }
    int attempts = spec.retries() + 1;
    return run.retryAfter()
        .map(
            wait ->
                "repeats "
                    + firing
                    + " after "
                    + JobSpec.words(wait)
                    + " as attempt "
                    + (run.claim().attempt() + 1)
                    + " of "
                    + attempts
                    + ", unless its next firing comes first")
        .orElse("gives up " + firing + " after " + run.claim().attempt() + " attempts");
  }

  private String describe(JobEvent.Queued queue) {
    return "jobs that were due at "
        + queue.due()
        + " run late, since they wait in turn for a thread"
        + (queue.isOnDemand() ? " or for their name" : "")
        + "; spread their due times"
        + timer.threadsKey().map(key -> ", or raise " + key).orElse("")
        + ". This is logged at most once in ten minutes";
  }

  private static String firings(Instant first, Instant last) {
    return first.isBefore(last)
        ? "its firings from " + first + " to " + last
        : "its firing of " + last;
  }

  void ignoresOptions(JobSpec job, boolean timerOverlaps) {
    if (job.retries() > 0
        || job.runsOnLeadership()
        || job.hasTimeout()
        || !(job.catchUp().isZero() || job.catchUp().equals(JobSpec.USUAL_CATCH_UP))
        || !job.name().equals(job.method())
        || (job.mayOverlap() && !timerOverlaps)) {
      platform.log(
          Level.WARNING,
          "@JobOptions on "
              + job.method()
              + " has no effect without a job store; see election.schedule.store",
          null);
    }
  }

  static String drainReason(JobSpec job) {
    return "the job "
        + job.method()
        + (job.schedule().countsFromStart()
            ? ""
            : " (and perhaps for election.schedule.max-clock-skew)");
  }
}
