package io.election.layers.calls;

/** A way to break an invariant of the data that the manual lists. */
enum Limit {
  LOST_LEASE("has lost its lease", false),
  CANCELLED_WORK("outlasts `election.cancelled-call-time`", true),
  PARALLEL_PARTS("inner calls run on several threads", true),
  JOINED_CALLER("A `void @Async` call has waited for a ttl", true),
  LEFT_TRANSACTION("earlier call has not ended within a ttl", true),
  REACTIVE_BODY("the method returns a `Mono`, `Flux` or `Uni`", true),
  OLD_SNAPSHOT("above read committed", false),
  SLOW_RELEASE("has not confirmed the release", true),
  JOB_UPDATE("to update its record", true);

  /** The section on locks in {@code docs/reference/limits.md} has these words. */
  final String listedAs;

  /** Whether a release may get such a case right, by other rules or by the luck of a race. */
  final boolean mayBeWorse;

  Limit(String listedAs, boolean mayBeWorse) {
    this.listedAs = listedAs;
    this.mayBeWorse = mayBeWorse;
  }
}
