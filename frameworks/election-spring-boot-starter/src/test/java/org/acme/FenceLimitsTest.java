package org.acme;

import static org.acme.Contexts.logged;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.NotLeaderException;
import io.election.api.NotLeaderException.Reason;
import io.election.jdbc.JdbcFences;
import io.election.test.FakeElection;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.acme.SpringFenceTest.Database;
import org.acme.SpringFenceTest.Ledger;
import org.acme.SpringFenceTest.Transactions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** An application is told about the writes that {@code @Fenced} cannot cover. */
@ExtendWith(OutputCaptureExtension.class)
class FenceLimitsTest {

  private static final ThreadLocal<String> TENANT = new InheritableThreadLocal<>();

  @RegisterExtension final Contexts contexts = new Contexts();

  @AfterEach
  void forgetTenant() {
    TENANT.remove();
  }

  @Test
  void readOnlyTransactionDoesNotSilenceTheWarning(CapturedOutput output) {
    var context = lead(Database.class);
    var transaction = new TransactionTemplate(context.getBean(PlatformTransactionManager.class));
    Runnable work = () -> transaction.executeWithoutResult(status -> {});

    context.getBean(Ledger.class).withoutTransaction(work);
    assertThat(logged(output, "had no transaction")).isEmpty();

    transaction.setReadOnly(true);
    context.getBean(Ledger.class).withoutTransaction(work);
    assertThat(logged(output, "had no transaction")).hasSize(1);
  }

  static class Tenants {
    final DataSource north = new Database().database();

    @Bean
    DataSource database() {
      var routing =
          new AbstractRoutingDataSource() {
            @Override
            protected Object determineCurrentLookupKey() {
              return TENANT.get();
            }
          };
      routing.setDefaultTargetDataSource(new Database().database());
      routing.setTargetDataSources(Map.of("north", north, "south", new Database().database()));
      routing.afterPropertiesSet();
      return new LazyConnectionDataSourceProxy(routing);
    }
  }

  @Test
  void transactionOnAnotherTargetNamesTheRouting(CapturedOutput output) throws Exception {
    var context = lead(Tenants.class);
    var jdbc = new JdbcTemplate(context.getBean(DataSource.class));
    // Only one of the two has the table.
    try (JdbcFences fences = JdbcFences.on(context.getBean(Tenants.class).north)) {
      fences.raise("other", 1);
    }

    for (String tenant : List.of("north", "south")) {
      TENANT.set(tenant);
      assertThatThrownBy(
              () ->
                  context
                      .getBean(Ledger.class)
                      .fenced(() -> jdbc.update("insert into entry values (1)")))
          .hasMessageContaining("AbstractRoutingDataSource")
          .hasMessageNotContaining("repeat the call");
      assertThat(jdbc.queryForList("select id from entry")).isEmpty();
    }
    assertThat(logged(output, "on another database fails")).hasSize(1);
  }

  @Test
  void defaultTargetWorksAndKeepsItsOwnFailures() {
    var context = lead(Tenants.class);
    var jdbc = new JdbcTemplate(context.getBean(DataSource.class));
    Ledger ledger = context.getBean(Ledger.class);

    ledger.fenced(() -> jdbc.update("insert into entry values (1)"));

    assertThat(jdbc.queryForList("select id from entry")).hasSize(1);
    assertThatThrownBy(() -> ledger.fenced(() -> jdbc.update("delete from election_fence")))
        .isInstanceOf(ConcurrencyFailureException.class);
  }

  static class Crashing {
    final AtomicBoolean isDown = new AtomicBoolean();

    @Bean
    DataSource database() {
      return new DelegatingDataSource(new Database().database()) {
        @Override
        public Connection getConnection() throws SQLException {
          if (isDown.get()) {
            throw new SQLException("the database system is in recovery mode", "57P03");
          }
          return super.getConnection();
        }
      };
    }
  }

  @Test
  void crashBetweenTheGrantAndTheFenceIsAnOutage() {
    var context = lead(Crashing.class);
    Ledger ledger = context.getBean(Ledger.class);
    AtomicBoolean isDown = context.getBean(Crashing.class).isDown;
    AtomicBoolean hasRun = new AtomicBoolean();

    isDown.set(true);
    assertThatThrownBy(() -> ledger.fenced(() -> hasRun.set(true)))
        .hasMessageNotContaining("recovery mode")
        .hasStackTraceContaining("recovery mode")
        .isInstanceOfSatisfying(
            NotLeaderException.class,
            refusal -> assertThat(refusal.reason()).isEqualTo(Reason.OUTAGE));
    assertThat(hasRun).isFalse();

    isDown.set(false);
    ledger.fenced(() -> hasRun.set(true));
    assertThat(hasRun).isTrue();
  }

  @Test
  void tableThatCannotTakeTheFenceIsNoOutage() {
    var context = lead(Database.class);
    new JdbcTemplate(context.getBean(DataSource.class))
        .execute("alter table election_fence add constraint never check (token < 0)");

    assertThatThrownBy(() -> context.getBean(Ledger.class).fenced(() -> {}))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("cannot be raised");
  }

  private ConfigurableApplicationContext lead(Class<?> database) {
    var context =
        contexts.start(List.of(Contexts.Fake.class, database, Transactions.class, Ledger.class));
    context.getBean(FakeElection.class).grant();
    return context;
  }
}
