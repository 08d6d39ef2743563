package io.election.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.process.Ports;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;

/**
 * What the dashboard shows, says and does with five scripted nodes. The pictures in {@code
 * docs/images} are taken anew when somebody asks for them:
 *
 * <pre>
 * mvn -pl distribution -am -Dtest=none -Dsurefire.failIfNoSpecifiedTests=false \
 *     -Dit.test=ScriptedDashboardIT -Dgroups=pictures -Dexcluded.tests=none verify
 * </pre>
 */
class ScriptedDashboardIT {

  private static final String PICTURES = "pictures";
  private static final Instant THEN = Instant.parse("2026-03-02T09:14:05Z");

  @TempDir private static Path profile;

  private static ChromeDriver browser;

  private FakeCluster cluster;
  private DashboardPage page;

  @BeforeAll
  static void startBrowser() {
    browser = Chromium.start(profile);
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
    cluster.elect(4, 7, THEN);
    cluster.loseLeader(4, 612, THEN.plusSeconds(3_100));
    cluster.elect(1, 9, THEN.plusMillis(3_100_412));
    cluster.handOver(1, 3, THEN.plusSeconds(5_300));
    page = new DashboardPage(browser);
    page.size(1280, 900, 1);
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
    cluster.close();
  }

  /** The page as node 1 serves it, when it has heard everybody. */
  private void open() {
    page.open(cluster.url(1));
    page.await("who leads", page::headline, "Node 3 leads"::equals);
    page.await("all answer", page::summary, "Term 10 · 5 of 5 members answer"::equals);
    page.await("its history", page::history, text -> text.contains("Node 4 leads"));
    page.awaitRow(3, "Leader", "just now");
    for (int follower : List.of(1, 2, 4, 5)) {
      page.await("a follower", () -> page.drawnAs(follower), "follower"::equals);
    }
  }

  private void loseNode3() {
    cluster.kill(3);
    cluster.loseLeader(3, 701, THEN.plusSeconds(6_000));
  }

  @Test
  void showsTheMembersTheirRolesTermsAndVotes() {
    open();

    page.await("the leader", () -> page.drawnAs(3), "leader"::equals);
    for (int follower : List.of(1, 2, 4, 5)) {
      page.await("a follower", () -> page.drawnAs(follower), "follower"::equals);
    }
    page.awaitRow(3, "Node 3", "Leader", "10");
    assertThat(page.text("#members-title + table thead"))
        .containsSubsequence("Lease", "Last heard");
    page.await("its row", () -> page.row(3), row -> row.matches("(?s).*\\d s\\sjust now"));
    page.awaitRow(4, "Follower", "10", "node 3", "just now");
    page.await(
        "what it does",
        page::caption,
        text -> text.startsWith("Node 3 sends heartbeats to the other members."));
    page.await("the title", browser::getTitle, "Node 3 leads – Election"::equals);
  }

  @Test
  void showsTheLeaderOrWhomAPersonChooses() {
    cluster.impede(2, "its disk is full");
    open();

    assertThat(page.shown()).startsWith("Node 3").contains(cluster.node(3).address(), "Hand over");
    browser.findElement(By.cssSelector("#ring [data-id='2']")).click();
    page.await(
        "node 2",
        page::shown,
        text ->
            text.startsWith("Node 2")
                && text.contains("It takes no part in elections: its disk is full"));

    cluster.handOver(3, 5, THEN.plusSeconds(6_000));
    page.await("a leader", page::headline, "Node 5 leads"::equals);
    assertThat(page.shown()).startsWith("Node 2");
  }

  @Test
  void tellsTheHistoryInSentences() {
    open();

    assertThat(page.history().lines())
        .filteredOn(line -> line.contains("Node"))
        .containsExactly(
            "Node 1 handed over to node 3 in 7 ms. Term 10",
            "Node 4 went silent. Node 1 was elected after 1.0 s. Term 9",
            "Node 4 leads. Term 7",
            "Node 1 started.");
  }

  @Test
  void tellsTheEndOfItsOwnLeadershipOnce() {
    cluster.handOver(3, 1, THEN.plusSeconds(6_000));
    cluster.loseLeader(1, 640, THEN.plusSeconds(6_100));
    page.open(cluster.url(1));

    page.await(
        "the end",
        page::history,
        text -> text.contains("Node 1 no longer reached a majority. Nobody leads."));
    assertThat(page.history()).containsOnlyOnce("Node 3 handed over to node 1 in 7 ms. Term 11");
  }

  @Test
  void asksTheNewLeaderWhereItsOwnNodeOnlyHeardOfTheChange() {
    open();

    cluster.handOver(3, 5, THEN.plusSeconds(6_000));
    page.await(
        "what node 5 knows",
        page::history,
        text -> text.contains("Node 3 handed over to node 5 in 7 ms. Term 11"));
  }

  @Test
  void tellsOfALeaderWhoseDeathTheOthersWereTold() {
    page.open(cluster.url(1));
    page.await("who leads", page::headline, "Node 3 leads"::equals);

    cluster.die(3, 5, THEN.plusSeconds(6_000));

    page.await(
        "the death",
        page::history,
        text -> text.contains("Node 3 died. Node 5 was elected after 9 ms. Term 11"));
  }

  @Test
  void saysNoMoreThanItsOwnNodeKnowsWhereTheNewLeaderIsOutOfReach() {
    cluster.keepPagesApart();
    page.open(cluster.url(1));
    page.await("who leads", page::headline, "Node 3 leads"::equals);

    cluster.handOver(3, 5, THEN.plusSeconds(6_000));
    page.await(
        "what node 1 knows", page::history, text -> text.contains("Node 5 was elected. Term 11"));
  }

  @Test
  void heartbeatsMoveAndTheLeaseDrains() {
    page.prefer(false, false);
    open();

    page.await("heartbeats", () -> "" + page.count(".message-heartbeat"), "4"::equals);
    String before = page.leaseDrawn();
    page.await("the lease moves", page::leaseDrawn, now -> !now.equals(before));
  }

  /** The headline, the caption, the ring, the table and the history tell the same moment. */
  @Test
  void tellsAnElectionVoteByVote() {
    open();

    loseNode3();
    page.await("the fall", () -> page.drawnAs(3), "silent"::equals);
    page.await("nobody leads", page::headline, "Nobody leads yet"::equals);
    page.awaitTold("why", text -> text.contains("Node 3, which led, does not answer."));
    page.await("the history", page::history, text -> text.contains("Node 3 died. Nobody leads."));

    cluster.elect(2, 11, THEN.plusMillis(6_000_300));
    page.awaitTold(
        "the question",
        ("Node 2 is being elected | Slow motion · Term 11 · 1 of 5 votes"
                + " | Node 3 died. Node 2 asks the others: “Would you vote for me?”"
                + " | 1 follower nobody, 2 candidate node 2, 3 silent –, 4 follower nobody,"
                + " 5 follower nobody | Node 3 died.")
            ::equals);
    page.awaitUnderWay("question", 3);
    page.awaitTold(
        "a vote",
        ("Node 2 is being elected | Slow motion · Term 11 · 3 of 5 votes"
                + " | Node 4 votes for node 2. Each node votes once per term."
                + " | 1 follower node 2, 2 candidate node 2, 3 silent –, 4 follower node 2,"
                + " 5 follower nobody | Node 3 died.")
            ::equals);
    page.awaitTold(
        "the result",
        text ->
            text.startsWith(
                "Node 2 leads | Term 11 · 4 of 5 members answer"
                    + " | A majority has voted for node 2. It leads term 11."
                    + " | 1 follower node 2, 2 leader node 2, 3 silent –, 4 follower node 2,"
                    + " 5 follower node 2 | Node 3 died. Node 2 was elected after 1.0 s. Term 11"));
    page.await(
        "and then",
        page::caption,
        ("Node 3 does not answer."
                + " Node 2 remains the leader, because a majority still answers.")
            ::equals);
  }

  @Test
  void replaysTheLastElectionUntilThePresentIsWanted() {
    page.takeTime();
    open();

    WebElement replay = browser.findElement(By.id("replay"));
    replay.click();
    page.await("the past", page::headline, "Node 3 is being elected"::equals);
    assertThat(page.history())
        .contains("Node 1 hands over to node 3.")
        .doesNotContain("Node 1 handed over to node 3");
    replay.click();
    page.await("the present", page::headline, "Node 3 leads"::equals);
    assertThat(page.history()).contains("Node 1 handed over to node 3 in 7 ms.");
  }

  @Test
  void saysThatAMinorityCannotElect() {
    open();

    loseNode3();
    cluster.kill(4);
    cluster.kill(5);
    cluster.stand(1, "PRE_CANDIDATE", 10, 3);

    page.await("nobody can lead", page::headline, "Nobody can lead"::equals);
    page.await(
        "why",
        page::caption,
        ("The majority is lost: a leader needs 3 votes."
                + " An election can succeed when one more node is back.")
            ::equals);
    page.await("a candidate", () -> page.drawnAs(1), "candidate"::equals);
    page.awaitRow(4, "No answer");
  }

  @Test
  void addsAndRemovesMembersAndSaysWhatThatMeansForTheQuorum() {
    open();

    assertThat(page.fillInMember("127.0.0.1:" + Ports.consecutive(1).get(0)))
        .contains("With 6 voters, a majority is 4. The cluster survives 2 failures, as now.");
    page.type(Keys.ENTER);
    page.awaitRow(6, "Learner");
    page.await("outcome", page::outcome, text -> text.startsWith("Node 6 was added."));
    cluster.admit(6);
    page.await(
        "outcome",
        page::outcome,
        "Node 6 is a member now. With 6 voters, a majority is 4."::equals);
    page.await("the history", page::history, text -> text.contains("Node 6 joined."));

    page.steer(2, "remove");
    page.answer("yes");
    page.await("outcome", page::outcome, text -> text.startsWith("Node 2 was removed."));
    page.steer(4, "remove");
    assertThat(page.question())
        .contains("With 4 voters, a majority is 3. The cluster survives one failure (now: 2).");
    page.answer("no");
    assertThat(page.count("#rows tr")).isEqualTo(5);
    page.await("the history", page::history, text -> text.contains("Node 2 left."));
  }

  /** A new leader has no lease yet, then it knows of a majority only, and then all is well. */
  @Test
  void removesTheLeaderThoughTheNextOneRefusesAtFirst() {
    open();

    cluster.refuse("DELETE members/3", FakeAnswer.problem(409, "node 4 does not lead"));
    cluster.refuse(
        "DELETE members/3",
        FakeAnswer.problem(412, "\"reason\":\"WOULD_LOSE_MAJORITY\",", "only 2 of 4 answer"));
    page.steer(3, "remove");
    assertThat(page.question()).contains("It leads, so it hands over first.");
    page.answer("yes");
    page.await("outcome", page::outcome, text -> text.startsWith("Node 3 was removed."));
  }

  @Test
  void handsOverWhenAskedAndTheAnswerIsYes() {
    open();

    page.steer(5, "transfer");
    assertThat(page.question()).contains("Make node 5 the leader?", "Node 3 stops its work");
    page.answer("no");
    assertThat(cluster.leads(3)).isTrue();
    assertThat(page.outcome()).isEmpty();

    page.press("transfer");
    page.answer("yes");
    page.await("outcome", page::outcome, "Node 5 was elected for term 11."::equals);
    page.await("it leads", page::headline, "Node 5 leads"::equals);
    page.await("why", page::history, text -> text.contains("Node 3 handed over to node 5"));
  }

  @Test
  void theLeaderHandsOverToTheBest() {
    open();

    page.press("transfer");
    assertThat(page.question()).contains("Hand over from node 3?");
    page.answer("yes");
    page.await("outcome", page::outcome, "Node 4 was elected for term 11."::equals);
  }

  @Test
  void aRefusalIsShownInTheNodesWords() {
    open();

    cluster.refuse(
        "POST transfer", FakeAnswer.problem(409, "node 3 does not lead any more, ask node 2"));
    page.steer(5, "transfer");
    page.answer("yes");
    page.await(
        "outcome",
        page::outcome,
        "The hand-over failed: Node 3 does not lead any more, ask node 2."::equals);
    assertThat(page.attribute("#control [data-part=outcome]", "data-tone")).isEqualTo("bad");
  }

  @Test
  void pausesWhenTheAnswerIsYesAndResumesAtOnce() {
    open();

    page.steer(4, "pause");
    assertThat(page.question()).contains("Pause node 4?", "still votes");
    page.answer("yes");
    page.await(
        "outcome", page::outcome, "Node 4 is paused: it will not stand for election."::equals);
    page.awaitRow(4, "Follower, paused");

    page.press("pause");
    page.await("outcome", page::outcome, "Node 4 may stand for election again."::equals);
    page.await("the row", () -> page.row(4), row -> !row.contains("paused"));
  }

  @Test
  void aButtonThatMakesNoSenseSaysWhy() {
    open();

    cluster.kill(5);
    page.await("silent", () -> page.drawnAs(5), "silent"::equals);
    page.choose(5);
    page.await("why", page::shown, text -> text.contains("It does not answer."));
    assertThat(page.isDisabled("transfer")).isTrue();
    page.press("transfer");
    page.await("why", page::outcome, "“Make leader” is not possible: it does not answer."::equals);
  }

  @Test
  void drawsAGroupOfPartitionsByWorker() {
    cluster.lead("billing", "builder-2");
    open();
    page.await("a name", page::elections, text -> text.contains("billing"));
    assertThat(browser.findElement(By.id("partitions")).isDisplayed()).isFalse();

    cluster.lead("orders/0", "ada");
    cluster.lead("orders/workers/3/0", "ada");
    cluster.lead("orders/1", "bob");
    cluster.lead("orders/workers/3/1", "bob");

    page.await(
        "the group",
        page::partitions,
        text -> text.contains("orders 3 partitions, 2 workers, 1 without an owner"));
    List<WebElement> cells = browser.findElements(By.cssSelector("#partitions .cells .cell"));
    assertThat(cells)
        .map(cell -> cell.getDomAttribute("title"))
        .containsExactly("0: ada", "1: bob", "2: no owner");
    assertThat(cells).map(cell -> cell.getCssValue("background-color")).doesNotHaveDuplicates();
    assertThat(Axe.violations(page)).isEmpty();
  }

  @Test
  void findsOneOfThousandsOfNamedElections() {
    open();
    page.await("none", page::elections, text -> text.contains("No name is in use."));

    IntStream.range(0, 5_000)
        .forEach(
            shard -> cluster.lead(String.format(Locale.ROOT, "shards/%04d", shard), "builder-2"));
    page.await("all names", page::elections, text -> text.contains("5,000 names"));
    assertThat(page.elections())
        .contains("shards/0019", "builder-2 10.0.0.5", "42949672961", "1 to 20")
        .doesNotContain("shards/0020");
    page.pressInElections("next");
    page.await("the next page", page::elections, text -> text.contains("shards/0039"));
    assertThat(page.elections()).contains("21 to 40").doesNotContain("shards/0019");

    page.searchElections("shards/49");
    page.await("those", page::elections, text -> text.contains("shards/4900"));
    page.searchElections("billing");
    page.await(
        "none of these", page::elections, text -> text.contains("No name begins with “billing”."));
  }

  @Test
  void releasesANameForWhoMayWhenTheAnswerIsYes() {
    cluster.lead("shards/17", "builder-2");
    cluster.guard("ada", "secret");
    open();

    page.release("shards/17");
    assertThat(page.question()).contains("Release shards/17?", "builder-2 holds this name");
    page.answer("no");
    page.release("shards/17");
    page.answer("yes");
    page.logIn("ada", "secret");
    page.await(
        "outcome",
        page::elections,
        text -> text.contains("builder-2 was told to release shards/17."));
    page.await("the next one", page::elections, text -> text.contains("the-next-one"));
  }

  @Test
  void namesInUseAndTheHistoryAreOnTheFirstScreen() {
    IntStream.range(100, 130).forEach(shard -> cluster.lead("shards/" + shard, "builder-2"));
    open();
    page.await("names", page::elections, text -> text.contains("shards/100"));

    for (int width : List.of(1024, 1366, 1920)) {
      page.size(width, 768, 1);
      assertThat(List.of("#ring", "#control", "#elections", "#history"))
          .as("%d wide", width)
          .allMatch(page::isOnFirstScreen);
    }
    page.size(390, 844, 1);
    assertThat(page.isOnFirstScreen("#elections tbody tr")).isTrue();
  }

  @Test
  void holdersDoNotLookAliveWithoutAMajority() {
    cluster.lead("billing", "builder-2");
    open();
    page.await("a holder", page::elections, text -> text.contains("Holder"));

    loseNode3();
    cluster.kill(4);
    cluster.kill(5);
    page.await("nobody can lead", page::headline, "Nobody can lead"::equals);

    assertThat(page.elections())
        .contains("no lease is renewed", "Last holder", "The table is from");
    assertThat(page.summary() + page.caption()).containsOnlyOnce("2 of 5");
    assertThat(page.attribute("#elections td button", "aria-disabled")).isEqualTo("true");
    browser.findElement(By.cssSelector("#elections td button")).click();
    assertThat(page.question()).isEmpty();
    assertThat(page.elections()).contains("billing was not released: The cluster has no leader.");

    cluster.node(4).start(THEN.plusSeconds(7_000));
    cluster.elect(2, 11, THEN.plusSeconds(7_001));
    page.await("the present", page::elections, text -> !text.contains("Last holder"));
  }

  @Test
  void aDrainingLeaderIsShownAsSuchAndStillListsTheHolders() {
    open();

    cluster.drain(3);
    page.await("the drain", page::headline, "Node 3 is handing over"::equals);
    page.awaitRow(3, "Draining");
    cluster.lead("billing", "builder-2");
    page.await("a holder", page::elections, text -> text.contains("builder-2"));
  }

  @Test
  void textOfClientsAndNodesCannotReorderOrFormatThePage() {
    String override = Character.toString(0x202E);
    cluster.lead("pay" + override + "llor", "host" + override + "\u0007<b>1</b>");
    cluster.impede(3, "disk" + override + "<img src=x>");
    open();
    page.await("the name", page::elections, text -> text.contains("\"pay\\u202ellor\""));
    page.await("the reason", page::shown, text -> text.contains("disk\\u202e<img src=x>"));
    browser.findElement(By.cssSelector("#elections td button")).click();

    assertThat(page.question()).contains("\"host\\u202e\\u0007<b>1</b>\" holds");
    assertThat(page.text("body")).doesNotContain(override, "\u0007");
    assertThat(page.count("main img, main td b, dialog b")).isZero();
  }

  @Test
  void goesOnWithAnotherNodeWhenItsOwnDiesAndMovesNothing() {
    open();
    page.run(
        """
        window.shifts = [];
        new PerformanceObserver((list) => shifts.push(...list.getEntries().map(({ value }) => value)))
          .observe({ type: 'layout-shift' });
        """);

    cluster.kill(1);
    page.await(
        "the notice",
        page::notices,
        text -> text.startsWith("Node 1, which served this page, does not answer."));
    assertThat(page.notices()).contains("now uses node 3").contains("Open it from node 3");
    page.await(
        "the history",
        () -> page.text("#history-source"),
        text -> text.startsWith("As seen by node 3"));
    assertThat(page.run("return window.shifts.filter((value) => value > 0.001)"))
        .isEqualTo(List.of());

    cluster.handOver(3, 4, THEN.plusSeconds(7_000));
    page.await("a new leader", page::headline, "Node 4 leads"::equals);
    page.await("its history", page::history, text -> text.contains("Term 11"));
    page.steer(5, "transfer");
    page.answer("yes");
    page.await("outcome", page::outcome, "Node 5 was elected for term 12."::equals);

    cluster.node(1).start(THEN.plusSeconds(8_000));
    page.await("it is back", page::notices, String::isEmpty);
  }

  @Test
  void showsWhatTheServingNodeSaysWhereTheOthersAreOutOfReach() {
    cluster.keepPagesApart();
    page.open(cluster.url(1));

    page.await("who leads", page::headline, "Node 3 leads"::equals);
    page.await(
        "the notice",
        page::notices,
        "This browser reaches node 1 only. The others are shown as it sees them."::equals);
    assertThat(page.elections()).contains("Only the leader, node 3", "Open the page of node 3");
    page.awaitRow(3, "Leader", "by node 1");
    page.awaitRow(2, "Not the leader", "by node 1");

    page.steer(1, "pause");
    page.answer("yes");
    page.await("outcome", page::outcome, text -> text.startsWith("Node 1 is paused"));

    loseNode3();
    page.await("no leader", page::headline, "Nobody leads yet"::equals);
    cluster.elect(1, 11, THEN.plusSeconds(6_500));
    page.await("a leader", page::headline, "Node 1 leads"::equals);
  }

  @Test
  void believesTheLeaderThatHearsWhomTheBrowserHasLost() {
    open();

    cluster.hide(5);
    page.awaitRow(5, "just now by node 3", "Not the leader");
    page.await("all answer", page::summary, "Term 10 · 5 of 5 members answer"::equals);
    assertThat(page.history()).doesNotContain("Node 5");
  }

  @Test
  void pointsToTheAddressThatMembersKnow() {
    cluster.keepPagesApart();
    String address = cluster.node(1).address();
    page.open("http://localhost:" + address.substring(address.indexOf(':') + 1) + "/");

    page.await("the notice", page::notices, text -> text.contains("Try " + address));
  }

  @Test
  void everythingCanBeReachedAndDoneByKeyboard() {
    cluster.lead("billing", "builder-2");
    open();
    page.await("a name", page::elections, text -> text.contains("billing"));

    List<String> reached = new ArrayList<>();
    do {
      page.type(Keys.TAB);
      reached.add(page.focused());
      assertThat(page.focusIsVisible()).as("focus seen after %s", reached).isTrue();
    } while (!page.focused().equals("Motion is off"));
    assertThat(reached)
        .startsWith(inRing(1, "Follower"), inRing(2, "Follower"), inRing(3, "Leader"))
        .contains("Add a member", "Hand over: node 3", "Replay last election", "What happened")
        .contains("Filter by name prefix", "Release billing");

    while (!page.focused().equals(inRing(2, "Follower"))) {
      page.typeShift(Keys.TAB);
    }
    page.type(Keys.ENTER);
    while (!page.focused().equals("Make leader: node 2")) {
      page.type(Keys.TAB);
    }
    page.type(Keys.ENTER);
    assertThat(page.question()).contains("Make node 2 the leader?");
    assertThat(page.focused()).as("what is safe has the keyboard").isEqualTo("Cancel");
    page.type(Keys.ESCAPE);
    assertThat(page.question()).isEmpty();
    assertThat(page.focused()).isEqualTo("Make leader: node 2");

    page.type(Keys.ENTER);
    page.type(Keys.TAB);
    page.type(Keys.ENTER);
    page.await("outcome", page::outcome, "Node 2 was elected for term 11."::equals);
  }

  private static String inRing(int id, String role) {
    return "Node %d %s voted for 3".formatted(id, role);
  }

  @Test
  void nothingMovesForWhoeverWishesSo() {
    open();

    assertThat(page.text("#motion")).isEqualTo("Motion is off");
    loseNode3();
    page.await("the fall", () -> page.drawnAs(3), "silent"::equals);
    cluster.elect(2, 11, THEN.plusMillis(6_000_300));
    page.awaitUnderWay("question", 3);
    assertThat(page.moves()).isFalse();
    page.await("the end", page::caption, text -> text.startsWith("Node 3 does not answer."));
    assertThat(page.moves()).isFalse();

    page.prefer(false, false);
    page.await("motion again", () -> "" + page.moves(), "true"::equals);
    assertThat(page.text("#motion")).isEqualTo("Stop motion");
  }

  @Test
  void everybodyCanReadAndUseIt() {
    IntStream.range(100, 130).forEach(shard -> cluster.lead("shards/" + shard, "builder-2"));
    open();
    page.await("names", page::elections, text -> text.contains("shards/100"));
    cluster.pause(4, true);
    cluster.kill(1);
    loseNode3();
    cluster.stand(2, "CANDIDATE", 11, 2);
    page.await("a candidate", () -> page.drawnAs(2), "candidate"::equals);
    page.await("a notice", page::notices, text -> !text.isEmpty());
    page.choose(5);
    page.await(
        "nobody who could hand over", () -> "" + page.isDisabled("transfer"), "true"::equals);
    page.press("transfer");
    page.await("an outcome", page::outcome, text -> !text.isEmpty());

    assertThat(Axe.violations(page)).isEmpty();
    for (int width : List.of(1280, 390)) {
      page.size(width, 900, 1);
      for (boolean dark : List.of(false, true)) {
        page.prefer(dark, true);
        assertThat(Contrast.tooLow(page)).as("%d wide, dark: %s", width, dark).isEmpty();
      }
    }
  }

  @Test
  void fitsEveryWidth() {
    cluster.lead("shards/17", "builder-2");
    cluster.lead("a".repeat(255), "b".repeat(100));
    open();
    page.await("a name", page::elections, text -> text.contains("shards/17"));

    for (int width : List.of(320, 390, 768, 1024, 1280)) {
      page.size(width, 800, 1);
      assertThat(page.overflowing(width)).as("%d wide", width).isEmpty();
    }
  }

  @Test
  void loadsNothingFromElsewhereAndGetsNoComplaint() {
    open();

    List<String> origins = cluster.nodes().stream().map(node -> cluster.url(node.id())).toList();
    assertThat(page.loaded())
        .isNotEmpty()
        .allMatch(url -> origins.stream().anyMatch(url::startsWith));
    assertThat(page.complaints()).isEmpty();
  }

  @Test
  @Tag(PICTURES)
  void picturesOfAnElection() {
    page.size(1280, 800, 1);
    page.prefer(true, false);
    open();
    page.await("heartbeats", () -> "" + page.count(".message-heartbeat"), "4"::equals);
    page.screenshot("dashboard-dark");

    page.prefer(false, false);
    loseNode3();
    page.await("nobody leads", page::history, text -> text.contains("Node 3 died. Nobody leads."));
    cluster.elect(2, 11, THEN.plusMillis(6_000_300));
    page.await("a vote", page::caption, text -> text.startsWith("Node 4 votes for node 2."));
    page.screenshot("dashboard-light");
  }

  @Test
  @Tag(PICTURES)
  void pictureOfNamedElections() {
    cluster.lead("billing", "billing-7d9f");
    cluster.lead("nightly-report", "reports-2");
    IntStream.range(0, 64)
        .forEach(
            shard ->
                cluster.lead(
                    String.format(Locale.ROOT, "shards/%02d", shard), "shop-" + shard % 5));
    page.size(1280, 800, 1);
    open();
    page.await("names", page::elections, text -> text.contains("billing"));
    page.screenshot("dashboard-names");
  }

  @Test
  @Tag(PICTURES)
  void pictureOnAPhone() {
    page.size(390, 844, 2);
    page.prefer(false, false);
    open();
    page.await("heartbeats", () -> "" + page.count(".message-heartbeat"), "4"::equals);
    page.screenshot("dashboard-phone");
  }
}
