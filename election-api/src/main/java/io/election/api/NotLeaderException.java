package io.election.api;

import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Thrown instead of a call or a fenced commit that only a leader may make, and for a lock that was
 * not granted; a busy one throws {@link LockBusyException}. Election's messages name no host and no
 * process, so ask {@link #leader} for the other replica.
 */
public sealed class NotLeaderException extends RuntimeException permits LockBusyException {

  /** The cause of a refusal. */
  public enum Reason {
    /**
     * Other work holds the lock or the job, on this replica or on another one. For {@link
     * Elections#callExclusively}, that includes a lasting leader on another replica.
     */
    BUSY,
    /**
     * The server has not decided about the lock in time, no replica is known to lead, or the
     * database of a {@link Fenced} method cannot be reached before its body.
     */
    OUTAGE,
    /**
     * Another replica leads, or this one stays out: it has not started, is unhealthy, or never
     * campaigns. A fake election that does not lead gives this too.
     */
    FOLLOWER,
    /** This replica is stopping or has left the election, or the waiting thread was interrupted. */
    STOPPING,
    /** The work had begun, but its lease has ended, or a successor has raised the fence. */
    LEASE_LOST,
    /** The code that made this exception gave no reason. */
    UNKNOWN
  }

  private static final long serialVersionUID = 1L;

  private final transient @Nullable Leader leader;

  /** Null if an older version has serialized this exception. */
  private final @Nullable Reason reason;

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
    this(message, leader, Reason.UNKNOWN);
  }

  /**
   * @param message one line for people
   * @param leader the replica that leads or holds the lock instead; null if none is known
   * @param reason the cause, for programs
   */
  public NotLeaderException(String message, @Nullable Leader leader, Reason reason) {
    super(message);
    this.leader = leader;
    this.reason = reason;
  }

  /** Who leads instead, if somebody is known to. */
  public Optional<Leader> leader() {
    return Optional.ofNullable(leader);
  }

  /** Returns the cause of the refusal, which is never null. */
  public Reason reason() {
    return Objects.requireNonNullElse(reason, Reason.UNKNOWN);
  }
}
