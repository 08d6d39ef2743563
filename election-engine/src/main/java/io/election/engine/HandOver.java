package io.election.engine;

import io.election.api.LossReason;
import org.jspecify.annotations.Nullable;

/**
 * A leadership on its way to another member (dissertation §3.10, rule H1).
 *
 * @param phase how far it has come
 * @param target who is to lead; null if a node that stops has no successor
 * @param reason what is told as the reason of the loss
 * @param drainUntilNanos the drain timeout, counted from the first request (rule R3)
 * @param phaseUntilNanos when this phase ends at the latest
 */
record HandOver(
    Phase phase,
    @Nullable Integer target,
    LossReason reason,
    long drainUntilNanos,
    long phaseUntilNanos) {

  /** The steps of a hand-over, in their order. */
  enum Phase {
    /** The node leads on while its target learns of the named elections (rule N17). */
    PREPARING,
    /** The node shows no lease, but renews it until its work has ended (rule R2). */
    DRAINING,
    /** The target learns what has changed about the named elections meanwhile. */
    FINISHING,
    /** The lease is gone, and the node waits to learn who leads (rule H3). */
    AWAITING,
    /** A node that stops without a successor serves names while its own client drains. */
    SERVING
  }

  /** The same in its next phase. */
  HandOver in(Phase next, long untilNanos) {
    return new HandOver(next, target, reason, drainUntilNanos, untilNanos);
  }

  /** The same to this member. */
  HandOver to(int newTarget) {
    return new HandOver(phase, newTarget, reason, drainUntilNanos, phaseUntilNanos);
  }
}
