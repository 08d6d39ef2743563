package io.election.dashboard;

import io.election.fixtures.servers.Ports;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.chrome.ChromeDriver;

/**
 * A browser and five scripted nodes. This command retakes the pictures in {@code docs/images}:
 *
 * <pre>
 * mvn -pl distribution -am -Dtest=none -Dsurefire.failIfNoSpecifiedTests=false \
 *     -Dit.test='Scripted*IT' -Dgroups=pictures -Dexcluded.tests=none -Dclasses.at.a.time=1 verify
 * </pre>
 */
abstract class ScriptedDashboard {

  static final String PICTURES = "pictures";
  static final Instant THEN = Instant.parse("2026-03-02T09:14:05Z");

  @TempDir private static Path profile;

  static ChromeDriver browser;

  FakeCluster cluster;
  DashboardPage page;

  @BeforeAll
  static void startBrowser() {
    browser = InstalledBrowser.start(profile);
  }

  @AfterAll
  static void stopBrowser() {
    if (browser != null) {
      browser.quit();
    }
  }

  /** Node 4 led, then node 1, and now node 3. */
  @BeforeEach
  void startCluster(TestInfo test) {
    List<Integer> ports =
        test.getTags().contains(PICTURES)
            ? List.of(7101, 7102, 7103, 7104, 7105)
            : Ports.consecutive(5);
    cluster = new FakeCluster(ports, THEN.minusSeconds(1));
    cluster.elect(4, 8, THEN);
    cluster.loseLeader(4, 612, THEN.plusSeconds(3_100));
    cluster.elect(1, 9, THEN.plusMillis(3_100_412));
    cluster.handOver(1, 3, THEN.plusSeconds(5_300));
    page = new DashboardPage(browser);
    page.size(1280, 900, 1);
    page.textSize(16);
    // What moves is drawn sixty times a second, which takes a processor where there is no other.
    page.prefer(false, true);
    if (test.getTags().contains(PICTURES)) {
      page.takeTime();
    }
    page.complaints();
  }

  @AfterEach
  void stopCluster() {
    page.leave();
    page.offline(false);
    cluster.close();
  }

  /** Opens the page of node 1, and waits until it shows all members. */
  void open() {
    page.open(cluster.url(1));
    page.await("who leads", page::headline, "Node 3 leads"::equals);
    page.await("all answer", page::summary, "Term 10 · 5 of 5 members answer"::equals);
    awaitText(page::history, "Node 4 was elected");
    page.awaitRow(3, "Leader", "just now");
    for (int follower : List.of(1, 2, 4, 5)) {
      page.await("a follower", () -> page.drawnAs(follower), "follower"::equals);
    }
  }

  void loseNode3() {
    cluster.kill(3);
    cluster.loseLeader(3, 701, THEN.plusSeconds(6_000));
  }

  void awaitText(Supplier<String> part, String expected) {
    page.await(expected, part, text -> text.contains(expected));
  }

  void awaitOutcome(String expected) {
    page.await(expected, page::outcome, expected::equals);
  }
}
