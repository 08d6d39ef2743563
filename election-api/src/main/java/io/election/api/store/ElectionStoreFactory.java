package io.election.api.store;

import java.util.Map;

/**
 * Opens stores of one kind. An implementation is a service of {@link java.util.ServiceLoader}, or
 * in Quarkus a CDI bean; the configuration key {@code election.storage} chooses it by {@link
 * #name()}.
 */
public interface ElectionStoreFactory {

  /**
   * The name that {@code election.storage} gives this kind of store, lower case, such as {@code
   * file}.
   */
  String name();

  /**
   * Takes the keys {@code election.store.NAME.*}, where NAME is {@link #name()}. A node or a
   * command calls this before {@link #open} and {@link #hasRecord}, perhaps more than once. It must
   * change no record. By default the keys are ignored.
   *
   * @param settings the keys without that prefix, such as {@code url}; empty if none is set. An
   *     underscore in the name of an environment variable stands for a dash
   * @throws IllegalArgumentException if a key is missing, unknown or unusable. The message is one
   *     line for the operator, and must show no secret
   */
  default void configure(Map<String, String> settings) {}

  /**
   * Opens the store of one node and locks its directory, making it if it is missing.
   *
   * @throws StoreException {@link StoreException.Problem#IN_USE} if another process has it open,
   *     {@link StoreException.Problem#UNAVAILABLE} if it cannot be made, read or locked, any other
   *     problem if what is there must not be used
   */
  ElectionStore open(StoreLocation location) throws StoreException;

  /**
   * Whether a store of this kind has kept a record at this location, without opening or changing
   * anything.
   */
  boolean hasRecord(StoreLocation location);
}
