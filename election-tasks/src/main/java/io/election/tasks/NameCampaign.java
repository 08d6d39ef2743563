package io.election.tasks;

import io.election.api.Leader;
import java.util.Optional;

/** A client's side of one {@link NameLock}. No method blocks. */
public interface NameCampaign {
  /**
   * The server's answer that a name is held.
   *
   * @param version changes with each renewal; it is constant if the server does not show those
   */
  record SeenHolder(Leader leader, String version, long askedNanos, long answeredNanos) {}

  /** Asks for the name, or gives it up at once. It has no effect on a name that is kept. */
  void ask(boolean isNeeded);

  /** Campaigns from now on, whether the name is needed or not. */
  void keep();

  /** Returns whether the client campaigns all the time. */
  boolean isKept();

  /** Returns whether the client has left the election or is closing. */
  boolean isOver();

  /** Returns whether the server has confirmed that the name was given up. */
  boolean isReleased();

  /** Finds out in the background who holds the name. */
  void lookUp();

  /** Returns the answer to the latest {@link #lookUp}. */
  Optional<SeenHolder> holder();

  /** Returns why the client's requests fail at present. */
  Optional<String> trouble();

  /** Returns the length of a lease that was just renewed. */
  long leaseNanos();

  /** Reads the monotonic clock. */
  long nanos();

  /** Has {@link NameLock#turn} called soon, and after each grant until the lock is idle. */
  void wake();
}
