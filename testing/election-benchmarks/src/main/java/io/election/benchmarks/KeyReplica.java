package io.election.benchmarks;

import static io.election.benchmarks.LockContender.execute;

import io.agroal.api.AgroalDataSource;
import io.election.api.Fence;
import io.election.api.LeaderCall;
import io.election.client.LeasedElections;
import io.election.engines.CandidateProcess;
import io.election.jdbc.JdbcElections;
import io.election.jdbc.JdbcFences;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.locks.Lock;
import java.util.function.Predicate;
import javax.sql.DataSource;
import org.springframework.integration.jdbc.lock.DefaultLockRepository;
import org.springframework.integration.jdbc.lock.JdbcLockRegistry;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;

/**
 * One replica of a contender in {@link KeysBenchmark}, with a pool of its own.
 *
 * @param write locks a key for a transaction that inserts one row; false if the key is busy
 */
record KeyReplica(LockReplica lock, Predicate<String> write) implements AutoCloseable {

  static final String ALL = "election,election-fenced,spring-integration,shedlock,advisory";

  /** The second table is that of Spring Integration's {@code schema-postgresql.sql}. */
  static final String TABLES =
      "CREATE TABLE payment (account text);"
          + " CREATE TABLE int_lock (lock_key char(36), region varchar(100), client_id char(36),"
          + " created_date timestamp NOT NULL, expired_after timestamp NOT NULL,"
          + " PRIMARY KEY (lock_key, region)); "
          + LockReplica.SHEDLOCK_TABLE;

  private static final Duration WAIT = Duration.ofSeconds(60);
  private static final String INSERT = "INSERT INTO payment VALUES (?)";
  private static final String ADVISORY = "SELECT pg_advisory_xact_lock(hashtextextended(?, 0))";

  private interface Statements {
    void run(Connection connection) throws SQLException;
  }

  static KeyReplica open(String contender, String name, String url) throws SQLException {
    AgroalDataSource pool = CandidateProcess.pool(url);
    return switch (contender) {
      case "spring-integration" -> unfenced(springIntegration(pool), pool);
      case "shedlock" -> unfenced(new LockReplica(LockReplica.shedLock(pool), pool::close), pool);
      case "advisory" -> advisory(pool);
      default -> election(name, pool, contender.equals("election-fenced"));
    };
  }

  private static KeyReplica unfenced(LockReplica lock, DataSource pool) {
    return new KeyReplica(
        lock,
        key -> lock.call(key, () -> commit(pool, connection -> execute(connection, INSERT, key))));
  }

  private static KeyReplica election(String name, AgroalDataSource pool, boolean isFenced) {
    LeasedElections elections = JdbcElections.on(pool).name(name).open();
    JdbcFences fences = JdbcFences.on(pool);
    LockReplica lock =
        new LockReplica(
            (key, task) -> elections.runExclusively(key, WAIT, task),
            () -> {
              elections.close();
              fences.close();
              pool.close();
            });
    return isFenced
        ? new KeyReplica(lock, key -> lock.call(key, () -> writeFenced(pool, fences, key)))
        : unfenced(lock, pool);
  }

  private static void writeFenced(DataSource pool, JdbcFences fences, String key) {
    Fence fence;
    try {
      fence = fences.raise(LeaderCall.current());
    } catch (SQLException failure) {
      throw new IllegalStateException(failure);
    }
    commit(
        pool,
        connection -> {
          execute(connection, INSERT, key);
          fence.check(connection);
        });
  }

  private static LockReplica springIntegration(AgroalDataSource pool) {
    DefaultLockRepository repository = new DefaultLockRepository(pool);
    repository.setTransactionManager(new DataSourceTransactionManager(pool));
    repository.afterPropertiesSet();
    repository.afterSingletonsInstantiated();
    JdbcLockRegistry registry = new JdbcLockRegistry(repository);
    return new LockReplica(
        (key, task) -> {
          Lock lock = registry.obtain(key);
          lock.lock();
          try {
            task.run();
          } finally {
            lock.unlock();
          }
          return true;
        },
        pool::close);
  }

  /** The lock and the write share one transaction. */
  private static KeyReplica advisory(AgroalDataSource pool) {
    return new KeyReplica(
        new LockReplica((key, task) -> commitLocked(pool, key, _ -> task.run()), pool::close),
        key -> commitLocked(pool, key, connection -> execute(connection, INSERT, key)));
  }

  private static boolean commitLocked(DataSource pool, String key, Statements statements) {
    commit(
        pool,
        connection -> {
          execute(connection, ADVISORY, key);
          statements.run(connection);
        });
    return true;
  }

  private static void commit(DataSource pool, Statements statements) {
    try (Connection connection = pool.getConnection()) {
      connection.setAutoCommit(false);
      statements.run(connection);
      connection.commit();
    } catch (SQLException failure) {
      throw new IllegalStateException(failure);
    }
  }

  @Override
  public void close() {
    lock.close();
  }
}
