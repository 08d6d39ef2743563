package io.election.jdbc;

import io.election.api.Fence;
import io.election.api.LeaderCall;
import io.election.api.NotLeaderException;
import io.election.api.internal.FenceRollbacks;
import io.election.api.internal.FenceStore;
import io.election.api.internal.KeyedNames;
import java.sql.SQLException;
import java.util.Objects;
import javax.sql.DataSource;

/**
 * Fences the transactions of tasks, partitions, {@code runOnce} and {@code runExclusively},
 * whichever engine elects. Keep one for each database. Safe for use by any thread.
 *
 * <pre>{@code
 * Fence fence = fences.raise("billing", leadership.term());
 * // … write with a connection that is not in auto-commit mode
 * fence.commit(connection);
 * }</pre>
 */
public final class JdbcFences implements AutoCloseable {

  private final FenceTable table;
  private final FenceRollbacks rollbacks = new FenceRollbacks(System::nanoTime);

  private JdbcFences(FenceTable table) {
    this.table = table;
  }

  /**
   * Uses the table {@code election_fence}, which the first call creates.
   *
   * @param database that the transactions write to: PostgreSQL, MySQL, MariaDB or H2
   */
  public static JdbcFences on(DataSource database) {
    return on(database, JdbcOptions.defaults());
  }

  /** The same with options. For a lease table {@code leaders}, it uses {@code leaders_fence}. */
  public static JdbcFences on(DataSource database, JdbcOptions options) {
    return new JdbcFences(
        new FenceTable(
            Objects.requireNonNull(database, "database"),
            Objects.requireNonNull(options, "options")));
  }

  /**
   * Refuses all lower tokens of a name from now on. Call it before the work reads or writes. The
   * first call for a token borrows a connection, and waits until each transaction that has passed
   * the old fence has ended.
   *
   * @param name of the election or partition that gave the token, such as {@code orders/17}
   * @throws IllegalArgumentException if it is the name of a key; use {@link #raise(LeaderCall)}
   * @throws NotLeaderException if a successor has raised a higher token
   * @throws SQLException also if the thread is interrupted
   */
  public Fence raise(String name, long token) throws SQLException {
    if (name.isBlank()) {
      throw new IllegalArgumentException("the name of a fence must not be blank");
    } else if (KeyedNames.isKey(name)) {
      throw new IllegalArgumentException(
          "the fence of a key needs the lease of its call; use raise(LeaderCall) with LeaderCall.current()");
    }
    return rollbacks.watch(table.raise(name, token, () -> true));
  }

  /**
   * The same for the run of a job, such as {@link LeaderCall#current} inside {@code runOnce}, or
   * for a call of a name on demand. A run's fence also refuses while the run has no lease. On
   * demand, the runs and the calls of one name fence each other.
   *
   * @throws IllegalArgumentException if the call has neither a {@linkplain LeaderCall#job job
   *     record} nor a name on demand
   */
  public Fence raise(LeaderCall run) throws SQLException {
    if (run instanceof FenceStore.Call call) {
      return rollbacks.watch(call.raise(table, null));
    }
    String job = run.job().orElseThrow(() -> new IllegalArgumentException(FenceStore.NO_ROW));
    return rollbacks.watch(table.raise(FenceStore.rowOfJob(job), run.token(), run::mayWork));
  }

  /** Ends its threads. The data source stays open. */
  @Override
  public void close() {
    table.close();
  }
}
