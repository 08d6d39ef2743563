package io.election.jdbc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.lease.LeaseException;
import io.election.api.lease.Owner;
import io.election.client.lease.LeaseRecord;
import io.election.client.lease.LeaseRecords;
import io.election.client.lease.LeaseRecords.Stored;
import io.election.fixtures.LogLines;
import io.election.fixtures.servers.LocalHost;
import java.io.IOException;
import java.io.InputStream;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;

/** Opens tables and pools for a test, closes them, and keeps what is logged. */
@Timeout(180)
abstract class DatabaseTestBase {

  /** No call reaches its deadline, however busy the machine is. */
  static final Duration PATIENT = Duration.ofMinutes(10);

  /** For tests that wait for a deadline. */
  static final Duration HASTY = Duration.ofSeconds(1);

  static final List<String> BILLING = List.of("billing");

  private LogLines log;

  private final Deque<AutoCloseable> opened = new ArrayDeque<>();

  /** A call of the database. */
  interface Attempt<T> {
    T make() throws Exception;
  }

  /** Waits for the thread that writes the log. */
  final List<String> logged() {
    return log.told();
  }

  @BeforeEach
  void listen() {
    log = closedLater(LogLines.open());
  }

  @AfterEach
  void closeAll() throws Exception {
    while (!opened.isEmpty()) {
      opened.pop().close();
    }
  }

  <T extends AutoCloseable> T closedLater(T resource) {
    opened.push(resource);
    return resource;
  }

  DataSource pool(Pool kind, String url, int size, boolean autoCommit) throws SQLException {
    Pool.Opened pool = kind.open(url, size, autoCommit);
    opened.push(pool.closing()::run);
    return pool.source();
  }

  DataSource pool(String url) throws SQLException {
    return pool(Pool.HIKARI, url, 10, true);
  }

  LeaseTable table(DataSource database, Duration ttl) {
    return closedLater(new LeaseTable(database, ttl));
  }

  LeaseTable table(String url, JdbcOptions options) throws SQLException {
    return closedLater(new LeaseTable(pool(url), PATIENT, options));
  }

  LeaseTable table(String url) throws SQLException {
    return table(pool(url), PATIENT);
  }

  /** Runs the commands in a transaction that stays open. */
  Connection uncommitted(String url, String... commands) throws SQLException {
    Connection other = closedLater(DriverManager.getConnection(url));
    other.setAutoCommit(false);
    Servers.execute(other, commands);
    return other;
  }

  static LeaseRecord held(String name, String holder) {
    return new LeaseRecord(name, new Owner(holder, "", "1"), 1, Duration.ofSeconds(5), "");
  }

  static List<Stored> writes(List<String> names, String holder, String version) {
    return names.stream().map(name -> new Stored(held(name, holder), version)).toList();
  }

  static List<Stored> inserts(List<String> names) {
    return writes(names, "ada", LeaseRecords.NO_VERSION);
  }

  static List<String> shards(int count) {
    return IntStream.range(0, count).mapToObj(shard -> "shards/" + shard).toList();
  }

  /** Inserts the row of {@code billing} and renews it, and checks both. */
  static void assertLeads(LeaseTable table) throws LeaseException {
    assertThat(table.write(held("billing", "ada"), LeaseRecords.NO_VERSION)).isTrue();
    assertThat(table.write(held("billing", "ada"), "1")).isTrue();
    assertThat(table.read(BILLING))
        .isEqualTo(Map.of("billing", new Stored(held("billing", "ada"), "2")));
  }

  /** Reads the row of {@code billing}, and writes it if it can. */
  static boolean renew(LeaseTable table) throws LeaseException {
    Stored stored = table.read(BILLING).get("billing");
    return table.write(
        held("billing", "ada"), stored == null ? LeaseRecords.NO_VERSION : stored.version());
  }

  /** Waits until it is true. A table with short deadlines may fail on a busy machine. */
  static void eventually(Attempt<Boolean> condition) {
    LocalHost.await(
        () -> {
          try {
            return condition.make();
          } catch (LeaseException notYet) {
            return false;
          } catch (Exception failure) {
            throw new AssertionError(failure);
          }
        });
  }

  /** The message with which it fails. */
  static String failure(Attempt<?> attempt) throws Exception {
    try {
      throw new AssertionError("it did not fail, but returned " + attempt.make());
    } catch (LeaseException expected) {
      assertThat(expected.getMessage()).hasLineCount(1);
      return String.valueOf(expected.getMessage());
    }
  }

  static List<String> column(String url, String query) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url)) {
      return column(connection, query);
    }
  }

  static List<String> column(Connection connection, String query) throws SQLException {
    List<String> values = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(query)) {
      while (rows.next()) {
        values.add(rows.getString(1));
      }
    }
    return values;
  }

  /** The statement of a shipped script, in one line. */
  static String script(String name) throws IOException {
    try (InputStream file = Objects.requireNonNull(LeaseTable.class.getResourceAsStream(name))) {
      return new String(file.readAllBytes(), UTF_8)
          .replaceAll("--.*|;", "")
          .replaceAll("\\s+", " ")
          .strip();
    }
  }

  static List<Thread> ourThreads() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getName().startsWith("election-jdbc"))
        .toList();
  }
}
