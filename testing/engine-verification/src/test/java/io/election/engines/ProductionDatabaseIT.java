package io.election.engines;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import io.election.contracts.FaultyLink;
import io.election.contracts.FaultyLink.State;
import io.election.engines.BootBuild.Kind;
import io.election.engines.Workloads.Reign;
import io.election.fixtures.Awaiting;
import io.election.fixtures.servers.LocalHost;
import io.election.fixtures.servers.MySql;
import io.election.fixtures.servers.PgBouncer;
import io.election.fixtures.servers.Pgpool;
import io.election.fixtures.servers.Ports;
import io.election.fixtures.servers.PostgreSql;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two replicas of a Boot jar, with no setting of ours, meet the faults of a production database.
 */
@Tag("long")
@Timeout(600)
class ProductionDatabaseIT {

  private static final Duration TTL = Duration.ofSeconds(5);

  @TempDir private static Path directory;
  private static Path jar;

  @AutoClose private PostgreSql postgres;
  @AutoClose private final Workloads replicas = new Workloads(directory);
  private BootReplica first;
  private BootReplica second;

  @BeforeAll
  @Timeout(900)
  static void build() throws Exception {
    jar = new BootBuild(directory, Kind.WORKLOAD).jar(Kind.WORKLOAD);
  }

  @BeforeEach
  void startDatabase() throws IOException {
    postgres = new Server.Database().primary();
  }

  @AfterEach
  void neverTwoLeaders() {
    replicas.assertOneLeaderAndRisingTokens();
  }

  private static String url(int port) {
    return "jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=election";
  }

  /** The first replica leads. */
  private void startPair(String url, String... keys) throws IOException {
    first = replicas.start(jar, url, keys);
    first.awaitOutput("LEADS");
    second = replicas.start(jar, url, keys);
    second.awaitReady();
    second.awaitOutput("the leases are in the table");
  }

  @Test
  void jobThatFillsThePoolRunsOnceBehindPgBouncer() throws Exception {
    Path program = PgBouncer.program().orElseGet(() -> abort("PgBouncer is not installed here"));
    try (PgBouncer bouncer = new PgBouncer(program, postgres)) {
      fillPool(url(bouncer.port()), "SELECT pg_sleep(1)");
    }
  }

  @Test
  void jobThatFillsThePoolRunsOnceOnMariaDb() throws Exception {
    Path program = MySql.mariaDbProgram().orElseGet(() -> abort("MariaDB is not installed here"));
    try (MySql server = MySql.startMariaDb(program)) {
      String options = "?user=root&createDatabaseIfNotExist=true";
      fillPool(
          "jdbc:mariadb://127.0.0.1:" + server.port() + "/orders" + options, "SELECT sleep(1)");
    }
  }

  private void fillPool(String url, String query) throws IOException {
    startPair(url, "spring.datasource.hikari.leak-detection-threshold=10000");
    first.type("peak " + query);
    second.type("peak " + query);
    first.awaitOutput("PEAK ENDED");

    assertThat(second.output()).doesNotContain("PEAK BEGAN");
    assertThat(first.output()).contains("PEAK ENDED 250").doesNotContain("LED job", "leak");
  }

  @Test
  void holderAndLazyConnectionsSurviveOutages() throws Exception {
    try (FaultyLink link = new FaultyLink(postgres.port())) {
      startPair(url(link.port()), "spring.datasource.connection-fetch=lazy");
      for (State outage : List.of(State.SILENT, State.REFUSING, State.SILENT)) {
        SECONDS.sleep(TTL.toSeconds());
        long began = System.nanoTime();
        link.become(outage);
        SECONDS.sleep(9);
        link.become(State.WORKING);
        replicas.awaitLeaders(1, began);
      }

      replicas.assertAllConnectionsRun("SELECT 1");
      assertThat(second.output()).doesNotContain("LEADS");
    }
  }

  @Test
  void schemaOfAPoolWithoutAutoCommitSurvives() throws Exception {
    postgres.ask("CREATE SCHEMA sales CREATE TABLE orders (id int)");
    startPair(
        url(postgres.port()),
        // Otherwise Boot itself rolls back the first connection.
        "spring.sql.init.mode=never",
        "spring.datasource.hikari.auto-commit=false",
        "spring.datasource.hikari.schema=sales");
    SECONDS.sleep(TTL.toSeconds());

    replicas.assertAllConnectionsRun("INSERT INTO orders VALUES (1)");
    assertThat(postgres.ask("SELECT schemaname FROM pg_tables WHERE tablename = 'election_lease'"))
        .isEqualTo("sales");
  }

  @Test
  void leaderFollowsTheAddressAwayFromAFormerPrimary() throws Exception {
    try (PostgreSql successor = postgres.synchronousStandby();
        FaultyLink address = new FaultyLink(postgres.port())) {
      startPair(url(address.port()));
      postgres.stop();
      successor.promote();
      postgres.startAsStandbyOf(successor);
      SECONDS.sleep(3 * TTL.toSeconds());
      // The division fails on a primary.
      replicas.assertAllConnectionsRun("SELECT 1 / pg_is_in_recovery()::int");
      long moved = System.nanoTime();
      address.moveTo(successor.port());

      Duration pause = Duration.ofNanos(replicas.awaitLeaders(1, moved).from() - moved);
      System.out.println("a replica led " + pause.toMillis() + " ms after the address moved");
      assertThat(pause).isLessThan(TTL.multipliedBy(2));
    }
  }

  @Test
  void slowRestoreKeepsTheKeyAndRepeatsNoToken() throws Exception {
    // Tables are filled in the order of their names, so ours is empty and without a key meanwhile.
    postgres.ask(
        "CREATE TABLE archive (seconds int CHECK (current_setting('application_name') = 'psql'"
            + " OR pg_sleep(seconds) IS NOT NULL)); INSERT INTO archive VALUES (15)");
    startPair(url(postgres.port()), "names=21");
    replicas.awaitLeaders(21, Long.MIN_VALUE);
    postgres.dump();
    long dumped = System.nanoTime();
    first.freeze();
    replicas.awaitLeaders(21, dumped);
    first.thaw();
    SECONDS.sleep(TTL.toSeconds());

    long began = System.nanoTime();
    postgres.restore();
    long restored = System.nanoTime();
    Duration pause = Duration.ofNanos(replicas.awaitLeaders(21, began).from() - restored);

    System.out.println("all names were led " + pause.toMillis() + " ms after the restore");
    assertThat(second.output()).contains("has no primary key").containsPattern("WARN.*token");
  }

  @Test
  void laggingStandbyBehindPgpoolCostsNoLease() throws Exception {
    Path program = Pgpool.program().orElseGet(() -> abort("Pgpool-II is not installed here"));
    try (PostgreSql standby = postgres.synchronousStandby();
        Pgpool pgpool = new Pgpool(program, postgres, standby);
        Connection reader = DriverManager.getConnection(url(pgpool.port()));
        Statement statement = reader.createStatement()) {
      standby.ask("ALTER SYSTEM SET recovery_min_apply_delay = '8s'");
      standby.ask("SELECT pg_reload_conf()");
      startPair(url(pgpool.port()));
      SECONDS.sleep(4 * TTL.toSeconds());

      assertThat(replicas.reigns()).as(first::output).singleElement().matches(Reign::lasts);
      String beats = "SELECT beat FROM election_lease WHERE name = 'job-0'";
      long written = Long.parseLong(postgres.ask(beats));
      try (ResultSet stale = statement.executeQuery(beats)) {
        assertThat(stale.next()).isTrue();
        assertThat(stale.getLong(1)).as("a plain read lags").isLessThan(written);
      }
      first.freeze();
      second.awaitOutput("LEADS");
      first.thaw();
      first.awaitOutput("LED job");
    }
  }

  @Test
  void logNamesTheDatabaseThatIsDown() throws Exception {
    first = replicas.start(jar, url(postgres.port()));
    first.awaitOutput("LEADS");
    postgres.stop();
    first.awaitOutput("no longer leads job-0");

    assertThat(first.output())
        .containsPattern("WARN.*no longer leads job-0.*" + postgres.port() + " refused")
        .doesNotContain("LOST_MAJORITY");
  }

  @Test
  void unsupportedDatabaseFailsTheStartOrTurnsHealthDown() throws Exception {
    int port = Ports.free();
    first =
        replicas.start(
            jar,
            "jdbc:sqlite:" + directory.resolve("orders.db"),
            "spring.main.web-application-type=servlet",
            "server.port=" + port);
    first.awaitOutput("SQLite");

    Awaiting.await(
        "the start fails or health is down",
        () -> !first.isAlive() || LocalHost.page(port, "/actuator/health").contains("DOWN"));
  }
}
