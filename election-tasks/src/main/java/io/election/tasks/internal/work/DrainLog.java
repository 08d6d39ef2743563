package io.election.tasks.internal.work;

import io.election.api.log.QueuedLogger;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.LongSupplier;

/**
 * Logs which work a drain waits for after one second, and which work it abandons at its timeout
 * (rule R3). It decides nothing about the lease. Safe for use by any thread.
 */
final class DrainLog implements Watch.Duty {

  static final Duration SILENCE = Duration.ofSeconds(1);

  private static final Logger LOG = QueuedLogger.create();
  private static final int MOST_NAMED = 10;

  private final String owner;
  private final String remedy;
  private final LongSupplier clock;
  private final Queue<Drain> drains = new ConcurrentLinkedQueue<>();

  /** The work of one election. */
  interface Work {
    /** The election, as it stands in a line of the log. */
    String election();

    /** The descriptions of what still runs. */
    List<String> running();

    /** The drain has reached its timeout. */
    void abandon();
  }

  private static final class Drain {
    private final Work work;
    private final CompletableFuture<?> stopped;
    private final long sinceNanos;
    private final long deadlineNanos;
    private boolean isTold;

    private Drain(Work work, CompletableFuture<?> stopped, long sinceNanos, long deadlineNanos) {
      this.work = work;
      this.stopped = stopped;
      this.sinceNanos = sinceNanos;
      this.deadlineNanos = deadlineNanos;
    }
  }

  /**
   * @param owner the node or client, like {@code node 3}
   */
  DrainLog(String owner, LongSupplier clock, Optional<String> remedy) {
    this.remedy = remedy.map(text -> "; " + text).orElse("");
    this.owner = owner;
    this.clock = clock;
  }

  /** A drain begins now. */
  void add(Work work, CompletableFuture<?> stopped, long deadlineNanos) {
    drains.add(new Drain(work, stopped, clock.getAsLong(), deadlineNanos));
  }

  @Override
  public synchronized long look() {
    long next = Watch.ON_NEWS;
    if (drains.isEmpty()) {
      return next;
    }
    long now = clock.getAsLong();
    drains.removeIf(drain -> drain.stopped.isDone() || warnIfOverdue(drain, now));
    for (Drain drain : drains) {
      long tellAt = drain.sinceNanos + SILENCE.toNanos();
      if (!drain.isTold && now >= tellAt) {
        drain.isTold = true;
        say(
            Level.INFO,
            "keeps the lease of %s for up to %d s more, and waits for %s",
            drain.work.election(),
            seconds(drain.deadlineNanos - now),
            running(drain) + remedy);
      }
      next = Math.min(next, Math.min(drain.deadlineNanos, drain.isTold ? next : tellAt));
    }
    return next;
  }

  private boolean warnIfOverdue(Drain drain, long nowNanos) {
    if (nowNanos < drain.deadlineNanos) {
      return false;
    }
    say(
        Level.WARNING,
        "gives up the lease of %s at the drain timeout (election.drain-timeout); this work has not"
            + " ended and may run beside the next leader's: %s",
        drain.work.election(),
        running(drain));
    drain.work.abandon();
    return true;
  }

  private static long seconds(long nanos) {
    return Math.max(1, Math.round(nanos / 1e9));
  }

  private static String running(Drain drain) {
    List<String> all = drain.work.running().stream().distinct().sorted().toList();
    if (all.isEmpty()) {
      // Nothing else holds a drain up.
      return "a listener";
    }
    return all.size() <= MOST_NAMED
        ? String.join(", ", all)
        : String.join(", ", all.subList(0, MOST_NAMED))
            + " and "
            + (all.size() - MOST_NAMED)
            + " more";
  }

  private void say(Level level, String format, Object... details) {
    LOG.log(level, owner + " " + String.format(Locale.ROOT, format, details));
  }
}
