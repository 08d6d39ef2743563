package io.election.member;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Waits for conditions. The limit only bounds how long a failure takes. */
final class Conditions {

  static final Duration LIMIT = Duration.ofMinutes(1);

  private Conditions() {}

  static void await(String description, BooleanSupplier condition) {
    long end = System.nanoTime() + LIMIT.toNanos();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - end > 0) {
        throw new AssertionError("waited in vain until " + description);
      }
      LockSupport.parkNanos(Duration.ofMillis(10).toNanos());
    }
  }
}
