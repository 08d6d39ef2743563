package io.election.api.internal;

import io.election.api.Election;
import io.election.api.Leader;
import io.election.api.admin.Overview.HeldKeys;
import io.election.api.lease.LeaseException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/** The part of a client that only the framework layers need. */
public interface LeaseControl {

  /** Returns the name by which others know this client. */
  String clientName();

  /** Asks the server for the holder of a name. */
  Optional<Leader> holder(String name) throws LeaseException;

  /** Returns whether this client leads a name, or keeps a lock without a deadline. */
  boolean leads(String name);

  /** Returns whether this client keeps a name that it has given up, until its work has ended. */
  boolean drains(String name);

  /** Drains and releases a name if this client leads it, and campaigns again after a rest. */
  void resign(String name);

  /** The same for one grant. Returns false if this client does not have that grant. */
  boolean resign(String name, long token);

  /** Asks the server for the held keys of a lock, and adds what this client knows of its own. */
  HeldKeys heldKeys(String lock) throws LeaseException;

  /** Returns the keys of a lock that this client holds, with the failure that hides the others. */
  HeldKeys ownKeys(String lock, LeaseException failure);

  /** Returns the names without a key that this client's calls hold, as far as they are wanted. */
  HeldKeys heldNames(Predicate<String> isWanted);

  /** Asks the server for the locks of which any client holds a key. */
  void findLocksWithKeys() throws LeaseException;

  /**
   * Returns the first 100 locks of which this client has opened a key, and 100 that it has found.
   */
  Set<String> locksWithKeys();

  /**
   * Returns the election of a name without entering it. A later entry uses the same object. Unlike
   * {@link io.election.api.Elections#watch}, it does not count as a question of the application.
   */
  Election show(String name);

  /** Opens the lock of a name for good, and returns its election. */
  Election declareLock(String name);

  /**
   * Opens the lock of a name for one call.
   *
   * @throws IllegalArgumentException if no election can have that name
   * @throws IllegalStateException if the client has entered the name
   */
  OpenLock open(String name);

  /** Sets the meter of all locks. */
  void measureLocks(LockMeter meter);

  /** Sets what prepares the election of each name that becomes a lock. It must not block. */
  void prepareLocks(BiConsumer<String, Election> preparation);

  /**
   * Makes a close go on granting locks until the application's work has ended, within the drain
   * timeout (rule O10).
   *
   * @param served completes when the application takes no further request
   * @return completes when that close has drained all other leaderships
   */
  CompletableFuture<?> keepLocksUntil(CompletableFuture<?> served);

  /** Returns how long such a close grants locks at most. */
  long lockNanos();
}
