package io.election.cli.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.file.Pem;
import io.election.api.file.TextFile;
import io.election.api.internal.PemTls;
import io.election.cli.Ran;
import io.election.fixtures.Awaiting;
import io.election.fixtures.certificates.CertificateAuthority;
import io.election.fixtures.nodes.ScriptedNode;
import io.election.fixtures.nodes.ScriptedNodes;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code members}. */
class MembersCommandTest {

  private static final String CHANGED = "{\"members\":[]}";

  @AutoClose private final ScriptedNodes nodes = new ScriptedNodes();

  /** Where node 2 answers. */
  private String moved;

  @BeforeEach
  void startNode2() throws Exception {
    moved = nodes.node().says(ScriptedNodes.standing(2, 8)).authority();
  }

  @Test
  void aChangeWaitsForTheElectionThatIsUnderWay() throws Exception {
    ScriptedNode node =
        nodes
            .node()
            .says(ScriptedNodes.standing(1, 8))
            .answers("/election/members/2", 200, CHANGED);
    onceAsked(node, () -> node.says(ScriptedNodes.leading(1, 9)));

    Ran ran = Ran.election("members", "move", "2", moved, "--url", node.url());

    assertThat(ran.exitCode()).isZero();
    assertThat(ran.err()).hasLineCount(1).startsWith("nobody leads at the moment; waiting");
    assertThat(ran.out())
        .isEqualToIgnoringNewLines("node 2 is expected at " + moved + "node 2 answers there");
    assertThat(node.orders())
        .containsExactly("/election/members/2 {\"address\":\"" + moved + "\"}");
  }

  @Test
  void aMoveToAWrongPortWarnsAndSaysHowToUndoIt() throws Exception {
    ScriptedNode node =
        nodes.node().says(ScriptedNodes.leading(1, 9)).answers("/election/members/2", 200, CHANGED);
    String closed = URI.create(ScriptedNodes.nobody()).getAuthority();
    String ofAnother = nodes.node().says(ScriptedNodes.standing(7, 8)).authority();

    Ran toNobody = Ran.election("members", "move", "2=" + closed, "--url", node.url());
    Ran toAnother = Ran.election("members", "move", "2", ofAnother, "--url", node.url());

    assertThat(toNobody.exitCode()).isZero();
    assertThat(toNobody.err())
        .startsWith("warning: node 2 does not answer at " + closed + " (connection refused)")
        .contains("election members move 2 127.0.0.1:2 undoes this");
    assertThat(toAnother.err()).contains("(node 7 does)");
  }

  @Test
  void aNewMemberMayBeTwoWordsAndIsLookedForIfNobodyWaits() throws Exception {
    ScriptedNode node =
        nodes.node().says(ScriptedNodes.leading(1, 9)).answers("/election/members", 200, CHANGED);
    String closed = URI.create(ScriptedNodes.nobody()).getAuthority();

    Ran ran = Ran.election("members", "add", "4", closed, "--no-wait", "--url", node.url());

    assertThat(ran.exitCode()).isZero();
    assertThat(node.orders())
        .containsExactly("/election/members {\"id\":4,\"address\":\"" + closed + "\"}");
    assertThat(ran.err()).startsWith("warning: node 4 does not answer at " + closed);
  }

  @Test
  void addAndRemoveWarnOnlyOfAVoterThatMissesTheChange() throws Exception {
    String status = ScriptedNodes.leading(1, 9);
    ScriptedNode node =
        nodes
            .node()
            .says(status)
            .answers("/election/members", 200, CHANGED)
            .answers("/election/members/2", 200, CHANGED);
    String[] add = {"members", "add", "4", moved, "--no-wait", "--url", node.url()};
    String[] remove = {"members", "remove", "2", "--even-if-unreachable", "--url", node.url()};

    assertThat(Ran.election(add).err())
        .containsOnlyOnce("node 2 missed this change")
        .as("without TLS")
        .doesNotContain("election.members.4");
    assertThat(Ran.election(remove).err())
        .hasLineCount(1)
        .startsWith("warning: node 2 missed this change")
        .containsSubsequence("a second leader", "empty its directory", "no risk if members init");

    node.says(status.replace("\"reachable\":false", "\"reachable\":true"));

    assertThat(Ran.election(add).err()).doesNotContain("missed this change");
    assertThat(Ran.election(remove).err()).isEmpty();
  }

  @Test
  void addWaitsForTheComparisonOfLoginsAndPassesItOn() throws Exception {
    String status = ScriptedNodes.leading(1, 9);
    AtomicInteger looksAfterTheChange = new AtomicInteger();
    ScriptedNode node = nodes.node().answers("/election/members", 200, CHANGED);
    node.otherwise(
        request -> {
          boolean isCompared =
              !node.orders().isEmpty() && looksAfterTheChange.incrementAndGet() > 2;
          String field = isCompared ? "\"warnings\":[\"other logins\"]" : "\"uncompared\":[4]";
          return new ScriptedNode.Answer(
              200, "", status.replace("\"members\"", field + ",\"members\""));
        });

    Ran ran = Ran.election("members", "add", "4", moved, "--learner", "--url", node.url());

    assertThat(ran.exitCode()).isZero();
    assertThat(ran.err()).contains("warning: other logins");
  }

  @Test
  void aRepeatedInitSaysThatTheClusterWorks() throws Exception {
    String refusal =
        "{\"reason\":\"IMPOSSIBLE\",\"detail\":\"node 1 belongs to a cluster that is founded already\"}";
    ScriptedNode node =
        nodes
            .node()
            .says(ScriptedNodes.leading(1, 9))
            .answers("/election/members/init", 409, refusal);

    Ran ran = Ran.election("members", "init", "--url", node.url());

    assertThat(ran.exitCode()).isEqualTo(1);
    assertThat(ran.err())
        .contains("nothing to do: the cluster is founded already, and node 1 leads");
  }

  @Test
  void aChangeWaitsForTheOneBefore() throws Exception {
    ScriptedNode node =
        nodes
            .node()
            .says(ScriptedNodes.leading(1, 9))
            .answers("/election/members/2", 409, "{\"reason\":\"CHANGE_IN_PROGRESS\"}");
    onceOrdered(node, () -> node.answers("/election/members/2", 200, CHANGED));

    Ran ran = Ran.election("members", "move", "2", moved, "--url", node.url());

    assertThat(ran.exitCode()).isZero();
    assertThat(node.orders()).hasSize(2);
  }

  @Test
  void aChangeWaitsUntilANewLeaderHasHeardEverybody() throws Exception {
    ScriptedNode node = leaderThatHearsTooFew();
    onceOrdered(node, () -> node.answers("/election/members/2", 200, CHANGED));

    Ran ran = Ran.election("members", "move", "2", moved, "--url", node.url());

    assertThat(ran.exitCode()).isZero();
  }

  @Test
  void aChangeIsRefusedIfTheLeaderGoesOnHearingTooFew() throws Exception {
    ScriptedNode node = leaderThatHearsTooFew();

    Ran ran = Ran.election("members", "move", "2", moved, "--url", node.url());

    assertThat(ran.exitCode()).isEqualTo(1);
    assertThat(ran.err()).hasLineCount(1).contains("too few answer");
  }

  @Test
  void whoNeverWasAMemberIsNotSaidToBeRemoved() throws Exception {
    ScriptedNode node =
        nodes
            .node()
            .says(ScriptedNodes.leading(1, 9))
            .answers("/election/members/99", 409, "{\"reason\":\"CHANGE_IN_PROGRESS\"}");
    onceOrdered(
        node,
        () -> node.answers("/election/members/99", 422, "{\"detail\":\"there is no member 99\"}"));

    Ran ran = Ran.election("members", "remove", "99", "--url", node.url());

    assertThat(ran.exitCode()).isNotZero();
    assertThat(ran.err()).contains("there is no member 99");
  }

  private ScriptedNode leaderThatHearsTooFew() throws Exception {
    String refusal = "{\"reason\":\"WOULD_LOSE_MAJORITY\",\"detail\":\"too few answer\"}";
    return nodes
        .node()
        .says(ScriptedNodes.leading(1, 9))
        .answers("/election/members/2", 412, refusal);
  }

  /** Until the next election its followers name it, and nobody answers there. */
  @Test
  void aChangeWaitsWhileADeadLeaderIsMissed() throws Exception {
    String dead = URI.create(ScriptedNodes.nobody()).getAuthority();
    ScriptedNode node =
        nodes
            .node()
            .says(ScriptedNodes.following(2, 8, 1, dead))
            .answers("/election/members/1", 200, CHANGED);
    onceAsked(node, () -> node.says(ScriptedNodes.leading(2, 9)));

    Ran ran = Ran.election("members", "remove", "1", "--even-if-unreachable", "--url", node.url());

    assertThat(ran.exitCode()).isZero();
    assertThat(node.orders()).hasSize(1);
  }

  /** A leader that dies over a change may have made it, and so may a command that is repeated. */
  @Test
  void whoIsAMemberAlreadyIsNotAddedTwice() throws Exception {
    String second = "\"id\":2,";
    ScriptedNode node =
        nodes
            .node()
            .says(
                ScriptedNodes.leading(1, 9)
                    .replace(second, second + "\"kind\":\"LEARNER\",\"becomes\":\"VOTER\","));

    Ran ran = Ran.election("members", "add", "2=127.0.0.1:2", "--no-wait", "--url", node.url());

    assertThat(ran.exitCode()).isZero();
    assertThat(ran.out()).contains("node 2 at 127.0.0.1:2 is a member already");
    assertThat(node.orders()).isEmpty();
  }

  /** Each of these would end with one voter less. */
  @ParameterizedTest
  @CsvSource({
    "7, 4=10.0.0.4:7101, there is no member 7; nothing was changed",
    "2, 2=127.0.0.1:2, node 2 cannot replace itself",
    "2, 1=127.0.0.1:1, node 1 is already a voter"
  })
  void aWrongIdToReplaceChangesNothing(String old, String next, String reason) throws Exception {
    ScriptedNode node = nodes.node().says(ScriptedNodes.leading(1, 9));

    Ran ran = Ran.election("members", "replace", old, next, "--url", node.url());

    assertThat(ran.exitCode()).isEqualTo(2);
    assertThat(ran.err()).hasLineCount(1).contains(reason);
    assertThat(node.orders()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "members, no command was given; the commands of members are list",
    "members ad 4=host:1, unknown command ad (did you mean add?); the commands of members are list",
    "members add 4=host:1 --learner --witness, 'election: --learner, --witness are mutually exclusive'"
  })
  void aWrongLineSaysWhatThereIs(String line, String reason) throws Exception {
    Ran ran = Ran.election(line.split(" "));

    assertThat(ran.exitCode()).isEqualTo(2);
    assertThat(ran.err()).hasLineCount(1).contains(reason);
  }

  /** C9. */
  @Test
  void aLeaderHandsOverBeforeItIsRemovedByItsSuccessor() throws Exception {
    ScriptedNode successor =
        nodes
            .node()
            .says(
                ScriptedNodes.following(2, 8, 1, URI.create(ScriptedNodes.nobody()).getAuthority()))
            .answers("/election/members/1", 200, CHANGED);
    ScriptedNode leader =
        nodes
            .node()
            .says(ScriptedNodes.leading(1, 8))
            .answers("/election/transfer", 200, "{\"leaderId\":2,\"term\":9}")
            .answers("/election/members/1", 409, "{\"detail\":\"node 1 does not lead\"}");
    onceOrdered(
        leader,
        () -> {
          leader.says(ScriptedNodes.following(1, 9, 2, successor.authority()));
          successor.says(ScriptedNodes.leading(2, 9));
        });

    Ran ran =
        Ran.election("members", "remove", "1", "--url", leader.url(), "--url", successor.url());

    assertThat(ran.err()).isEmpty();
    assertThat(ran.exitCode()).isZero();
    assertThat(ran.out().lines())
        .containsExactly(
            "node 1 leads and hands over", "node 1 was removed; the majority is 2 of 2 voters");
    assertThat(leader.orders()).startsWith("/election/transfer {}");
    assertThat(successor.orders()).containsExactly("/election/members/1 ");
  }

  @Test
  void aFailedHandOverIsTriedThreeTimes() throws Exception {
    ScriptedNode leader =
        nodes
            .node()
            .says(ScriptedNodes.leading(1, 8))
            .answers("/election/transfer", 504, "{\"detail\":\"node 1 was elected\"}");

    Ran ran = Ran.election("members", "remove", "1", "--url", leader.url());

    assertThat(ran.exitCode()).isEqualTo(1);
    assertThat(ran.err()).hasLineCount(3).contains("(node 1 was elected); trying again");
    assertThat(leader.orders()).hasSize(3).containsOnly("/election/transfer {}");
  }

  @Test
  void theNewMemberGetsTheLoginWhenItSucceedsTheReplacedLeader(@TempDir Path directory)
      throws Exception {
    String ada = "Basic YWRhOnMzY3JldA==";
    ScriptedNode successor =
        nodes
            .node()
            .knowsOnly(ada)
            .says(ScriptedNodes.leading(4, 9))
            .answers("/election/members/1", 200, CHANGED);
    String address = onAnotherHost(successor);
    String status = ScriptedNodes.leading(1, 8);
    String added =
        "{\"id\":4,\"address\":\"" + address + "\",\"kind\":\"VOTER\",\"reachable\":true},";
    ScriptedNode leader =
        nodes
            .node()
            .knowsOnly(ada)
            .says(status)
            .answers("/election/members", 200, CHANGED)
            .answers("/election/transfer", 200, "{\"leaderId\":4,\"term\":9}")
            .answers("/election/members/1", 409, "{\"detail\":\"node 1 does not lead\"}");
    onceOrdered(
        leader,
        () ->
            leader.says(
                leader.orders().size() == 1
                    ? status.replace("\"members\":[", "\"members\":[" + added)
                    : ScriptedNodes.following(1, 9, 4, address)));

    Ran ran = asAda(directory, "members", "replace", "1", "4=" + address, "--url", leader.url());

    assertThat(ran.exitCode()).as(ran.err()).isZero();
    assertThat(successor.orders()).containsExactly("/election/members/1 ");
  }

  /** It may lead a cluster of its own, if it was started without {@code election.join}. */
  @Test
  void theNewMemberIsNotAskedWhoLeads(@TempDir Path directory) throws Exception {
    ScriptedNode alone = nodes.node().says(ScriptedNodes.leading(4, 1));

    Ran ran =
        asAda(
            directory,
            "members",
            "add",
            "4=" + onAnotherHost(alone),
            "--url",
            ScriptedNodes.nobody());

    assertThat(ran.exitCode()).isEqualTo(5);
    assertThat(alone.heard()).isEmpty();
  }

  /** This spelling of 127.0.0.1 is another host to the rule for logins. */
  private static String onAnotherHost(ScriptedNode node) {
    return "[::ffff:7f00:1]:" + node.port();
  }

  private static Ran asAda(Path directory, String... words) throws Exception {
    Path password = Files.writeString(directory.resolve("password"), "s3cret");
    System.setProperty("election.security.insecure", "true");
    try {
      return Ran.election(
          words(String.join(" ", words), "--user", "ada", "--password-file", password.toString()));
    } finally {
      System.clearProperty("election.security.insecure");
    }
  }

  private static String[] words(String line, String... more) {
    return Stream.concat(Stream.of(line.split(" ")), Stream.of(more)).toArray(String[]::new);
  }

  @ParameterizedTest
  @CsvSource({
    "add 4=ADDRESS --no-wait, election.members.4=",
    "move 1=ADDRESS, election.members.1="
  })
  void withTlsAVoterThatIsAwayGetsTheLineForTheNewHost(
      String change, String key, @TempDir Path directory) throws Exception {
    CertificateAuthority authority = new CertificateAuthority("members");
    authority.write(directory.resolve("ca.crt"));
    authority.issue("127.0.0.1").write(directory, "node");
    SSLContext tls =
        PemTls.context(
            PemTls.keys(
                Pem.certificates(TextFile.read(directory.resolve("node.crt"))),
                Pem.privateKey(TextFile.read(directory.resolve("node.key")))),
            null);
    String status = ScriptedNodes.leading(1, 9);
    try (ScriptedNode node = new ScriptedNode(tls)) {
      node.says(status).otherwise(request -> new ScriptedNode.Answer(200, "", CHANGED));
      String closed = URI.create(ScriptedNodes.nobody()).getAuthority();
      String[] access = {"--url", node.url(), "--certificate-authority", directory + "/ca.crt"};
      String[] words = words("members " + change.replace("ADDRESS", closed), access);
      Awaiting.await(
          "the first handshake, which can outlast a command's timeout, is over",
          () -> Ran.election(words("status", access)).exitCode() == 0);

      assertThat(Ran.election(words).err())
          .contains("warning: node 2 is away")
          .containsOnlyOnce(key + closed + "\n");

      node.says(status.replace("\"reachable\":false", "\"reachable\":true"));

      assertThat(Ran.election(words).err()).doesNotContain(key);
    }
  }

  @Test
  void whoDoesNotAnswerIsNotRemovedUnasked() throws Exception {
    ScriptedNode node = nodes.node().says(ScriptedNodes.leading(1, 9));

    Ran ran = Ran.election("members", "remove", "2", "--url", node.url());

    assertThat(ran.exitCode()).isEqualTo(1);
    assertThat(ran.err())
        .hasLineCount(1)
        .contains("node 2 does not answer", "--even-if-unreachable");
    assertThat(node.orders()).isEmpty();
  }

  /** Who only looks does not wait. */
  @Test
  void theListIsTheLeadersAndThereMayBeNone() throws Exception {
    ScriptedNode node = nodes.node().says(ScriptedNodes.standing(1, 8));

    Ran ran = Ran.election("members", "list", "--url", node.url());

    assertThat(ran.exitCode()).isEqualTo(4);
    assertThat(ran.err())
        .hasLineCount(1)
        .contains("nobody leads", "docs/clusters/operate.md if a majority");
  }

  @ParameterizedTest
  @ValueSource(strings = {"4", "x=host:1", "4=host", "0=host:1", "4=host:70000"})
  void whatIsNoMemberIsWrongUsage(String member) throws Exception {
    ScriptedNode node = nodes.node().says(ScriptedNodes.leading(1, 9));

    Ran ran = Ran.election("members", "add", member, "--url", node.url());

    assertThat(ran.exitCode()).isEqualTo(2);
    assertThat(ran.err()).contains(member.substring(member.indexOf('=') + 1) + "'");
    assertThat(node.orders()).isEmpty();
  }

  /** Does this when the node has given its first answer. */
  private static void onceAsked(ScriptedNode node, Runnable then) {
    node.header(
        "X-Asked",
        () -> {
          then.run();
          return "yes";
        });
  }

  /** Does this when the node has answered its first order. */
  private static void onceOrdered(ScriptedNode node, Runnable then) {
    onceAsked(
        node,
        () -> {
          if (!node.orders().isEmpty()) {
            then.run();
          }
        });
  }
}
