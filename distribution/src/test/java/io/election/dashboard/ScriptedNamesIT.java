package io.election.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.By;
import org.openqa.selenium.Rectangle;
import org.openqa.selenium.WebElement;

/** The dashboard shows named elections and partitions. */
class ScriptedNamesIT extends ScriptedDashboard {

  @Test
  void drawsAGroupOfPartitionsByWorker() {
    cluster.lead("billing", "builder-2");
    open();
    awaitText(page::elections, "billing");
    assertThat(browser.findElement(By.id("partitions")).isDisplayed()).isFalse();

    cluster.lead("orders/0", "ada");
    cluster.lead("orders/workers/3/0", "ada");
    cluster.lead("orders/1", "bob");
    cluster.lead("orders/workers/3/1", "bob");

    awaitText(page::partitions, "orders 3 partitions, 2 workers, 1 without an owner");
    List<WebElement> cells = browser.findElements(By.cssSelector("#partitions .cells .cell"));
    assertThat(cells)
        .map(cell -> cell.getDomAttribute("title"))
        .containsExactly("0: ada", "1: bob", "2: no owner");
    assertThat(cells).map(cell -> cell.getCssValue("background-color")).doesNotHaveDuplicates();
    assertThat(cells)
        .map(cell -> cell.getDomProperty("textContent"))
        .containsExactly("0A", "1B", "2");
    assertThat(page.elections()).contains("1 name").doesNotContain("orders/");
    assertThat(Axe.violations(page)).isEmpty();
    page.size(1366, 768, 1);
    assertThat(List.of("#partitions .cells", "#elections tbody tr"))
        .allMatch(page::isOnFirstScreen);

    cluster.lead("orders/0", "bob");
    cluster.lead("billing", "builder-3");
    awaitText(page::history, "Partition 0 of orders moved from ada to bob.");
    awaitText(page::history, "billing moved from builder-2 to builder-3.");
  }

  @Test
  void sortsNumbersByValueAcrossPages() {
    IntStream.range(0, 30).forEach(shard -> cluster.lead("shard-" + shard, "ada"));
    open();
    awaitText(page::elections, "30 names");

    assertThat(page.elections())
        .containsSubsequence("shard-2", "shard-9", "shard-10")
        .doesNotContain("shard-20");
  }

  @Tag("long")
  @Test
  void findsOneOfThousandsOfNamedElections() {
    open();
    awaitText(page::elections, "No name is in use.");

    IntStream.range(0, 5_000)
        .forEach(
            shard -> cluster.lead(String.format(Locale.ROOT, "shards/%04d", shard), "builder-2"));
    awaitText(page::elections, "5,000 names");
    assertThat(page.elections())
        .contains("shards/0019", "builder-2 10.0.0.5", "42949672961", "1 to 20")
        .doesNotContain("shards/0020");
    page.pressInElections("next");
    awaitText(page::elections, "shards/0039");
    assertThat(page.elections()).contains("21 to 40").doesNotContain("shards/0019");

    // The page reads 3,000 names at a time.
    page.await(
        "the second reading",
        () -> {
          page.run(
              """
      const shown = document.querySelector('[data-part=shown]');
      const next = document.querySelector('[data-part=next]');
      const isLast = () => /to 3,0/.test(shown.textContent);
      for (let turns = 0; turns < 150 && !isLast(); turns++) next.click();
      """);
          return page.elections() + page.attribute("[data-part=next]", "aria-disabled");
        },
        text -> text.contains("to 3,000") && text.endsWith("false"));
    page.pressInElections("next");
    awaitText(page::elections, "3,001 to 3,020");
    assertThat(page.elections()).contains("shards/3000");

    page.searchElections("shards/49");
    awaitText(page::elections, "shards/4900");
    awaitText(page::elections, "100 names match");
    page.searchElections("billing");
    awaitText(page::elections, "No name begins with “billing”.");
  }

  @Test
  void releaseLeavesTheSuccessorOfTheShownHolderAlone() {
    cluster.lead("shards/17", "builder-2");
    open();
    page.release("shards/17");

    cluster.lead("shards/17", "builder-3");
    awaitText(page::elections, "builder-3");
    page.answer("yes");

    awaitText(page::elections, "shards/17 was not released: The hold with the token");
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
    awaitText(page::elections, "builder-2 was told to release shards/17.");
    awaitText(page::elections, "the-next-one");
  }

  @Test
  void namesInUseAndTheHistoryAreOnTheFirstScreen() {
    IntStream.range(100, 130).forEach(shard -> cluster.lead("shards/" + shard, "builder-2"));
    open();
    awaitText(page::elections, "shards/100");

    for (int width : List.of(1024, 1366, 1920)) {
      page.size(width, 768, 1);
      assertThat(List.of("#ring", "#control", "#elections", "#history li"))
          .as("%d wide", width)
          .allMatch(page::isOnFirstScreen);
    }
    page.size(390, 844, 1);
    assertThat(page.isOnFirstScreen("#elections tbody tr")).isTrue();
  }

  @Test
  void theCardOfOneNameEndsBelowIt() {
    cluster.lead("billing", "builder-2");
    open();
    awaitText(page::elections, "billing");

    Rectangle card = browser.findElement(By.id("elections")).getRect();
    Rectangle row = browser.findElement(By.cssSelector("#elections tbody tr")).getRect();
    assertThat(card.y + card.height - (row.y + row.height)).isLessThan(row.height);
    assertThat(List.of("#ring", "#rows tr", "#history li")).allMatch(page::isOnFirstScreen);
  }

  @Test
  void holdersDoNotLookAliveWithoutAMajority() {
    cluster.lead("billing", "builder-2");
    open();
    awaitText(page::elections, "Holder");

    loseNode3();
    cluster.kill(4);
    cluster.kill(5);
    page.await("no majority", page::headline, "No majority answers"::equals);

    assertThat(page.elections())
        .contains("no lease is renewed", "Last known holder", "The table is from");
    assertThat(page.summary() + page.caption()).containsOnlyOnce("2 of 5");
    assertThat(page.attribute("#elections td button:not([hidden])", "aria-disabled"))
        .isEqualTo("true");
    browser.findElement(By.cssSelector("#elections td button:not([hidden])")).click();
    assertThat(page.question()).isEmpty();
    assertThat(page.elections()).contains("billing was not released: No leader is known.");

    cluster.node(4).start(THEN.plusSeconds(7_000));
    cluster.elect(2, 11, THEN.plusSeconds(7_001));
    page.await("the present", page::elections, text -> !text.contains("Last known holder"));
  }

  @Test
  void aDrainingLeaderIsShownAsSuchAndStillListsTheHolders() {
    open();

    cluster.drain(3);
    page.await("the drain", page::headline, "Node 3 is handing over"::equals);
    page.awaitRow(3, "Draining");
    cluster.lead("billing", "builder-2");
    awaitText(page::elections, "builder-2");
  }

  @Test
  void textOfClientsAndNodesCannotReorderOrFormatThePage() {
    String override = Character.toString(0x202E);
    cluster.lead("pay" + override + "llor", "host" + override + "\u0007<b>1</b>");
    cluster.impede(3, "disk" + override + "<img src=x>");
    open();
    awaitText(page::elections, "\"pay\\u202ellor\"");
    awaitText(page::shown, "disk\\u202e<img src=x>");
    browser.findElement(By.cssSelector("#elections td button:not([hidden])")).click();

    assertThat(page.question()).contains("\"host\\u202e\\u0007<b>1</b>\" holds");
    assertThat(page.text("body")).doesNotContain(override, "\u0007");
    assertThat(page.count("main img, main td b, dialog b")).isZero();
  }

  @Test
  @Tag(PICTURES)
  void pictureOfNamedElections() {
    cluster.lead("billing", "billing-7d9f");
    cluster.lead("nightly-report", "reports-2");
    IntStream.range(0, 3)
        .forEach(slot -> cluster.lead("tenants/workers/36/" + slot, "shop-" + slot));
    IntStream.range(0, 36).forEach(each -> cluster.lead("tenants/" + each, "shop-" + each / 4 % 3));
    page.size(1280, 800, 1);
    open();
    awaitText(page::elections, "billing");
    page.screenshot("dashboard-names");
  }
}
