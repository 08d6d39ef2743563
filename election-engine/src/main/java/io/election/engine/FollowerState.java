package io.election.engine;

import io.election.api.Role;
import io.election.api.transport.HeartbeatRequest;
import io.election.api.transport.PromiseRequest;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Hears a leader, or waits for one (Raft §5.2).
 *
 * @param leader whom it follows; null if it has heard nobody yet
 */
record FollowerState(@Nullable Heard leader) implements RoleState {

  /** Follows nobody. */
  static final FollowerState OF_NOBODY = new FollowerState(null);

  /**
   * The leader's latest heartbeat.
   *
   * @param leaderId who sent it
   * @param atNanos when it was taken in
   * @param silentAtNanos when every follower of this leader would have stood
   * @param reachable whom the leader says it reaches
   * @param leased whether the leader had a lease when it sent this
   */
  record Heard(
      int leaderId, long atNanos, long silentAtNanos, Set<Integer> reachable, boolean leased) {

    static Heard of(HeartbeatRequest heartbeat, long nowNanos) {
      PromiseRequest asked = heartbeat.promise();
      return new Heard(
          heartbeat.sender().nodeId(),
          nowNanos,
          nowNanos + asked.lengthNanos() + asked.spreadNanos(),
          heartbeat.reachable(),
          RivalRule.showsALease(heartbeat.sender(), true));
    }
  }

  @Override
  public Role shown() {
    return Role.FOLLOWER;
  }

  @Override
  public @Nullable Integer leaderId() {
    return leader == null ? null : leader.leaderId();
  }

  @Override
  public long nextRoundAtNanos() {
    return Long.MAX_VALUE;
  }
}
