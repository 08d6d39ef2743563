package io.election.tasks.internal;

import io.election.api.JobAbandoned;
import io.election.api.JobFailed;
import io.election.api.JobMissed;
import io.election.api.JobRunEvent;
import io.election.api.JobSkipped;
import io.election.api.JobSucceeded;
import io.election.api.lease.JobHistoryEvent;
import io.election.api.lease.JobRecord.Outcome;
import io.election.tasks.internal.calls.GuardedCall;
import io.election.tasks.schedule.JobEvent;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Makes the events of one job for the application's listeners (rule J30). */
final class RunEvents {

  private final Supplier<String> id;
  private final JobPlatform platform;
  private final Consumer<JobRunEvent> listeners;

  RunEvents(Supplier<String> id, JobPlatform platform, Consumer<JobRunEvent> listeners) {
    this.id = id;
    this.platform = platform;
    this.listeners = listeners;
  }

  /** Takes the due time and the attempt from the call, since a test may have described it. */
  void ended(
      GuardedCall call,
      Outcome outcome,
      JobHistoryEvent end,
      Duration duration,
      boolean willRetry) {
    Instant due = call.due().orElseThrow().truncatedTo(ChronoUnit.MILLIS);
    int attempt = call.attempt();
    Instant now = platform.wall();
    listeners.accept(
        switch (outcome) {
          case SUCCEEDED -> new JobSucceeded(id.get(), due, attempt, duration, now);
          case FAILED ->
              new JobFailed(id.get(), due, attempt, duration, failureOf(call), willRetry, now);
          case ABANDONED ->
              new JobAbandoned(id.get(), due, attempt, end.replica(), end.detail(), now);
        });
  }

  private static Throwable failureOf(GuardedCall call) {
    Throwable thrown = call.failure().orElseThrow();
    return thrown instanceof CompletionException
        ? Objects.requireNonNullElse(thrown.getCause(), thrown)
        : thrown;
  }

  void abandoned(JobHistoryEvent run) {
    Instant due = Objects.requireNonNull(run.due());
    listeners.accept(
        new JobAbandoned(
            id.get(), due, run.attempt(), run.replica(), run.detail(), platform.wall()));
  }

  void missed(JobHistoryEvent miss) {
    Instant first = Objects.requireNonNull(miss.firstDue());
    Instant last = Objects.requireNonNull(miss.due());
    listeners.accept(
        new JobMissed(id.get(), first, last, miss.count(), miss.detail(), platform.wall()));
  }

  void skipped(JobEvent.Skipped skips) {
    // The end of the run reports those again that are not counted yet.
    if (skips.count() > 0) {
      listeners.accept(
          new JobSkipped(id.get(), skips.first(), skips.last(), skips.count(), platform.wall()));
    }
  }
}
