package io.election.cli.elections;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.election.cli.Ran;
import io.election.fixtures.nodes.ScriptedNode;
import io.election.fixtures.nodes.ScriptedNodes;
import java.io.IOException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code elections list}, {@code show}, {@code watch} and {@code release}. */
@Timeout(60)
class ElectionsCommandTest {

  private static final String BILLING =
      "{\"name\":\"billing\",\"state\":\"HELD\",\"holder\":{\"name\":\"web-1\",\"address\":\"\"},"
          + "\"token\":\"30064771073\",\"since\":\"2026-01-01T00:00:00Z\",\"waiting\":2}";
  private static final String REPORTS =
      "{\"name\":\"reports\",\"state\":\"FREE\",\"holder\":null,\"token\":null,\"waiting\":0}";

  @AutoClose private final ScriptedNodes nodes = new ScriptedNodes();
  private ScriptedNode leader;

  @BeforeEach
  void startLeader() throws IOException {
    leader = nodes.node().says(ScriptedNodes.leading(1, 7));
  }

  @Test
  void theLeaderIsAskedThoughAFollowerWasNamed() throws Exception {
    String follower = nodes.follower(2, 7, 1, leader.authority());
    leader.answers(
        "/elections", 200, "{\"elections\":[" + BILLING + "," + REPORTS + "],\"next\":null}");

    Ran ran = Ran.election("elections", "list", "--url", follower);

    assertThat(ran.exitCode()).isZero();
    assertThat(ran.out().lines().map(line -> line.replaceAll(" +", " ").strip()))
        .containsExactly(
            "ELECTION STATE LEADER TOKEN WAITING",
            "billing held web-1 30064771073 2",
            "reports free - - 0");
  }

  @Test
  void groupIsListedByWorker() {
    String held =
        Stream.of("0=a", "1=a", "2=c", "4=a", "workers/6/0=a", "workers/6/1=b", "archive=x")
            .map(each -> each.split("=", -1))
            .map(each -> BILLING.replace("billing", "orders/" + each[0]).replace("web-1", each[1]))
            .collect(Collectors.joining(","));
    leader.answers("/elections", 200, "{\"elections\":[" + held + "],\"next\":null}");

    Ran ran = Ran.election("elections", "partitions", "orders", "--url", leader.url());
    Ran json = Ran.election("elections", "partitions", "orders", "--json", "--url", leader.url());
    Ran unknown = Ran.election("elections", "partitions", "prices", "--url", leader.url());

    assertThat(ran.out().lines().map(line -> line.replaceAll(" +", " ").strip()))
        .containsExactly(
            "WORKER STATE COUNT PARTITIONS",
            "a working 3 0-1,4",
            "b working 0 -",
            "c leaving 1 2",
            "- unowned 2 3,5");
    assertThat(json.out()).contains("{\"worker\":null,\"state\":\"unowned\",\"partitions\":[3,5]}");
    assertThat(unknown.exitCode()).isOne();
    assertThat(unknown.err()).contains("the leader knows no worker of the group prices");
  }

  @Test
  void oneIsShownAsTheLeaderDescribesIt() {
    leader.answers("/elections/shards/17", 200, BILLING);

    Ran ran = Ran.election("elections", "show", "shards/17", "--json", "--url", leader.url());

    assertThat(ran.exitCode()).isZero();
    assertThat(ran.out()).isEqualToIgnoringNewLines(BILLING);
  }

  @Test
  void oneIsTakenAway() {
    leader.answers("/elections/billing/release", 200, BILLING);

    Ran ran = Ran.election("elections", "release", "billing", "--url", leader.url());

    assertThat(ran).isEqualTo(new Ran(0, "web-1 was told to release billing\n", ""));
    assertThat(leader.orders()).containsExactly("/elections/billing/release {}");
  }

  @Test
  void refusedReleaseOfOneHoldIsNotRepeated() {
    leader.answers(
        "/elections/billing/release",
        409,
        "{\"reason\":\"NOT_THAT_HOLD\",\"detail\":\"the hold has ended\"}");

    Ran ran = Ran.election("elections", "release", "billing", "--hold=7", "--url", leader.url());

    assertThat(ran.exitCode()).isOne();
    assertThat(ran.err()).contains("the hold has ended");
    assertThat(leader.orders()).containsExactly("/elections/billing/release {\"token\":\"7\"}");
  }

  @ParameterizedTest
  @CsvSource({"keys", "release"})
  void nameOfALockListsItsHeldKeysWithTheOldestFirst(String command) {
    String young = BILLING.replace("billing", "election-key/account=1");
    String old = BILLING.replace("billing", "election-key/account=2").replace("2026", "2025");
    leader.answers("/elections/account/release", 200, REPORTS.replace("reports", "account"));
    leader.answers("/elections", 200, "{\"elections\":[" + young + "," + old + "],\"next\":null}");

    Ran ran = Ran.election("elections", command, "account", "--url", leader.url());

    assertThat(
            ran.out()
                .lines()
                .map(line -> line.replaceAll(" +", " ").replaceAll("\\d+ d", "AGE").strip()))
        .containsExactly(
            "KEY HOLDER AGE TOKEN CALL NAME",
            "2 web-1 AGE 30064771073 - election-key/account=2",
            "1 web-1 AGE 30064771073 - election-key/account=1");
  }

  @ParameterizedTest
  @CsvSource({"FREE, has no holder", "UNKNOWN, may have a holder"})
  void releasingANameWithoutAHolderSaysSo(String state, String reason) {
    leader.answers("/elections/reports/release", 200, REPORTS.replace("FREE", state));

    Ran ran = Ran.election("elections", "release", "reports", "--url", leader.url());

    assertThat(ran.exitCode()).isZero();
    assertThat(ran.out()).isEmpty();
    assertThat(ran.err()).startsWith("election: nothing was released: reports " + reason);
  }

  @Test
  void hostileAndLongNamesStayOneLineInAPipeAndKeepTheirValueInJson() throws Exception {
    String hostile =
        BILLING
            .replace("billing", "x".repeat(200) + "\\u202e")
            .replace("web-1", "w\\u00fc\\u202e\\u001b");
    leader.answers("/elections", 200, "{\"elections\":[" + hostile + "],\"next\":null}");

    String table = Ran.election("elections", "list", "--url", leader.url()).out();
    String json = Ran.election("elections", "list", "--json", "--url", leader.url()).out();

    assertThat(table.lines()).hasSize(2).allMatch(line -> line.matches("[^\\p{Cc}\\p{Cf}]+"));
    assertThat(table).contains("x".repeat(200));
    assertThat(table).contains("\\u202e\\u001b");
    assertThat(json).matches("[ -~\\r\\n]*");
    assertThat(new ObjectMapper().readTree(json)).isEqualTo(new ObjectMapper().readTree(hostile));
  }

  @Test
  void whereNobodyLeadsNobodyKnows() throws Exception {
    assertThat(Ran.election("elections", "list", "--url", nodes.candidate(1, 7)).exitCode())
        .isEqualTo(4);
    assertThat(Ran.election("elections", "list", "--url", ScriptedNodes.nobody()).exitCode())
        .isEqualTo(5);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          elections                          | say what to do: list, show, watch, keys, release, transfer or partitions
          elections show a/release           | the name of an election must not end with 'release'
          run --ttl 5s true                  | --ttl belongs to --election NAME
          run --election a --ignore-failures true | with --election, no failures are counted; omit --ignore-failures
          run --election a/events true       | the name of an election must not end with 'events'
          run --election a --ttl 10ms true   | the ttl must be at least 1000 ms, not 10 ms
          """)
  void wrongInputIsOneLine(String arguments, String line) {
    assumeFalse(OS.WINDOWS.isCurrentOs() && arguments.startsWith("run"), "run needs POSIX signals");
    Ran ran = Ran.election(arguments.split(" "));

    assertThat(ran.exitCode()).isEqualTo(2);
    assertThat(ran.err().lines())
        .singleElement()
        .asString()
        .startsWith("election: ")
        .contains(line);
  }
}
