package io.election.api.internal;

import io.election.api.lease.LeaseException;
import java.time.Duration;
import java.util.List;

/**
 * Reads who holds the leases in a database. It takes no part in an election, and writes nothing.
 */
public interface LeaseHolders extends AutoCloseable {

  /**
   * The holder of one name.
   *
   * @param beats changes with each write of any of its rows
   * @param ttl the shortest of its rows
   */
  record Holder(String name, String client, long beats, Duration ttl) {}

  /** Returns the holders of these names; none if the table is missing or may not be read. */
  List<Holder> of(List<String> names) throws LeaseException;

  /** Returns whether the latest search that ended has found the table. */
  boolean hasFoundTable();

  @Override
  void close();
}
