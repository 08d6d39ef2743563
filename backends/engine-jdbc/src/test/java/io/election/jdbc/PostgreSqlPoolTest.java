package io.election.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import com.p6spy.engine.spy.P6DataSource;
import com.zaxxer.hikari.HikariDataSource;
import io.agroal.api.AgroalDataSource;
import io.agroal.api.configuration.supplier.AgroalDataSourceConfigurationSupplier;
import io.election.contracts.FaultyLink;
import io.election.contracts.FaultyLink.State;
import java.net.URL;
import java.net.URLClassLoader;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** Pools of PostgreSQL, and the cases that need only one kind of database. */
class PostgreSqlPoolTest extends PoolContract {

  @Override
  String newDatabase() throws Exception {
    return Servers.newPostgreSqlDatabase("");
  }

  @Override
  String useSchema(String name) {
    return "SET search_path TO " + name;
  }

  @Override
  String becomeReadOnly() {
    return "SET default_transaction_read_only = on";
  }

  @Override
  void createLimitedUser(String name, int connections) throws SQLException {
    Servers.execute(
        url,
        "CREATE USER " + name + " CONNECTION LIMIT " + connections,
        "GRANT ALL ON SCHEMA public TO " + name);
  }

  @Test
  void smallPoolKeepsAllItsConnectionsAfterARefusedLogin() throws Exception {
    HikariDataSource pool = (HikariDataSource) atConnectionLimit(Pool.HIKARI, 3);
    LeaseTable table = afterRefusedSpare(pool, 3);

    eventually(() -> renew(table) && pool.getHikariPoolMXBean().getActiveConnections() == 0);
    assertThat(logged()).noneMatch(line -> line.contains("refuses a spare"));
  }

  @ParameterizedTest
  @EnumSource
  void schemaThatHikariHasNotCommittedSurvives(Wrapping wrapping) throws Exception {
    HikariDataSource pool = (HikariDataSource) pool(Pool.HIKARI, url, 1, false);
    pool.setSchema(sales);

    assertLeads(table(wrapping.around(pool), PATIENT));

    assertThat(column(url, "SELECT schemaname FROM pg_tables WHERE tablename = 'election_lease'"))
        .containsExactly(sales);
    assertIntact(pool, 1, false);
  }

  /** P6Spy reads the metadata of each connection, after which Hikari rolls it back. */
  @Test
  void uncommittedSchemaSurvivesACallThatIsGivenUp() throws Exception {
    DataSource pool = inSales(Pool.HIKARI, url, 1, false);
    CompletableFuture<Void> borrowed = new CompletableFuture<>();
    CompletableFuture<Void> givenUp = new CompletableFuture<>();
    DataSource slow =
        new DelegatingDataSource(new P6DataSource(pool)) {
          @Override
          public Connection getConnection() throws SQLException {
            Connection connection = super.getConnection();
            borrowed.complete(null);
            givenUp.join();
            return connection;
          }
        };
    LeaseTable table = table(slow, PATIENT);
    eventually(borrowed::isDone);

    table.close();
    givenUp.complete(null);

    assertIntact(pool, 1, false);
  }

  @ParameterizedTest
  @EnumSource(names = {"HIKARI", "AGROAL", "TOMCAT"})
  void rollbackOfAnEarlierBorrowerDoesNotMoveTheTable(Pool kind) throws Exception {
    DataSource pool = inSales(kind, url, 1, false);
    try (Connection earlier = pool.getConnection()) {
      earlier.rollback();
    }

    assertLeads(table(pool, PATIENT));

    assertThat(column(url, "SELECT schemaname FROM pg_tables WHERE tablename = 'election_lease'"))
        .containsExactly(sales);
  }

  @Test
  void tableThatAnEarlierVersionMadeOutsideThePoolsSchemaStaysInUse() throws Exception {
    assertLeads(table(url));
    DataSource pool = inSales(Pool.HIKARI, url, 1, false);

    assertThat(table(pool, PATIENT).read(BILLING)).containsKey("billing");

    assertIntact(pool, 1, false);
  }

  @Test
  void poolWithAutoCommitIgnoresATableOutsideItsSchema() throws Exception {
    assertLeads(table(url));
    Servers.execute(url, "UPDATE election_lease SET holder = NULL");

    assertThat(table(inSales(Pool.HIKARI, url, 1, true), PATIENT).read(BILLING)).isEmpty();
  }

  @Test
  void callsThatAreGivenUpBehindALazyProxyLeakNothing() throws Exception {
    HikariDataSource pool = (HikariDataSource) inSales(Pool.HIKARI, url, 2, true);
    DataSource lazy = Wrapping.LAZY.around(Wrapping.OPAQUE.around(pool));
    lazy.getConnection().close();
    Borrowed all = closedLater(borrow(pool, 2));
    LeaseTable table = table(lazy, HASTY);
    for (int call = 0; call < 3; call++) {
      failure(() -> table.read(BILLING));
    }

    all.close();
    table.close();

    assertIntact(pool, 2, true);
  }

  @ParameterizedTest
  @EnumSource
  void fullPoolCostsOneMoreConnectionUntilTheClose(Pool kind) throws Exception {
    FaultyLink link = closedLater(new FaultyLink(port()));
    DataSource pool = pool(kind, through(link), 1, true);
    LeaseTable table = table(pool, HASTY);
    eventually(() -> renew(table));
    closedLater(borrow(pool, 1));

    for (int call = 0; call < 10; call++) {
      eventually(() -> renew(table));
    }

    eventually(() -> renew(table) && link.openConnections() == 2);
    table.close();
    eventually(() -> link.openConnections() == 1 && ourThreads().isEmpty());
  }

  @Test
  void unknownPoolKeepsOneConnectionForTheElection() throws Exception {
    HikariDataSource pool = (HikariDataSource) inSales(Pool.HIKARI, url, SIZE, true);
    borrow(pool, SIZE).close();
    LeaseTable table = table(Wrapping.OPAQUE.around(pool), MODERATE);
    eventually(() -> renew(table) && pool.getHikariPoolMXBean().getActiveConnections() == 1);
    Borrowed rest = closedLater(borrow(pool, SIZE - 1));
    FutureTask<Connection> last = new FutureTask<>(pool::getConnection);
    new Thread(last).start();
    eventually(() -> pool.getHikariPoolMXBean().getThreadsAwaitingConnection() > 0);

    assertThat(renew(table)).isTrue();

    table.close();
    last.get().close();
    rest.close();
    assertIntact(pool, SIZE, true);
  }

  @Test
  void keptConnectionThatDiedIsNotLentAgain() throws Exception {
    HikariDataSource pool = (HikariDataSource) inSales(Pool.HIKARI, url, SIZE, true);
    borrow(pool, SIZE).close();
    LeaseTable table = table(Wrapping.OPAQUE.around(pool), MODERATE);
    eventually(() -> renew(table) && pool.getHikariPoolMXBean().getActiveConnections() == 1);
    List<String> others = new ArrayList<>(List.of("pg_backend_pid()"));
    try (Borrowed rest = borrow(pool, SIZE - 1)) {
      for (Connection connection : rest.connections()) {
        others.addAll(column(connection, "SELECT pg_backend_pid()"));
      }
      String kill =
          "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = current_database() AND pid NOT IN ("
              + String.join(", ", others)
              + ")";
      eventually(() -> column(url, kill).isEmpty());
    }

    table.close();

    assertIntact(pool, SIZE, true);
  }

  @Test
  void poolWithLeakDetectionHasEachConnectionBackAfterACall() throws Exception {
    HikariDataSource pool = (HikariDataSource) pool(Pool.HIKARI, url, 2, true);
    pool.setLeakDetectionThreshold(2000);
    LeaseTable table = table(pool, MODERATE);
    eventually(() -> renew(table));

    // A pool can report only a connection that it has lent.
    eventually(() -> pool.getHikariPoolMXBean().getActiveConnections() == 0);
    Borrowed all = closedLater(borrow(pool, 2));
    eventually(() -> renew(table));
    all.close();
    eventually(() -> renew(table) && pool.getHikariPoolMXBean().getActiveConnections() == 0);
  }

  @Test
  void spareIsNeverOfAnotherDatabase() throws Exception {
    String other = newDatabase();
    DataSource wrong = pool(other);
    assertLeads(table(wrong, PATIENT));
    DataSource right = pool(Pool.HIKARI, url, 1, true);
    LeaseTable table =
        table(
            new DelegatingDataSource(wrong) {
              @Override
              public Connection getConnection() throws SQLException {
                return right.getConnection();
              }
            },
            HASTY);
    eventually(() -> renew(table));
    closedLater(borrow(right, 1));

    assertThat(failure(() -> renew(table))).isNotEmpty();
  }

  @Test
  void poolWithoutValidationLosesItsBrokenConnections() throws Exception {
    FaultyLink link = closedLater(new FaultyLink(port()));
    DataSource pool =
        closedLater(
            AgroalDataSource.from(
                new AgroalDataSourceConfigurationSupplier()
                    .connectionPoolConfiguration(
                        all ->
                            all.maxSize(2)
                                .connectionFactoryConfiguration(
                                    one -> one.jdbcUrl(through(link))))));
    LeaseTable table = table(pool, PATIENT);
    assertLeads(table);

    link.become(State.WORKING);

    eventually(() -> renew(table));
  }

  /** An application server loads the driver in a module that the application does not see. */
  @Test
  void driverOfAnotherClassLoaderPreparesNoNamedStatement() throws Exception {
    URL jar =
        DriverManager.getDriver(url).getClass().getProtectionDomain().getCodeSource().getLocation();
    URLClassLoader module =
        closedLater(new URLClassLoader(new URL[] {jar}, ClassLoader.getPlatformClassLoader()));
    Driver driver =
        module
            .loadClass("org.postgresql.Driver")
            .asSubclass(Driver.class)
            .getConstructor()
            .newInstance();
    Connection session = closedLater(driver.connect(url, new Properties()));
    LeaseTable table = table(new SingleConnectionDataSource(session, true), PATIENT);

    for (int call = 0; call < 10; call++) {
      assertThat(renew(table)).isTrue();
    }

    assertThat(column(session, "SELECT statement FROM pg_prepared_statements"))
        .noneMatch(sql -> sql.contains("election_lease"));
  }
}
