package io.election.framework.jobs;

import io.election.api.LeaderCall;
import io.election.api.NotLeaderException;
import io.election.api.log.QueuedLogger;
import io.election.api.thread.CallScope;
import io.election.tasks.internal.JobRecords;
import io.election.tasks.internal.SingleFiring;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A cron schedule of a method that is no job, and so fires on each replica. The methods with a
 * skippable lock that it calls claim its due times (rule J27). Safe for use by any thread.
 */
public final class CronTimer {

  private final Supplier<Optional<String>> name;
  private final Supplier<Optional<JobRecords>> records;
  private final AtomicBoolean hasWarned = new AtomicBoolean();

  // Guarded by this.
  private @Nullable Firing latest;

  /** Nothing shows when a firing ends that has gone to an executor, so the references are weak. */
  private final Set<Firing> open = Collections.newSetFromMap(new WeakHashMap<>());

  /**
   * Asks for neither argument until a firing calls such a method.
   *
   * @param name returns a name that all replicas give to this timer, if there is one
   * @param records returns the job store that all replicas share, if there is one
   */
  public CronTimer(Supplier<Optional<String>> name, Supplier<Optional<JobRecords>> records) {
    this.name = name;
    this.records = records;
  }

  /**
   * Marks the calling thread as being in a firing. A scheduler may repeat a firing, for each tenant
   * or after a failure, and its claims then still hold.
   */
  public synchronized CallScope enter(Instant due) {
    Firing firing = latest != null && latest.due.equals(due) ? latest : new Firing(due);
    latest = firing;
    open.add(firing);
    return CallScope.enter(firing);
  }

  /**
   * Gives this replica the firings that its claim has passed over. Runs may overlap, and no replica
   * can claim a firing after a later one.
   */
  private synchronized void winBetween(Instant previous, Claim won) {
    for (Firing firing : open) {
      // A record has the precision of milliseconds.
      if (firing.due.minusMillis(1).isAfter(previous) && firing.due.isBefore(won.due)) {
        firing.claim(won.store, won.id, won.callee).isWon = true;
      }
    }
  }

  /**
   * Returns the claim that a call on this thread needs. It is empty outside such a firing, and
   * inside other guarded work, whose calls are never skipped.
   *
   * @param lock belongs to the id, since replicas may expand its name differently on purpose
   */
  public static Optional<Claim> claimOf(String method, String lock) {
    return current()
        .filter(_ -> LeaderCall.find().isEmpty())
        .flatMap(firing -> firing.claimOf(method + " under " + lock));
  }

  /** Returns the firing of this thread, which another thread may {@link CallScope#enter}. */
  public static Optional<Firing> current() {
    return CallScope.innermost(Firing.class);
  }

  /** One due time of the timer on this replica. */
  public final class Firing {
    private final Instant due;
    private final Map<String, Claim> claims = new ConcurrentHashMap<>();

    private Firing(Instant due) {
      this.due = due;
    }

    private Optional<Claim> claimOf(String callee) {
      Claim known = claims.get(callee);
      if (known != null) {
        return Optional.of(known);
      }
      JobRecords store = records.get().filter(found -> found.driver().isPresent()).orElse(null);
      if (store == null) {
        return Optional.empty();
      }
      // The dashboard leaves such an id out, since its record says nothing about the method's run.
      return name.get()
          .map(timer -> "timer " + store.defaultElection() + "/" + timer + " calls " + callee)
          .map(id -> claim(store, id, callee));
    }

    private Claim claim(JobRecords store, String id, String callee) {
      return claims.computeIfAbsent(callee, _ -> new Claim(store, id, callee, due));
    }
  }

  /** The right of one replica to make all calls of one method in one firing. */
  public final class Claim {
    private final JobRecords store;
    private final String id;
    private final String callee;
    private final Instant due;
    private volatile @Nullable Boolean isWon;
    private volatile boolean hasWaitedInVain;

    private Claim(JobRecords store, String id, String callee, Instant due) {
      this.store = store;
      this.id = id;
      this.callee = callee;
      this.due = due;
    }

    /** Returns whether an earlier call has found that another replica has the firing. */
    public boolean isLost() {
      return Boolean.FALSE.equals(isWon);
    }

    /**
     * Returns whether another replica has the firing, for a call that has found the lock busy. It
     * claims nothing, and waits for a claim that this replica is making.
     */
    public synchronized boolean isTakenElsewhere() {
      if (isWon == null && SingleFiring.isClaimed(store.driver().orElseThrow(), id, due)) {
        isWon = false;
      }
      return isLost();
    }

    /**
     * Returns whether a call goes on waiting for a busy lock. No other replica will make it, and
     * each of them holds the lock while it learns that.
     */
    public boolean mayWaitFurther() {
      return Boolean.TRUE.equals(isWon) && !hasWaitedInVain;
    }

    /** Ends such waits until a call gets the lock, so that a long holder delays a timer once. */
    public void waitedInVain() {
      hasWaitedInVain = true;
    }

    /**
     * Returns whether this replica has the firing. The first call waits for the job store. To be
     * called under the method's lock, so that a call that finds it busy leaves the firing to
     * others.
     *
     * @throws NotLeaderException if the store does not decide
     */
    public synchronized boolean win() {
      hasWaitedInVain = false;
      if (isWon == null) {
        isWon =
            SingleFiring.claim(
                store.driver().orElseThrow(),
                id,
                due,
                previous -> winBetween(previous, this),
                this::warnOfNoStore);
      }
      return !isLost();
    }

    private void warnOfNoStore(String cause) {
      if (!hasWarned.getAndSet(true)) {
        QueuedLogger.create()
            .log(Level.WARNING, id + " on each replica, since there is no job store: " + cause);
      }
    }
  }
}
