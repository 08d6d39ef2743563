package io.election.tasks.internal;

import io.election.api.lease.JobRecord;
import io.election.api.lease.JobRecord.Outcome;
import io.election.tasks.internal.calls.GuardedCall;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Knows how long the present runs of one job have lasted on this replica, and warns once of each
 * that far outlasts the earlier ones (rule J28). Safe for use by any thread.
 */
final class RunAges {

  private static final int TIMES_THE_LONGEST = 3;
  private static final Duration LEAST_PATIENCE = Duration.ofMinutes(1);
  private static final Duration PATIENCE_WITH_FIRST_RUN = Duration.ofHours(1);

  private static final class Run {
    final GuardedCall call;
    final long beganNanos;
    boolean isReported;

    Run(GuardedCall call, long beganNanos) {
      this.call = call;
      this.beganNanos = beganNanos;
    }
  }

  private final JobPlatform platform;

  // Guarded by this. The oldest run is the first.
  private final List<Run> runs = new ArrayList<>(0);

  /** Only successes count, since a failure may be very short, or the end of a hang. */
  private @Nullable Duration longest;

  RunAges(JobPlatform platform) {
    this.platform = platform;
  }

  /**
   * Follows a run that begins.
   *
   * @param previous the result in the job's record, which outlasts a deployment
   */
  void add(GuardedCall call, JobRecord.@Nullable Result previous) {
    Run run = new Run(call, platform.nanos());
    synchronized (this) {
      if (previous != null) {
        learn(previous.outcome(), previous.duration());
      }
      runs.add(run);
    }
    call.onOver(() -> end(run, call.isOver() ? call.outcome() : Outcome.ABANDONED));
  }

  private synchronized void end(Run run, Outcome outcome) {
    runs.remove(run);
    learn(outcome, age(run));
  }

  private synchronized void learn(Outcome outcome, Duration duration) {
    if (outcome == Outcome.SUCCEEDED && (longest == null || duration.compareTo(longest) > 0)) {
      longest = duration;
    }
  }

  private Duration age(Run run) {
    return Duration.ofNanos(platform.nanos() - run.beganNanos);
  }

  synchronized Duration oldest() {
    return runs.isEmpty() ? Duration.ZERO : age(runs.getFirst());
  }

  /** To be called regularly. */
  void warnOfLongRuns(String job) {
    List<Run> overlong;
    Duration usual;
    synchronized (this) {
      if (runs.isEmpty()) {
        return;
      }
      usual = longest;
      overlong =
          runs.stream()
              .filter(
                  run -> !run.isReported && !run.call.stops().hasTimedOut() && isOverlong(age(run)))
              .toList();
      overlong.forEach(run -> run.isReported = true);
    }
    overlong.forEach(run -> warn(job, run, usual));
  }

  private synchronized boolean isOverlong(Duration age) {
    return longest == null
        ? age.compareTo(PATIENCE_WITH_FIRST_RUN) >= 0
        : age.compareTo(LEAST_PATIENCE) >= 0
            && age.dividedBy(TIMES_THE_LONGEST).compareTo(longest) >= 0;
  }

  private void warn(String job, Run run, @Nullable Duration usual) {
    Throwable stack = run.call.stops().worker().map(RunAges::stackOf).orElse(null);
    platform.log(
        Level.WARNING,
        "job "
            + job
            + " has run for "
            + age(run).toSeconds()
            + " s"
            + (usual == null ? "" : ", and its earlier runs took up to " + usual.toMillis() + " ms")
            + (run.call.job().isPresent() ? "; abandon it if it hangs" : "; it may hang")
            + (stack == null ? " (it waits for a result, on no thread)" : ""),
        stack);
  }

  static Throwable stackOf(Thread thread) {
    Throwable place = new Throwable("stack of the thread " + thread.getName());
    place.setStackTrace(thread.getStackTrace());
    return place;
  }
}
