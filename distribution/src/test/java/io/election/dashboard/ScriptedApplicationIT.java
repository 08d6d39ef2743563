package io.election.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.nodes.HeardRequest;
import io.election.fixtures.nodes.ScriptedNode;
import io.election.fixtures.nodes.ScriptedNode.Answer;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.By;

/** The dashboard shows and controls a scripted replica of an application. */
class ScriptedApplicationIT extends ScriptedDashboard {

  private static final String OVERVIEW =
      """
      {"application":"orders","replica":"web-2","engine":"jdbc",
       "engineDescription":"the table public.election_lease","now":"2026-03-02T09:14:05Z",
       "mayChange":true,"changeHint":"set the key","problems":[],"partitions":[],
       "elections":[{"name":"orders","state":"HELD","holder":{"name":"web-1","address":""},
         "token":"7","mayTransfer":true,"mayRelease":true}],
       "jobs":[
        {"id":"orders/org.acme.Billing#send","schedule":"0 0 2 * * *","recorded":true,
         "paused":false,"mayRun":true,"nextDue":"2026-03-03T02:00:00Z","running":null,
         "lastRun":{"replica":"web-1","started":"2026-03-02T02:00:00Z"},
         "result":{"outcome":"FAILED","durationMs":4200,"error":"the mail server is down"},
         "lastSuccess":"2026-03-01T02:00:41Z"},
        {"id":"orders/org.acme.Stock#count","schedule":"0 14 * * * *","recorded":true,
         "paused":false,"mayRun":false,"nextDue":"2026-03-02T10:14:00Z",
         "running":{"id":"run-1","alive":true},
         "lastRun":{"replica":"web-1","started":"2026-03-02T09:14:00Z"},
         "result":{"outcome":"SUCCEEDED","durationMs":31000}}]}
      """;

  @AutoClose
  private final ScriptedNode replica =
      new ScriptedNode()
          .otherwise(ScriptedApplicationIT::file)
          .answers("/actions", 200, "{\"detail\":\"stored\"}");

  private static Answer file(HeardRequest request) {
    String path = request.target();
    if (path.equals("/frame")) {
      return new Answer(200, "text/html", "<iframe src=index.html width=1200 height=800></iframe>");
    }
    try (InputStream file =
        FakeNode.class.getResourceAsStream("/io/election/api/internal/page" + path)) {
      if (file == null) {
        return new Answer(404, "", "");
      }
      return new Answer(
          200,
          FakeNode.MEDIA_TYPES.get(path.substring(path.lastIndexOf('.') + 1)),
          new String(file.readAllBytes(), StandardCharsets.UTF_8)
              .replace("<html ", "<html data-source=\"application\" "));
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  private void show(String overview) {
    replica.answers("/overview", 200, overview);
    page.open(replica.url() + "/index.html");
    awaitText(this::jobs, "Stock#count");
  }

  private String jobs() {
    return page.text("#jobs");
  }

  private static void press(String label) {
    browser.findElement(By.cssSelector("[aria-label='" + label + "']")).click();
  }

  @Test
  void sendsOnlyConfirmedActionsAndFollowsChanges() {
    show(OVERVIEW);
    assertThat(page.headline()).isEqualTo("web-1 leads");
    press("Pause: Billing#send");
    page.answer("no");
    press("Abandon: Stock#count");
    page.answer("yes");
    awaitText(this::jobs, "stored");
    replica.answers("/actions", 409, "{\"detail\":\"not now\"}");
    press("Move here: orders");
    page.answer("yes");
    awaitText(page::elections, "Not now.");

    replica.answers(
        "/overview",
        200,
        OVERVIEW.replace("web-1", "web-2").replace("\"paused\":false", "\"paused\":true"));
    awaitText(page::history, "orders moved from web-1 to web-2.");
    assertThat(page.history()).contains("Billing#send was paused.");
    replica.close();
    awaitText(page::headline, "web-2 does not answer");
    press("Resume: Billing#send");
    awaitText(this::jobs, "Nothing was sent");

    assertThat(replica.orders())
        .map(order -> order.replace("\"", ""))
        .containsExactly(
            "/actions {action:abandon,name:orders/org.acme.Stock#count,run:run-1}",
            "/actions {action:transfer,name:orders,to:web-2}");
  }

  @Test
  void headlineJudgesTheNamesIfTheDefaultElectionIsUnused() {
    String overview =
        OVERVIEW.replace(
            "[{\"name\":\"orders\",",
            "[{\"name\":\"orders\",\"state\":\"FREE\",\"inUse\":false},{\"name\":\"reports\",");
    show(overview);
    assertThat(page.headline()).isEqualTo("web-1 leads reports");
    assertThat(page.elections()).doesNotContain("orders");

    replica.answers(
        "/overview", 200, overview.replaceFirst("\"HELD\",\"holder\":\\{.*}", "\"FREE\""));
    awaitText(page::headline, "Nobody leads reports");
  }

  @Test
  void changesNothingFromInsideAFrame() {
    replica.answers("/overview", 200, OVERVIEW);
    browser.get(replica.url() + "/frame");
    browser.switchTo().frame(0);
    awaitText(this::jobs, "Stock#count");
    press("Pause: Billing#send");
    page.answer("yes");
    page.await(
        "an answer",
        this::jobs,
        text -> text.contains("inside a frame") || text.contains("stored"));

    assertThat(replica.orders()).isEmpty();
  }

  @Test
  void namesAndErrorsStayTextAndFitAPhone() {
    String markup = "<img src=x>\\u202e" + "x".repeat(80);
    String overview =
        OVERVIEW
            .replace(
                "\"partitions\":[]",
                "\"partitions\":[{\"name\":\"Billing\",\"workers\":1,\"owners\":[{\"name\":\"web-1\"},null]}]")
            .replace("web-1", markup)
            .replace("Billing", markup)
            .replace("mail", markup);
    page.size(390, 844, 1);
    show(overview);

    assertThat(jobs()).contains("the " + markup + " server");
    assertThat(page.partitions()).contains("2 partitions, 1 worker, 1 without an owner");
    assertThat(page.count("main img")).isZero();
    assertThat(page.text("body")).doesNotContain(Character.toString(0x202E));
    assertThat(page.overflowing(390)).isEmpty();
    assertThat(Axe.violations(page)).isEmpty();

    replica.answers(
        "/overview", 200, overview.replace("\"mayChange\":true", "\"mayChange\":false"));
    awaitText(() -> page.text("main"), "Set the key.");
    assertThat(page.text("main")).doesNotContain("Run now", "Release");
  }

  @Test
  @Tag(PICTURES)
  void pictureOfJobs() {
    page.size(1280, 640, 1);
    show(OVERVIEW.replace("\"name\":\"web-1\"", "\"name\":\"web-3\""));
    replica.answers("/overview", 200, OVERVIEW);
    awaitText(page::history, "moved");
    page.screenshot("dashboard-jobs");
  }
}
