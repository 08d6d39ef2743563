package io.election.tasks.internal.calls;

import io.election.api.Leader;
import io.election.api.internal.FenceStore;
import io.election.api.internal.LockMeter;
import java.util.Optional;

/** A client's side of one {@link NameLock}. No method blocks. */
public interface NameCampaign {
  /** The server's answer that a name is held. */
  record SeenHolder(Leader leader, long askedNanos, long answeredNanos) {}

  /** Asks for the name, or gives it up at once. It has no effect on a name that is kept. */
  void ask(boolean isNeeded);

  /** Returns whether the client campaigns all the time. */
  boolean isKept();

  /** Returns whether the client has left the election or is closing. */
  boolean isOver();

  /** Returns whether the server has confirmed that the name was given up. */
  boolean isReleased();

  /** Finds out in the background who holds the name. */
  void lookUp();

  /** Returns the holder that the server has shown last. */
  Optional<SeenHolder> holder();

  /** Returns whether a holder may be this client. */
  boolean isOwn(Leader holder);

  /** Returns whether a grant has ended by a drain or by the server's word, and not by expiry. */
  boolean wasGivenUp(long token);

  /** Returns why the client's requests fail at present. */
  Optional<String> trouble();

  /** Returns why this replica leaves the name to others (rule K16). */
  default Optional<String> obstacle() {
    return Optional.empty();
  }

  /** Returns why the server refuses the name at present. Only {@link NameLock#turn} asks. */
  default Optional<String> refusal() {
    return Optional.empty();
  }

  /** Returns whether the name has short turns (rule O9). */
  default boolean handsOverQuickly() {
    return false;
  }

  /** Returns whether the answer to a request shows a busy name's holder, without a look-up. */
  default boolean refusalShowsHolder() {
    return false;
  }

  /** Notes that the fence of a key may have a row in this store, which has to be swept. */
  default void raised(FenceStore store) {}

  /** Returns the meter of direct calls. */
  default LockMeter meter() {
    return LockMeter.NONE;
  }

  /** Returns the length of a lease that was just renewed. */
  long leaseNanos();

  /** Reads the monotonic clock. */
  long nanos();

  /** Identifies the calling thread. */
  default Object caller() {
    return Thread.currentThread();
  }

  /**
   * Has {@link NameLock#turn} called soon, and after each change of the name until the lock is
   * idle.
   */
  void wake();
}
