package io.election.api.internal;

import io.election.api.Election;
import io.election.api.ElectionEvent;
import io.election.api.Leader;
import io.election.api.Registration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * An election as metrics, jobs and guards use it. Unlike the application's calls, these do not make
 * a client follow the leader in the background (rule K18).
 */
public interface QuietElection {

  /**
   * Returns the latest answer of the server, however old it is, or nothing if the latest look-up
   * has failed. Unless the leader is followed, it asks again for the next call.
   */
  Optional<Leader> lastSeenLeader();

  /** Subscribes to the events that arise anyway. */
  Registration overhear(Consumer<? super ElectionEvent> listener);

  /** See {@link #lastSeenLeader()}. Any other election answers as it does to the application. */
  static Optional<Leader> lastSeenLeader(Election election) {
    return election instanceof QuietElection ours ? ours.lastSeenLeader() : election.leader();
  }

  /** See {@link #overhear(Consumer)}. */
  static Registration overhear(Election election, Consumer<? super ElectionEvent> listener) {
    return election instanceof QuietElection ours
        ? ours.overhear(listener)
        : election.subscribe(listener);
  }
}
