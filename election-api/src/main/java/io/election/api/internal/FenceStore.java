package io.election.api.internal;

import io.election.api.Fence;
import io.election.api.LeaderCall;
import java.sql.SQLException;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import javax.sql.DataSource;

/** The table of fences, for the frameworks, which do not depend on {@code engine-jdbc}. */
public interface FenceStore {

  /** A service of {@code engine-jdbc}. */
  interface Provider {

    /** Opens the table that the keys {@code election.jdbc.*} describe. */
    FenceStore openFences(DataSource database, Function<String, Optional<String>> keys);
  }

  /** Returns the row of a job. A job and an election of one name count their tokens separately. */
  static Optional<String> rowOfJob(LeaderCall call) {
    return call.job().map(id -> "job:" + id);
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

  /** Ends the threads. A later call still works. */
  void close();
}
