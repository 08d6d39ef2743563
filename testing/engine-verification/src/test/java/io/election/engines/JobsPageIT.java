package io.election.engines;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.json.JsonValue;
import io.election.client.NodeAccess;
import io.election.client.NodeClient;
import io.election.engines.ShopReplicas.Stack;
import io.election.fixtures.Awaiting;
import io.election.fixtures.nodes.ScriptedNode;
import io.election.fixtures.servers.Ports;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.openqa.selenium.Keys;

/** An operator uses the page of real applications. Pictures and logs are in {@code target/page}. */
@Tag("long")
class JobsPageIT {

  private static final String ROW = "#jobs .job";
  private static final String NOTES = "#jobs .notes";
  private static final String OUTCOME = "#answers";
  private static final String LOCKS = "#elections tbody";
  private static final String HISTORY = "#job-history[open]";
  private static final String CAUSE = "Root cause: java.net.ConnectException: <img src=x> refused";
  private static final String PAUSE = "Paused by \"<i>ada\\u202e\"";

  @TempDir Path directory;

  @ParameterizedTest
  @EnumSource(names = {"WEBMVC", "QUARKUS"})
  void failureMissAndPauseOutliveBothReplicas(Stack stack) throws IOException {
    try (ShopReplicas shop = new ShopReplicas(stack);
        JobsPage page = new JobsPage(directory)) {
      String eachMinute = "cron.sync=0 * * * * ?";
      shop.start("web-1", 300, eachMinute);
      page.open(shop.start("web-2", 300, eachMinute));
      page.await("#jobs", "All 304");

      Files.createFile(shop.outage());
      page.await("#headline", "1 job failed");
      page.await(ROW, "shop/upload", "Failed");
      page.await(NOTES, CAUSE);
      page.assertShows(NOTES, stack + "-failed");
      Files.delete(shop.outage());
      page.await("#summary", "1 job recovered");
      pauseMail(page);
      page.assertShows(OUTCOME, stack + "-paused");

      page.leave();
      shop.stopAll();
      // J6: a firing of sync just after the start would be on time, and cover the earlier one.
      Instant missed = Instant.now().truncatedTo(ChronoUnit.MINUTES).plusSeconds(65);
      Awaiting.await(
          "a firing passes without a replica",
          Duration.ofMinutes(2),
          () -> Instant.now().isAfter(missed));
      String[] update = {"cron.legacy=" + shop.off(), eachMinute};
      shop.start("web-3", 300, update);
      page.open(shop.start("web-4", 300, update));

      page.await("#headline", "missed a run", "1 is paused");
      page.assertShows(ROW, stack + "-replaced");
      assertHistory(page, stack, "upload", "Succeeded", "on web-3", "Failed", "on web-1", CAUSE);
      assertHistory(page, stack, "sync", "Missed", "noticed by web-3");
      assertHistory(page, stack, "mail", PAUSE);

      page.filter("legacy");
      page.await(NOTES, "Not declared on this replica", "election_job");
      page.press("Forget");
      page.confirm();
      page.await("#jobs", "All 0", "1 cancelled, forgotten or replaced job is not listed");
      page.assertShows(OUTCOME, stack + "-forgotten");
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"WEBMVC", "QUARKUS"})
  void failedTenantsRecoverByThemselvesOrAfterOneAction(Stack stack) throws IOException {
    Duration queue = Duration.ofMinutes(6);
    try (ShopReplicas shop = new ShopReplicas(stack);
        JobsPage page = new JobsPage(directory)) {
      Files.createFile(shop.outage());
      page.open(shop.startWithTenants("web-1", 300));
      page.await(queue, "#headline", "30 jobs failed");
      page.await(NOTES, "at Shop$Tenants.charge(Shop.java:", "Connection refused");
      page.await("#jobs", "retry in ");
      page.assertShows("#jobs .frame", stack + "-tenants-failed");

      page.leave();
      String next = shop.startWithTenants("web-2", 300);
      shop.stopOldest();
      Files.delete(shop.outage());
      page.open(next);
      page.await(queue, "#headline", "15 jobs failed");
      page.await("#summary", "15 jobs recovered");
      page.press("Failed 15");
      page.await(ROW, "shop/bill-10", "every day");
      page.assertShows("#jobs .bulk", stack + "-tenants-left");
      page.press("Run 15 jobs");
      page.assertShows("#confirm", stack + "-tenants-question");
      page.confirm();
      page.await(OUTCOME, "Asked for a run of 15 jobs.");
      page.await("#summary", "30 jobs recovered");
      page.await("#headline", "web-2 leads");

      page.press("All 302");
      page.filter("bill-20");
      page.press("History");
      page.await(HISTORY, "Succeeded", "on web-2", "attempt", "on web-1", "at Shop$Tenants.charge");
      assertThat(page.text(HISTORY)).doesNotContain("Run requested");
      page.assertShows(HISTORY, stack + "-tenants-history");
      assertThat(shop.log("web-1") + shop.log("web-2")).doesNotContain("is overdue");
    }
  }

  @Test
  void tenJobsBesideFortyThousandCancelledOnesFitASmallHeap() throws Exception {
    try (ShopReplicas shop = new ShopReplicas(Stack.WEBMVC);
        JobsPage page = new JobsPage(directory)) {
      shop.limitHeap(128);
      page.open(shop.startWithTenants("web-1", 8));
      page.filter("bill-8");
      page.await(ROW, "bill-8", "Succeeded");
      shop.sql(
          """
          INSERT INTO election_job (name, schedule, due, replica, outcome, paused, run_requested, version)
          SELECT 'shop/gone-' || n, 'forgotten: fixed rate PT24H', now(), 'web-0', 'FAILED', FALSE, FALSE, n
          FROM generate_series(1, 40000) n
          """);

      page.filter("shop");
      page.await("#jobs", "All 10", "Failed 0", "40000 cancelled, forgotten or replaced jobs");
      page.assertShows(ROW, "retired");

      String guide = Files.readString(OutsideBuild.ROOT.resolve("docs/applications/operate.md"));
      for (String line : guide.lines().toList()) {
        if (line.startsWith("DELETE FROM election_job")) {
          shop.sql(line);
        }
      }
      Awaiting.await(
          "none is left", Duration.ofMinutes(2), () -> !page.text("#jobs").contains("cancelled"));
      page.filter("bill-8");
      page.await(ROW, "bill-8", "Succeeded");
      assertThat(shop.log("web-1")).doesNotContain("OutOfMemoryError");
    }
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "JERSEY")
  void pageAndClientOfTheCommandPassTheLogin(Stack stack) throws IOException {
    try (ShopReplicas shop = new ShopReplicas(stack);
        JobsPage page = new JobsPage(directory)) {
      String url = shop.start("web-1", 0);
      page.open(url);
      pauseMail(page);

      new NodeClient(
              URI.create(url.replaceFirst("/election/.*", "")),
              NodeAccess.ANONYMOUS.withPassword(ShopReplicas.USER, ShopReplicas.PASSWORD),
              Awaiting.LIMIT)
          .act(
              JsonValue.object(
                  "action", "resume", "name", "shop/<b>mail" + Character.toString(0x202E)));

      assertHistory(page, stack, "mail", PAUSE, "Resumed by");
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"WEBMVC", "QUARKUS"})
  void slowWorkIsToldAsItHappens(Stack stack) throws IOException {
    try (ShopReplicas shop = new ShopReplicas(stack);
        JobsPage page = new JobsPage(directory)) {
      String first = shop.startWithSlowWork("web-1");
      String second = shop.startWithSlowWork("web-2");
      page.open(second);
      page.await("#headline", "web-1 leads");

      runAndHang(shop, page, "export");
      page.press("History");
      page.await(HISTORY, "Running since", "on web-1");
      page.assertShows(HISTORY, stack + "-running");
      page.back();
      Awaiting.await("the history closes", () -> page.text(HISTORY).isEmpty());

      page.press("Move shop");
      page.await("#confirm", "at most 25 s for the run of shop/export", "overlap");
      page.confirm();
      page.await("#headline", "web-1 is handing over to web-2");
      page.await("#summary", "for the run of shop/export");
      Files.delete(shop.hang());
      page.await("#headline", "web-2 leads");

      page.open(first);
      runAndHang(shop, page, "export");
      shop.signalNewest("STOP");
      page.await(ROW, "Failed", "abandoned on web-2");
      Files.delete(shop.hang());
      shop.signalNewest("CONT");
      page.press("History");
      Awaiting.await(
          "both runs have ended", () -> page.text(HISTORY).matches("(?s).*took.*took.*"));
      // A replica that notices the loss before the code returns reports no success.
      boolean hasFinished = page.text(HISTORY).contains("Abandoned, finished later");
      page.await(ROW, hasFinished ? "Abandoned, finished later" : "Failed");
      assertThat(page.text(HISTORY)).containsOnlyOnce("Succeeded").containsOnlyOnce("Abandoned");
      page.assertShows(HISTORY, stack + "-finished-later");
      page.back();
      Awaiting.await("the history closes", () -> page.text(HISTORY).isEmpty());

      page.filter("flaky");
      page.press("Run now");
      page.confirm();
      page.await("#history", "shop/flaky began a retry on web-1: attempt 2");

      runAndHang(shop, page, "count");
      page.await(LOCKS, "Held by the run of stock/count");
      page.press("Abandon run under stock");
      page.confirm();
      page.await(OUTCOME, "is abandoned");
      page.assertShows(OUTCOME, stack + "-lock-abandoned");
      Awaiting.await("both locks are free", () -> page.text(LOCKS).matches("(?s).*free.*free.*"));

      Files.createFile(shop.call());
      page.await(LOCKS + " tr", "printer", "Release");
      assertThat(page.text(LOCKS + " tr")).doesNotContain("Move");
      page.press("Release printer");
      page.await("#confirm", "is interrupted if it has not ended after 25 s", "overlap");
      page.confirm();
      page.await(LOCKS + " tr", "printer", "free");

      try (ScriptedNode balancer = balancerOf(first, second)) {
        page.openWithoutLogin(balancer.url() + URI.create(first).getPath());
        page.await(LOCKS, "1 call, 0 refused since the start", "web-1 and web-2: no call", "Move");
      }
    }
  }

  private static void runAndHang(ShopReplicas shop, JobsPage page, String job) throws IOException {
    Files.createFile(shop.hang());
    page.filter(job);
    page.await(ROW, job, "in ");
    page.press("Run now");
    page.confirm();
    page.await(ROW, "Running", "since");
  }

  /** Logs in by itself, and sends each read to the next replica. */
  private static ScriptedNode balancerOf(String... replicas) {
    HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    AtomicInteger turn = new AtomicInteger();
    byte[] login = (ShopReplicas.USER + ":" + ShopReplicas.PASSWORD).getBytes(UTF_8);
    return new ScriptedNode()
        .otherwise(
            request -> {
              URI replica = URI.create(replicas[turn.getAndIncrement() % replicas.length]);
              HttpResponse<String> answer =
                  client
                      .sendAsync(
                          HttpRequest.newBuilder(replica.resolve(request.target()))
                              .header(
                                  "Authorization",
                                  "Basic " + Base64.getEncoder().encodeToString(login))
                              .build(),
                          HttpResponse.BodyHandlers.ofString())
                      .join();
              return new ScriptedNode.Answer(
                  answer.statusCode(),
                  answer.headers().firstValue("Content-Type").orElse(""),
                  answer.body());
            });
  }

  @ParameterizedTest
  @EnumSource(names = {"WEBMVC", "WEBFLUX"})
  void expiredSessionAsksForALogin(Stack stack) throws IOException {
    try (ShopReplicas shop = new ShopReplicas(stack);
        JobsPage page = new JobsPage(directory)) {
      page.open(shop.start("web-1", 0));

      page.endSession();
      page.await("#headline", "Log in to see this application");
      page.logIn("ada", "wrong");
      page.await("#login-dialog[open]", "This name or password is wrong");
      page.assertShows("#login-dialog", stack + "-expired");
      page.logIn(ShopReplicas.USER, ShopReplicas.PASSWORD);
      page.await("#headline", "web-1 leads");
      pauseMail(page);
    }
  }

  @Test
  void loginIsOfferedAndCheckedWhereReadingNeedsNone() throws IOException {
    try (ShopReplicas shop = new ShopReplicas(Stack.QUARKUS);
        JobsPage page = new JobsPage(directory)) {
      page.openWithoutLogin(shop.start("web-1", 0, "election.security.protect-reads=false"));

      page.await("#login:not([hidden])", "Log in");
      page.press("Log in");
      page.logIn("ada", "wrong");
      page.await("#login-dialog[open]", "This name or password is wrong");
      page.logIn("", "wrong");
      page.await("#login-dialog[open]", "This token is wrong");
      assertThat(page.text("#login")).isEqualTo("Log in");
      page.logIn("", ShopReplicas.TOKEN);
      page.await("#login", "Log out (token)");
      pauseMail(page);
      assertHistory(page, Stack.QUARKUS, "mail", "Paused by robot");
    }
  }

  @Test
  void embeddedMemberIsShown() throws IOException {
    try (ShopReplicas shop = new ShopReplicas(Stack.WEBMVC);
        JobsPage page = new JobsPage(directory.resolve("browser"))) {
      String address = "127.0.0.1:" + Ports.free();
      Files.createFile(shop.outage());
      page.open(
          shop.start(
              "member",
              0,
              "election.engine=raft",
              "election.schedule.store=none",
              "node.id=1",
              "election.members.1=" + address,
              "election.data-dir=" + directory.resolve("data")));

      page.await("#embedded", "Node 1 (this replica)", "Leads", address);
      page.await("#headline", "1 job failed");
      page.assertShows(ROW, "member");
      page.press("History: shop/upload");
      page.await(HISTORY, "this replica", CAUSE);
    }
  }

  @Test
  void jerseyShowsThePageWithoutActions() throws IOException {
    try (ShopReplicas shop = new ShopReplicas(Stack.JERSEY);
        JobsPage page = new JobsPage(directory)) {
      page.open(shop.start("web-1", 0));

      page.await("#read-only", "Jersey");
      assertHistory(page, Stack.JERSEY, "upload", "Succeeded");
    }
  }

  /** Prints the times, and asserts none of them. */
  @Test
  void headlineOfAThousandJobs() throws IOException {
    try (ShopReplicas shop = new ShopReplicas(Stack.WEBMVC);
        JobsPage page = new JobsPage(directory)) {
      Files.createFile(shop.outage());
      page.open(shop.start("web-1", 1000));
      page.await("#jobs", "All 1004", "Failed 1");

      List<Long> millis = new ArrayList<>();
      for (int load = 0; load < 9; load++) {
        Instant uncached = Instant.now().plusMillis(500);
        Awaiting.await("the cached overview expires", () -> Instant.now().isAfter(uncached));
        millis.add(page.millisToHeadline());
        assertThat(page.text("#headline")).contains("1 job failed");
      }
      System.out.println("milliseconds to the headline of 1,004 jobs: " + millis);
    }
  }

  private static void pauseMail(JobsPage page) {
    page.filter("mail");
    page.await(ROW, "<b>mail\\u202e", "No run yet");
    page.press("Pause:");
    page.confirm();
    page.await(OUTCOME, "is paused");
    page.await(ROW, "Paused");
  }

  private static void assertHistory(JobsPage page, Stack stack, String job, String... parts)
      throws IOException {
    page.filter(job);
    page.press("History");
    page.await(HISTORY, parts);
    page.assertShows(
        page.text(HISTORY).contains(CAUSE) ? HISTORY + " .cause:not(:empty)" : HISTORY,
        stack + "-" + job);
    page.type(Keys.ESCAPE);
  }
}
