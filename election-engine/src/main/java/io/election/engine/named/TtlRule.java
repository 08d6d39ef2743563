package io.election.engine.named;

import io.election.engine.Mandate;

/**
 * How long a session may stay without a request: no longer than every later leader will wait for it
 * (rule N4).
 */
final class TtlRule {

  private final Reign reign;

  /** The longest of the time that is judged next. */
  private long longestMillis;

  private long judgedAtNanos;

  /** What was asked for and may take a moment. */
  private long awaitedMillis;

  TtlRule(Reign reign, Mandate mandate) {
    this.reign = reign;
    long capMillis = Math.max(mandate.inheritedLeaseCapMillis(), mandate.leaseCapMillis());
    judgedAtNanos = reign.grace.endNanos() + capMillis * 1_000_000;
  }

  /** A request for a longer lease ended with the last term, and must be made again. */
  void beginTerm() {
    awaitedMillis = 0;
  }

  /** What somebody gets who asks for this. */
  long atMost(long wishedMillis) {
    return Math.min(wishedMillis, reign.settings.longestTtl().toMillis());
  }

  /** Whether so long a one may be given now; if not, it soon may. */
  boolean allows(long ttlMillis) {
    longestMillis = Math.max(longestMillis, ttlMillis);
    boolean allows = ttlMillis <= reign.leaseCapMillis();
    if (!allows && ttlMillis > awaitedMillis) {
      awaitedMillis = ttlMillis;
      reign.add(new NamedEffect.LeaseCapWanted(ttlMillis));
    }
    return allows;
  }

  /** What nobody has needed for a whole lease no later leader has to wait for. */
  void act() {
    if (reign.leaseCapMillis() > 0 && reign.now() >= judgedAtNanos) {
      // Those of the last leader's table came without asking.
      countSessions();
      if (longestMillis < reign.leaseCapMillis()) {
        awaitedMillis = longestMillis;
        reign.add(new NamedEffect.LeaseCapWanted(longestMillis));
      }
      judgeAgainLater();
    }
  }

  private void judgeAgainLater() {
    judgedAtNanos = reign.now() + reign.leaseCapMillis() * 1_000_000;
    longestMillis = 0;
    countSessions();
  }

  private void countSessions() {
    for (Session session : reign.sessions.values()) {
      longestMillis = Math.max(longestMillis, session.ttlNanos / 1_000_000);
    }
  }

  long nextNanos() {
    return reign.leaseCapMillis() > 0 ? judgedAtNanos : Long.MAX_VALUE;
  }
}
