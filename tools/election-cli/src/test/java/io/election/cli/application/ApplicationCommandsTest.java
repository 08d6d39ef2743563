package io.election.cli.application;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.json.JsonValue;
import io.election.cli.Ran;
import io.election.fixtures.nodes.ScriptedNode;
import io.election.fixtures.nodes.ScriptedNodes;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands against a scripted replica of a Spring Boot application. */
class ApplicationCommandsTest {

  private static final String ACTIONS = "/actuator/election/actions";
  private static final String OVERVIEW =
      """
      {"application":"orders","replica":"web-2","engine":"jdbc","engineDescription":"a table",
       "now":"2026-01-01T09:00:00Z","mayChange":true,"changeHint":"set the key","problems":[],
       "elections":[{"name":"orders","state":"HELD","holder":{"name":"web-1"},"token":"7"}],
       "partitions":[{"name":"tenants","owners":[{"name":"web-1"},{"name":"web-1"},null]}],
       "jobs":[
        {"id":"orders/org.acme.Billing#send","recorded":true,"nextDue":"2026-01-02T02:00:00Z",
         "lastRun":{"replica":"web-1","started":"2026-01-01T02:00:00Z"},"failed":true,
         "result":{"outcome":"FAILED","durationMs":12,"error":"full\\u001b[2J\\n"}},
        {"id":"orders/org.acme.Mail#send","recorded":true,"paused":true,
         "running":{"id":"run-1","alive":false}}]}
      """;

  @AutoClose private final ScriptedNode replica = new ScriptedNode();

  @BeforeEach
  void script() {
    shows(OVERVIEW);
    replica.answers(ACTIONS, 200, "{\"detail\":\"stored\"}");
  }

  private void shows(String overview) {
    replica.answers("/actuator/election/overview", 200, overview);
  }

  private Ran run(String words) {
    return Ran.election((words + " --url " + replica.url()).split(" "));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "/actuator", "/actuator/election/", "/actuator/election/index.html"})
  void listsJobsAndEscapesTheirErrors(String path) {
    assertThat(Ran.election("jobs", "--url", replica.url() + path).out().lines())
        .map(line -> line.replaceAll(" {2,}", "|"))
        .containsExactly(
            "JOB|STATE|LAST RUN|ON|RESULT|NEXT",
            "Billing#send|failed|7 h ago|web-1|failed, 12 ms|in 17 h",
            "Mail#send|paused,lost|-|-|-|-",
            "Billing#send: full\\u001b[2J\\u000a",
            "1 job failed, 1 is paused; 2 jobs in all");
  }

  @Test
  void listsHeldKeysAndSaysWhatItLeavesOut() {
    replica.answers(
        ACTIONS,
        200,
        """
        {"count":70,"gap":"the list is full","keys":[
         {"name":"election-key/account=7","key":"7","holder":{"name":"web-1","token":"9"},"ageMs":4000},
         {"name":"election-key/account=~f0","key":"ada\\u001b","holder":{"name":"web-2","token":"8"},
          "ageMs":300000,"ageExact":true,"call":"Accounts#pay"}]}
        """);

    Ran ran = run("elections keys account");

    assertThat(ran.out().lines())
        .map(line -> line.strip().replaceAll(" {2,}", "|"))
        .containsExactly(
            "KEY|HOLDER|AGE|TOKEN|CALL|NAME",
            "\"ada\\u001b\"|web-2|5 min|8|Accounts#pay|election-key/account=~f0",
            "7|web-1|>= 4 s|9|-|election-key/account=7");
    assertThat(ran.err()).contains("these are 2 of 70 keys", "the list is full");
  }

  @Test
  void refusedActionWithATokenIsNotRepeated() {
    replica.answers(ACTIONS, 409, "{\"detail\":\"that hold has ended\"}");

    assertThat(run("elections release orders --hold 7").err()).contains("that hold has ended");
    assertThat(run("elections transfer orders web-2 --hold 7").exitCode()).isOne();

    assertThat(replica.orders())
        .map(order -> order.replace("\"", ""))
        .containsExactly(
            ACTIONS + " {action:release-hold,token:7,name:orders}",
            ACTIONS + " {action:transfer-hold,token:7,name:orders,to:web-2}");
  }

  @Test
  void retryIsTheNextRun() {
    shows(OVERVIEW.replace("\"nextDue\"", "\"nextRetry\":\"2026-01-01T10:00:00Z\",\"nextDue\""));
    assertThat(run("jobs").out()).contains("retry in ").doesNotContain("in 17 h");
  }

  @Test
  void filterMatchesWhatIsShownOrTheWholeId() {
    assertThat(run("jobs --json --filter acme").out()).isEmpty();
    assertThat(run("jobs --json --filter full").out()).hasLineCount(1);
    assertThat(run("jobs --json --filter orders/org.acme.Mail#send").out()).hasLineCount(1);
  }

  @Test
  void statusTellsWhatAHandOverWaitsFor() {
    shows(
        OVERVIEW.replace(
            "\"token\"",
            "\"handOver\":{\"to\":\"web-2\"},\"runningJobs\":[\"orders/a\"],\"token\""));
    assertThat(run("status").out())
        .startsWith("web-1 is handing orders over to web-2, and waits for orders/a");
  }

  @Test
  void historyHasThePresentRunAndOneLineForARunThatFinishedLater() {
    JsonValue history =
        JsonValue.parse(
            """
            {"running":{"started":"2026-01-03T03:00:00.5Z","replica":"b","attempt":2},
             "events":[{"kind":"ABANDONED","time":"2026-01-03T02:00:00Z","replica":"a",
              "finishedLater":"SUCCEEDED","durationMs":12,"detail":"no renewal"}]}
            """);
    shows(JsonValue.parse(OVERVIEW).with(history).toString());

    assertThat(run("jobs history Billing#send").out().lines().skip(1))
        .map(line -> line.replaceAll(" {2,}", "|"))
        .containsExactly(
            "2026-01-03T03:00:00Z|running|b|-|retry, attempt 2",
            "2026-01-03T02:00:00Z|abandoned, finished later|a|12 ms|no renewal");
  }

  /** Every tenth of 300 tenants has failed, and the last of those is paused. */
  private void showTenants() {
    String jobs =
        IntStream.rangeClosed(1, 300)
            .mapToObj(
                tenant ->
                    ("{'id':'orders/bill-%d','recorded':true,'failed':%b,'paused':%b,'mayRun':%b,"
                            + "'result':{'outcome':%s}")
                        .formatted(
                            tenant,
                            tenant % 10 == 0,
                            tenant == 300,
                            tenant != 300,
                            tenant % 10 == 0
                                ? "'FAILED','error':'down'},'failureDetail':'down; at A.b(A.java:7), A.c(A.java:9); trace 4f'"
                                : "'SUCCEEDED'}"))
            .collect(Collectors.joining(",", "'retiredJobs':7,'jobs':[", "]}"));
    shows(OVERVIEW.substring(0, OVERVIEW.indexOf("\"jobs\"")) + jobs.replace('\'', '"'));
  }

  @Test
  void failedJobsComeFirstAndStatusKeepsTheLeaderInSight() {
    showTenants();
    String summary =
        "30 jobs failed, 1 is paused; 300 jobs in all; 7 more cancelled, forgotten or replaced";
    assertThat(run("jobs").out())
        .containsSubsequence("bill-20 ", "bill-100 ", "bill-300 ", "bill-1 ", "bill-2 ", summary)
        .contains("orders/bill-10: down; at A.b(A.java:7)\n");
    assertThat(run("jobs --state failed --filter BILL-2 --json").out()).hasLineCount(11);
    assertThat(run("status").out().lines())
        .hasSizeLessThan(24)
        .endsWith(summary + "; 5 shown, see election jobs --all");
  }

  @Test
  void oneConfirmedActionReachesEachJobThatMatches() {
    showTenants();
    Ran unconfirmed = run("jobs run --state failed");
    assertThat(unconfirmed.exitCode()).isEqualTo(2);
    assertThat(unconfirmed.err()).contains("add --yes to run 29 jobs (orders/bill-10, ");
    assertThat(replica.orders()).isEmpty();

    Ran ran = run("jobs run --state failed --yes");
    assertThat(ran.exitCode()).isZero();
    assertThat(ran.err()).contains("run does not apply to 1 of the 30 jobs");
    assertThat(replica.orders())
        .hasSize(29)
        .doesNotHaveDuplicates()
        .allMatch(order -> order.contains("0\""));

    replica.answers(ACTIONS, 503, "{\"detail\":\"the store is down\"}");
    Ran failed = run("jobs pause --all --yes");
    assertThat(failed.exitCode()).isOne();
    assertThat(failed.err())
        .contains("the store is down", "done for 0 of 299 jobs", "not sent: orders/bill-4, ");
    assertThat(replica.orders()).hasSize(29 + 3);
  }

  @Test
  void retiredJobIsFoundByItsWholeIdAndItsHistoryShowsTheFailingLine() {
    JsonValue history =
        JsonValue.parse(
            """
            {"state":{"id":"orders/gone"},"events":[{"kind":"FAILED","time":"2026-01-03T02:00:00Z",
             "replica":"a","detail":"no; at home; at A.b(A.java:7), A.c\\u001b(A.java:9); trace 4f"}]}
            """);
    shows(JsonValue.parse(OVERVIEW).with(history).toString());

    assertThat(run("jobs history orders/gone").out().lines().skip(1))
        .map(line -> line.replaceAll(" {2,}", "|"))
        .containsExactly(
            "2026-01-03T02:00:00Z|failed|a|-|no; at home",
            "|at A.b(A.java:7)",
            "|at A.c\\u001b(A.java:9)",
            "|trace 4f");
  }

  @Test
  void showsAHistoryAndEscapesItsTexts() {
    JsonValue history =
        JsonValue.parse(
            """
        {"note":"in\\u001b memory","events":[
         {"kind":"PAUSED","time":"2026-01-04T08:00:00.5Z","replica":"b\\u009b","login":"al\\u202e"},
         {"kind":"FAILED","time":"2026-01-03T02:00:00.012Z","firstDue":"2026-01-03T02:00:00Z",
          "replica":"a","attempt":2,"durationMs":12,"detail":"full\\u001b[2J"},
         {"kind":"MISSED","time":"2026-01-02T09:00:00Z","firstDue":"2026-01-01T02:00:00Z",
          "due":"2026-01-02T02:00:00Z","count":2,"replica":"a"}]}
        """);
    shows(JsonValue.parse(OVERVIEW).with(history).toString());

    Ran ran = run("jobs history Billing#send");
    assertThat(ran.out().lines())
        .map(line -> line.replaceAll(" {2,}", "|"))
        .containsExactly(
            "TIME|EVENT|ON|TOOK|DETAIL",
            "2026-01-04T08:00:00Z|paused|b\\u009b|-|by al\\u202e",
            "2026-01-03T02:00:00Z|failed|a|12 ms|retry, attempt 2; full\\u001b[2J",
            "2026-01-02T09:00:00Z|missed|a|-|2 times; due 2026-01-01T02:00:00Z to 2026-01-02T02:00:00Z");
    assertThat(ran.err().strip()).isEqualTo("election: warning: in\\u001b memory");
    assertThat(replica.heard())
        .anyMatch(
            request ->
                request.target().endsWith("/overview?history=orders%2Forg.acme.Billing%23send"));
    assertThat(run("jobs history Billing#send --json").out().lines())
        .allMatch(line -> line.matches("[ -~]+"))
        .map(JsonValue::parse)
        .isEqualTo(history.get("events").elements());
  }

  @Test
  void readsTheOverviewOfThousandsOfJobs() {
    shows(" ".repeat(2 << 20) + OVERVIEW);
    assertThat(run("jobs").out()).contains("Billing#send");
  }

  @Test
  void jsonKeepsEveryValue() {
    assertThat(run("jobs list --json").out().lines().map(JsonValue::parse))
        .containsExactlyElementsOf(JsonValue.parse(OVERVIEW).get("jobs").elements());
    assertThat(JsonValue.parse(run("status --json").out()).elements().get(0).members())
        .containsAllEntriesOf(JsonValue.parse(OVERVIEW).members())
        .containsKey("url");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "jobs pause Billing#send | action:pause,name:orders/org.acme.Billing#send",
        "jobs run orders/org.acme.Mail#send | action:run,name:orders/org.acme.Mail#send",
        "jobs abandon Mail#send | action:abandon,name:orders/org.acme.Mail#send,run:run-1",
        "jobs forget Billing#send | action:forget,name:orders/org.acme.Billing#send",
        "elections release orders | action:release,name:orders",
        "elections transfer orders web-2 | action:transfer,name:orders,to:web-2"
      })
  void sendsOneActionToTheReplicaThatAnswers(String words, String sent) throws Exception {
    Ran ran = run(words + " --url " + ScriptedNodes.nobody());

    assertThat(ran.out().strip()).as(ran.err()).isEqualTo("stored");
    assertThat(replica.orders())
        .map(order -> order.replace("\"", ""))
        .singleElement()
        .asString()
        .contains("{" + sent + "}");
  }

  @ParameterizedTest
  @CsvSource({
    "pause send, 2, matches several jobs",
    "pause ling#send, 2, has no job",
    "pause, 2, name the job",
    "pause --filter= --yes, 2, name the job",
    "pause Mail#send --all --yes, 2, not both",
    "abandon --all --yes, 2, name the job",
    "pause orders/typo, 2, has no job",
    "history, 2, name the job",
    "stop send, 2, unknown action",
    "abandon Billing#send, 1, no known run"
  })
  void unclearRequestChangesNothing(String words, int exitCode, String reason) {
    Ran ran = run("jobs " + words);

    assertThat(ran.exitCode()).isEqualTo(exitCode);
    assertThat(ran.err()).hasLineCount(1).contains(reason);
    assertThat(replica.orders()).isEmpty();
  }

  @Test
  void refusalsNameTheirRemedy() {
    replica.answers(ACTIONS, 409, "{\"detail\":\"resume it first\"}");
    Ran refused = run("jobs run Mail#send");
    assertThat(refused.exitCode()).isOne();
    assertThat(refused.err()).contains("resume it first");
    shows(OVERVIEW.replace("\"mayChange\":true", "\"mayChange\":false"));
    assertThat(run("jobs run Mail#send").err()).contains("set the key");
    replica.answers("/actuator/election/overview", 401, "{}");
    assertThat(run("status").err()).contains("log in with --user");
    shows("<html>");
    assertThat(run("jobs").err()).contains("exposure.include=election");
  }

  @Test
  void actionCarriesTheCsrfTokenAndItsCookie() {
    replica.answers(
        "/actuator/election/csrf", 200, "{\"header\":\"X-CSRF-TOKEN\",\"token\":\"t-1\"}");
    replica.header("Set-Cookie", () -> "JSESSIONID=s-1; Path=/; HttpOnly");
    assertThat(run("jobs run Mail#send").exitCode()).isZero();
    assertThat(replica.heard())
        .filteredOn(request -> request.method().equals("POST"))
        .map(request -> request.header("X-CSRF-TOKEN") + " " + request.header("Cookie"))
        .containsExactly("t-1 JSESSIONID=s-1");

    replica.answers(ACTIONS, 403, "{}");
    assertThat(run("jobs run Mail#send").err()).hasLineCount(1).contains("role", "CSRF token");
  }

  private static String withNamedJobsOnly(String overview) {
    return overview.replace(
        "[{\"name\":\"orders\",",
        "[{\"name\":\"orders\",\"state\":\"FREE\",\"inUse\":false},{\"name\":\"reports\",");
  }

  @Test
  void statusJudgesTheNamesIfTheDefaultElectionIsUnused() {
    shows(withNamedJobsOnly(OVERVIEW));
    assertThat(run("status").exitCode()).isZero();
    assertThat(run("status").out()).startsWith("web-1 leads reports with token 7");

    shows(
        withNamedJobsOnly(OVERVIEW)
            .replace("\"HELD\",\"holder\":{\"name\":\"web-1\"}", "\"FREE\""));
    assertThat(run("status").exitCode()).isEqualTo(4);
    assertThat(run("status").out()).startsWith("reports has no known leader");

    shows(
        withNamedJobsOnly(OVERVIEW)
            .replace("\"HELD\",\"holder\":{\"name\":\"web-1\"}", "\"FREE\",\"onDemand\":true"));
    assertThat(run("status").exitCode()).isZero();
    assertThat(run("status").out()).startsWith("reports is taken on demand");
  }

  @Test
  void replicaWithOnlyLocksNeitherLeadsNorFollows() {
    shows(
        withNamedJobsOnly(OVERVIEW)
            .replace(
                "{\"name\":\"web-1\"},\"token", "{\"name\":\"web-2\"},\"onDemand\":true,\"token"));

    assertThat(run("status").out())
        .startsWith("web-2 holds reports")
        .containsPattern("web-2 +unused");
  }

  @Test
  void lockWithKeysIsNotUnknown() {
    shows(
        OVERVIEW.replace(
            "\"HELD\",\"holder\":{\"name\":\"web-1\"}", "\"UNKNOWN\",\"hasKeys\":true"));

    assertThat(run("elections list").out()).containsPattern("orders +per key");
    assertThat(run("elections list --json").out()).contains("UNKNOWN");
  }

  @Test
  void runningJobShowsNoEarlierResultAndItsNextFiringAsLate() {
    shows(
        OVERVIEW
            .replace("\"failed\":true", "\"running\":{\"id\":\"run-2\",\"alive\":true}")
            .replace("2026-01-02T02:00:00Z", "2026-01-01T08:58:41Z"));

    assertThat(run("jobs").out())
        .containsPattern("Billing#send +running +7 h ago +web-1 +- +79 s late");
  }

  @Test
  void statusOfAQuarkusReplicaWithNamedJobsOnly() {
    replica.answers(
        "/election",
        200,
"""
{"clusterId":"orders","nodeId":0,"role":"FOLLOWER","term":0,"isLeader":false,"paused":false,
 "leaseRemainingMs":0,"storage":"jdbc","engine":"jdbc","members":[],"inUse":false}
""");
    replica.answers("/actuator/election/overview", 404, "");
    replica.answers("/election/overview", 403, "{}");
    assertThat(run("status").exitCode()).isZero();
    assertThat(run("status").out())
        .contains("election.control=read", "unused")
        .doesNotContain("follower");

    replica.answers("/election/overview", 200, withNamedJobsOnly(OVERVIEW));
    assertThat(run("status").out()).startsWith("web-1 leads reports");
    assertThat(run("status --json").out()).contains("clusterId");
  }

  @Test
  void statusAndElectionsShowTheHolders() {
    Ran status = run("status");
    assertThat(status.exitCode()).isZero();
    assertThat(status.out())
        .startsWith("web-1 leads orders with token 7")
        .containsPattern("web-2 +follower");
    assertThat(run("elections list").out())
        .containsPattern("orders +held +web-1 +7 +-")
        .isEqualTo(run("elections show orders").out());
    assertThat(run("elections partitions tenants").out())
        .containsPattern("web-1 +working +2 +0-1\\s+- +unowned +1 +2");
    shows(OVERVIEW.replace("\"HELD\",\"holder\":{\"name\":\"web-1\"}", "\"FREE\""));
    assertThat(run("status").exitCode()).isEqualTo(4);
  }
}
