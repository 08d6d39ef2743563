package io.election.engine.named;

import io.election.api.named.NamedRequest;
import java.util.Locale;

/**
 * Raises a default ttl while work in another process prolongs the fail-over (rules A4, N28). It
 * knows a default by its value, so it serves the clients of every version.
 */
final class DefaultTtlRule {

  private static final long DEFAULT_MILLIS = 5_000;
  private static final long DEFAULT_OF_RUN_MILLIS = 10_000;

  /** A client has used up to a third of its lease, and stops its tasks before the last quarter. */
  private static final int FAIL_OVERS_IN_TTL = 3;

  /**
   * The wait of a client with the default ttl. Older ones derive a far longer one from the lease.
   */
  private static final long WAIT_NANOS = 750_000_000;

  /** Clients reassert at most 2,000 names a second because of this rule. */
  private static final long NANOS_A_NAME = 500_000;

  private final Reign reign;
  private final TtlRule ttlRule;
  private final SessionRule sessionRule;
  private long nextRetirementNanos = Long.MIN_VALUE;
  private long warnedOfMillis;

  DefaultTtlRule(Reign reign, TtlRule ttlRule, SessionRule sessionRule) {
    this.reign = reign;
    this.ttlRule = ttlRule;
    this.sessionRule = sessionRule;
  }

  static long longestWaitNanos(Session session) {
    boolean isRaised = session.ttlNanos / 1_000_000 > session.askedTtlMillis;
    return isRaised ? WAIT_NANOS : session.ttlNanos / 3;
  }

  /** Returns the ttl to grant, and warns if it is too short. */
  long ttlFor(long askedMillis, NamedRequest request) {
    boolean isDefault =
        askedMillis == DEFAULT_MILLIS
            || (askedMillis == DEFAULT_OF_RUN_MILLIS
                && !(request instanceof NamedRequest.Candidacy));
    long extraMillis = isDefault ? Math.max(0, neededMillis() - DEFAULT_MILLIS) : 0;
    long ttlMillis = ttlRule.atMost(askedMillis + extraMillis);
    warnIfTooShort(ttlMillis);
    return ttlMillis;
  }

  /**
   * A client learns its lease only when it attaches, so an idle session is told to do that again.
   * It keeps its names (N22). Not during the wait of N13, when an attach can extend their leases.
   */
  void retireIfTooShort(String principal, NamedRequest.KeepAlive request) {
    if (neededMillis() == 0 || reign.inherits() || reign.now() < nextRetirementNanos) {
      return;
    }
    Session session = sessionRule.live(new Session.Key.OfClient(request.session()));
    if (session == null || !session.principal.equals(principal) || !isIdle(session, request)) {
      return;
    }
    long presentMillis = session.ttlNanos / 1_000_000;
    long ttlMillis = ttlFor(session.askedTtlMillis, request);
    if (session.names() > NamedRequest.MOST_OPERATIONS || sessionRule.refuseSession() != null) {
      // It might not reassert all its names in time.
      warnIfTooShort(presentMillis);
    } else if (ttlMillis > presentMillis && ttlRule.allows(ttlMillis)) {
      nextRetirementNanos = reign.now() + (session.names() + 1) * NANOS_A_NAME;
      if (session.mayHaveReturned) {
        reign.departures.add(session);
      }
      sessionRule.retire(session);
    }
  }

  private boolean isIdle(Session session, NamedRequest.KeepAlive request) {
    return session.incarnation == request.incarnation()
        && request.operations().isEmpty()
        && !session.hasNews()
        // A refusal renews nothing, so most of the lease must be left.
        && reign.now() - session.renewedAtNanos < session.ttlNanos / 2;
  }

  private long neededMillis() {
    return FAIL_OVERS_IN_TTL * reign.workLeaseMillis();
  }

  private void warnIfTooShort(long ttlMillis) {
    if (ttlMillis < neededMillis() && neededMillis() > warnedOfMillis) {
      warnedOfMillis = neededMillis();
      reign.add(
          new NamedEffect.Warning(
              String.format(
                  Locale.ROOT,
                  "a client with a ttl of %d ms may lose its names if this node fails, since work beside it has a lease of %d ms; use a ttl of %d ms within election.named.max-ttl, or a shorter run --lease",
                  ttlMillis,
                  reign.workLeaseMillis(),
                  neededMillis())));
    }
  }
}
