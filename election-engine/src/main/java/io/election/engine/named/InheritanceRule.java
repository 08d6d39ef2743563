package io.election.engine.named;

import io.election.api.named.Hold;
import io.election.api.named.SessionEvent;

/**
 * A holder keeps its name under a new leader if it reasserts the name in time (rules N12 to N16,
 * N22).
 */
final class InheritanceRule {

  private final Reign reign;
  private final GrantRule grantRule;

  InheritanceRule(Reign reign, GrantRule grantRule) {
    this.reign = reign;
    this.grantRule = grantRule;
  }

  /**
   * N14: only while nothing is granted yet, and only with a ticket of its own. That it is addressed
   * to this leader is certain, since the incarnation that it comes in is this leader's.
   */
  void reassert(Session session, Hold hold) {
    NamedElection election = reign.elections.get(hold.name());
    Session holder = election == null || election.token != hold.token() ? null : election.holder;
    if (election != null && holder != null && (holder == session || session.succeeds(holder))) {
      resume(session, hold, election, holder);
    } else if (reign.inherits()
        && reign.tickets.isGood(hold.ticket(), session, hold.name(), hold.token())
        && outlives(session, hold)) {
      grantRule.seat(session, reign.election(hold.name()), hold.wish(), hold.token());
      reign.tickets.noteKey(hold.ticket(), session, reign.election(hold.name()));
      reign.grace.reasserted(session);
      reign.tell(session, new SessionEvent.Kept(hold.name(), hold.token()));
    } else {
      reign.tell(session, new SessionEvent.Lost(hold.name(), hold.token()));
    }
  }

  /**
   * N22: this leader knows the grant already, from this or an earlier incarnation of the session.
   * It goes on unless it is being taken away, or would end sooner than was promised.
   */
  private void resume(Session session, Hold hold, NamedElection election, Session holder) {
    if (holder.isToLeave(election)
        || holder.endNanos() > session.endNanos()
        || !reign.tickets.isGood(hold.ticket(), session, hold.name(), hold.token())) {
      reign.tell(session, new SessionEvent.Lost(hold.name(), hold.token()));
    } else {
      grantRule.pass(election, holder, session, hold.wish());
      reign.tickets.noteKey(hold.ticket(), session, election);
      reign.tell(session, new SessionEvent.Kept(hold.name(), hold.token()));
    }
  }

  /** N16: two honest ones cannot come; of two others the later grant stays. */
  private boolean outlives(Session session, Hold hold) {
    NamedElection election = reign.elections.get(hold.name());
    Session other = election == null ? null : election.holder;
    if (election == null || other == null) {
      return true;
    }
    if (other.hasEnded) {
      grantRule.free(election);
      return true;
    }
    long lower = Math.min(hold.token(), election.token);
    long higher = Math.max(hold.token(), election.token);
    reign.add(new NamedEffect.Conflict(hold.name(), higher, lower));
    if (hold.token() <= election.token) {
      return false;
    }
    reign.tell(other, new SessionEvent.Lost(hold.name(), election.token));
    grantRule.free(election);
    return true;
  }
}
