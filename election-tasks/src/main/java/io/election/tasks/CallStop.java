package io.election.tasks;

import io.election.api.thread.DaemonThreads;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Stops one {@link GuardedCall}: it interrupts the call's thread, or cancels its future or
 * publisher (rule O8). Safe for use by any thread.
 */
final class CallStop {

  /** The calls that have a thread, a future or a publisher. */
  private static final Set<CallStop> AT_WORK = ConcurrentHashMap.newKeySet();

  final GuardedCall call;

  // Guarded by this, so that no interrupt reaches a thread that has left the call.
  private @Nullable Thread thread;
  private @Nullable Runnable cancellation;
  private boolean clearsInterrupt;

  /** The number of calls that its thread was in before. */
  private volatile int depth;

  CallStop(GuardedCall call) {
    this.call = call;
  }

  /** Returns the calls at work that match, and of each thread the outer ones first. */
  static List<CallStop> of(Predicate<GuardedCall> matches) {
    return AT_WORK.stream()
        .filter(each -> matches.test(each.call))
        .sorted((one, other) -> Integer.compare(one.depth, other.depth))
        .toList();
  }

  /**
   * Stops these calls, with one interrupt for each thread.
   *
   * @param goesOn whether the application goes on, so that no interrupt may outlast its call
   */
  static void stopAll(List<CallStop> calls, boolean goesOn) {
    Set<Thread> interrupted = new HashSet<>();
    calls.forEach(each -> each.stop(interrupted, goesOn));
  }

  private void stop(Set<Thread> interrupted, boolean goesOn) {
    synchronized (this) {
      if (thread != null && interrupted.add(thread)) {
        clearsInterrupt = goesOn;
        interrupt();
      }
    }
    cancel();
  }

  synchronized void interrupt() {
    if (thread != null) {
      call.toldToStop(thread);
      thread.interrupt();
    }
  }

  /** A cancellation runs the application's code, which must not block the client or the driver. */
  void cancel() {
    Runnable action;
    synchronized (this) {
      action = cancellation;
      forgetCancellation();
    }
    if (action != null) {
      DaemonThreads.withoutInheritedValues("election-call-stop", action).start();
    }
  }

  synchronized void cancelBy(Runnable action) {
    cancellation = action;
    AT_WORK.add(this);
  }

  synchronized void forgetCancellation() {
    cancellation = null;
    if (thread == null) {
      AT_WORK.remove(this);
    }
  }

  synchronized void enter(int callsAround) {
    thread = Thread.currentThread();
    depth = callsAround;
    AT_WORK.add(this);
  }

  synchronized void leave() {
    thread = null;
    if (clearsInterrupt) {
      Thread.interrupted();
    }
    if (cancellation == null) {
      AT_WORK.remove(this);
    }
  }

  synchronized @Nullable Thread thread() {
    return thread;
  }
}
