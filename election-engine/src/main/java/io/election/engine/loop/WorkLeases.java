package io.election.engine.loop;

import io.election.api.LeaderTask;
import io.election.api.Registration;
import io.election.api.transport.PromiseRequest;
import io.election.engine.Input;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Tells the engine how long a lease the work in other processes wants (rule A4). The length does
 * not fall while any such work is registered, because each takes its margins from the longest lease
 * that it has seen. Safe for use by any thread.
 */
final class WorkLeases {

  private final Consumer<Input> engine;
  private final Set<Object> registered = new HashSet<>();
  private long wantedNanos;

  WorkLeases(Consumer<Input> engine) {
    this.engine = engine;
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
