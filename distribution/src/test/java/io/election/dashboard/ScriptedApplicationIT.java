package io.election.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.cli.application.JobsCommand;
import io.election.fixtures.nodes.HeardRequest;
import io.election.fixtures.nodes.ScriptedNode;
import io.election.fixtures.nodes.ScriptedNode.Answer;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.OutputType;
import picocli.CommandLine;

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
         "failed":true,"lastSuccess":"2026-03-01T02:00:41Z"},
        {"id":"orders/org.acme.Stock#count","schedule":"0 14 * * * *","recorded":true,
         "paused":false,"mayRun":false,"nextDue":"2026-03-02T10:14:00Z",
         "running":{"id":"run-1","alive":true},
         "lastRun":{"replica":"web-1","started":"2026-03-02T09:14:00Z"},
         "result":{"outcome":"SUCCEEDED","durationMs":31000}}]}
      """;

  private static final String OF_A_MEMBER =
      OVERVIEW
          .replace("FAILED", "SUCCEEDED")
          .replace("\"failed\":true,", "")
          .replace("web-1", "1")
          .replace(
              "\"partitions\"",
              """
              "members":[{"id":1,"address":"a:7101","self":true,"reachable":true},
                         {"id":2,"address":"b:7101","self":false,"reachable":false}],
              "partitions"
              """);

  private static final String WITH_LOCKS =
      OVERVIEW.replace(
          "\"mayRelease\":true}",
          """
          "mayRelease":true},
          {"name":"account","state":"UNKNOWN","holder":null,"onDemand":true,"hasKeys":true,
           "calls":{"count":12480,"busy":31,"longestWaitMs":1200}},
          {"name":"mail","state":"FREE","holder":null,"onDemand":true,
           "calls":{"count":0,"busy":0,"longestWaitMs":0}},
          {"name":"stock","state":"HELD","holder":{"name":"web-1"},"token":"18","onDemand":true,
           "calls":{"count":1,"busy":0,"longestWaitMs":4}}
          """);

  private static final String IN_AN_OUTAGE =
      """
      {"application":"orders","replica":"web-2","engine":"jdbc",
       "engineDescription":"the table public.election_lease","now":"2026-03-02T09:14:05Z",
       "mayChange":true,"problems":["the job store fails: Connection refused"],"partitions":[],
       "elections":[{"name":"orders","state":"UNKNOWN","holder":null}],
       "jobs":[
        {"id":"orders/org.acme.Stock#count","schedule":"0 14 * * * *","recorded":false,
         "recordUnknown":true,"overdue":false,"running":null,"lastRun":null,"result":null,
         "problem":"cannot be shown, since the job store fails"}]}
      """;

  private static final String JSON = "application/json";
  private static final Answer STORED = new Answer(200, JSON, "{\"detail\":\"stored\"}");

  private volatile Supplier<Answer> onAction = () -> STORED;
  private volatile String served = OVERVIEW;
  private volatile Answer history = new Answer(200, JSON, ScriptedJobs.HISTORY);

  @AutoClose private final ScriptedNode replica = new ScriptedNode().otherwise(this::answer);

  private Answer answer(HeardRequest request) {
    String path = request.target().split("\\?", 2)[0];
    if (path.equals("/overview")) {
      return request.target().contains("?history=") ? history : new Answer(200, JSON, served);
    } else if (path.equals("/actions")) {
      return onAction.get();
    } else if (path.equals("/frame")) {
      return new Answer(200, "text/html", "<iframe src=index.html width=1200 height=800></iframe>");
    }
    try (InputStream file =
        FakeNode.class.getResourceAsStream("/io/election/framework/dashboard/page" + path)) {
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
    served = overview;
    page.open(replica.url() + "/index.html");
    awaitText(this::jobs, "Stock#count");
  }

  private String jobs() {
    return page.text("#jobs");
  }

  private String answers() {
    return page.text("#answers");
  }

  private static void press(String label) {
    browser.findElement(By.cssSelector("[aria-label='" + label + "']")).click();
  }

  @Test
  void sendsOnlyConfirmedActionsAndFollowsChanges() {
    show(OVERVIEW);
    assertThat(page.headline()).isEqualTo("1 job failed");
    assertThat(page.summary()).startsWith("web-1 leads");
    press("Pause: Billing#send");
    page.answer("no");
    press("Abandon: Stock#count");
    page.answer("yes");
    awaitText(this::answers, "Stored.");
    replica.answers("/actions", 409, "{\"detail\":\"not now\"}");
    press("Move orders");
    page.answer("yes");
    awaitText(this::answers, "Not now.");

    served = OVERVIEW.replace("web-1", "web-2").replace("\"paused\":false", "\"paused\":true");
    awaitText(page::history, "orders moved from web-1 to web-2.");
    assertThat(page.history()).contains("Billing#send was paused.");
    replica.close();
    awaitText(page::headline, "This page cannot reach the replica");
    press("Resume: Billing#send");
    awaitText(this::answers, "Nothing was sent");

    assertThat(replica.orders())
        .map(order -> order.replace("\"", ""))
        .containsExactly(
            "/actions {action:abandon,name:orders/org.acme.Stock#count,run:run-1}",
            "/actions {action:transfer-hold,name:orders,to:web-2,token:7}");
  }

  @Test
  void headlineJudgesTheNamesIfTheDefaultElectionIsUnused() {
    String overview =
        OVERVIEW
            .replace("FAILED", "SUCCEEDED")
            .replace("\"failed\":true,", "")
            .replace(
                "[{\"name\":\"orders\",",
                "[{\"name\":\"orders\",\"state\":\"FREE\",\"inUse\":false},{\"name\":\"reports\",");
    show(overview);
    assertThat(page.headline()).isEqualTo("web-1 leads reports");
    assertThat(page.elections()).doesNotContain("orders");

    served = overview.replaceFirst("\"HELD\",\"holder\":\\{.*}", "\"FREE\",\"holder\":null");
    awaitText(page::headline, "Nobody leads reports");

    served = served.replace("\"holder\":null", "\"holder\":null,\"onDemand\":true");
    awaitText(page::headline, "Nothing needs attention");
    assertThat(page.elections()).containsSubsequence("Locks", "reports lock", "free");
  }

  @Test
  void doesNotMentionMembersBeforeItsScriptHasLoaded() {
    replica.answers("/dashboard/start.js", 404, "");
    browser.get(replica.url() + "/index.html");

    assertThat(page.text("body")).contains("Loading").doesNotContainIgnoringCase("member");
  }

  @Test
  void changesNothingFromInsideAFrame() {
    browser.get(replica.url() + "/frame");
    browser.switchTo().frame(0);
    awaitText(this::jobs, "Stock#count");
    press("Pause: Billing#send");
    page.answer("yes");
    page.await(
        "an answer",
        this::answers,
        text -> text.contains("inside a frame") || text.contains("Stored."));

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

    served = overview.replace("\"mayChange\":true", "\"mayChange\":false");
    awaitText(() -> page.text("main"), "Set the key.");
    assertThat(page.text("main")).doesNotContain("Run now", "Release");
  }

  @Test
  void troubleComesFirstAndTheAddressKeepsTheFilter() {
    page.size(390, 844, 1);
    show(ScriptedJobs.overview(302).replace("region77\",", "region77\",\"overdue\":true,"));
    assertThat(page.headline())
        .isEqualTo("1 job failed, 1 missed a run, 1 is overdue, 1 is paused");
    assertThat(jobs())
        .containsSubsequence(
            "Billing", "Prices", "region77", "Newsletter", "Stock", "Recovered", "5 of 307");
    assertThat(page.isOnFirstScreen("#jobs .cause")).isTrue();

    browser.findElement(By.cssSelector("#jobs input")).sendKeys("ARCHIVE #region7");
    assertThat(page.count(".job")).isEqualTo(11);
    browser.findElement(By.xpath("//button[.='Overdue 1']")).sendKeys(Keys.ENTER);
    browser.navigate().refresh();
    awaitText(this::jobs, "All 11");
    assertThat(page.count(".job")).isOne();
    assertThat(page.text(".job")).contains("region77");
  }

  @Test
  void pageAndCommandRankSummarizeAndFilterAlike() {
    show(ScriptedJobs.overview(30).replace("region17\",", "region17\",\"overdue\":true,"));
    replica.answers("/election/overview", 200, served);
    assertThat(command()).last().asString().startsWith(page.headline() + ";");
    assertThat(namesIn(command())).hasSize(35).isEqualTo(namesOnPage());

    browser.findElement(By.cssSelector("#jobs input")).sendKeys("ARCHIVE n1");
    assertThat(namesIn(command("--filter=ARCHIVE n1"))).hasSize(11).isEqualTo(namesOnPage());
    browser.findElement(By.xpath("//button[.='Overdue 1']")).click();
    assertThat(namesIn(command("--filter=ARCHIVE n1", "--state=overdue")))
        .hasSize(1)
        .isEqualTo(namesOnPage());

    browser.findElement(By.cssSelector("#jobs input")).sendKeys(" acme");
    assertThat(namesIn(command("--filter=ARCHIVE n1 acme"))).isEqualTo(namesOnPage()).isEmpty();
  }

  private List<String> command(String... options) {
    List<String> arguments = new ArrayList<>(List.of("--url", replica.url()));
    arguments.addAll(List.of(options));
    StringWriter out = new StringWriter();
    assertThat(
            new CommandLine(new JobsCommand())
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setOut(new PrintWriter(out))
                .execute(arguments.toArray(String[]::new)))
        .isZero();
    return out.toString().lines().toList();
  }

  private static List<String> namesIn(List<String> lines) {
    return lines.stream()
        .filter(line -> line.contains(" web-1 "))
        .map(line -> line.substring(0, line.indexOf(' ')))
        .toList();
  }

  private static List<String> namesOnPage() {
    return browser.findElements(By.cssSelector(".job th > :first-child")).stream()
        .map(name -> name.getDomProperty("textContent"))
        .toList();
  }

  @Test
  void oneConfirmedActionReachesAllThatMatchAlsoBeyondTheRows() {
    page.size(390, 844, 1);
    show(ScriptedJobs.overview(60));
    assertThat(jobs()).doesNotContain("Run 6");
    browser.findElement(By.cssSelector("#jobs input")).sendKeys("archive");
    assertThat(page.overflowing(390)).isEmpty();
    assertThat(Axe.violations(page)).isEmpty();
    press("Pause 60 jobs");
    page.answer("no");
    press("Run 60 jobs");
    assertThat(page.text("#confirm ul").lines()).hasSize(60).endsWith("Archive#region60");
    page.answer("yes");
    awaitText(this::answers, "Asked for a run of 60 jobs.");
    assertThat(replica.orders())
        .hasSize(60)
        .doesNotHaveDuplicates()
        .allMatch(order -> order.contains("\"run\"") && order.contains("Archive"));

    replica.answers("/actions", 503, "{\"detail\":\"the store is down\"}");
    press("Pause 60 jobs");
    page.answer("yes");
    awaitText(this::answers, "Paused 0 of 60 jobs. Archive#region1: the store is down");
    assertThat(replica.orders()).hasSize(61);
  }

  @Test
  void resultOfACutBulkRunStaysAndItsRetryTakesTheRest() {
    AtomicInteger sent = new AtomicInteger();
    onAction = () -> sent.incrementAndGet() == 3 ? new Answer(502, "", "") : STORED;
    page.size(390, 844, 1);
    show(ScriptedJobs.overview(6));
    browser.findElement(By.cssSelector("#jobs input")).sendKeys("archive");
    press("Run 6 jobs");
    page.answer("yes");
    awaitText(this::answers, "2 of 6 jobs");
    press("Pause: Archive#region1");
    page.answer("yes");
    awaitText(this::answers, "Stored.");
    assertThat(Axe.violations(page)).isEmpty();

    press("Run the remaining 3 jobs");
    page.answer("yes");
    awaitText(this::answers, "5 of 6 jobs. The request may have reached Archive#region3");
    assertThat(replica.orders()).hasSize(7).doesNotHaveDuplicates();
  }

  @Test
  void backClosesTheHistoryAndCloseLeavesNoStepBehind() {
    show(OVERVIEW);
    press("History: Billing#send");
    awaitText(this::jobHistory, "Missed 2 times");
    browser.navigate().back();
    page.await("no history", this::jobHistory, String::isEmpty);
    browser.navigate().forward();
    awaitText(this::jobHistory, "History of Billing#send");

    browser.findElement(By.cssSelector("#job-history button")).click();
    page.await("the first step", () -> "" + page.run("return history.state"), "null"::equals);
    assertThat(browser.getCurrentUrl()).endsWith("/index.html");
  }

  @Test
  void redirectToALoginPageIsAnEndedSession() {
    show(OVERVIEW);
    replica.header("Location", () -> "/frame").answers("/overview", 302, "");

    awaitText(page::headline, "Your session has ended");
    assertThat(page.caption()).contains("reload it to log in again");
  }

  /** Leaves its pictures in {@code target/pictures}. */
  @ParameterizedTest
  @ValueSource(ints = {320, 390, 1280})
  void fiftyJobsAndLocksWithLongNamesFitTheScreen(int width) throws IOException {
    page.takeTime();
    page.size(width, 800, 1);
    page.prefer(width == 390, true);
    show(ScriptedJobs.crowded());
    assertThat(page.headline()).contains("is handing over to web-2");
    assertThat(page.summary()).contains("waits at most 25 s for the run of Stock#count");
    assertFits(width, "top", "#headline");

    browser.findElement(By.linkText("Elections and locks")).click();
    assertFits(width, "locks", "#elections-title");
    assertThat(page.count("#elections tbody tr")).isEqualTo(51);
    assertThat(page.count("[aria-label^='Move ']:not([hidden])")).isOne();

    onAction = () -> new Answer(409, JSON, "{\"detail\":\"that hold has ended\"}");
    press("Release " + ScriptedJobs.lock(49));
    assertThat(page.text("#confirm")).contains("interrupted", "25 s", "overlap");
    assertFits(width, "question", "#confirm");
    page.answer("yes");
    awaitText(this::answers, "That hold has ended.");
    assertFits(width, "refusal", "#answers");

    press("Abandon run under " + ScriptedJobs.lock(0));
    page.answer("yes");
    page.await(
        "the request", () -> replica.orders().toString(), sent -> sent.contains("\"run-2\""));
  }

  private void assertFits(int width, String picture, String selector) throws IOException {
    Files.write(
        Files.createDirectories(Path.of("target/pictures")).resolve(picture + width + ".png"),
        browser.getScreenshotAs(OutputType.BYTES));
    assertThat(page.overflowing(width)).isEmpty();
    assertThat(
            page.run(
                """
                const { top, bottom } = document.querySelector(arguments[0]).getBoundingClientRect();
                return top >= 0 && top < bottom && bottom <= innerHeight;
                """,
                selector))
        .as("%s is on the screen", selector)
        .isEqualTo(true);
  }

  @Test
  void failingLineIntervalsZoneAndRetiredJobsAreInWords() {
    show(
        ScriptedJobs.overview(1)
            .replace("0 0 1 * * *", "fixed delay PT25H1M0.5S")
            .replace("\"jobs\"", "\"retiredJobs\":40000,\"jobs\""));
    assertThat(page.text("#jobs .frame")).isEqualTo("at Mailer.connect(Mailer.java:58)");
    assertThat(jobs())
        .contains(
            "from Billing.send(Billing.java:31) · trace 4bf92f",
            "every day",
            "1 day 1 hour 1 minute 0.5 seconds after each run",
            "40000 cancelled, forgotten or replaced jobs are not listed.")
        .containsPattern("Times are in \\w+");
  }

  @Test
  void rowKeepsItsPlaceWhileTheAnswerIsShown() {
    String overview = ScriptedJobs.overview(302);
    String row = ".job:has([aria-label='History: Archive#region60'])";
    page.takeTime();
    show(overview);
    browser.findElement(By.cssSelector("#jobs [data-part=more]")).sendKeys(Keys.ENTER);
    assertThat(page.focused()).isEqualTo("History: Archive#region47");
    page.run("document.querySelector(arguments[0]).scrollIntoView({ block: 'center' })", row);
    String place =
        "return Math.round(document.querySelector(arguments[0]).getBoundingClientRect().top)";
    Object before = page.run(place, row);

    press("Pause: Archive#region60");
    served = overview.replace("region60\",", "region60\",\"paused\":true,");
    page.answer("yes");
    awaitText(this::answers, "Stored.");
    awaitText(page::headline, "2 are paused");

    assertThat(page.run(place, row)).isEqualTo(before);
    assertThat(page.focused()).isEqualTo("Resume: Archive#region60");
  }

  @Test
  void jobThatFailsWhileRowsKeepTheirPlacesIsShownWithItsButton() {
    String overview = ScriptedJobs.overview(2);
    page.takeTime();
    show(overview);
    browser.findElement(By.xpath("//button[.='Failed 1']")).click();
    press("Run now: Billing#send");
    page.answer("yes");
    awaitText(this::answers, "Stored.");

    served =
        overview
            .replace("\"failed\":true", "\"failed\":false")
            .replaceAll("(region[12]\",)", "$1\"failed\":true,");

    awaitText(this::jobs, "Run 2 jobs");
    assertThat(namesOnPage()).containsExactly("Billing#send", "Archive#region1", "Archive#region2");
  }

  @Test
  void eachActionCarriesAFreshCsrfToken() {
    show(ScriptedJobs.overview(1));
    assertThat(jobs()).contains("Not declared on this replica. Its record is the row");
    replica.answers("/csrf", 200, "{\"header\":\"X-Token\",\"token\":\"first\"}");
    press("Forget: Legacy#export");
    page.answer("yes");
    awaitText(this::answers, "Stored.");
    replica.answers("/csrf", 200, "{\"header\":\"X-Token\",\"token\":\"second\"}");
    replica.answers("/actions", 403, "");
    press("Resume: Newsletter#mail");
    awaitText(this::answers, "security rules refuse the action");

    assertThat(replica.heard())
        .filteredOn(request -> request.method().equals("POST"))
        .map(request -> request.header("X-Token"))
        .containsExactly("first", "second");
  }

  @Test
  void chartOpensAHistoryThatStaysText() {
    String markup = "<img src=x>\\u202e\\u001b" + "x".repeat(80);
    history =
        new Answer(
            200, JSON, ScriptedJobs.HISTORY.replace("admin", markup).replace("refused", markup));
    page.size(390, 844, 1);
    show(ScriptedJobs.overview(1));
    assertThat(page.attribute(".chart", "aria-description"))
        .isEqualTo("18 succeeded, 1 missed, 1 failed");
    assertThat(
            page.run(
                """
                return new Set(['succeeded', 'failed', 'abandoned', 'missed']
                  .map((outcome) => getComputedStyle(document.querySelector(`.chart .${outcome}`), '::before'))
                  .map(({ clipPath, borderRadius }) => clipPath + borderRadius)).size;
                """))
        .as("shapes of the four outcomes")
        .isEqualTo(4L);

    browser.findElement(By.cssSelector(".chart")).sendKeys(Keys.ENTER);
    awaitText(this::jobHistory, "Missed 2 times");
    assertThat(jobHistory())
        .contains(
            "Root cause: java.net.ConnectException: Connection " + markup, "Paused by \"" + markup);
    assertThat(page.count("dialog img")).isZero();
    assertThat(page.overflowing(390)).isEmpty();
    assertThat(Axe.violations(page)).isEmpty();

    history = new Answer(503, JSON, "{\"detail\":\"the store is down\"}");
    browser.navigate().refresh();
    awaitText(this::jobHistory, "The history cannot be read now: the store is down.");
    assertThat(replica.heard())
        .map(HeardRequest::target)
        .contains("/overview?history=orders%2Forg.acme.Billing%23send");
  }

  @Test
  void claimsNothingWhileTheBrowserIsOfflineAndRecoversWithoutAReload() {
    show(OF_A_MEMBER);
    assertThat(page.headline()).isEqualTo("Node 1 leads");

    page.offline(true);
    awaitText(page::headline, "This page cannot reach the replica");
    assertThat(page.text("main"))
        .contains("The tables are from", "Last known holder")
        .doesNotContain("Leads", "leads", "No answer", "not answer");

    served = OF_A_MEMBER.replace("\"name\":\"1\"", "\"name\":\"2\"");
    page.offline(false);
    awaitText(page::headline, "Node 2 leads");
    assertThat(page.history()).contains("orders moved from node 1 to node 2.");
  }

  @Test
  void saysNeitherThatARefusingReplicaIsSilentNorThatALoneMemberSpeaksForAll() {
    show(OF_A_MEMBER.replaceFirst("\"HELD\",\"holder\":\\{.*}", "\"FREE\",\"holder\":null"));
    assertThat(page.headline()).isEqualTo("The leader is unknown");

    replica.answers("/overview", 403, "{\"detail\":\"ben needs a role\"}");
    awaitText(page::headline, "The overview cannot be read");
    assertThat(page.caption()).startsWith("Ben needs a role.");
  }

  @Test
  void membersAreListedAndAFailingStoreIsNotGreen() {
    show(OF_A_MEMBER.replace("\"problems\":[]", "\"problems\":[\"the job store fails\"]"));

    assertThat(page.headline()).isEqualTo("The overview is incomplete");
    assertThat(page.text("#embedded"))
        .containsSubsequence("Node 1 (this replica)", "Leads", "Node 2", "No answer", "b:7101");
  }

  @Test
  void rowOfALockShowsItsCallsAndALockWithKeysIsNeverFree() {
    page.size(390, 844, 1);
    show(WITH_LOCKS);

    assertThat(page.elections().replace('\u00a0', ' '))
        .containsSubsequence(
            "account lock",
            "web-2: 12,480 calls, 31 refused since the start, longest wait 1.2 s",
            "one holder per key",
            "mail lock",
            "web-2: no call since the start",
            "free",
            "stock lock",
            "web-2: 1 call, 0 refused since the start, longest wait 4 ms",
            "web-1")
        .containsOnlyOnce("free");
    assertThat(page.overflowing(390)).isEmpty();
    assertThat(Axe.violations(page)).isEmpty();
  }

  private void showHeldKeys() {
    String keys =
        Stream.concat(
                Stream.of(
                    "<img src=x onerror=alert(1)>",
                    "ada.augusta.king-noel.countess.of.lovelace@analytical-engines.example.org",
                    "سفارش-۴۲",
                    "moc.elpmaxe\\u202e"),
                IntStream.range(4, 50).mapToObj(String::valueOf))
            .map(
                key ->
                    """
                    {"name":"election-key/account=%d","key":"%s","ageMs":421000,"ageExact":%b,
                     "holder":{"name":"orders-7d9f8c6b5-x2x9k/1","token":"30064771073"},
                     "call":"org.acme.Accounts#deposit","mayRelease":%b}
                    """
                        .formatted(key.length(), key, key.length() > 2, !key.equals("4")))
            .collect(Collectors.joining(","));
    replica.answers(
        "/actions", 200, "{\"count\":1000,\"gap\":\"only a part\",\"keys\":[" + keys + "]}");
    show(
        WITH_LOCKS
            .replace("\"hasKeys\":true", "\"hasKeys\":true,\"heldKeys\":{\"count\":1000}")
            .replace("\"problems\"", "\"heldTasks\":1,\"problems\""));
  }

  private String heldKeys() {
    return page.text("#held-keys").replace('\u00a0', ' ');
  }

  @Test
  void heldKeysStayTextAndAReleaseNamesTheHoldThatWasShown() {
    showHeldKeys();
    assertThat(page.elections().replace('\u00a0', ' '))
        .containsSubsequence(
            "(runExclusively)", "1 key held", "account", "at least 1,000 keys held");
    press("Held keys of account");
    awaitText(this::heldKeys, "These are 50 of them;");
    assertThat(heldKeys())
        .contains(
            "<img src=x onerror=alert(1)>",
            "\"moc.elpmaxe\\u202e\"",
            "x2x9k/1 for 7 min",
            "for at least 7 min",
            "only that replica can release it");
    assertThat(page.count("#held-keys img")).isZero();
    assertThat(page.count("#held-keys li button")).isEqualTo(49);
    for (int width : List.of(320, 390, 1280)) {
      page.size(width, 844, 1);
      assertThat(page.overflowing(width)).isEmpty();
    }
    assertThat(Axe.violations(page)).isEmpty();

    replica.answers("/actions", 409, "{\"detail\":\"that hold has ended\"}");
    press("Release 5");
    assertThat(page.question()).contains("Release the key 5?", "x2x9k/1 is interrupted");
    page.answer("yes");
    awaitText(this::heldKeys, "hold has ended");

    assertThat(replica.orders())
        .map(order -> order.replace("\"", ""))
        .containsExactly(
            "/actions {action:keys,name:account}",
            "/actions {action:release-hold,name:election-key/account=1,token:30064771073}");
  }

  @Test
  void outageLeavesRecordsAndCountsUnknown() {
    page.size(390, 844, 1);
    show(IN_AN_OUTAGE);

    assertThat(jobs())
        .contains("Record unknown", "All 1", "Overdue unknown", "Paused unknown")
        .doesNotContain("No record", " 0\n");
    assertThat(page.overflowing(390)).isEmpty();

    served = IN_AN_OUTAGE.replace("\"overdue\":false", "\"overdue\":true");
    awaitText(this::jobs, "Overdue 1+");
  }

  private String jobHistory() {
    return page.text("#job-history[open]");
  }

  @Test
  @Tag(PICTURES)
  void picturesOfJobs() {
    page.size(390, 844, 2);
    page.prefer(true, true);
    show(ScriptedJobs.overview(1));
    page.screenshot("dashboard-jobs-phone");
    page.prefer(false, true);
    page.size(1280, 800, 1);
    show(ScriptedJobs.overview(1));
    page.screenshot("dashboard-jobs");
    page.size(1280, 520, 1);
    press("History: Billing#send");
    awaitText(this::jobHistory, "Root cause");
    page.screenshot("dashboard-job-history");
  }
}
