package io.election.api.internal;

import io.election.api.Election;

/** The lock of a name, opened for one call. The client forgets a name that nobody has open. */
public interface OpenLock extends AutoCloseable {

  /** Returns the election that has the lock. */
  Election election();

  /** Closes it. A call or a transaction that still holds the name keeps it. */
  @Override
  void close();
}
