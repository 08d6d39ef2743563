package io.election.client.internal.elections;

import io.election.api.Leader;
import io.election.api.named.Client;
import io.election.api.named.Numbered;
import io.election.api.thread.internal.BargingMonitor;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A client's knowledge of another replica that leads one name (rule K19). All times are nanoseconds
 * of the keeper's clock. Safe for use by any thread.
 */
final class KnownLeader {

  /** Hears each change of {@link #shown}, under the lock. It must not block. */
  interface Listener {
    /** The term is that of the former leader if there is no new one. */
    void changed(@Nullable Leader leader, long term, String reason);
  }

  private final BargingMonitor monitor;
  private final Client client;
  private final Listener listener;

  /** The holder in the server's latest answer, unless that is known to be this client. */
  private @Nullable Leader reported;

  /** The same, unless it may be this client. */
  private @Nullable Leader shown;

  private long reportedSinceNanos;
  private long confirmedNanos = Long.MIN_VALUE;
  private long refusedNanos = Long.MIN_VALUE;
  private long ownToken = Numbered.NONE;
  private boolean hasCampaigned;
  private boolean hasFailed;

  KnownLeader(BargingMonitor monitor, Client client, Listener listener) {
    this.monitor = monitor;
    this.client = client;
    this.listener = listener;
  }

  @Nullable Leader shown() {
    try (var _ = monitor.enter()) {
      return shown;
    }
  }

  /** See {@link io.election.api.internal.QuietElection#lastSeenLeader()}. */
  @Nullable Leader lastSeen() {
    try (var _ = monitor.enter()) {
      return hasFailed ? null : reported;
    }
  }

  /** Returns when the latest request was sent that the server has answered. */
  long confirmedNanos() {
    try (var _ = monitor.enter()) {
      return confirmedNanos;
    }
  }

  /** From now on, a holder with this client's name and address may be this client. */
  void campaigns() {
    try (var _ = monitor.enter()) {
      hasCampaigned = true;
    }
  }

  /** This client leads. The listener hears nothing, since the election reports that itself. */
  void led(long token, long nowNanos) {
    try (var _ = monitor.enter()) {
      ownToken = token;
      confirmedNanos = nowNanos;
      clear();
    }
  }

  /** Forgets the leader, and does not tell the listener. */
  void clear() {
    try (var _ = monitor.enter()) {
      reported = null;
      shown = null;
    }
  }

  /** This client has received all grants that the server had made for it before this time. */
  void refused(long askedNanos) {
    try (var _ = monitor.enter()) {
      refusedNanos = Math.max(refusedNanos, askedNanos);
    }
  }

  /** Takes in an answer of the server; null stands for a free name. */
  void heard(@Nullable Leader holder, long askedNanos, long nowNanos) {
    try (var _ = monitor.enter()) {
      if (askedNanos < confirmedNanos) {
        return;
      }
      confirmedNanos = askedNanos;
      hasFailed = false;
      Leader other = holder == null || wasOwn(holder) ? null : holder;
      if (other != null && other.term() != termOf(reported)) {
        reportedSinceNanos = nowNanos - ageNanos(other.since());
      }
      reported = other != null && other.term() == termOf(reported) ? reported : other;
      if (other == null || mayBeOwn(other, askedNanos)) {
        show(null, "nobody leads");
      } else {
        show(reported, "this client was told so");
      }
    }
  }

  /**
   * A cluster tells the age of a grant by this time. A user's backend may give any placeholder
   * instead, and its grant then counts as new.
   */
  private static long ageNanos(@Nullable Instant since) {
    Instant now = Instant.now();
    boolean isPlausible = since != null && since.isAfter(Instant.EPOCH) && since.isBefore(now);
    return isPlausible ? Duration.between(since, now).toNanos() : 0;
  }

  private boolean wasOwn(Leader holder) {
    return looksOwn(holder) && holder.term() == ownToken;
  }

  /**
   * A read can show this client's grant before that arrives. But replicas may also share a name,
   * and the grant is another's if it is still there after a request that has not brought it. A
   * holder at this client's address can only be an earlier start of it.
   */
  private boolean mayBeOwn(Leader holder, long askedNanos) {
    boolean isDisproved = reportedSinceNanos < refusedNanos && refusedNanos <= askedNanos;
    boolean isDoubted = hasCampaigned && holder.term() != termOf(shown) && !isDisproved;
    return looksOwn(holder) && (isDoubted || !holder.address().isEmpty());
  }

  private boolean looksOwn(Leader holder) {
    return holder.id().equals(client.name()) && holder.address().equals(client.address());
  }

  /** A look-up has brought no answer. The leader stays until it expires. */
  void failed() {
    try (var _ = monitor.enter()) {
      hasFailed = true;
    }
  }

  /**
   * Forgets a leader that was last confirmed before a time.
   *
   * @param isServerAnswering spares a name that only waits for its turn among many
   */
  void expire(long beforeNanos, boolean isServerAnswering) {
    try (var _ = monitor.enter()) {
      if (confirmedNanos < beforeNanos && (hasFailed || !isServerAnswering)) {
        reported = null;
        show(null, "the server has not confirmed the leader");
      }
    }
  }

  private void show(@Nullable Leader leader, String reason) {
    Leader before = shown;
    if (termOf(before) != termOf(leader)) {
      shown = leader;
      listener.changed(leader, termOf(leader == null ? before : leader), reason);
    }
  }

  /** No two leaders of a name have the same. Other electors begin with 0. */
  private static long termOf(@Nullable Leader leader) {
    return leader == null ? -1 : leader.term();
  }
}
