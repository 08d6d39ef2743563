package io.election.engines;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.election.fixtures.release.LastRelease;
import io.election.fixtures.servers.LocalHost;
import io.election.fixtures.servers.LoggedProcess;
import io.election.fixtures.servers.Ports;
import io.election.fixtures.servers.SqlServer;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A hundred buyers order from two replicas of {@code examples/spring-boot}, through a rolling
 * deployment from the last release and a kill. The test restocks the shop whenever it is sold out,
 * so each step meets the race for the last item.
 */
@Tag("long")
@Timeout(1800)
class ShopSaleIT {
  private static final int STOCK = 10;
  private static final int BUYERS = 100;
  private static final int SOLD = 200;
  private static final int SOLD_OUT = 409;
  private static final int BUSY = 503;
  private static final int NO_ANSWER = 0;
  private static final Path LOGS = Path.of("target", "jobs", "sale");
  private static final String DRIVERS =
      """
      <dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId></dependency>
      <dependency><groupId>org.mariadb.jdbc</groupId><artifactId>mariadb-java-client</artifactId></dependency>
      """;

  private static Path released;
  private static Path current;

  private record Replica(LoggedProcess process, int port, AtomicInteger sales) {}

  private record Answer(int status, String body) {}

  @AutoClose("shutdownNow")
  private final ExecutorService threads = Executors.newCachedThreadPool();

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final List<Replica> started = new ArrayList<>();
  private final AtomicReferenceArray<Replica> serving = new AtomicReferenceArray<>(2);
  private final AtomicInteger orders = new AtomicInteger();
  private final Map<String, Answer> answers = new ConcurrentHashMap<>();

  /** The orders that had a row, for each time that the shop was sold out. */
  private final List<List<String>> sellOuts = new CopyOnWriteArrayList<>();

  private volatile int lastSeller;
  private volatile boolean isOver;
  private Future<?> restocking;

  @BeforeAll
  static void build(@TempDir Path directory) throws IOException {
    released = jar(LastRelease.checkout(), directory.resolve("released"));
    current = jar(OutsideBuild.ROOT, directory.resolve("current"));
  }

  private static Path jar(Path checkout, Path directory) throws IOException {
    Path shop = ShopExampleIT.copy(checkout, directory);
    Path pom = shop.resolve("pom.xml");
    Files.writeString(
        pom, Files.readString(pom).replace("</dependencies>", DRIVERS + "</dependencies>"));
    new OutsideBuild(directory, checkout).run(shop, "-Dmaven.test.skip", "package");
    return shop.resolve("target/orders.jar");
  }

  @ParameterizedTest
  @EnumSource
  void sellsExactlyItsStock(SqlServer.Kind kind) throws Exception {
    assumeTrue(kind.isInstalled(), kind + " is not installed");
    try (SqlServer server = SqlServer.start(kind);
        Connection connection = DriverManager.getConnection(server.url());
        Statement sql = connection.createStatement()) {
      // The example's own schema is written for H2.
      sql.execute("CREATE TABLE invoice (due TIMESTAMP NOT NULL, token BIGINT NOT NULL)");
      sql.execute("CREATE TABLE purchase (id SERIAL PRIMARY KEY, tenant VARCHAR(255) NOT NULL)");
      try {
        sell(kind, server.url(), sql);
      } finally {
        isOver = true;
        started.forEach(replica -> replica.process.close());
      }
      judge(purchases(sql));
    }
  }

  private void sell(SqlServer.Kind kind, String url, Statement sql) throws Exception {
    serving.set(0, start(released, kind, url));
    serving.set(1, start(released, kind, url));
    restocking = threads.submit(() -> keepRestocking(sql));
    List<Future<Void>> buyers =
        IntStream.range(0, BUYERS).mapToObj(buyer -> threads.submit(this::keepBuying)).toList();
    awaitSalesOnBoth();
    for (int place = 0; place < 2; place++) {
      serving.getAndSet(place, start(current, kind, url)).process.stop();
      awaitSalesOnBoth();
    }
    int killed = lastSeller;
    serving.get(killed).process.kill();
    awaitSalesOn(1 - killed);
    serving.set(killed, start(current, kind, url));
    awaitSalesOnBoth();
    isOver = true;
    restocking.get();
    for (Future<Void> buyer : buyers) {
      buyer.get();
    }
  }

  private Replica start(Path jar, SqlServer.Kind kind, String url) throws IOException {
    int port = Ports.free();
    Path log = Files.createDirectories(LOGS).resolve(kind + "-" + started.size() + ".txt");
    List<String> command =
        LocalHost.java(
            "-Xmx200m",
            "-Dserver.port=" + port,
            "-Dspring.datasource.url=" + url,
            "-Dspring.sql.init.mode=never",
            "-jar",
            jar.toString());
    LoggedProcess process = new LoggedProcess(command, Files.writeString(log, ""));
    Replica replica = new Replica(process, port, new AtomicInteger());
    started.add(replica);
    process.awaitOutput("Started Orders");
    return replica;
  }

  private void awaitSalesOnBoth() {
    awaitSalesOn(0);
    awaitSalesOn(1);
  }

  private void awaitSalesOn(int place) {
    Replica replica = serving.get(place);
    int goal = replica.sales.get() + 2 * STOCK;
    replica.process.await(() -> replica.sales.get() >= goal || restocking.isDone());
  }

  private Void keepBuying() throws InterruptedException {
    while (!isOver) {
      int order = orders.incrementAndGet();
      Replica replica = serving.get(order % 2);
      Answer answer = send(replica, "order-" + order);
      answers.put("order-" + order, answer);
      if (answer.status == SOLD) {
        replica.sales.incrementAndGet();
        lastSeller = order % 2;
      } else if (answer.status != BUSY) {
        Thread.sleep(1000);
      }
    }
    return null;
  }

  private Answer send(Replica replica, String order) throws InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + replica.port + "/orders/" + order))
            .timeout(Duration.ofMinutes(3))
            .POST(HttpRequest.BodyPublishers.noBody())
            .build();
    try {
      HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
      return new Answer(response.statusCode(), response.body().strip());
    } catch (IOException gone) {
      return new Answer(NO_ANSWER, gone.toString());
    }
  }

  /** It pauses before each restocking, so that further orders meet the empty shop. */
  private Void keepRestocking(Statement sql) throws SQLException, InterruptedException {
    while (!isOver) {
      boolean isSoldOut = purchases(sql).size() >= STOCK;
      Thread.sleep(100);
      if (isSoldOut) {
        sellOuts.add(purchases(sql));
        assertThat(sql.executeUpdate("DELETE FROM purchase")).as("items sold").isEqualTo(STOCK);
      }
    }
    return null;
  }

  private static List<String> purchases(Statement sql) throws SQLException {
    List<String> purchases = new ArrayList<>();
    try (ResultSet rows = sql.executeQuery("SELECT tenant FROM purchase ORDER BY id")) {
      while (rows.next()) {
        purchases.add(rows.getString(1));
      }
    }
    return purchases;
  }

  private void judge(List<String> unfinished) {
    assertThat(sellOuts).isNotEmpty().allSatisfy(sale -> assertThat(sale).hasSize(STOCK));
    assertThat(unfinished).hasSizeLessThanOrEqualTo(STOCK);
    Set<String> stored = new HashSet<>(unfinished);
    for (List<String> sale : sellOuts) {
      stored.addAll(sale);
      for (int item = 0; item < STOCK; item++) {
        Answer answer = answers.get(sale.get(item));
        if (answer.status != NO_ANSWER) {
          assertThat(answer)
              .as("%s has seen all earlier purchases", sale.get(item))
              .isEqualTo(new Answer(SOLD, (STOCK - 1 - item) + " left"));
        }
      }
    }
    answers.forEach(
        (order, answer) -> {
          assertThat(answer.status).as("%s", answer).isIn(SOLD, SOLD_OUT, BUSY, NO_ANSWER);
          if (answer.status != NO_ANSWER) {
            assertThat(stored.contains(order))
                .as("%s has a row", answer)
                .isEqualTo(answer.status == SOLD);
          }
        });
    assertThat(answers.values()).anyMatch(answer -> answer.status == SOLD_OUT);
    System.out.println(answers.size() + " orders sold the stock " + sellOuts.size() + " times");
  }
}
