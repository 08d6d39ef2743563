package io.election.benchmarks;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.election.api.Elections;
import io.election.api.ExclusiveTask;
import io.election.api.Fence;
import io.election.api.LeaderCall;
import io.election.api.LockNames;
import io.election.client.ElectionClient;
import io.election.engines.CandidateProcess;
import io.election.jdbc.JdbcElections;
import io.election.jdbc.JdbcFences;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import javax.sql.DataSource;

/** A replica of {@link LockLoadBenchmark} that takes its locks through {@link Elections}. */
record PlainLocks(Elections elections, DataSource pool, JdbcFences fences)
    implements LockLoad.Locks {

  /**
   * Takes the JDBC URL or the nodes' addresses for the locks, and the JDBC URL for the accounts.
   */
  public static void main(String... arguments) throws SQLException {
    DataSource pool = CandidateProcess.pool(arguments[1]);
    Elections elections =
        arguments[0].startsWith("jdbc:")
            ? JdbcElections.on(pool).open()
            : ElectionClient.connect(arguments[0]).open();
    new LockLoad(elections, new PlainLocks(elections, pool, JdbcFences.on(pool))).start();
  }

  @Override
  public void callWithKey(long key) {
    elections.callExclusively(LockNames.of("account", key), () -> true);
  }

  @Override
  public void callBusy(Runnable task) {
    Callers.require(
        elections.runExclusively("stock", Duration.ofMinutes(2), task), "the lock stayed busy");
  }

  /** There is no transaction, so each call is inside the one before. */
  @Override
  public void holdKeys(long first, BooleanSupplier goesOn) {
    Runnable rest =
        () -> {
          if (goesOn.getAsBoolean()) {
            holdKeys(first + 1, goesOn);
          }
        };
    Callers.require(
        elections.runExclusively(LockNames.of("account", first), rest), "a new key was refused");
  }

  @Override
  public void callWithHotKey(Runnable task) {
    elections.callExclusively(LockNames.of("account", 0), Duration.ofMinutes(10), withResult(task));
  }

  @Override
  public void callWithKeys(List<Long> keys, Runnable task) {
    elections.callExclusively(LockNames.each("account", keys), withResult(task));
  }

  @Override
  public void transferWithKeys(long from, long to) throws SQLException {
    elections.callExclusively(
        LockNames.each("account", List.of(from, to)),
        Duration.ofMinutes(2),
        () -> {
          Fence fence = fences.raise(LeaderCall.current());
          try (Connection connection = pool.getConnection()) {
            connection.setAutoCommit(false);
            Balances.transfer(connection, from, to, false);
            fence.commit(connection);
          }
          return true;
        });
  }

  @Override
  public void transferWithRowLocks(long from, long to) throws SQLException {
    try (Connection connection = pool.getConnection()) {
      connection.setAutoCommit(false);
      Balances.transfer(connection, from, to, true);
      connection.commit();
    }
  }

  private static ExclusiveTask<Boolean, RuntimeException> withResult(Runnable task) {
    return () -> {
      task.run();
      return true;
    };
  }

  @Override
  @SuppressWarnings("FutureReturnValueIgnored") // A failure shows as a gap between the runs.
  public void schedule(Runnable task) {
    Instant first = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    long[] firings = {0};
    Runnable fire =
        () -> {
          // A client of nodes has no job store.
          if (!(elections instanceof ElectionClient)) {
            elections.runOnce("report", first.plusSeconds(firings[0]++), task);
          } else if (elections.election(LockLoad.ELECTION).isLeader()) {
            task.run();
          }
        };
    Executors.newSingleThreadScheduledExecutor().scheduleAtFixedRate(fire, 0, 1, SECONDS);
  }
}
