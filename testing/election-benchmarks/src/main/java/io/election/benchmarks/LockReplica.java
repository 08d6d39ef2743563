package io.election.benchmarks;

import io.agroal.api.AgroalDataSource;
import io.election.api.Elections;
import io.election.client.LeasedElections;
import io.election.engines.CandidateProcess;
import io.election.jdbc.JdbcElections;
import java.lang.reflect.Method;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiPredicate;
import net.javacrumbs.shedlock.core.DefaultLockingTaskExecutor;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockingTaskExecutor;
import net.javacrumbs.shedlock.provider.jdbctemplate.JdbcTemplateLockProvider;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * One replica of a contender in {@link CallsBenchmark}, with a pool of its own.
 *
 * @param lock runs a task under a name, and returns false if the name is busy
 */
record LockReplica(BiPredicate<String, Runnable> lock, Runnable closing) implements AutoCloseable {

  static final String SHEDLOCK_TABLE =
      "CREATE TABLE shedlock (name text PRIMARY KEY, lock_until timestamp, locked_at timestamp, locked_by text)";

  static LockReplica open(String contender, String name, String url) throws SQLException {
    AgroalDataSource pool = CandidateProcess.pool(url);
    if (contender.equals("shedlock")) {
      return new LockReplica(shedLock(pool), pool::close);
    }
    LeasedElections elections = JdbcElections.on(pool).name(name).open();
    return new LockReplica(
        contender.equals("election") ? elections::runExclusively : withoutWait(elections),
        () -> {
          elections.close();
          pool.close();
        });
  }

  /** By reflection, because the benchmark also runs on the jars of 0.4.0. */
  private static BiPredicate<String, Runnable> withoutWait(Elections elections) {
    Method call;
    try {
      call =
          Elections.class.getMethod("runExclusively", String.class, Duration.class, Runnable.class);
    } catch (NoSuchMethodException missing) {
      throw new BenchmarkOptions.Unusable(
          "this version cannot state a wait; add --contenders election,shedlock");
    }
    return (name, task) -> {
      try {
        return (Boolean) call.invoke(elections, name, Duration.ZERO, task);
      } catch (ReflectiveOperationException failure) {
        throw new IllegalStateException(failure);
      }
    };
  }

  static BiPredicate<String, Runnable> shedLock(AgroalDataSource pool) {
    LockingTaskExecutor executor =
        new DefaultLockingTaskExecutor(
            new JdbcTemplateLockProvider(
                JdbcTemplateLockProvider.Configuration.builder()
                    .withJdbcTemplate(new JdbcTemplate(pool))
                    .usingDbTime()
                    .build()));
    return (name, task) -> {
      AtomicBoolean ran = new AtomicBoolean();
      Runnable noted =
          () -> {
            ran.set(true);
            task.run();
          };
      executor.executeWithLock(
          noted, new LockConfiguration(Instant.now(), name, Duration.ofMinutes(5), Duration.ZERO));
      return ran.get();
    };
  }

  boolean call(String name, Runnable task) {
    return lock.test(name, task);
  }

  @Override
  public void close() {
    closing.run();
  }
}
