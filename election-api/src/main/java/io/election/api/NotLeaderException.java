package io.election.api;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Thrown instead of a call or a fenced commit that only a leader may make, and for a lock that was
 * not granted. The message names who leads, if known.
 */
public final class NotLeaderException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final transient @Nullable Leader leader;

  /**
   * @param message one line for people
   */
  public NotLeaderException(String message) {
    this(message, null);
  }

  /**
   * @param message one line for people
   * @param leader who leads instead; null if nobody is known to
   */
  public NotLeaderException(String message, @Nullable Leader leader) {
    super(message);
    this.leader = leader;
  }

  /** Who leads instead, if somebody is known to. */
  public Optional<Leader> leader() {
    return Optional.ofNullable(leader);
  }
}
