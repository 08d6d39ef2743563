package io.election.framework.jobs;

import io.election.api.Election;
import io.election.api.Leadership;
import io.election.api.log.QueuedLogger;
import io.election.tasks.LeaderCalls;
import io.election.tasks.schedule.CronJob;
import io.election.tasks.schedule.CronJob.Decision;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Carries out the decisions of a {@link CronJob} (rules J2, J3). No method blocks. */
final class CronGuard {

  private static final Logger LOG = QueuedLogger.create();

  /** A client finds out who else leads only after it was asked, so it is asked this early. */
  private static final Duration LOOK_AHEAD = Duration.ofSeconds(3);

  private final String method;
  private final CronJob job;
  private final AtomicLong missed;
  private final Supplier<Election> election;
  private final Supplier<@Nullable Instant> nextFiring;
  private final ScheduledExecutorService timer;

  CronGuard(
      String method,
      Duration maxClockSkew,
      Supplier<Election> election,
      Supplier<@Nullable Instant> nextFiring,
      ScheduledExecutorService timer,
      AtomicLong missed) {
    this.missed = missed;
    this.method = method;
    this.job = new CronJob(TimeUnit.NANOSECONDS.convert(maxClockSkew), System.nanoTime());
    this.election = election;
    this.nextFiring = nextFiring;
    this.timer = timer;
  }

  /**
   * Decides whether a firing runs, on the thread that would run it.
   *
   * @param due when the schedule wanted it, by this replica's wall clock
   */
  boolean runs(Instant due) {
    Election deciding = election.get();
    // Before the question who leads, so that no hand-over slips in between.
    LeaderCalls calls = LeaderCalls.of(deciding);
    CompletableFuture<Void> hold =
        calls != null
            ? calls.begin("election.schedule.max-clock-skew after the start of " + method)
            : new CompletableFuture<>();
    boolean isHeld = false;
    try {
      Decision decision = decide(deciding, due);
      if (decision instanceof Decision.Miss) {
        missed.incrementAndGet();
      }
      if (decision instanceof Decision.Run run) {
        isHeld = endLater(hold, run.holdNanos());
      } else if (decision instanceof Decision.Miss miss && miss.warns()) {
        LOG.log(
            Level.WARNING,
            String.format(
                Locale.ROOT,
                "%s missed its firing of %s: this replica did not lead then, and knows no other that did (%s missed since the start)",
                method,
                due,
                job.missed()));
      }
      return isHeld;
    } finally {
      if (!isHeld) {
        hold.complete(null);
      }
    }
  }

  /** Returns false if the application has stopped. */
  @SuppressWarnings("FutureReturnValueIgnored") // The task cannot fail.
  private boolean endLater(CompletableFuture<Void> hold, long nanos) {
    try {
      timer.schedule(() -> hold.complete(null), nanos, TimeUnit.NANOSECONDS);
      return true;
    } catch (RejectedExecutionException stopped) {
      return false;
    }
  }

  private synchronized Decision decide(Election deciding, Instant due) {
    long lateNanos = Math.max(0, Duration.between(due, Instant.now()).toNanos());
    long now = observe(deciding, true);
    return job.fire(now - lateNanos, now);
  }

  void look() {
    Instant next = nextFiring.get();
    observe(election.get(), next != null && next.isBefore(Instant.now().plus(LOOK_AHEAD)));
  }

  /** Synchronized, so that an older observation never replaces a newer one. */
  private synchronized long observe(Election deciding, boolean asksForOthers) {
    long token = deciding.leadership().map(Leadership::term).orElse(CronJob.NO_TOKEN);
    boolean otherLeads =
        asksForOthers && token == CronJob.NO_TOKEN && deciding.leader().isPresent();
    long now = System.nanoTime();
    job.observe(token, otherLeads, now);
    return now;
  }
}
