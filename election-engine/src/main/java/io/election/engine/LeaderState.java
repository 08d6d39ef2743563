package io.election.engine;

import io.election.api.Configuration;
import io.election.api.Role;
import io.election.api.transport.TransferToken;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Was elected, and leads from the moment when a majority has answered its heartbeats (rule L1) for
 * as long as its lease runs.
 */
final class LeaderState implements RoleState {

  private final Lease lease;
  private final TransferToken token;
  private final String seal;
  private final Successors successors;
  private final Map<Integer, Long> confirmedAtNanos = new HashMap<>();
  private boolean settled;
  private boolean announced;
  private long announcedAtNanos;
  private final long inheritedLeaseCapMillis;

  /** 0 until the list is committed in this term: a newer one of an earlier term could still win. */
  private long leaseCapMillis;

  private long lastRoundAtNanos;
  private long nextRoundAtNanos;

  /**
   * @param list the members under which it was elected
   */
  LeaderState(Lease lease, TransferToken token, Successors successors, Configuration list) {
    this.lease = lease;
    this.token = token;
    this.seal = token.seal();
    this.successors = successors;
    this.inheritedLeaseCapMillis = list.leaseCapMillis();
  }

  Lease lease() {
    return lease;
  }

  /** By which it would hand over. */
  TransferToken token() {
    return token;
  }

  /** What every heartbeat shows of it. */
  String seal() {
    return seal;
  }

  Successors successors() {
    return successors;
  }

  /** Whether it has been told that this node leads. */
  boolean isAnnounced() {
    return announced;
  }

  void announce(long nowNanos) {
    announced = true;
    announcedAtNanos = nowNanos;
  }

  /** As what it may decide about named elections, from when it was told that it leads. */
  Mandate mandate(long birth, long workLeaseNanos) {
    return new Mandate(
        birth,
        token.term(),
        announcedAtNanos,
        lease.untilNanos(),
        inheritedLeaseCapMillis,
        leaseCapMillis,
        workLeaseNanos / 1_000_000);
  }

  /** A member says that it has the list of members on disk (rule C4). */
  void confirmed(int member, long nowNanos) {
    confirmedAtNanos.put(member, nowNanos);
  }

  /**
   * Whether a majority of the voters has said so.
   *
   * @param self this node if its own disk has the list, else null
   */
  boolean isConfirmedBy(Quorum quorum, @Nullable Integer self) {
    Set<Integer> members = new HashSet<>(confirmedAtNanos.keySet());
    if (self != null) {
      members.add(self);
    }
    return quorum.isMet(members);
  }

  boolean isConfirmedSince(int member, long nanos) {
    return confirmedAtNanos.getOrDefault(member, View.NEVER) >= nanos;
  }

  /** Nobody has the new list yet, and the next leader may have this one or the one before. */
  void listChanged(Configuration next) {
    confirmedAtNanos.clear();
    settled = false;
    leaseCapMillis = Math.min(leaseCapMillis, next.leaseCapMillis());
  }

  /** Whether it was noticed that the list is committed. */
  boolean isSettled() {
    return settled;
  }

  /** Every later leader has this list, or one that came after it (rules C2, N4). */
  void settle(Configuration list) {
    settled = true;
    leaseCapMillis = list.leaseCapMillis();
  }

  /** A round has been sent; the next one follows after this. */
  void sent(long nowNanos, long intervalNanos) {
    lastRoundAtNanos = nowNanos;
    nextRoundAtNanos = nowNanos + intervalNanos;
  }

  /** The next round follows the last one not later than this. */
  void sendAgainWithin(long intervalNanos) {
    nextRoundAtNanos = Math.min(nextRoundAtNanos, lastRoundAtNanos + intervalNanos);
  }

  /** How often it sends: as often as the promises that it gets demand (rule D2). */
  long intervalNanos() {
    return nextRoundAtNanos - lastRoundAtNanos;
  }

  @Override
  public Role shown() {
    return Role.LEADER;
  }

  @Override
  public @Nullable Integer leaderId() {
    return announced ? token.leaderId() : null;
  }

  @Override
  public long nextRoundAtNanos() {
    return nextRoundAtNanos;
  }
}
