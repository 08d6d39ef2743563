package io.election.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Election;
import io.election.api.lease.LeaseException;
import io.election.client.LeasedElections;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Data sources that give no connection, or one to the wrong kind of database. */
class DataSourceTroubleTest extends DatabaseTestBase {

  private static final int SPARE = 1;

  private final String url = "jdbc:h2:mem:" + Servers.newName() + ";DB_CLOSE_DELAY=-1";

  private static <T> T proxy(Class<T> type, InvocationHandler handler) {
    return type.cast(
        Proxy.newProxyInstance(LeaseTable.class.getClassLoader(), new Class<?>[] {type}, handler));
  }

  private static <T> T answering(Class<T> type, Map<String, Object> answers) {
    return proxy(type, (proxy, method, arguments) -> answers.get(method.getName()));
  }

  @ParameterizedTest
  @EnumSource
  void exhaustedPoolIsReportedAndLeavesNoThread(Pool kind) throws Exception {
    DataSource database = pool(kind, url, 1, true);
    try (Connection busy = database.getConnection()) {
      LeaseTable table = table(database, HASTY);

      assertThat(failure(() -> table.read(BILLING)))
          .startsWith("the data source gave no connection within 500 ms")
          .contains("the pool is exhausted");

      table.close();
      eventually(() -> ourThreads().isEmpty());
      assertThat(busy.isClosed()).isFalse();
    }
    assertLeads(table(database, PATIENT));
  }

  @Test
  void refusedLoginIsToldInTheServersWords() throws Exception {
    Servers.execute(url, "CREATE USER job PASSWORD 'right'");
    LeaseTable table = table(url + ";USER=job;PASSWORD=wrong");

    assertThat(failure(() -> table.read(BILLING)))
        .isEqualTo("the data source gave no connection: Wrong user name or password");
  }

  /** The pools of WildFly and Payara put a {@code ResourceException} around the driver's. */
  private static SQLException ofApplicationServer(Exception cause) {
    return new SQLException("unable to get a connection", new Exception("pool", cause));
  }

  private static DataSource refusing(SQLException refusal) {
    return proxy(
        DataSource.class,
        (proxy, method, arguments) -> {
          throw refusal;
        });
  }

  @ParameterizedTest
  @CsvSource({
    "28P01, wrong password, the data source gave no connection: wrong password",
    "08001, connection refused, the database does not answer: connection refused"
  })
  void driverIsQuotedBehindThePoolOfAnApplicationServer(String state, String words, String line)
      throws Exception {
    LeaseTable table =
        table(refusing(ofApplicationServer(new SQLException(words, state))), PATIENT);

    assertThat(failure(() -> table.read(BILLING))).isEqualTo(line);
  }

  @Test
  void exhaustedPoolOfAnApplicationServerIsReported() throws Exception {
    LeaseTable table = table(refusing(ofApplicationServer(new Exception("timed out"))), PATIENT);

    assertThat(failure(() -> table.read(BILLING))).contains("the pool is exhausted");
  }

  /** As in Payara, a failure arrives in an {@code UndeclaredThrowableException}. */
  @Test
  void failuresAreUnderstoodBehindAProxyThatWrapsThem() throws Exception {
    Connection real = closedLater(DriverManager.getConnection(url));
    Connection wrapping =
        proxy(
            Connection.class,
            (proxy, method, arguments) ->
                method.getName().equals("close") ? null : method.invoke(real, arguments));
    LeaseTable table =
        table(answering(DataSource.class, Map.of("getConnection", wrapping)), PATIENT);

    assertLeads(table);
    Servers.execute(url, "SHUTDOWN");

    assertThat(failure(() -> table.read(BILLING)))
        .startsWith("the database does not answer: ")
        .endsWith("turn on the pool's validation of connections");
  }

  @Test
  void threadsAreBoundedWhileTheDataSourceHangs() throws Exception {
    CountDownLatch never = new CountDownLatch(1);
    Spy spy =
        new Spy(
            proxy(
                DataSource.class,
                (proxy, method, arguments) -> {
                  never.await();
                  return null;
                }));
    LeaseTable table = table(spy.source(), Duration.ZERO);

    for (int call = 0; call <= DatabaseThreads.MOST_CALLS; call++) {
      assertThat(failure(() -> table.read(BILLING))).contains("no connection");
    }

    assertThat(spy.threads()).hasSizeBetween(1, DatabaseThreads.MOST_CALLS + SPARE);
  }

  @Test
  void loginsThatAreNeverAnsweredDoNotUseUpTheThreads() throws Exception {
    try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      String silentUrl = "jdbc:h2:tcp://127.0.0.1:" + silent.getLocalPort() + "/mem:silent";
      AtomicInteger logins = new AtomicInteger();
      DataSource database =
          proxy(
              DataSource.class,
              (proxy, method, arguments) ->
                  DriverManager.getConnection(
                      logins.incrementAndGet() <= DatabaseThreads.MOST_CALLS ? silentUrl : url));
      LeaseTable table = table(database, Duration.ZERO);

      eventually(() -> canRead(table));
    }
  }

  private static boolean canRead(LeaseTable table) {
    try {
      return table.read(BILLING).isEmpty();
    } catch (LeaseException failure) {
      return false;
    }
  }

  static Stream<SQLException> lateRefusals() {
    SQLException ofDriver = new SQLException("wrong password", "28P01");
    return Stream.of(
        new SQLException("request timed out", "28P01", ofDriver), ofApplicationServer(ofDriver));
  }

  @ParameterizedTest
  @MethodSource("lateRefusals")
  void reasonThatAPoolGivesLateIsToldWithTheNextDeadline(SQLException refusal) throws Exception {
    Semaphore timeouts = new Semaphore(0, true);
    DataSource database =
        proxy(
            DataSource.class,
            (proxy, method, arguments) -> {
              timeouts.acquire();
              throw refusal;
            });
    LeaseTable table = table(database, Duration.ZERO);
    failure(() -> table.read(BILLING));

    timeouts.release();

    eventually(() -> failure(() -> table.read(BILLING)).endsWith(" ms: wrong password"));
  }

  @ParameterizedTest
  @CsvSource({
    "Apache Derby, 10.16.1, Apache Derby",
    "MySQL, 5.7.44-log, MySQL 5.7.44",
    "MySQL, 5.5.5-10.5.2-MariaDB, MariaDB 10.5.2"
  })
  void otherDatabaseIsRefusedByName(String product, String version, String named) throws Exception {
    LeaseTable table = table(database(product, version), PATIENT);

    assertThat(failure(() -> table.read(BILLING)))
        .startsWith("the database is " + named + ", and engine-jdbc supports only PostgreSQL");
  }

  @Test
  void unsupportedDatabaseIsAPermanentFault() throws Exception {
    LeasedElections elections = closedLater(JdbcElections.on(database("Oracle", "23")).open());
    elections.election("billing");

    eventually(elections::hasPermanentFault);
  }

  @Test
  void foreignTableIsAPermanentFaultUntilItIsGone() throws Exception {
    Servers.execute(url, "CREATE TABLE election_lease (name VARCHAR(9) PRIMARY KEY)");
    LeasedElections elections = closedLater(JdbcElections.on(pool(url)).ttl(HASTY).open());
    Election billing = elections.election("billing");
    eventually(elections::hasPermanentFault);

    Servers.execute(url, "DROP TABLE election_lease");

    eventually(() -> billing.isLeader() && !elections.hasPermanentFault());
  }

  @Test
  void lostLeaseIsAWarningWithItsCause() throws Exception {
    Spy spy = new Spy(pool(url));
    LeasedElections elections = closedLater(JdbcElections.on(spy.source()).ttl(HASTY).open());
    Election billing = elections.election("billing");

    // On a busy machine, a lease may expire before any call has failed.
    eventually(
        () -> {
          spy.listen(sql -> {});
          eventually(billing::isLeader);
          spy.listen(
              sql -> {
                throw new SQLException("disk full", "53100");
              });
          eventually(() -> !billing.isLeader() && elections.trouble().isPresent());
          return logged().stream()
              .anyMatch(
                  line ->
                      line.matches("WARNING .* no longer leads .*billing.*expired: .*disk full.*"));
        });
    assertThat(elections.hasPermanentFault()).isFalse();
    spy.listen(sql -> {});
  }

  private DataSource database(String product, String version) throws SQLException {
    DatabaseMetaData about =
        answering(DatabaseMetaData.class, Map.of("getDatabaseProductName", product));
    Connection real = closedLater(DriverManager.getConnection(url));
    Map<String, Object> answers =
        Map.of(
            "getMetaData", about, "getAutoCommit", true, "getNetworkTimeout", 0, "isClosed", false);
    Connection connection =
        proxy(
            Connection.class,
            (proxy, method, arguments) ->
                method.getName().equals("prepareStatement")
                    ? real.prepareStatement("SELECT '" + version + "'")
                    : answers.get(method.getName()));
    return answering(DataSource.class, Map.of("getConnection", connection));
  }
}
