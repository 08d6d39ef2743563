package io.election.quarkus.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.election.api.Exclusive;
import io.election.fixtures.servers.SqlServer;
import io.election.layers.JobBackend;
import io.quarkus.builder.Version;
import io.quarkus.maven.dependency.Dependency;
import io.quarkus.test.QuarkusUnitTest;
import io.quarkus.test.TestTransaction;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.transaction.Transactional;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A lock is refused in a transaction that has read, at the default isolation of MariaDB. */
@Tag("long")
class MariaDbDataSourceTest {
  private static final String URL = "quarkus.datasource.jdbc.url";

  private static @Nullable SqlServer server;

  @RegisterExtension
  static final QuarkusUnitTest APPLICATION =
      new QuarkusUnitTest()
          .withApplicationRoot(root -> root.addClasses(JobBackend.class, Shop.class))
          .setForcedDependencies(
              List.of(Dependency.of("io.quarkus", "quarkus-agroal", Version.getVersion())))
          .overrideConfigKey("quarkus.http.test-port", "0")
          .overrideConfigKey("%test.election.engine", "own-jobs")
          .overrideConfigKey("quarkus.devservices.enabled", "false")
          // Not every mirror has quarkus-jdbc-mariadb for our version of Quarkus.
          .overrideConfigKey("quarkus.datasource.db-kind", "other")
          .overrideConfigKey("quarkus.datasource.jdbc.driver", "org.mariadb.jdbc.Driver")
          .setBeforeAllCustomizer(MariaDbDataSourceTest::startServer)
          .setAfterAllCustomizer(MariaDbDataSourceTest::stopServer);

  @Singleton
  static class Shop {
    @Transactional
    void inTransaction(Runnable... steps) {
      List.of(steps).forEach(Runnable::run);
    }

    @TestTransaction
    void inTest(Runnable... steps) {
      List.of(steps).forEach(Runnable::run);
    }

    @Exclusive("stock")
    @Transactional
    void sell(Runnable work) {
      work.run();
    }

    @Exclusive("stock")
    @Transactional(Transactional.TxType.REQUIRES_NEW)
    void sellApart(Runnable work) {
      work.run();
    }

    @Exclusive("stock")
    @Transactional(Transactional.TxType.NOT_SUPPORTED)
    void sellOutside(Runnable work) {
      work.run();
    }
  }

  @Inject Shop shop;
  @Inject DataSource database;

  private static void startServer() {
    try {
      server = SqlServer.start(SqlServer.Kind.MARIADB);
      System.setProperty(URL, server.url());
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private static void stopServer() {
    System.clearProperty(URL);
    if (server != null) {
      server.close();
    }
  }

  /** Returns the number of rows that the statement has changed. */
  private int execute(String sql) {
    try (Connection connection = database.getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
      return statement.getUpdateCount();
    } catch (SQLException failure) {
      throw new IllegalArgumentException(failure);
    }
  }

  @Test
  void onlyATransactionThatHasReadBeforeTheLockIsRefused() {
    execute("CREATE TABLE sale (id INT)");
    Runnable read = () -> execute("SELECT id FROM sale");
    Runnable write = () -> execute("INSERT INTO sale VALUES (1)");
    Runnable sale = () -> shop.sell(write);

    assertThatIllegalStateException()
        .isThrownBy(() -> shop.inTransaction(read, sale))
        .withMessageContaining("sell() is refused: its caller's transaction has used the database");
    shop.sell(() -> shop.inTransaction(read, sale));
    shop.inTransaction(() -> execute("SELECT 1"), sale, read, sale);
    shop.inTransaction(read, () -> shop.sellApart(write));
    shop.inTransaction(read, () -> shop.sellOutside(write));
    shop.inTest(read, sale);

    assertThat(execute("DELETE FROM sale")).isEqualTo(5);
  }
}
