package io.election.member.internal.loop;

import io.election.api.LeaderTask;
import io.election.api.Leadership;
import io.election.api.Registration;
import io.election.api.transport.PromiseRequest;
import io.election.engine.Input;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Tells the engine how long a lease the work in other processes wants (rule A4). The length does
 * not fall while any such work is registered, because each takes its margins from the longest lease
 * that it has seen. Safe for use by any thread.
 */
final class WorkLeases {

  private static final long BETWEEN_LOOKS_MILLIS = 10;

  private final Consumer<Input> engine;
  private final LongSupplier clock;
  private final Set<Object> registered = new HashSet<>();
  private long wantedNanos;

  /** When the last promise ends that was asked for work that is gone. */
  private long leftOverUntilNanos;

  WorkLeases(Consumer<Input> engine, LongSupplier clock) {
    this.engine = engine;
    this.clock = clock;
    this.leftOverUntilNanos = clock.getAsLong();
  }

  /**
   * The task as it may run: it begins when no longer lease is left over from earlier work. It would
   * take its margins from that lease, and stop when the lease has fallen to the wanted length.
   */
  LeaderTask afterLongerLease(LeaderTask task) {
    if (!task.outlivesThisProcess()) {
      return task;
    }
    return new LeaderTask() {
      @Override
      public void run(Leadership leadership) throws Exception {
        while (isLongerLeaseLeft()) {
          TimeUnit.MILLISECONDS.sleep(BETWEEN_LOOKS_MILLIS);
        }
        task.run(leadership);
      }

      @Override
      public boolean outlivesThisProcess() {
        return true;
      }
    };
  }

  private synchronized boolean isLongerLeaseLeft() {
    return leftOverUntilNanos - clock.getAsLong() > wantedNanos;
  }

  /** Counts the task until the registration is closed. */
  synchronized Registration add(LeaderTask task) {
    if (!task.outlivesThisProcess()) {
      return () -> {};
    }
    Duration wanted = task.wantedLease();
    Duration longest = PromiseRequest.LONGEST;
    want(Math.max(wantedNanos, (wanted.compareTo(longest) < 0 ? wanted : longest).toNanos()));
    Object key = new Object();
    registered.add(key);
    return () -> remove(key);
  }

  private synchronized void remove(Object key) {
    if (registered.remove(key) && registered.isEmpty()) {
      long untilNanos = clock.getAsLong() + wantedNanos;
      if (untilNanos - leftOverUntilNanos > 0) {
        leftOverUntilNanos = untilNanos;
      }
      want(0);
    }
  }

  private void want(long nanos) {
    if (nanos != wantedNanos) {
      wantedNanos = nanos;
      engine.accept(new Input.WorkLeaseWanted(nanos));
    }
  }
}
