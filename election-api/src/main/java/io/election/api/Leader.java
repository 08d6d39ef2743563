package io.election.api;

import java.time.Instant;

/**
 * A leader as one node knows it.
 *
 * @param id a member's node id as text, like {@code 3}; in any other election, the holder's {@code
 *     election.client.name}
 * @param address where a member listens, as {@code host:port}; in any other election, the holder's
 *     {@code election.client.address}, which is empty unless the holder sets it or is a member
 * @param term the term in which it leads; at least 1, but another elector that shares a Lease of
 *     Kubernetes may begin with 0
 * @param since roughly when it began to lead, or when this node came to know it, by a wall clock.
 *     No lease depends on it (rule M3)
 */
public record Leader(String id, String address, long term, Instant since) {

  /** Describes a member of a cluster by its node id. */
  public Leader(int id, String address, long term, Instant since) {
    this(Integer.toString(id), address, term, since);
  }
}
