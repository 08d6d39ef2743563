package io.election.api.internal;

import io.election.api.Fence;
import io.election.api.lease.ApplicationResources;
import io.election.api.lease.LeaseException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** The table of fences, for the frameworks, which do not depend on {@code engine-jdbc}. */
public interface FenceStore {

  /** Refuses a call that has neither a job record nor a name on demand. */
  String NO_ROW = "this call has no job record; pass the name of its election and its token";

  /** Ends the name of a test's separate row (rule X5). */
  String TEST_SUFFIX = " (test)";

  /** Ends the name of a separate row of dev mode. */
  String DEV_SUFFIX = " (dev)";

  /** A service of {@code engine-jdbc}. */
  interface Provider {

    /** Opens the table that the keys {@code election.jdbc.*} describe. */
    FenceStore openFences(
        DataSource database,
        Function<String, Optional<String>> keys,
        ApplicationResources resources);
  }

  /** A call whose fence also asks the lease of its run (rule X4). */
  interface Call {
    /**
     * Raises the rows of this call.
     *
     * @param election the row of its election; null if only its job and its name on demand count
     * @throws IllegalArgumentException if it has none of these
     */
    Fence raise(FenceStore store, @Nullable String election) throws SQLException;
  }

  /** Returns the row of a job. A job and an election of one name count their tokens separately. */
  static String rowOfJob(String id) {
    return "job:" + id;
  }

  /** Finds or creates the table, and returns the reason if the database definitely refuses. */
  Optional<String> refusal();

  /**
   * Raises a row to a token, outside the caller's transaction. Fences of one row and token are
   * equal.
   *
   * @param mayWait whether to go on waiting for a predecessor's transaction
   */
  Fence raise(String name, long token, BooleanSupplier mayWait) throws SQLException;

  /**
   * Raises those of these rows of keys that it can write together and without a wait.
   *
   * @return the fence of each row that has its token now; the others need {@link #raise}
   */
  default Map<String, Fence> raiseUnlocked(Map<String, Long> tokens) throws SQLException {
    return Map.of();
  }

  /** Returns a fence that checks all of these fences of its own with one statement, if it can. */
  default Optional<Fence> join(List<Fence> fences) {
    return Optional.empty();
  }

  /**
   * Raises a row to at least a token, and waits briefly for each transaction that has passed its
   * check, also under this token.
   *
   * @throws SQLException also if such a transaction has not ended
   */
  void exclude(String name, long token) throws SQLException;

  /** Reads the token of each row, for the fences of tests. */
  default Map<String, Long> tokens() throws SQLException {
    return Map.of();
  }

  /**
   * Reads the token of one row, for the fences of tests.
   *
   * @param transaction reads and locks the row as a check does; null for the committed token
   */
  default Optional<Long> token(String name, @Nullable Connection transaction) throws SQLException {
    return Optional.empty();
  }

  /**
   * Reads the committed token of each row whose name begins with a prefix, for the sweep of keys.
   * The names are those that {@link #raise} was given. Separate rows are left out, and so may those
   * beyond the first {@code most}.
   */
  default Map<String, Long> tokensOfKeys(String prefix, int most) throws LeaseException {
    return Map.of();
  }

  /**
   * Deletes each of these rows that still has its token, and skips those that are locked.
   *
   * @throws LeaseException a permanent one if a right is missing; its message says what to grant
   */
  default void delete(Map<String, Long> rows) throws LeaseException {}

  /** Makes the next {@link #raise} look at a row again, which may have been deleted or restored. */
  default void forget(String name) {}

  /** Ends the threads. A later call still works. */
  void close();
}
