package io.election.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.servers.Ports;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;

/** The dashboard changes the members, hands over and pauses. */
class ScriptedControlsIT extends ScriptedDashboard {

  @BeforeEach
  void openPage() {
    open();
  }

  @Test
  void addsAndRemovesMembersAndSaysWhatThatMeansForTheQuorum() {
    assertThat(page.fillInMember("127.0.0.1:" + Ports.consecutive(1).get(0)))
        .contains("With 6 voters, a majority is 4. The cluster survives 2 failures, as now.");
    page.type(Keys.ENTER);
    page.awaitRow(6, "Learner");
    page.await("outcome", page::outcome, text -> text.startsWith("Node 6 was added."));
    cluster.admit(6);
    awaitOutcome("Node 6 is a member now. With 6 voters, a majority is 4.");
    awaitText(page::history, "Node 6 joined.");

    page.steer(2, "remove");
    page.answer("yes");
    page.await("outcome", page::outcome, text -> text.startsWith("Node 2 was removed."));
    page.steer(4, "remove");
    assertThat(page.question())
        .contains("With 4 voters, a majority is 3. The cluster survives one failure (now: 2).");
    assertThat(page.count("#control .danger, #confirm .danger")).isEqualTo(2);
    page.answer("no");
    assertThat(page.count("#rows tr")).isEqualTo(5);
    awaitText(page::history, "Node 2 left.");
  }

  /** A new leader has no lease yet, then it knows of a majority only, and then all is well. */
  @Test
  void removesTheLeaderThoughTheNextOneRefusesAtFirst() {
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
    page.steer(5, "transfer");
    assertThat(page.question()).contains("Make node 5 the leader?", "Node 3 stops its work");
    page.answer("no");
    assertThat(cluster.leads(3)).isTrue();
    assertThat(page.outcome()).isEmpty();

    page.press("transfer");
    page.answer("yes");
    awaitOutcome("Node 5 was elected for term 11.");
    page.await("it leads", page::headline, "Node 5 leads"::equals);
    awaitText(page::history, "Node 3 handed over to node 5");
  }

  @Test
  void aHandOverWithoutAnAnswerEndsWhenALeaderIsKnown() {
    cluster.node(3).ignoreTransfers();
    page.steer(5, "transfer");
    page.answer("yes");
    awaitOutcome("Node 3 is handing over to node 5…");
    page.press("pause");
    awaitText(page::outcome, "“Pause” must wait for that.");

    cluster.elect(2, 11, THEN.plusSeconds(6_000));

    awaitOutcome("The hand-over failed: Node 2 was elected for term 11.");
    page.press("pause");
    assertThat(page.question()).contains("Pause node 5?");
  }

  @Test
  void aHandOverAsksTheLeaderOfTheMomentOfTheAnswer() {
    page.steer(5, "transfer");
    cluster.elect(2, 11, THEN.plusSeconds(6_000));
    page.await("another leader", page::headline, "Node 2 leads"::equals);
    page.answer("yes");
    awaitOutcome("Node 5 was elected for term 12.");
    awaitText(page::history, "Node 2 handed over to node 5");

    page.steer(1, "transfer");
    cluster.elect(1, 13, THEN.plusSeconds(7_000));
    page.await("its goal", page::headline, "Node 1 leads"::equals);
    page.answer("yes");
    awaitOutcome("Node 1 leads already.");
  }

  @Test
  void aLoginLastsWhileAnyNodeAcceptsIt() {
    logInAndPause(4);

    cluster.node(1).refuseLogins();

    awaitText(page::notices, "Node 1 refuses this page, so it uses the others: this login is not");
    page.steer(2, "transfer");
    page.answer("yes");
    awaitOutcome("Node 2 was elected for term 11.");
    assertThat(page.text("#login")).isEqualTo("Log out ada");

    cluster.nodes().forEach(FakeNode::refuseLogins);
    awaitText(page::loginQuestion, "Log in to see this cluster");
  }

  @Test
  void logOutLeavesADeadNodeForAnother() {
    logInAndPause(4);
    cluster.kill(1);
    browser.findElement(By.id("login")).click();
    page.await("another node", browser::getCurrentUrl, url -> !url.equals(cluster.url(1)));
    page.await("who leads", page::headline, "Node 3 leads"::equals);

    logInAndPause(5);
    cluster.close();
    page.await("no member", page::headline, "This page reaches no member"::equals);
    browser.findElement(By.id("login")).click();
    page.await(
        "nothing else", () -> page.text("body"), text -> text.matches("You are logged out\\..*"));
  }

  private void logInAndPause(int id) {
    cluster.guard("ada", "secret");
    page.steer(id, "pause");
    page.answer("yes");
    page.logIn("ada", "secret");
    page.awaitRow(id, "paused");
  }

  @Test
  void theLeaderHandsOverToTheBest() {
    page.press("transfer");
    assertThat(page.question()).contains("Hand over from node 3?");
    page.answer("yes");
    awaitOutcome("Node 4 was elected for term 11.");
  }

  @Test
  void aRefusalIsShownInTheNodesWordsAndAMissingAnswerIsNoFailure() {
    cluster.refuse(
        "POST transfer", FakeAnswer.problem(409, "node 3 does not lead any more, ask node 2"));
    page.steer(5, "transfer");
    page.answer("yes");
    awaitOutcome("The hand-over failed: Node 3 does not lead any more, ask node 2.");
    assertThat(page.attribute("#control [data-part=outcome]", "data-tone")).isEqualTo("bad");

    page.steer(5, "transfer");
    page.offline(true);
    page.answer("yes");
    awaitOutcome("The node did not answer this page, so the result is unknown.");
  }

  @Test
  void pausesWhenTheAnswerIsYesAndResumesAtOnce() {
    page.steer(4, "pause");
    assertThat(page.question()).contains("Pause node 4?", "still votes");
    page.answer("yes");
    awaitOutcome("Node 4 is paused: it will not stand for election.");
    page.awaitRow(4, "Follower, paused");

    page.press("pause");
    awaitOutcome("Node 4 may stand for election again.");
    page.await("the row", () -> page.row(4), row -> !row.contains("paused"));
  }

  @Test
  void aButtonThatMakesNoSenseSaysWhy() {
    cluster.kill(5);
    page.await("silent", () -> page.drawnAs(5), "silent"::equals);
    page.choose(5);
    awaitText(page::shown, "It does not answer.");
    assertThat(page.isDisabled("transfer")).isTrue();
    page.press("transfer");
    page.await("why", page::outcome, "“Make leader” is not possible: it does not answer."::equals);
  }
}
