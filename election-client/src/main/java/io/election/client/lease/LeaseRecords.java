package io.election.client.lease;

import io.election.api.lease.CallPolicy;
import io.election.api.lease.Grant;
import io.election.api.lease.JobStore;
import io.election.api.lease.LeaseException;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A server that stores a record for each name, and no more: a table of a database, or objects of
 * Kubernetes. Its clock decides nothing. Each call may block, and ends within half of the ttl, by
 * an exception if need be. Safe for use by several threads.
 */
public interface LeaseRecords extends AutoCloseable {

  /** The version of a record that is not there. */
  String NO_VERSION = "";

  /**
   * A record as it stands there.
   *
   * @param version is another one after each write, whoever writes
   */
  record Stored(LeaseRecord record, String version) {}

  /**
   * The latest records, never those of a replica that lags behind.
   *
   * @return by name; a name that has no record is missing
   */
  Map<String, Stored> read(Collection<String> names) throws LeaseException;

  /**
   * Whether a {@link #read} of several names is one request. The floor for tokens is then read with
   * the names, and not before each grant (rule F1). Never blocks.
   */
  default boolean readsInOneRequest() {
    return false;
  }

  /**
   * The latest records of all names that begin with a prefix. Only partitions need it.
   *
   * @return by name
   */
  default Map<String, Stored> list(String prefix) throws LeaseException {
    throw new LeaseException("this engine cannot list holders: " + description(), null);
  }

  /**
   * The same for the sweep of keys, whose records have no bound. The default lists all.
   *
   * @param enough once it has so many records, it may leave the others out
   * @since 1.1.0
   */
  default Map<String, Stored> list(String prefix, int enough) throws LeaseException {
    return list(prefix);
  }

  /**
   * The same for an operator's list of held keys. Override it if the server can leave out the
   * records without a holder.
   *
   * @since 2.0.0
   */
  default Map<String, Stored> listHeld(String prefix, int enough) throws LeaseException {
    return list(prefix, enough);
  }

  /**
   * Writes a record if it still has this version. There is one answer to the question who was
   * first: of two writes with the same version one succeeds.
   *
   * @param version as it was read; {@link #NO_VERSION} if there was none
   * @return whether it is written
   */
  boolean write(LeaseRecord record, String version) throws LeaseException;

  /**
   * The result of {@link #writeAll}. A name in neither part had another version.
   *
   * @param written the names whose records were written
   * @param failed the names that the server refused or did not answer for, each with its cause
   */
  record WriteResults(Set<String> written, Map<String, LeaseException> failed) {}

  /**
   * Does a {@link #write} for each record. A name that fails must not affect the others. Override
   * this if the server can write many records in one round trip.
   *
   * @param writes each new record with the version that it replaces; no name occurs twice
   * @throws LeaseException if the call failed as a whole
   */
  default WriteResults writeAll(List<Stored> writes) throws LeaseException {
    Set<String> written = new HashSet<>();
    Map<String, LeaseException> failed = new LinkedHashMap<>();
    for (Stored next : writes) {
      try {
        if (write(next.record(), next.version())) {
          written.add(next.record().name());
        }
      } catch (LeaseException failure) {
        failed.put(next.record().name(), failure);
      }
    }
    return new WriteResults(written, failed);
  }

  /**
   * The result of {@link #writeThenRead}.
   *
   * @param written the names whose records were written
   * @param found the records, as by a {@link #read} that has begun after the writes
   * @since 3.0
   */
  record WrittenAndRead(Set<String> written, Map<String, Stored> found) {}

  /**
   * Whether {@link #writeThenRead} is one request at present. Never blocks.
   *
   * @since 3.0
   */
  default boolean readsWithWrites() {
    return false;
  }

  /**
   * Does a {@link #write} for each record, and then a {@link #read}. Only locks for keys use it
   * (rule Y9), and only if {@link #readsWithWrites} is true. It may skip a record that is locked.
   *
   * @param writes at most 100, of which all or none have {@link #NO_VERSION}; no name occurs twice
   * @return empty if the server has refused it, and has certainly written nothing. The records are
   *     then read and written in two requests, which find the cause
   * @throws LeaseException if it is unknown what was written
   * @since 3.0
   */
  default Optional<WrittenAndRead> writeThenRead(List<Stored> writes, Collection<String> names)
      throws LeaseException {
    return Optional.empty();
  }

  /**
   * The record as this object wrote it last, with the version that the server gave it. A renewal
   * then needs no read. Return it only if the server never reuses a version, not even after the
   * record was deleted. Never blocks.
   */
  default Optional<Stored> lastWritten(String name) {
    return Optional.empty();
  }

  /**
   * Gives a new version to each record that is stored exactly like this, without a read (rule G13).
   * The comparison and the write must be one atomic step. The default writes nothing.
   *
   * @param held records that have a holder; no name occurs twice
   * @return the names that were certainly written. The others are then read and written
   * @throws LeaseException if the call failed as a whole
   */
  default Set<String> touch(List<LeaseRecord> held) throws LeaseException {
    return Set.of();
  }

  /**
   * Replaces each record that has the holder and the token of its grant and an empty {@code
   * wanted}, without a read (rule G13). The comparison and the write must be one atomic step. The
   * default writes nothing.
   *
   * @param released the new record of each grant, which has the same token and no holder
   * @return the names that were certainly written. The others are then read and written
   * @throws LeaseException if the call failed as a whole
   */
  default Set<String> releaseUnread(Map<Grant, LeaseRecord> released) throws LeaseException {
    return Set.of();
  }

  /**
   * Deletes each record that still has this version, and may skip one that is locked. Only locks
   * for keys need it; their records stay if it fails. A record that is written again afterwards
   * must not get a version that it has had before.
   *
   * @param free records without a holder; no name occurs twice
   * @throws LeaseException if the call failed. It is {@linkplain LeaseException#isPermanent
   *     permanent} if a right is missing, and its message then says what to grant
   * @since 1.1.0
   */
  default void delete(List<Stored> free) throws LeaseException {
    throw LeaseException.permanent(
        getClass().getName() + " does not implement LeaseRecords.delete", null);
  }

  /**
   * Whether a process with many names may renew one further record in place of theirs (rule G15).
   * That needs {@link #touch}, calls that are not parallel, and a server that stores the instance
   * and the ttl in milliseconds exactly. Never blocks.
   */
  default boolean allowsSessions() {
    return false;
  }

  /** See {@link io.election.api.lease.LeaseBackend#callPolicy}. */
  default CallPolicy callPolicy() {
    return CallPolicy.DEFAULT;
  }

  /**
   * See {@link io.election.api.lease.LeaseBackend#onChange}. A renewal, which changes nothing but
   * the version, is no reason for a hint.
   */
  default void onChange(Runnable hint) {}

  /** See {@link io.election.api.lease.LeaseBackend#jobStore}. */
  default Optional<JobStore> jobStore() {
    return Optional.empty();
  }

  /** See {@link io.election.api.lease.LeaseBackend#description}. */
  String description();

  @Override
  void close();
}
