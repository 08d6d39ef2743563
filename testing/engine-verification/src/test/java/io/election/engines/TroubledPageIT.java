package io.election.engines;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.json.JsonValue;
import io.election.client.NodeAccess;
import io.election.client.NodeClient;
import io.election.client.NodeException;
import io.election.fixtures.Awaiting;
import io.election.fixtures.servers.LocalHost;
import io.election.fixtures.servers.LoggedProcess;
import io.election.fixtures.servers.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.openqa.selenium.Keys;

/**
 * The page of real replicas stays true while keys hang, and while servers and replicas fail.
 * Pictures and logs are in {@code target/page}.
 */
@Tag("long")
class TroubledPageIT {

  private static final String ROW = "#jobs .job";
  private static final String LOCKS = "#elections tbody";
  private static final String KEYS = "#held-keys[open]";
  private static final String ANSWER = "#answers";

  @TempDir Path directory;

  static Stream<Named<ShopReplicas.Start<Exception>>> servers() {
    return Stream.of(
        Named.of("PostgreSQL", ShopServer::postgreSql),
        Named.of("MariaDB", ShopServer::mariaDb),
        Named.of("etcd", ShopServer::etcd),
        Named.of("Kubernetes", ShopServer::kubernetes));
  }

  /** Prints how long the overview takes in the outage, and asserts no time. */
  @ParameterizedTest
  @MethodSource("servers")
  void followerControlsJobsAndKeysAndNamesAnOutage(ShopReplicas.Start<Exception> server)
      throws Exception {
    try (ShopReplicas shop = ShopReplicas.on(server);
        JobsPage page = new JobsPage(directory)) {
      shop.startWithSlowWork("web-1");
      String second = shop.startWithSlowWork("web-2");
      page.open(second);
      page.await("#headline", "web-1 leads");
      run(page, "feed-1");
      page.await(ROW, "Succeeded", "on web-1");

      Files.createFile(shop.hang());
      shop.holdKeys("web-1", List.of("42"));
      page.await(LOCKS, "order", "1 key held");
      page.press("Held keys of order");
      page.await(KEYS, "42", "Held by web-1");
      releaseFirst(page);
      page.await(LOCKS, "Releasing a key: web-1");
      page.await(LOCKS, "no key held");
      assertThat(page.text(LOCKS)).doesNotContain("Releasing");
      assertThat(shop.log("web-1")).contains("the work was interrupted");

      shop.server().fail().run();
      // The replica may still give an overview from just before the outage.
      page.await("#caption", "The leaders cannot be read");
      long longest = 0;
      for (Instant end = Instant.now().plusSeconds(20); Instant.now().isBefore(end); ) {
        long began = System.nanoTime();
        assertThat(client(second).overview().get("problems").elements()).isNotEmpty();
        longest = Math.max(longest, System.nanoTime() - began);
        page.await("#caption", "The leaders cannot be read", "the job store fails");
      }
      System.out.println("longest overview in an outage: " + Duration.ofNanos(longest));
      shop.server().recover().run();
      page.await(Duration.ofMinutes(2), "#headline", " leads");
    }
  }

  @Test
  void outageIsNamedLongBeforeACallTimesOut() throws Exception {
    try (ShopReplicas shop = ShopReplicas.on(ShopServer::postgreSql);
        JobsPage page = new JobsPage(directory)) {
      page.open(shop.startWithSlowWork("web-1", "election.client.ttl=10m"));
      page.await("#headline", "web-1 leads");
      page.await("#elections", "open this page on the replica that should lead it");

      shop.server().fail().run();

      page.await("#headline", "The database does not answer");
      page.await(ROW, "Record unknown");
      page.assertFits("outage");
      page.press("History");
      page.await("#job-history[open]", "the database does not answer");
    }
  }

  @Test
  void hangingKeyComesFirstAndASilentRunIsNotGreen() throws Exception {
    try (ShopReplicas shop = ShopReplicas.on(ShopServer::postgreSql);
        JobsPage page = new JobsPage(directory)) {
      shop.startWithSlowWork("web-1");
      page.open(shop.startWithSlowWork("web-2", "cron.legacy=" + shop.off()));
      Files.createFile(shop.hang());
      run(page, "export");
      page.await(ROW, "Running");
      // J9: this run expires only a minute after its last renewal.
      Instant isLong = Instant.now().plusSeconds(65);

      shop.holdKeys("web-1", List.of("z-hangs"));
      page.await(LOCKS, "1 key held");
      shop.holdKeys("web-2", IntStream.range(0, 70).mapToObj(String::valueOf).toList());
      page.await(LOCKS, "71 keys held");
      page.press("Held keys of order");
      page.await(KEYS + " li", "z-hangs", "Held by web-1");
      assertThat(page.text(KEYS)).contains("50 of them").doesNotContain("oldest");
      page.press("Release z-hangs");
      page.confirm();
      page.await(KEYS + " li", "Releasing: web-1");
      page.assertFits("keys");
      page.type(Keys.ESCAPE);
      page.await(LOCKS, "70 keys held");

      Awaiting.await("the run is long", Duration.ofMinutes(2), () -> Instant.now().isAfter(isLong));
      shop.killOldest();
      page.await(ROW, "Replica silent", "web-1 has not renewed its run for");
      page.await("#headline", "1 run is on a silent replica");
      page.press("Held keys of order");
      releaseFirst(page);
      page.await(LOCKS, "Releasing a key: web-2");
      page.assertFits("silent");

      page.filter("legacy");
      page.press("Run now");
      page.await("#confirm[open]", "This replica lacks the job", "never runs");
      page.confirm();
      page.await(ANSWER, "waits for a leader that has it");
      page.await(ROW, "Run requested", "waits for a leader that has the job");
      page.assertFits("lacking");
    }
  }

  @Test
  void buttonsActOnWhatIsShownBehindAProxyWithAPath() throws Exception {
    try (ShopReplicas shop = ShopReplicas.on(ShopServer::postgreSql);
        JobsPage page = new JobsPage(directory.resolve("browser"))) {
      String first = shop.startWithSlowWork("web-1");
      String second = shop.startWithSlowWork("web-2");
      int port = Ports.free();
      try (LoggedProcess proxy = haproxy(port, first, second)) {
        proxy.await(() -> isListening(port));
        // Spring Security's form knows nothing of the path.
        page.open("http://127.0.0.1:" + port + "/actuator/election/");
        page.openWithoutLogin("http://127.0.0.1:" + port + "/shop/actuator/election/");

        Files.createFile(shop.outage());
        runElsewhere(first, "feed-1");
        page.await("#headline", "1 job failed");
        page.press("Failed 1");
        Files.delete(shop.outage());
        page.press("Run now: shop/feed-1");
        page.confirm();
        page.await(ROW, "Recovered");
        Files.createFile(shop.outage());
        runElsewhere(first, "feed-2");
        runElsewhere(first, "feed-3");
        page.await("#jobs .bulk", "Run 2 jobs");
        assertThat(page.text("#jobs tbody")).contains("feed-2", "feed-3");
        page.assertFits("bulk");

        page.press("Pause 2 jobs");
        page.confirm();
        page.await("#headline", "2 are paused");
        page.doubleClick("Resume: shop/feed-2", () -> page.await("#headline", "1 is paused"));
        assertThat(page.text("#confirm[open]")).isEmpty();
        page.press("History: shop/feed-2");
        page.await("#job-history[open]", "Resumed by", "Paused by", "Failed");
      }
    }
  }

  /** Serves the replicas below a path. Each session stays with its replica, as its login needs. */
  private LoggedProcess haproxy(int port, String first, String second) throws IOException {
    String configuration =
        """
        listen shop
          mode http
          bind 127.0.0.1:PORT
          timeout connect 1m
          timeout client 1m
          timeout server 1m
          http-request deny if { hdr_sub(referer) /shop/ } !{ path_beg /shop/ }
          http-request replace-path /shop(/.*) \\1
          cookie replica insert indirect
          server first FIRST cookie first
          server second SECOND cookie second
        """
            .replace("PORT", String.valueOf(port))
            .replace("FIRST", URI.create(first).getAuthority())
            .replace("SECOND", URI.create(second).getAuthority());
    Path file = Files.writeString(directory.resolve("haproxy.cfg"), configuration);
    return new LoggedProcess(
        List.of(LocalHost.find("haproxy").orElseThrow().toString(), "-db", "-f", file.toString()),
        ShopReplicas.OUTPUT.resolve("haproxy.txt"));
  }

  private static boolean isListening(int port) {
    try (Socket _ = new Socket(InetAddress.getLoopbackAddress(), port)) {
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  private static void run(JobsPage page, String job) {
    page.filter(job);
    page.await(ROW, job, "No run yet");
    page.press("Run now");
    page.confirm();
  }

  private static void releaseFirst(JobsPage page) {
    page.await(KEYS, "Release");
    page.press("Release ");
    page.confirm();
    page.await(KEYS, "Releasing: ");
    page.type(Keys.ESCAPE);
  }

  private static void runElsewhere(String replica, String job) throws NodeException {
    client(replica).act(JsonValue.object("action", "run", "name", "shop/" + job));
  }

  private static NodeClient client(String page) {
    return new NodeClient(
        URI.create(page.replaceFirst("/election/.*", "")),
        NodeAccess.ANONYMOUS.withPassword(ShopReplicas.USER, ShopReplicas.PASSWORD),
        Awaiting.LIMIT);
  }
}
