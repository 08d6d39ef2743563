package io.election.layers;

import io.election.api.LeaderCall;
import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The jobs of {@link JobContract}. A framework's subclass is a bean with one scheduled method for
 * each constant. That method has the constant as its name and its election, has
 * {@code @JobOptions(id = ID)}, and calls {@link #onRun}.
 */
public abstract class JobWork {
  /** The id of each job within its election. */
  public static final String ID = "job";

  /** A cron job of each second, on a scheduler that would let its runs overlap. */
  public static final String SECOND = "second";

  /**
   * A cron job for midnight of 1 January in UTC, with {@code catchUp = "always"} if it can fire on
   * demand.
   */
  public static final String YEARLY = "yearly";

  /**
   * An interval job of 24 hours with {@code retries = 1} and {@code retryDelay = "100ms"}; only for
   * {@link DemandedJobContract}.
   */
  public static final String DAILY = "daily";

  /** A cron job like {@link #YEARLY}, whose method the tests call. */
  public static final String CALLED = "called";

  /**
   * A cron job like {@link #CALLED}, with {@code retries = 1} and {@code timeout =
   * "${limit:300ms}"}.
   */
  public static final String LIMITED = "limited";

  private final Queue<Runnable> calls = new ConcurrentLinkedQueue<>();
  private final Map<String, List<LeaderCall>> runs = new ConcurrentHashMap<>();
  private final AtomicReference<Runnable> next = new AtomicReference<>(() -> {});

  protected void onRun(String job) {
    runs(job).add(LeaderCall.current());
    if (job.equals(SECOND)) {
      next.getAndSet(() -> {}).run();
    } else if (job.equals(CALLED) || job.equals(LIMITED)) {
      Optional.ofNullable(calls.poll()).ifPresent(Runnable::run);
    }
  }

  /** The method of {@link #CALLED}, which a subclass schedules. */
  public void called() {
    onRun(CALLED);
  }

  /** Gives the next run or call of {@link #CALLED} or {@link #LIMITED} something to do. */
  public void inNextCall(Runnable work) {
    calls.add(work);
  }

  /** Returns the runs of a job that have begun. */
  public List<LeaderCall> runs(String job) {
    return runs.computeIfAbsent(job, _ -> new CopyOnWriteArrayList<>());
  }

  /** Gives the next run of {@link #SECOND} something to do. */
  public void inNextRun(Runnable work) {
    next.set(work);
  }

  @LeaderOnly(value = SECOND, onFollower = OnFollower.SKIP)
  public void inner(List<LeaderCall> seen) {
    seen.add(LeaderCall.current());
  }
}
