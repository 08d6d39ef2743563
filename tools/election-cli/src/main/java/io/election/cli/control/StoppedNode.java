package io.election.cli.control;

import io.election.api.store.ElectionStoreFactory;
import io.election.api.store.StoreLocation;
import io.election.cli.output.CommandFailure;
import java.util.List;

/**
 * The node that the configuration names, for a command that works on its record. Most commands need
 * no configuration, so it is read when it is asked for.
 */
public interface StoppedNode {

  /**
   * Where it keeps its record.
   *
   * @throws CommandFailure if the configuration cannot be used, or names no node
   */
  StoreLocation location();

  /**
   * The kind of store that it keeps its record in.
   *
   * @throws CommandFailure if there is no such kind here
   */
  ElectionStoreFactory stores();

  /**
   * The addresses of members that its configuration names, as {@code host:port}. They may differ
   * from those on record.
   *
   * @throws CommandFailure if the configuration cannot be used
   */
  default List<String> configuredAddresses() {
    return List.of();
  }
}
