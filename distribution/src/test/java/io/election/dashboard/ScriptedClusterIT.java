package io.election.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;

/** The dashboard shows the members and their elections, from whichever nodes it reaches. */
class ScriptedClusterIT extends ScriptedDashboard {

  @Test
  void showsTheMembersTheirRolesTermsAndVotes() {
    open();

    page.await("the leader", () -> page.drawnAs(3), "leader"::equals);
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

    List<String> sentences =
        List.of(
            "Node 1 handed over to node 3, which was elected in 7 ms. Term 10",
            "Node 4 no longer reached a majority."
                + " Node 1 was elected 1.0 s after it last heard node 4. Term 9",
            "Node 4 was elected. Term 8",
            "Node 1 started.");
    page.await(
        "the accounts of all leaders",
        page::history,
        text -> text.lines().filter(line -> line.contains("Node")).toList().equals(sentences));
    assertThat(page.history()).contains("2026").doesNotContain("noticed");
  }

  @Test
  void aLongHistoryOpensByAButtonAndHasNoScrollbar() {
    for (int turn = 0; turn < 5; turn++) {
      cluster.handOver(3, 1, THEN.plusSeconds(6_000 + 2 * turn));
      cluster.handOver(1, 3, THEN.plusSeconds(6_001 + 2 * turn));
    }
    page.open(cluster.url(1));
    awaitText(page::history, "Term 20");
    assertThat(page.count("#history li")).isEqualTo(10);

    browser.findElement(By.id("history-more")).sendKeys(Keys.ENTER);

    assertThat(page.history()).contains("Node 1 started.");
    assertThat(
            page.run(
                "const list = document.getElementById('history');"
                    + " return list.scrollHeight - list.clientHeight"))
        .isEqualTo(0L);
  }

  @Test
  void keepsANumberAndItsUnitInOneLine() {
    open();
    awaitText(page::history, "7 ms");

    assertThat(browser.findElement(By.id("history")).getDomProperty("textContent"))
        .contains("7\u00a0ms", "1.0\u00a0s");
  }

  @Test
  void showsADashForAMemberThatDiedBeforeThePageOpened() {
    cluster.kill(5);
    page.open(cluster.url(1));

    page.await(
        "a silent member",
        () -> page.text("#rows [data-id='5'][data-kind='silent'] td:last-child"),
        "–"::equals);
  }

  @Test
  void tellsTheEndOfItsOwnLeadershipOnce() {
    cluster.handOver(3, 1, THEN.plusSeconds(6_000));
    cluster.loseLeader(1, 640, THEN.plusSeconds(6_100));
    page.open(cluster.url(1));

    awaitText(page::history, "Node 1 no longer reached a majority. No new leader is known.");
    assertThat(page.history()).containsOnlyOnce("to node 1, which was elected in 7 ms. Term 11");
  }

  @Test
  void asksTheNewLeaderWhereItsOwnNodeOnlyHeardOfTheChange() {
    open();

    cluster.handOver(3, 5, THEN.plusSeconds(6_000));
    awaitText(page::history, "Node 3 handed over to node 5, which was elected in 7 ms. Term 11");
  }

  @Test
  void tellsOfALeaderWhoseDeathTheOthersWereTold() {
    page.open(cluster.url(1));
    page.await("who leads", page::headline, "Node 3 leads"::equals);

    cluster.die(3, 5, THEN.plusSeconds(6_000));

    awaitText(page::history, "Node 3 died. Node 5 was elected in 9 ms. Term 11");
    assertThat(page.text("#history [data-tone=good] p")).startsWith("Node 1 ");
  }

  @Test
  void tellsAStallAndALaterLossAsTwoEvents() {
    page.open(cluster.url(1));
    page.await("who leads", page::headline, "Node 3 leads"::equals);
    cluster.loseLeader(3, 701, THEN.plusSeconds(6_000));
    cluster.elect(3, 11, THEN.plusMillis(6_000_300));
    String stall = "Node 3 no longer reached a majority. Node 3 was elected again. Term 11";
    awaitText(page::history, stall);

    cluster.kill(3);

    page.await("a second loss", page::history, text -> text.contains("Node 3 went silent.\n"));
    assertThat(page.history()).contains(stall).doesNotContain("died");
  }

  @Test
  void saysNoMoreThanItsOwnNodeKnowsWhereTheNewLeaderIsOutOfReach() {
    cluster.keepPagesApart();
    page.open(cluster.url(1));
    page.await("who leads", page::headline, "Node 3 leads"::equals);

    cluster.handOver(3, 5, THEN.plusSeconds(6_000));
    awaitText(page::history, "Node 5 was elected. Term 11");
    assertThat(page.text("#history time")).startsWith("noticed at");
  }

  @Test
  void heartbeatsMoveAndTheLeaseDrains() {
    page.prefer(false, false);
    open();

    page.await("heartbeats", () -> "" + page.count(".message-heartbeat"), "4"::equals);
    String before = page.leaseDrawn();
    page.await("the lease moves", page::leaseDrawn, now -> !now.equals(before));
  }

  /** The ring and its caption replay it, while the headline, the table and the history do not. */
  @Test
  void tellsAnElectionVoteByVote() {
    open();

    loseNode3();
    page.await("the fall", () -> page.drawnAs(3), "silent"::equals);
    page.await("nobody leads", page::headline, "Nobody leads yet"::equals);
    page.awaitTold("why", text -> text.contains("Node 3, which led, does not answer."));
    awaitText(page::history, "Node 1 no longer heard node 3. No new leader is known.");

    cluster.elect(2, 11, THEN.plusMillis(6_000_300));
    for (String scene :
        List.of(
            ", 1 of 5 votes: Node 2 asks the others: “Would you vote for me?”",
            ", 3 of 5 votes: Node 4 votes for node 2. Each node votes once per term.")) {
      page.awaitTold(
          scene,
          text ->
              text.startsWith(
                  "Node 2 leads | Term 11 · 4 of 5 members answer | Replay of term 11"
                      + scene
                      + " | 1 follower node 2, 2 candidate node 2, 3 silent –, 4 follower node 2,"
                      + " 5 follower node 2 |"));
    }
    page.awaitUnderWay("question", 3);
    page.awaitTold("the result", text -> text.contains("A majority has voted for node 2."));
    awaitText(page::history, "Node 2 was elected 1.0 s after it last heard node 3. Term 11");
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
    awaitText(page::caption, "Replay of term 10");
    assertThat(page.headline()).isEqualTo("Node 3 leads");
    assertThat(page.row(3)).contains("Leader");
    assertThat(page.history()).contains("Term 10");
    replay.click();
    awaitText(page::caption, "Node 3 sends heartbeats");
  }

  @Test
  void showsTheWarningOfAnyNodeWhileItApplies() {
    open();

    cluster.node(2).warn("node 5 has never joined");
    page.await("the warning", page::notices, "Node 5 has never joined."::equals);

    cluster.node(2).warn(null);
    page.await("no warning", page::notices, String::isEmpty);
  }

  @Test
  void takesTheHistoryFromALeaderThatAnswersLate() {
    open();
    cluster.node(3).failStatus(true);
    cluster.kill(1);
    page.await("a follower", page::notices, text -> text.matches("(?s).*uses node [245].*"));

    cluster.node(3).failStatus(false);

    page.await("the leader", page::notices, text -> text.contains("uses node 3"));
  }

  @Test
  void keepsTheHistoryWhenItTurnsToARestartedNode() {
    open();
    cluster.kill(3);
    cluster.node(3).start(THEN.plusSeconds(6_000));
    cluster.elect(3, 11, THEN.plusSeconds(6_001));
    awaitText(page::history, "Term 11");

    cluster.kill(1);

    awaitText(page::history, "Node 3 started.");
    assertThat(page.history())
        .contains("Node 1 handed over to node 3, which was elected in 7 ms. Term 10", "Term 8");
  }

  @Test
  void saysThatAMinorityCannotElect() {
    open();

    loseNode3();
    cluster.kill(4);
    cluster.kill(5);
    cluster.stand(1, "PRE_CANDIDATE", 10, 3);

    page.await("no majority", page::headline, "No majority answers"::equals);
    page.await(
        "why",
        page::caption,
        ("A leader needs 3 votes, so the members that answer cannot elect one."
                + " The others may be down or cut off.")
            ::equals);
    page.await("a candidate", () -> page.drawnAs(1), "candidate"::equals);
    page.awaitRow(4, "No answer");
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
    page.await(
        "the leader in the notice, its link and the history",
        () -> page.notices() + "\n" + page.text("#history-source"),
        text -> text.matches("(?s).*uses node 3.*it from node 3\nAs seen by node 3.*"));
    assertThat(page.run("return window.shifts.filter((value) => value > 0.001)"))
        .isEqualTo(List.of());

    cluster.handOver(3, 4, THEN.plusSeconds(7_000));
    page.await("a new leader", page::headline, "Node 4 leads"::equals);
    awaitText(page::history, "Term 11");
    page.steer(5, "transfer");
    page.answer("yes");
    awaitOutcome("Node 5 was elected for term 12.");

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
    page.await("no leader", page::headline, "No leader is known"::equals);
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
  void claimsNothingWhileTheBrowserIsOfflineAndRecoversWithoutAReload() {
    losesItsConnection(() -> page.offline(true));
  }

  @Test
  void claimsNothingWhilePacketsAreDroppedAndRecoversWithoutAReload() {
    losesItsConnection(page::dropPackets);
  }

  private void losesItsConnection(Runnable outage) {
    cluster.lead("billing", "builder-2");
    open();
    awaitText(page::elections, "builder-2");

    outage.run();
    page.takeTold();
    page.await("no member", page::headline, "This page reaches no member"::equals);
    assertThat(page.text("main"))
        .contains("The state of the cluster is unknown", "Last known holder")
        .doesNotContain("no leader", "No leader", "No answer", "not answer", "no lease");
    assertThat(page.count("#ring [data-kind=unknown]")).isEqualTo(5);
    assertThat(page.takeTold())
        .as("also for a moment")
        .allMatch(moment -> moment.matches("(Node 3 leads|This page reaches no member) \\|.*"));

    cluster.nodes().forEach(FakeNode::forgetListeners);
    cluster.handOver(3, 5, THEN.plusSeconds(6_000));
    cluster.lead("billing", "builder-3");
    page.offline(false);
    page.await("all answer", page::summary, "Term 11 · 5 of 5 members answer"::equals);
    awaitText(page::history, "Node 3 handed over to node 5");
    awaitText(page::elections, "builder-3");
    assertThat(page.takeTold())
        .as("a reload would have lost these moments")
        .anyMatch(moment -> moment.startsWith("Node 5 leads"))
        .noneMatch(moment -> moment.matches("Nobody.*|.*(died|went silent\\.|is back\\.)"));
  }

  @Test
  void doesNotDenyALeaderThatOnlyTheBrowserHasLost() {
    open();

    cluster.hide(3);

    page.awaitRow(3, "Leader", "by node");
    assertThat(page.takeTold()).noneMatch(moment -> moment.startsWith("Nobody"));
  }

  @Test
  void pointsToTheAddressThatMembersKnow() {
    cluster.keepPagesApart();
    String address = cluster.node(1).address();
    page.open("http://localhost:" + address.substring(address.indexOf(':') + 1) + "/");

    page.await("the notice", page::notices, text -> text.contains("Try " + address));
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
  void picturesOfALeader() {
    page.size(1280, 800, 1);
    page.prefer(true, false);
    open();
    page.await("heartbeats", () -> "" + page.count(".message-heartbeat"), "4"::equals);
    page.screenshot("dashboard-dark");
    page.prefer(false, false);
    page.await("heartbeats", () -> "" + page.count(".message-heartbeat"), "4"::equals);
    page.screenshot("dashboard-light");
  }
}
