package org.acme;

import static org.acme.Contexts.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.ElectionMonitor;
import io.election.framework.internal.elections.ElectionHealth;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.acme.WrappedDataSourceTest.Wrapper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** A database that can never work fails the start, or else turns health down. */
class UnusableDatabaseTest {

  @RegisterExtension final Contexts contexts = new Contexts();

  /** Answers like SQLite. */
  static class Unsupported extends DriverManagerDataSource {
    @Override
    public Connection getConnection() throws SQLException {
      DatabaseMetaData about =
          answering(DatabaseMetaData.class, Map.of("getDatabaseProductName", "SQLite"));
      return answering(
          Connection.class,
          Map.of(
              "getMetaData",
              about,
              "getAutoCommit",
              true,
              "getNetworkTimeout",
              0,
              "isClosed",
              false));
    }
  }

  /** Its URL is never used, and its logins hang until the test lets them end. */
  public static class SilentAtFirst extends Unsupported {
    final CompletableFuture<Void> answers = new CompletableFuture<>();

    @Override
    public String getUrl() {
      return "jdbc:postgresql:orders";
    }

    @Override
    public Connection getConnection() throws SQLException {
      answers.orTimeout(1, TimeUnit.MINUTES).join();
      return super.getConnection();
    }
  }

  private static <T> T answering(Class<T> type, Map<String, Object> answers) {
    return type.cast(
        Proxy.newProxyInstance(
            Unsupported.class.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) -> answers.get(method.getName())));
  }

  @Test
  void unsupportedDatabaseFailsTheStart() {
    // On a busy machine, a start may stop waiting for the answer. It then proves nothing.
    await("a start is refused", this::isStartRefused);
  }

  private boolean isStartRefused() {
    try (ConfigurableApplicationContext context =
        contexts.start(List.of(Contexts.Real.class, Unsupported.class))) {
      awaitDown(context.getBean(ElectionMonitor.class));
      return false;
    } catch (RuntimeException refused) {
      assertThat(refused).hasStackTraceContaining("cannot start: the database is SQLite");
      return true;
    }
  }

  @Test
  void silentDatabaseLetsTheApplicationStartAndIsJudgedLater() {
    ConfigurableApplicationContext context =
        contexts.start(List.of(Contexts.Real.class, SilentAtFirst.class));
    ElectionMonitor monitor = context.getBean(ElectionMonitor.class);
    await("the outage is reported", () -> monitor.status().impediment() != null);
    assertThat(ElectionHealth.of(monitor).isUp()).isTrue();

    assertThat(context.getBean(SilentAtFirst.class).answers.complete(null)).isTrue();

    awaitDown(monitor);
  }

  static class Wrapped {
    final SilentAtFirst silent = new SilentAtFirst();

    @Bean
    DataSource database() {
      DataSource outermost = silent;
      for (Wrapper wrapper :
          List.of(Wrapper.PROXY, Wrapper.LAZY, Wrapper.P6SPY, Wrapper.TELEMETRY)) {
        outermost = wrapper.around(outermost);
      }
      return outermost;
    }
  }

  @Test
  void silentDatabaseBehindWrappersDoesNotHoldUpTheStart() {
    var context = contexts.start(List.of(Contexts.Real.class, Wrapped.class));

    assertThat(context.getBean(Wrapped.class).silent.answers.complete(null)).isTrue();
  }

  private static void awaitDown(ElectionMonitor monitor) {
    await(
        "health is down",
        () ->
            !ElectionHealth.of(monitor).isUp()
                && !ElectionHealth.strict(monitor.status().impediment()).isUp());
  }
}
