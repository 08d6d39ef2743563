package io.election.api;

import java.time.Instant;

/**
 * A client still leads, but half of its lease has passed and nothing has renewed it. If nothing
 * does, {@link LeadershipLost} follows; if something does, nothing more is told. Named elections
 * tell this, and so does every election on a database, etcd or Kubernetes. The election among Raft
 * members does not: a node renews its own lease many times before half of it is over.
 *
 * @param sequence its number among the events of this election, from 1
 * @param leadership the leadership that is at risk; {@link Leadership#remaining} says for how long
 *     it is still good
 * @param at when, by the wall clock
 */
public record LeadershipAtRisk(long sequence, Leadership leadership, Instant at)
    implements ElectionEvent {

  @Override
  public long term() {
    return leadership.term();
  }

  @Override
  public Role role() {
    return Role.LEADER;
  }
}
