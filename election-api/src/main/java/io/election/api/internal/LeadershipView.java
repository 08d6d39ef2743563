package io.election.api.internal;

import io.election.api.Leadership;
import java.time.Duration;
import java.util.Optional;

/**
 * Whether somebody leads, a node or a client, read together with the clock at each call (rule L2).
 * Any thread may look.
 */
@FunctionalInterface
public interface LeadershipView {

  /**
   * What is seen at one instant.
   *
   * @param term the fencing token of the leadership that there is or was
   * @param leaseUntilNanos when the lease ends; means nothing if there is none
   * @param leads whether there is a lease at this instant
   * @param atNanos the instant
   */
  record Glance(long term, long leaseUntilNanos, boolean leads, long atNanos) {

    public long leaseRemainingNanos() {
      return leads ? leaseUntilNanos - atNanos : 0;
    }
  }

  Glance glance();

  /** The leadership that there is at this instant. */
  default Optional<Leadership> leadership() {
    Glance glance = glance();
    return glance.leads() ? Optional.of(leadershipOf(glance.term())) : Optional.empty();
  }

  /** Returns whether the lease of a term is valid, even if a drain hides it (rule R2). */
  default boolean covers(long term) {
    Glance glance = glance();
    return glance.leads() && glance.term() == term;
  }

  /** Returns whether the lease of a leadership is valid, even if a drain hides it. */
  static boolean lasts(Leadership leadership) {
    return leadership instanceof LeasedLeadership leased
        ? leased.view().covers(leased.term())
        : !leadership.remaining().isZero();
  }

  /** The leadership of a term, which may be over. */
  default Leadership leadershipOf(long term) {
    return new LeasedLeadership(this, term);
  }

  /** Valid while the view shows the same term with a lease. */
  record LeasedLeadership(LeadershipView view, long term) implements Leadership {

    @Override
    public Duration remaining() {
      Glance glance = view.glance();
      return glance.term() == term ? Duration.ofNanos(glance.leaseRemainingNanos()) : Duration.ZERO;
    }

    @Override
    public String toString() {
      return "Leadership[term=" + term + ", remaining=" + remaining() + "]";
    }
  }
}
