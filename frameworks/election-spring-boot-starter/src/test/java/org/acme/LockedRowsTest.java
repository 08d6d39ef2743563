package org.acme;

import static org.acme.Contexts.logged;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Elections;
import io.election.api.Fenced;
import io.election.api.LeaderOnly;
import io.election.fixtures.servers.SqlServer;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Phaser;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

/** Locked increments on real servers, with the remedies that the warning about snapshots names. */
@Timeout(600)
@ExtendWith(OutputCaptureExtension.class)
class LockedRowsTest {
  private static final String WARNING = "inside a transaction with the isolation REPEATABLE READ";
  private static final int CALLERS = 4;

  @RegisterExtension final Contexts contexts = new Contexts();

  @AutoClose("shutdownNow")
  private final ExecutorService threads = Executors.newCachedThreadPool();

  private JdbcTemplate jdbc;
  private TransactionTemplate transaction;

  static class Database {
    @Bean
    DataSource database(@Value("${url}") String url) {
      return new DriverManagerDataSource(url);
    }

    @Bean
    PlatformTransactionManager manager(DataSource database) {
      return new JdbcTransactionManager(database);
    }
  }

  static class Counter {
    @LeaderOnly("counter")
    void locked(Runnable work) {
      work.run();
    }

    @LeaderOnly("counter")
    @Fenced
    void fenced(Runnable work) {
      work.run();
    }
  }

  @ParameterizedTest
  @EnumSource
  void callsAreCountedUnlessAWarningNamesTheRemedy(SqlServer.Kind kind, CapturedOutput output)
      throws Exception {
    try (SqlServer server = SqlServer.start(kind);
        var context =
            contexts.start(
                List.of(Contexts.Real.class, Database.class, Counter.class),
                "url=" + server.url(),
                "election.engine=jdbc",
                "election.campaign=on-demand",
                "election.client.ttl=1m",
                "election.call-wait=5m")) {
      jdbc = new JdbcTemplate(context.getBean(DataSource.class));
      transaction = new TransactionTemplate(context.getBean(PlatformTransactionManager.class));
      jdbc.execute("CREATE TABLE counter (total INT)");
      jdbc.execute("INSERT INTO counter VALUES (0)");
      Counter counter = context.getBean(Counter.class);
      Elections elections = context.getBean(Elections.class);
      List<Consumer<Runnable>> locks =
          List.of(
              counter::locked, counter::fenced, work -> elections.runExclusively("counter", work));

      for (Consumer<Runnable> lock : locks) {
        transaction.setIsolationLevel(TransactionDefinition.ISOLATION_REPEATABLE_READ);
        assertThat(countWithLockOutside(lock)).isEqualTo(CALLERS);
        transaction.setIsolationLevel(TransactionDefinition.ISOLATION_READ_COMMITTED);
        assertThat(countWithLockInside(lock)).isEqualTo(CALLERS);
      }
      assertThat(logged(output, WARNING)).isEmpty();

      transaction.setIsolationLevel(TransactionDefinition.ISOLATION_DEFAULT);
      for (Consumer<Runnable> lock : locks) {
        if (kind == SqlServer.Kind.POSTGRESQL) {
          assertThat(countWithLockInside(lock)).isEqualTo(CALLERS);
        } else {
          transaction.executeWithoutResult(open -> lock.accept(this::increment));
        }
      }
      assertThat(logged(output, WARNING))
          .hasSize(kind == SqlServer.Kind.POSTGRESQL ? 0 : locks.size());
    }
  }

  private int read() {
    return Objects.requireNonNull(jdbc.queryForObject("SELECT total FROM counter", Integer.class));
  }

  private void increment() {
    jdbc.update("UPDATE counter SET total = ?", read() + 1);
  }

  private int countWithLockOutside(Consumer<Runnable> lock) throws Exception {
    return count(() -> lock.accept(() -> transaction.executeWithoutResult(open -> increment())));
  }

  /** All transactions have read before the first one takes the lock. */
  private int countWithLockInside(Consumer<Runnable> lock) throws Exception {
    Phaser haveRead = new Phaser(CALLERS);
    return count(
        () ->
            transaction.executeWithoutResult(
                open -> {
                  read();
                  haveRead.arriveAndAwaitAdvance();
                  lock.accept(this::increment);
                }));
  }

  private int count(Runnable call) throws Exception {
    int before = read();
    List<Callable<Object>> calls = Collections.nCopies(CALLERS, Executors.callable(call));
    for (Future<Object> ended : threads.invokeAll(calls)) {
      ended.get();
    }
    return read() - before;
  }
}
