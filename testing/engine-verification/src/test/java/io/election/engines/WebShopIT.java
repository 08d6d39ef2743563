package io.election.engines;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.election.engines.BootBuild.Kind;
import io.election.fixtures.servers.HttpCalls;
import io.election.fixtures.servers.Ports;
import io.election.fixtures.servers.SqlServer;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Buyers order over HTTP from two replicas of {@code WebShop}, which has Spring MVC and JPA with
 * Boot's defaults, on PostgreSQL. The test judges its rows, its answers and its warnings.
 */
@Tag("long")
@Timeout(900)
class WebShopIT {
  private static final int SOLD = 200;
  private static final int REFUSED = 503;
  private static final int NO_ANSWER = 0;
  private static final int SALES_IN_A_STEP = 20;
  private static final Path LOGS = Path.of("target", "jobs", "web");

  @TempDir private static Path directory;
  private static Path jar;

  private record Replica(BootReplica process, int port, AtomicInteger sales) {}

  private record Answer(Replica replica, int status, String body) {}

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<Replica> started = new ArrayList<>();
  private final AtomicReferenceArray<Replica> serving = new AtomicReferenceArray<>(2);
  private final AtomicInteger orders = new AtomicInteger();
  private final Map<String, Answer> answers = new ConcurrentHashMap<>();
  private final List<CompletableFuture<Void>> buyers = new ArrayList<>();
  private volatile boolean isOver;
  private SqlServer server;

  @BeforeAll
  @Timeout(900)
  static void buildJar() throws Exception {
    assumeTrue(SqlServer.Kind.POSTGRESQL.isInstalled(), "PostgreSQL is not installed");
    jar = new BootBuild(directory, Kind.JPA).jar(Kind.JPA);
  }

  @BeforeEach
  void startDatabase() throws IOException, SQLException {
    server = SqlServer.start(SqlServer.Kind.POSTGRESQL);
    try (Connection connection = DriverManager.getConnection(server.url());
        Statement sql = connection.createStatement()) {
      sql.execute(
          """
          CREATE TABLE item (id BIGINT PRIMARY KEY, sold INT NOT NULL);
          CREATE TABLE sale (id VARCHAR(255) PRIMARY KEY, number INT NOT NULL);
          CREATE TABLE report (due TIMESTAMPTZ NOT NULL);
          INSERT INTO item VALUES (1, 0)
          """);
    }
  }

  @AfterEach
  void stopAll() {
    isOver = true;
    started.forEach(replica -> replica.process.close());
    threads.shutdownNow();
    server.close();
  }

  @Test
  void shopThatFollowsTheGuideLosesNoUpdateThroughAStopAndAKill() throws Exception {
    startBoth();
    // Each replica has more buyers than connections.
    startBuyers("sales", 24);
    awaitWorkOn(0, 1);
    Replica stopped = serving.get(0);
    stopped.process.stop();
    awaitWorkOn(1);
    serving.set(0, start());
    awaitWorkOn(0, 1);
    assertThat(warnings()).isEmpty();
    Replica killed = serving.get(1);
    killed.process.kill();
    awaitWorkOn(0);
    serving.set(1, start());
    awaitWorkOn(0, 1);
    stopBuyers();

    assertNoLostUpdate();
    assertThat(answers.values())
        .filteredOn(answer -> answer.status == NO_ANSWER)
        .extracting(Answer::replica)
        .containsOnly(stopped, killed);
    assertThat(number("SELECT count(*) - count(DISTINCT due) FROM report"))
        .as("repeated firings")
        .isZero();
    // The survivor may report a firing or a run that the kill has cost.
    assertThat(warnings()).allMatch(line -> line.contains("Stock#report"));
  }

  @Test
  void shopThatLoadsTheItemFirstLosesNoUpdate() throws Exception {
    startBoth();
    // A request keeps its connection while it waits, so the pool must be larger than this.
    startBuyers("checked-sales", 8);
    awaitWorkOn(0, 1);
    stopBuyers();

    assertNoLostUpdate();
    assertThat(answers.values()).noneMatch(answer -> answer.status == NO_ANSWER);
    assertThat(warnings()).isEmpty();
  }

  private void startBoth() throws IOException {
    serving.set(0, start());
    serving.set(1, start());
  }

  private Replica start() throws IOException {
    int port = Ports.free();
    List<String> all =
        List.of(
            "spring.application.name=shop",
            "spring.datasource.url=" + server.url(),
            "election.engine=jdbc",
            "server.address=127.0.0.1",
            "server.port=" + port);
    BootReplica process = new BootReplica(jar, Files.createDirectories(LOGS), all);
    Replica replica = new Replica(process, port, new AtomicInteger());
    started.add(replica);
    process.awaitReady();
    return replica;
  }

  private void startBuyers(String route, int count) {
    for (int buyer = 0; buyer < count; buyer++) {
      int place = buyer % 2;
      buyers.add(CompletableFuture.runAsync(() -> keepBuying(route, place), threads));
    }
  }

  private void stopBuyers() {
    isOver = true;
    buyers.forEach(CompletableFuture::join);
  }

  private void keepBuying(String route, int place) {
    while (!isOver) {
      Replica replica = serving.get(place);
      String order = "order-" + orders.incrementAndGet();
      String url = "http://127.0.0.1:" + replica.port + "/items/1/" + route + "/" + order;
      try {
        HttpResponse<String> response = HttpCalls.send("POST", url, "");
        answers.put(order, new Answer(replica, response.statusCode(), response.body()));
        if (response.statusCode() == SOLD) {
          replica.sales.incrementAndGet();
        }
      } catch (IOException gone) {
        answers.put(order, new Answer(replica, NO_ANSWER, gone.toString()));
        LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(1));
      }
    }
  }

  /** Waits for further sales on these replicas, and for a further run of the job. */
  private void awaitWorkOn(int... places) {
    int reports = number("SELECT count(*) FROM report");
    for (int place : places) {
      Replica replica = serving.get(place);
      int goal = replica.sales.get() + SALES_IN_A_STEP;
      replica.process.await(
          () -> replica.sales.get() >= goal && number("SELECT count(*) FROM report") > reports);
    }
  }

  private void assertNoLostUpdate() throws SQLException {
    Map<String, Integer> sales = new HashMap<>();
    try (Connection connection = DriverManager.getConnection(server.url());
        Statement sql = connection.createStatement();
        ResultSet rows = sql.executeQuery("SELECT id, number FROM sale")) {
      while (rows.next()) {
        sales.put(rows.getString(1), rows.getInt(2));
      }
    }
    assertThat(number("SELECT sold FROM item")).as("counted sales").isEqualTo(sales.size());
    assertThat(sales.values().stream().sorted())
        .isEqualTo(IntStream.rangeClosed(1, sales.size()).boxed().toList());
    answers.forEach(
        (order, answer) -> {
          assertThat(answer.status).as("%s", answer).isIn(SOLD, REFUSED, NO_ANSWER);
          if (answer.status != NO_ANSWER) {
            assertThat(sales.get(order))
                .as("the row of %s", answer)
                .isEqualTo(answer.status == SOLD ? Integer.valueOf(answer.body) : null);
          }
        });
    System.out.println(answers.size() + " orders made " + sales.size() + " sales");
  }

  private int number(String query) {
    try (Connection connection = DriverManager.getConnection(server.url());
        Statement sql = connection.createStatement();
        ResultSet rows = sql.executeQuery(query)) {
      assertThat(rows.next()).isTrue();
      return rows.getInt(1);
    } catch (SQLException failure) {
      throw new IllegalStateException(failure);
    }
  }

  private List<String> warnings() {
    return started.stream().flatMap(replica -> warningsOf(replica).stream()).toList();
  }

  /** Leaves out Boot's own warning of its default. */
  private static List<String> warningsOf(Replica replica) {
    return replica
        .process
        .output()
        .lines()
        .filter(line -> line.matches(".* (WARN|ERROR) .*"))
        .filter(line -> !line.contains("spring.jpa.open-in-view is enabled by default"))
        .toList();
  }
}
