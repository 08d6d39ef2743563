package io.election.engine.named;

import io.election.api.named.ElectionChange;
import io.election.api.named.Hold;
import io.election.api.named.Numbered;
import io.election.api.named.SessionEvent;
import org.jspecify.annotations.Nullable;

/** Who leads a name next (rules N11, N13, N19). */
final class GrantRule {

  private final Reign reign;
  private long grants;

  /** Of what a new leader finds, the names up to this one are served; null when all are. */
  private @Nullable String servedUpTo;

  GrantRule(Reign reign) {
    this.reign = reign;
    this.servedUpTo = reign.inherits() || reign.readsTable() ? "" : null;
  }

  /** N19: each term counts its own tokens, and serves names for which the last one had none. */
  void beginTerm() {
    grants = 0;
    servedUpTo = "";
  }

  /** N13: while holders of an earlier leader may still come, a name that seems free may not be. */
  void serve(NamedElection election) {
    Waiting next = election.next();
    while (next != null && !next.session().isCandidate()) {
      leaveQueue(next);
      next = election.next();
    }
    if (election.holder == null && next != null && !reign.inherits()) {
      grant(election, next);
    }
  }

  private void grant(NamedElection election, Waiting next) {
    if (grants == reign.settings.limits().grantsATerm()) {
      reign.add(new NamedEffect.TermUsedUp());
      return;
    }
    Session session = next.session();
    leaveQueue(next);
    seat(session, election, next.wish(), Numbered.of(reign.term, ++grants));
    reign.tell(
        session,
        new SessionEvent.Granted(
            new Hold(
                election.name,
                election.wish,
                election.token,
                reign.tickets.write(session, election))));
  }

  /** Somebody wants it no more. */
  void withdraw(Waiting waiting) {
    leaveQueue(waiting);
    reign.forgetIfUnused(waiting.election());
  }

  private void leaveQueue(Waiting waiting) {
    waiting.election().leave(waiting);
    waiting.session().wishes.remove(waiting.wish());
    waiting.session().share.removeName(waiting.election().name);
  }

  /** From now on this session leads it. */
  void seat(Session session, NamedElection election, long wish, long token) {
    session.lead(election);
    election.wish = wish;
    election.token = token;
    election.sinceNanos = reign.now();
    reign.add(new NamedEffect.Changed(new ElectionChange(election.name, session.client, token)));
  }

  /** N22: the grant goes on, in a later incarnation of its holder. */
  void pass(NamedElection election, Session from, Session to, long wish) {
    from.leadNoMore(election);
    to.lead(election);
    election.wish = wish;
    if (!from.client.equals(to.client)) {
      reign.add(
          new NamedEffect.Changed(new ElectionChange(election.name, to.client, election.token)));
    }
  }

  /** Nobody leads it any more: the next one does. */
  void free(NamedElection election) {
    unseat(election);
    serve(election);
    if (election.holder == null) {
      reign.add(new NamedEffect.Changed(new ElectionChange(election.name, null, Numbered.NONE)));
      reign.forgetIfUnused(election);
    }
  }

  private void unseat(NamedElection election) {
    Session holder = election.holder;
    if (holder != null) {
      long token = election.token;
      holder.leaving.removeIf(each -> each.token() == token);
      holder.leadNoMore(election);
      election.token = Numbered.NONE;
    }
  }

  /** When inheriting is over, who waits is served: so many names a step (rule N20). */
  void serveWhoWaited() {
    if (servedUpTo == null || reign.inherits()) {
      return;
    }
    for (int served = 0; served < reign.settings.limits().namesAStep(); served++) {
      var next = reign.elections.higherEntry(servedUpTo);
      if (next == null) {
        servedUpTo = null;
        return;
      }
      servedUpTo = next.getKey();
      serve(next.getValue());
    }
  }

  long nextNanos() {
    return servedUpTo == null ? Long.MAX_VALUE : reign.grace.endNanos();
  }
}
