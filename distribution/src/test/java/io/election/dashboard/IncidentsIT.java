package io.election.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.servers.LoggedProcess;
import io.election.fixtures.servers.Ports;
import io.election.process.HandOver;
import io.election.process.NodeJar;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.chrome.ChromeDriver;

/** What the dashboard says while real nodes freeze, are removed and die, one after the other. */
@Tag("long")
class IncidentsIT {

  @TempDir private Path profile;
  @TempDir private Path directory;

  private final List<Integer> ports = Ports.consecutive(5);
  private final Map<Integer, LoggedProcess> nodes = new TreeMap<>();
  private ChromeDriver browser;
  private DashboardPage page;

  @BeforeEach
  void start() {
    for (int id = 1; id <= ports.size(); id++) {
      start(id);
    }
    browser = InstalledBrowser.start(profile);
    page = new DashboardPage(browser);
    page.size(1280, 1310, 1);
    page.prefer(false, true);
  }

  private void start(int id) {
    String[] settings = {
      "-Delection.heartbeat-interval=200ms",
      "-Delection.timeout.min=3s",
      "-Delection.timeout.max=5s",
      // Node 1 never leads, so it learns of each death from the heir.
      "-Delection.priority=" + (id == 1 ? 0 : 1)
    };
    nodes.put(id, NodeJar.run(directory, NodeJar.node(id, ports, settings)));
  }

  @AfterEach
  void stop() {
    nodes.values().forEach(LoggedProcess::close);
    if (browser != null) {
      browser.quit();
    }
  }

  @Test
  void saysOnlyWhatHappened() {
    open(1);
    page.await("all answer", page::summary, text -> text.endsWith("5 of 5 members answer"));

    theLeaderFreezesInAHandOver();
    aFollowerFreezes();
    theServingNodeIsRemoved();
    theLeaderLosesItsMajority();
  }

  @Test
  void showsTheRemovalOfANodeThatNeverCampaigns() {
    open(1);
    page.await("all answer", page::summary, text -> text.endsWith("5 of 5 members answer"));

    removeOnItsOwnPage(1);

    page.await("success", page::outcome, text -> text.startsWith("Node 1 was removed."));
  }

  @Test
  void keepsWhatHappened() {
    open(1);
    page.await("all answer", page::summary, text -> text.endsWith("5 of 5 members answer"));

    theTermChangesBeforeAHandOverIsConfirmed();
    aHoldOutlastsTheLeader();
    int last = theThirdDeathIsAnOutage();
    thePageTurnsToARestartedNode(last);
  }

  private void theTermChangesBeforeAHandOverIsConfirmed() {
    int leader = page.leader();
    List<Integer> others = followers().subList(1, 3);
    page.steer(others.get(0), "transfer");
    try (HttpClient client = HttpClient.newHttpClient()) {
      HandOver.to(others.get(1), client, url(leader));
    }
    page.leaderOtherThan(leader);

    page.answer("yes");

    page.await(
        "success",
        page::outcome,
        text -> text.startsWith("Node " + others.get(0) + " was elected"));
    page.leaderOtherThan(others.get(1));
  }

  private void aHoldOutlastsTheLeader() {
    String urls = nodes.keySet().stream().map(this::url).collect(Collectors.joining(","));
    String[] command = "run --election billing --ttl 15s -- sleep 600".split(" ");
    try (LoggedProcess _ =
        NodeJar.run(directory, Map.of("ELECTION_URL", urls), List.of(), command)) {
      Supplier<String> since = () -> page.text("#elections [data-title=Since]");
      String began = page.await("a hold", since, text -> text.contains(":"));
      int leader = killTheLeader();
      int next = page.leaderOtherThan(leader);
      page.await(
          "the new leader's list",
          page::elections,
          text ->
              text.contains("Release")
                  && !text.contains("The table is from")
                  && !text.contains("not known yet"));

      assertThat(since.get()).as("as node %d lists it", next).isEqualTo(began);
      open(1);
      page.await("a bound", since, text -> text.startsWith("before "));
    }
  }

  /** Returns the last leader that died. */
  private int theThirdDeathIsAnOutage() {
    page.leaderOtherThan(killTheLeader());
    int last = killTheLeader();
    awaitHistory(text -> text.contains("Node " + last + " died. No new leader is known."));
    page.await(
        "some seconds without a leader",
        () -> page.row(last),
        row -> row.matches("(?s).*\\s([5-9]\\.\\d|\\d\\d) s ago.*"));

    List.copyOf(nodes.keySet()).stream()
        .filter(id -> !nodes.get(id).isAlive())
        .forEach(this::start);

    page.await("all answer", page::summary, text -> text.endsWith("5 of 5 members answer"));
    awaitHistory(text -> text.contains("Node " + last + " died. Node 1 knew no leader for "));
    return last;
  }

  private void thePageTurnsToARestartedNode(int restarted) {
    if (page.leader() != restarted) {
      page.steer(restarted, "transfer");
      page.answer("yes");
      awaitHistory(text -> text.contains("to node " + restarted + ", which was elected"));
    }
    browser.findElement(By.id("history-more")).click();
    List<String> before = page.history().lines().filter(line -> line.contains("Term")).toList();

    nodes.get(1).kill();

    awaitHistory(text -> text.contains("Node " + restarted + " started."));
    assertThat(page.history().lines()).containsAll(before);
  }

  private int killTheLeader() {
    int leader = page.leader();
    awaitHistory(text -> text.matches("(?s).*ode " + leader + "(, which)? was elected.*"));
    nodes.get(leader).kill();
    return leader;
  }

  private void theLeaderFreezesInAHandOver() {
    int leader = page.leader();
    page.steer(followers().get(1), "transfer");
    nodes.get(leader).signal("STOP");
    page.answer("yes");
    page.await("an end", page::outcome, text -> text.contains("was elected for term"));
    int next = page.leaderOtherThan(leader);

    Instant thaw = Instant.now();
    nodes.get(leader).signal("CONT");
    open(leader);

    page.await(
        "the election",
        () -> page.text("#history li"),
        text -> text.contains("Node " + next + " was elected") && !text.contains("noticed"));
    assertThat(Instant.parse(page.attribute("#history time", "datetime"))).isBefore(thaw);
  }

  private void aFollowerFreezes() {
    int leader = page.leader();
    int follower = followers().get(0);
    open(leader);
    page.awaitRow(follower, "Follower");
    nodes.get(follower).signal("STOP");
    awaitHistory(text -> text.contains("Node " + follower + " went silent."));
    nodes.get(follower).signal("CONT");
    open(follower);

    page.await("all answer", page::summary, text -> text.endsWith("5 of 5 members answer"));
    awaitHistory(text -> text.contains("was elected"));
    assertThat(page.history().lines().filter(line -> line.contains("was elected")))
        .map(line -> line.substring(line.indexOf("Term")))
        .doesNotHaveDuplicates();
  }

  private void theServingNodeIsRemoved() {
    int removed = followers().getLast();
    removeOnItsOwnPage(removed);
    awaitHistory(text -> text.contains("Node " + removed + " left."));

    assertThat(page.text("main")).doesNotContain("No answer", "went silent", "No new leader");
    String member = page.attribute("#notices a", "href");
    open(removed);
    page.await("a new page", page::headline, ("Node " + removed + " is not a member")::equals);
    nodes.remove(removed).close();
    page.open(member);
    page.await("the members", page::summary, text -> text.endsWith("4 of 4 members answer"));
  }

  private void removeOnItsOwnPage(int node) {
    open(node);
    page.awaitRow(node, "Follower");
    page.steer(node, "remove");
    page.answer("yes");
    page.await("its removal", page::headline, ("Node " + node + " was removed")::equals);
  }

  private void theLeaderLosesItsMajority() {
    int leader = page.leader();
    List<Integer> followers = followers();
    open(followers.get(0));
    page.leader();

    followers.stream().skip(1).forEach(id -> nodes.get(id).kill());

    awaitHistory(text -> text.contains(leader + " no longer reached a majority. No new leader"));
    assertThat(page.history()).doesNotContain("Node " + leader + " went silent");
  }

  private List<Integer> followers() {
    int leader = page.leader();
    return nodes.keySet().stream().filter(id -> id != leader).toList();
  }

  private void open(int node) {
    page.open(url(node) + "/");
  }

  private String url(int node) {
    return "http://127.0.0.1:" + ports.get(node - 1);
  }

  private void awaitHistory(Predicate<String> condition) {
    page.await("the history", page::history, condition);
  }
}
