package io.election.api.internal;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;

/** Wakes a client's thread once after many changes, so that they share a request. */
public final class WakeUps {
  private static final ScopedValue<Set<Thread>> POSTPONED = ScopedValue.newInstance();

  private WakeUps() {}

  /** Runs changes, and wakes their clients afterwards. The changes must not wait for a client. */
  public static void after(Runnable changes) {
    Set<Thread> threads = new HashSet<>();
    try {
      ScopedValue.where(POSTPONED, threads).run(changes);
    } finally {
      threads.forEach(WakeUps::wake);
    }
  }

  /** Wakes a thread now, or at the end of {@link #after}. */
  public static void wake(Thread thread) {
    if (POSTPONED.isBound()) {
      POSTPONED.get().add(thread);
    } else {
      LockSupport.unpark(thread);
    }
  }
}
