package io.election.tasks.internal.work;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Watches the calls that still ran when their leadership ended, until they or their leases end. */
final class OutlastingCalls implements Watch.Duty {

  private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  private final Set<DrainHold> calls = ConcurrentHashMap.newKeySet();
  private final LongSupplier clock;

  OutlastingCalls(LongSupplier clock) {
    this.clock = clock;
  }

  void add(List<DrainHold> running) {
    calls.addAll(running);
  }

  @Override
  public long look() {
    calls.removeIf(DrainHold::checkLease);
    return calls.isEmpty() ? Watch.ON_NEWS : clock.getAsLong() + LOOK_NANOS;
  }
}
