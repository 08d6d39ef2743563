package io.election.simulator.jobs;

import java.time.Duration;
import java.util.SplittableRandom;

/**
 * One combination of the ways in which an application makes a direct call. The shapes of results
 * are left to the frameworks' contract, since they reach the hold only as begin, end and stop.
 *
 * @param waitAtMost null for the usual wait
 */
record CallPlan(long length, Duration waitAtMost, Inside inside, Beside beside, boolean hangs) {

  enum Inside {
    NOTHING,
    /** An inner call that ends first. */
    CALL,
    /** An inner call that goes on after the outer one has ended. */
    FUTURE,
    /** The call stands in a transaction, which commits later. */
    TRANSACTION
  }

  /** Rivals come from the other calls of the trial. */
  enum Beside {
    NOTHING,
    /** The caller makes its next call when it hears the result. */
    CONTINUATION,
    /** A second call shares its transaction or its context. */
    SIBLING
  }

  static CallPlan plain(long length) {
    return new CallPlan(length, null, Inside.NOTHING, Beside.NOTHING, false);
  }

  static CallPlan any(SplittableRandom random, long length, boolean mayHang) {
    return new CallPlan(
        length,
        random.nextBoolean() ? null : Duration.ofSeconds(3L * random.nextInt(2)),
        Inside.values()[random.nextInt(Inside.values().length)],
        Beside.values()[random.nextInt(Beside.values().length)],
        mayHang && random.nextInt(25) == 0);
  }

  CallPlan waiting(Duration wait) {
    return new CallPlan(length, wait, inside, beside, hangs);
  }

  CallPlan with(Inside other) {
    return new CallPlan(length, waitAtMost, other, beside, hangs);
  }

  CallPlan with(Beside other) {
    return new CallPlan(length, waitAtMost, inside, other, hangs);
  }
}
