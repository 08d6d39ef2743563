package io.election.api.lease;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * Stores one record for each scheduled job. Its clock decides nothing. It sends and creates nothing
 * before the first call, so an application without jobs pays nothing for it.
 *
 * <p>Each call may block, and ends within about half of the ttl, by an exception if need be. A
 * failed write may still take effect, also later. A {@linkplain LeaseException#permanent permanent}
 * failure means that the server has answered that the store does not exist and may not be created;
 * its message names the remedy, and the next call looks again. Safe for use by several threads.
 */
public interface JobStore {

  /** The version of a record that does not exist. */
  String NO_VERSION = "";

  /** The stored data of one job. */
  sealed interface Entry {}

  /**
   * A record that could be read.
   *
   * @param version changes with each write, even of an equal record, and is not used again after
   *     the record was deleted
   */
  record Found(JobRecord record, String version) implements Entry {}

  /**
   * Data that is no valid record.
   *
   * @param cause one line that says where the data is and what is wrong with it
   */
  record Damaged(String cause) implements Entry {}

  /**
   * Reads the latest records, with one request for 500 ids where the server allows it.
   *
   * @return by id; a job without a record is missing
   */
  Map<String, Entry> read(Collection<String> ids) throws LeaseException;

  /**
   * Writes a record if the stored one still has this version. Of two writes with the same version,
   * at most one succeeds.
   *
   * @param version {@link #NO_VERSION} creates the record
   * @return the new version; empty if the stored version is another one
   */
  Optional<String> write(JobRecord record, String version) throws LeaseException;

  /**
   * Returns the ids of all records, so that a replica can show jobs that it lacks. It creates
   * nothing, and is empty if the store is missing or cannot be listed.
   */
  default Set<String> ids() throws LeaseException {
    return Set.of();
  }

  /**
   * Passes each listed record with a wanted id to a visitor. It holds only a few hundred records at
   * a time, and so makes many requests, each within the bound of one call. Like {@link #ids}, it
   * creates nothing.
   */
  default void scan(Predicate<String> isWanted, BiConsumer<String, Entry> visitor)
      throws LeaseException {
    List<String> wanted = ids().stream().filter(isWanted).toList();
    int page = 500;
    for (int from = 0; from < wanted.size(); from += page) {
      read(wanted.subList(from, Math.min(from + page, wanted.size()))).forEach(visitor);
    }
  }

  /** Returns how many calls one replica makes at once, for different jobs. At most 16 count. */
  default int concurrency() {
    return 8;
  }

  /** Returns the histories of these jobs. Without them, each replica shows what it has seen. */
  default Optional<JobHistoryStore> history() {
    return Optional.empty();
  }

  /** Names the row, key or object of a record for an operator. It sends nothing. */
  default Optional<String> location(String id) {
    return Optional.empty();
  }
}
