package io.election.simulator.jobs;

/**
 * The exemptions from the invariants of {@link JobLedger}. Each is a limit that the manual states.
 */
enum Exemption {
  /** From Alone: the run was frozen or cut off beyond its ttl. */
  ISOLATED("frozen or cut off beyond its ttl can overlap the next one"),
  /** From Alone, and from Fenced until the next run: an operator has abandoned the run. */
  FREED("until its next renewal or the next run"),
  /** From all but Truthful and Live: a restore or a reset has erased the run or the plan. */
  RESTORED("A restore or a reset of the record"),
  /**
   * From Fenced, for a healthy run: a moved job has fenced out an earlier run of its leadership.
   */
  MOVED("its fenced runs of that job fail until it stops leading"),
  /**
   * From Heard: the replica was killed, or its stop ran out of time, with the event in its queue.
   */
  UNHEARD("loses the events that its listeners have not handled"),
  /** From Heard: the run has shared its lease with others, and its replica has ended. */
  SHARED_LEASE("one event stands for all runs that have shared the lease"),
  /** From Paused, for one ttl: the job fires more than once a second. */
  FREQUENT("a pause stops it within a ttl"),
  /** From Accounted, and from Fenced until the next fenced run: {@code runOnce} has no leader. */
  RUN_ONCE("Nobody reports a due time for which no replica calls it");

  /** Stands in {@code docs/reference/limits.md}. */
  final String sentence;

  Exemption(String sentence) {
    this.sentence = sentence;
  }
}
