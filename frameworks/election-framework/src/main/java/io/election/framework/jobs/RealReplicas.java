package io.election.framework.jobs;

import io.election.api.internal.LeaseHolders;
import io.election.api.internal.LeaseHolders.Holder;
import io.election.api.lease.LeaseException;
import io.election.api.log.QueuedLogger;
import io.election.api.thread.DaemonThreads;
import io.election.client.internal.elections.ClientOptions;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Watches the database of a test or of dev mode for another process that renews one of this
 * application's leases. That process runs the jobs, so their timers here must not (rule X9). It has
 * one thread, from the first job until the stop. Safe for use by any thread.
 */
public final class RealReplicas {

  /** Gives the reads their timeouts. */
  public static final Duration TTL = Duration.ofSeconds(20);

  private static final long LOOK_MILLIS = 1_000;
  private static final long LONGEST_LOOK_MILLIS = 30_000;
  private static final long LOOK_IN_DOUBT_MILLIS = 200;

  private final Supplier<LeaseHolders> opening;

  // Guarded by this.
  private final Set<String> names = new HashSet<>();
  private CompletableFuture<Boolean> answer = new CompletableFuture<>();
  private @Nullable Thread thread;
  private boolean isStopped;
  private boolean hasNoDatabase;

  /**
   * Opens nothing before the first job.
   *
   * @param opening throws if the application has no database that could have leases
   */
  public RealReplicas(String defaultElection, Supplier<LeaseHolders> opening) {
    this.opening = opening;
    names.add(defaultElection);
  }

  /** Adds the election of a job; an empty name stands for the default one. */
  public synchronized void watch(String name) {
    if (!name.isEmpty() && names.add(name) && thread != null && !hasNoDatabase) {
      doubt();
      notifyAll();
    }
    resume();
  }

  /** Returns whether such a process is alive, as soon as that is known. It does not block. */
  public synchronized CompletableFuture<Boolean> areAlive() {
    resume();
    return answer;
  }

  private synchronized void resume() {
    if (thread == null && !isStopped && !hasNoDatabase) {
      doubt();
      thread = DaemonThreads.named("election-real-replicas", this::run);
      thread.start();
    }
  }

  private synchronized void doubt() {
    if (answer.isDone()) {
      answer = new CompletableFuture<>();
    }
  }

  /** Lets the next firing look again, after a stop. */
  public synchronized void start() {
    isStopped = false;
  }

  /** Ends the thread. No firing that waits for an answer runs. */
  public void stop() {
    CompletableFuture<Boolean> pending;
    synchronized (this) {
      isStopped = true;
      thread = null;
      pending = answer;
      notifyAll();
    }
    pending.complete(true);
  }

  private void run() {
    try (LeaseHolders table = opening.get()) {
      follow(table);
    } catch (InterruptedException ending) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException unusable) {
      // Without engine-jdbc or a data source, there are no leases to see.
    } finally {
      if (giveUp()) {
        tell(false);
      }
    }
  }

  private synchronized boolean giveUp() {
    hasNoDatabase |= isOwnThread();
    return isOwnThread();
  }

  private synchronized boolean isOwnThread() {
    return Thread.currentThread().equals(thread);
  }

  private void follow(LeaseHolders table) throws InterruptedException {
    // Another context of the same test run is no real replica.
    String own = ClientOptions.nameOfProcess();
    SeenHolders seen = new SeenHolders();
    boolean wasAlive = false;
    boolean hasRead = false;
    boolean hasWarned = false;
    long retry = LOOK_MILLIS;
    // While the reads fail, no holder grows older.
    long now = System.nanoTime();
    while (isOwnThread()) {
      List<String> asked = names();
      LeaseException failure = null;
      try {
        List<Holder> holders = table.of(asked);
        now = System.nanoTime();
        seen.see(holders.stream().filter(holder -> !holder.client().equals(own)).toList(), now);
        hasRead = true;
      } catch (LeaseException unreadable) {
        failure = unreadable;
      }
      Optional<Holder> live = seen.live(now);
      if (live.isPresent() != wasAlive) {
        wasAlive = live.isPresent();
        report(live);
      }
      // A test need not have a database that works, but a table that exists has to be read.
      boolean isInDoubt = hasRead ? seen.isInDoubt(now) : table.hasFoundTable();
      if (isInDoubt && failure != null && !hasWarned) {
        hasWarned = true;
        reportUnread(failure);
      }
      if (isInDoubt) {
        doubtUnlessStopped();
      } else if (live.isPresent() || names().size() == asked.size()) {
        tell(live.isPresent());
      }
      pause(failure != null ? retry : isInDoubt ? LOOK_IN_DOUBT_MILLIS : LOOK_MILLIS, asked.size());
      // A pool may log each attempt.
      retry = failure == null ? LOOK_MILLIS : Math.min(2 * retry, LONGEST_LOOK_MILLIS);
    }
  }

  private synchronized void doubtUnlessStopped() {
    if (isOwnThread()) {
      doubt();
    }
  }

  private synchronized List<String> names() {
    return List.copyOf(names);
  }

  private synchronized void pause(long millis, int knownNames) throws InterruptedException {
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
    while (isOwnThread() && names.size() == knownNames && end - System.nanoTime() > 0) {
      TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
    }
  }

  /** The firings that have waited go on outside the monitor. */
  private void tell(boolean isAlive) {
    CompletableFuture<Boolean> pending;
    synchronized (this) {
      if (!isOwnThread()) {
        return;
      }
      pending = answer;
      answer = CompletableFuture.completedFuture(isAlive);
    }
    pending.complete(isAlive);
  }

  private static void reportUnread(LeaseException failure) {
    QueuedLogger.create()
        .log(
            Level.WARNING,
            "the timers of this test or dev mode wait, because another process may run the jobs, and the leases cannot be read: "
                + failure.getMessage());
  }

  private static void report(Optional<Holder> live) {
    live.ifPresentOrElse(
        holder ->
            QueuedLogger.create()
                .log(
                    Level.WARNING,
                    "no timer fires a job in this test or dev mode, because "
                        + holder.client()
                        + " renews the lease of "
                        + holder.name()
                        + " in the same database, and runs the jobs too; use a database of your own, or fire the job with FakeScheduler or the action run"),
        () ->
            QueuedLogger.create()
                .log(Level.INFO, "timers fire jobs again, since no other process renews a lease"));
  }
}
