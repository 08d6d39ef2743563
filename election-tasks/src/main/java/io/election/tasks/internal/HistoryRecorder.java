package io.election.tasks.internal;

import io.election.api.lease.JobHistory;
import io.election.api.lease.JobHistoryEvent;
import io.election.api.lease.JobHistoryEvent.Kind;
import io.election.api.lease.JobRecord;
import io.election.api.lease.JobRecord.Claim;
import io.election.api.lease.JobRecord.Outcome;
import io.election.tasks.internal.calls.GuardedCall;
import io.election.tasks.schedule.JobEvent;
import io.election.tasks.schedule.JobRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Turns the events of one job into its history and into those for listeners, and remembers what
 * this replica has seen. It decides nothing, and ends with its job. Safe for use by any thread.
 */
public final class HistoryRecorder {

  private static final String NO_LEASE = "the run lost its lease, or an operator abandoned it";

  // A frequent job's events share their writes.
  private static final Duration EVENT_DELAY = Duration.ofSeconds(5);
  private static final Duration SUM_DELAY = Duration.ofMinutes(1);

  // A sum of successes ends after this time, or after such a gap between two runs.
  private static final Duration LONGEST_SUM = Duration.ofHours(1);
  private static final Duration LONGEST_GAP = Duration.ofSeconds(3);

  /** Receives each event that is to be stored, and how long its write may wait. */
  interface Sink {
    void add(JobHistoryEvent event, Duration delay);
  }

  private record Begun(Claim claim, Instant firstDue, long nanos, boolean isRecorded) {}

  private record Sum(Begun first, int count, long totalNanos, long endedNanos) {}

  /**
   * The run that has begun last. Most of its skipped firings are known only after its end, whose
   * event is then replaced. They stand in its detail, since version 2.0 would drop another kind of
   * event or a further field.
   */
  private record Latest(Instant due, int skipped, @Nullable JobHistoryEvent end) {
    Optional<JobHistoryEvent> shown() {
      if (end == null || skipped == 0) {
        return Optional.ofNullable(end);
      }
      String note = "skipped " + skipped + (skipped == 1 ? " firing" : " firings");
      // The package of an exception says less than the frames and the trace id at the end.
      int excess = note.length() + "; ".length() + end.detail().length() - JobRecord.LONGEST_TEXT;
      String rest = excess > 0 ? "…" + end.detail().substring(excess + 1) : end.detail();
      return Optional.of(
          new JobHistoryEvent(
              end.kind(),
              end.time(),
              end.firstDue(),
              end.due(),
              end.count(),
              end.replica(),
              end.attempt(),
              end.duration(),
              rest.isEmpty() ? note : note + "; " + rest,
              ""));
    }
  }

  private final JobPlatform platform;
  private final boolean isFrequent;
  private final Sink sink;
  private final RunEvents events;

  // Guarded by this.
  private final Map<JobRequest, Begun> runs = new HashMap<>();

  /** The runs that go on here, and whose abandonment the listeners know. */
  private final Set<Claim> lost = new HashSet<>();

  /** The latest run that has reached its time limit. Its lease can still be lost. */
  private @Nullable Claim timedOut;

  private JobHistory seen = JobHistory.EMPTY;
  private JobEvent.@Nullable CaughtUp caughtUp;
  private @Nullable Sum sum;
  private @Nullable Latest latest;
  private long missed;

  HistoryRecorder(JobPlatform platform, boolean isFrequent, Sink sink, RunEvents events) {
    this.platform = platform;
    this.isFrequent = isFrequent;
    this.sink = sink;
    this.events = events;
  }

  synchronized void hear(JobEvent event) {
    switch (event) {
      case JobEvent.CaughtUp late -> caughtUp = late;
      case JobEvent.Started run -> {
        Instant due = run.claim().due();
        Instant first = caughtUp != null && caughtUp.due().equals(due) ? caughtUp.first() : due;
        runs.put(run.request(), new Begun(run.claim(), first, run.atNanos(), true));
        latest = new Latest(due, 0, null);
      }
      case JobEvent.Skipped skips -> {
        if (latest != null && latest.due().equals(skips.run())) {
          latest = new Latest(skips.run(), latest.skipped() + skips.count(), latest.end());
          latest.shown().ifPresent(this::add);
        }
        events.skipped(skips);
      }
      case JobEvent.StartedUnrecorded run -> {
        Claim claim = new Claim(run.due(), null, 1, "", 0, platform.wall());
        runs.put(run.request(), new Begun(claim, run.due(), platform.nanos(), false));
      }
      case JobEvent.Missed miss -> {
        JobHistoryEvent firings = miss(miss.first(), miss.last(), miss.count(), miss.cause());
        add(firings);
        events.missed(firings);
      }
      case JobEvent.MissedUnrecorded miss when miss.total() > missed -> {
        JobHistoryEvent firings =
            miss(
                miss.due(),
                miss.due(),
                (int) (miss.total() - missed),
                "this replica did not lead then, and knows no other that did");
        remember(firings);
        events.missed(firings);
        missed = miss.total();
      }
      case JobEvent.Abandoned run -> abandon(run.claim(), "its replica stopped renewing the run");
      case JobEvent.Lost run -> {
        // Its code may never end.
        abandon(run.claim(), NO_LEASE);
      }
      case JobEvent.MissedUnrecorded _,
          JobEvent.Refused _,
          JobEvent.Reserve _,
          JobEvent.Failed _,
          JobEvent.FailedAttempt _,
          JobEvent.Queued _,
          JobEvent.LeftToUnmarked _,
          JobEvent.Rescheduled _,
          JobEvent.Inherited _,
          JobEvent.Stopped _,
          JobEvent.TimedOut _,
          JobEvent.LacksLeader _,
          JobEvent.Problem _ -> {}
    }
  }

  /** J29: ends a run at its time limit. The later end of its code changes nothing. */
  synchronized void timedOut(JobRequest request, Claim claim, String cause, GuardedCall call) {
    timedOut = claim;
    ended(request, Outcome.ABANDONED, cause, call, false);
  }

  private void abandon(Claim claim, String cause) {
    if (claim.equals(timedOut)) {
      return;
    }
    JobHistoryEvent event = abandoned(claim, null, cause);
    add(event);
    boolean runsHere = runs.values().stream().anyMatch(run -> run.claim().equals(claim));
    if (!runsHere || lost.add(claim)) {
      events.abandoned(event);
    }
  }

  /** An operator has abandoned a run through this replica. Its own replica may be dead. */
  synchronized void abandonedByOperator(Claim claim) {
    abandon(claim, NO_LEASE);
  }

  /**
   * Comes before the machine hears of the end, so a stop finds the event waiting.
   *
   * @param call null if the run never reached its method
   * @param willRetry whether a failure is repeated
   */
  synchronized void ended(
      JobRequest request,
      Outcome outcome,
      String error,
      @Nullable GuardedCall call,
      boolean willRetry) {
    Begun run = runs.remove(request);
    // Without a record, an abandoned run never began, and is reported as missed.
    if (run == null || (outcome == Outcome.ABANDONED && !run.isRecorded())) {
      return;
    }
    long now = platform.nanos();
    Sum next = new Sum(run, 1, now - run.nanos(), now);
    if (outcome == Outcome.SUCCEEDED
        && sum != null
        && run.nanos() - sum.endedNanos() < LONGEST_GAP.toNanos()
        && now - sum.first().nanos() < LONGEST_SUM.toNanos()) {
      next = new Sum(sum.first(), sum.count() + 1, sum.totalNanos() + next.totalNanos(), now);
    }
    Claim claim = run.claim();
    Duration mean = Duration.ofNanos(next.totalNanos() / next.count());
    JobHistoryEvent event =
        outcome == Outcome.ABANDONED
            ? abandoned(claim, mean, error.isEmpty() ? NO_LEASE : error)
            : new JobHistoryEvent(
                outcome == Outcome.FAILED ? Kind.FAILED : Kind.SUCCEEDED,
                claim.started(),
                next.first().firstDue(),
                claim.due(),
                next.count(),
                claim.replica(),
                next.first().claim().attempt(),
                mean,
                error,
                "");
    if (latest != null && latest.due().equals(claim.due()) && run.isRecorded()) {
      latest = new Latest(claim.due(), latest.skipped(), event);
      latest.shown().ifPresent(this::add);
    } else if (run.isRecorded()) {
      add(event);
    } else {
      remember(event);
    }
    sum = isFrequent && outcome == Outcome.SUCCEEDED ? next : null;
    if (lost.remove(claim) && outcome == Outcome.ABANDONED) {
      return;
    } else if (call == null) {
      events.abandoned(event);
    } else {
      events.ended(call, outcome, event, Duration.ofNanos(now - run.nanos()), willRetry);
    }
  }

  private JobHistoryEvent miss(Instant first, Instant last, int count, String cause) {
    return new JobHistoryEvent(
        Kind.MISSED, platform.wall(), first, last, count, "", 0, null, cause, "");
  }

  /** Returns the event of a run that an operator has abandoned, and that may never end. */
  static JobHistoryEvent abandoned(Claim claim) {
    return abandoned(claim, null, NO_LEASE);
  }

  private static JobHistoryEvent abandoned(Claim claim, @Nullable Duration duration, String cause) {
    return new JobHistoryEvent(
        Kind.ABANDONED,
        claim.started(),
        claim.due(),
        claim.due(),
        1,
        claim.replica(),
        claim.attempt(),
        duration,
        cause,
        "");
  }

  private void add(JobHistoryEvent event) {
    remember(event);
    Duration delay = event.count() > 1 ? SUM_DELAY : EVENT_DELAY;
    sink.add(event, isFrequent ? delay : Duration.ZERO);
  }

  /** Adds an event to this replica's memory alone. */
  public synchronized void remember(JobHistoryEvent event) {
    seen = seen.plus(List.of(event));
    sum = null;
  }

  /** Returns what this replica has seen, the oldest first. */
  public synchronized List<JobHistoryEvent> seen(String replica) {
    return seen.events().stream().map(event -> named(event, replica)).toList();
  }

  /** Only a claim tells a job the name of its replica. */
  static JobHistoryEvent named(JobHistoryEvent event, String replica) {
    return event.replica().isEmpty() ? event.withReplica(replica) : event;
  }
}
