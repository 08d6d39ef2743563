package io.election.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** The dashboard works by keyboard, without motion, in both themes and at every width. */
class ScriptedAccessibilityIT extends ScriptedDashboard {

  private static final String HIDDEN_HEIGHT =
      "return Math.max(...[...document.querySelectorAll(arguments[0])]"
          + ".map((each) => each.scrollHeight - each.clientHeight))";
  private static final String IS_ON_SCREEN =
      "const { top, bottom } = document.querySelector(arguments[0]).getBoundingClientRect();"
          + " return top >= 0 && bottom <= innerHeight";

  @Test
  void everythingCanBeReachedAndDoneByKeyboard() {
    cluster.lead("billing", "builder-2");
    open();
    awaitText(page::elections, "billing");

    List<String> reached = new ArrayList<>();
    do {
      page.type(Keys.TAB);
      reached.add(page.focused());
      assertThat(page.focusIsVisible()).as("focus seen after %s", reached).isTrue();
    } while (!page.focused().equals("Motion is off"));
    assertThat(reached)
        .startsWith(inRing(1, "Follower"), inRing(2, "Follower"), inRing(3, "Leader"))
        .contains("Add a member", "Hand over: node 3", "Replay last election")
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
    awaitOutcome("Node 2 was elected for term 11.");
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
    awaitText(page::elections, "shards/100");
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
    String persian = "\u0645\u06cc\u200c\u062e\u0648\u0627\u0647\u0645";
    String region = "tenants/acme-corporation/eu-west-1/billing/monthly-invoices";
    String reason = "its disk is full, ".repeat(20) + "so free some space";
    cluster.lead(region, persian);
    cluster.lead("a".repeat(255), "b".repeat(100));
    IntStream.range(0, 48).forEach(shard -> cluster.lead("zone/" + shard, "builder-2"));
    cluster.impede(3, reason);
    open();
    awaitText(page::elections, region);

    for (int width : List.of(320, 390, 768, 1024, 1280)) {
      page.size(width, 800, 1);
      assertThat(page.overflowing(width)).as("%d wide", width).isEmpty();
      assertThat(page.text("#elections tbody tr:nth-child(2)"))
          .as("%d wide", width)
          .containsSubsequence(region, persian, "42949672961", "2026");
      assertThat(page.shown()).contains(reason);
      assertThat(page.run(HIDDEN_HEIGHT, "#control, #control .said")).isEqualTo(0L);
    }

    page.size(390, 800, 1);
    page.release("zone/17");
    page.answer("yes");
    awaitText(page::elections, "was told to release zone/17");
    assertThat(page.run(IS_ON_SCREEN, "#elections .outcome")).isEqualTo(true);
  }

  @Test
  void largeTextBreaksNoWordAndCutsNoButton() {
    cluster.lead("billing", "builder-2");
    cluster.stand(2, "PRE_CANDIDATE", 10, 3);
    page.open(cluster.url(1));
    awaitText(page::elections, "billing");
    page.awaitRow(2, "Pre-candidate");

    for (int pixels : List.of(16, 24, 32)) {
      page.textSize(pixels);
      assertThat(page.run("return getComputedStyle(document.body).fontSize"))
          .isEqualTo(pixels + "px");
      for (int width : List.of(320, 768, 1280, 1920)) {
        page.size(width, 800, 1);
        assertThat(page.broken()).as("text of %d px, %d wide", pixels, width).isEmpty();
        assertThat(page.overflowing(width)).as("text of %d px, %d wide", pixels, width).isEmpty();
      }
    }
  }

  @Test
  void theNextPageOfNamesBeginsOnAPhonesScreen() {
    IntStream.range(100, 150).forEach(shard -> cluster.lead("shards/" + shard, "builder-2"));
    page.size(390, 800, 1);
    open();
    awaitText(page::elections, "shards/100");

    page.pressInElections("next");

    awaitText(page::elections, "shards/120");
    assertThat(page.run(IS_ON_SCREEN, "#elections tbody tr")).isEqualTo(true);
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
