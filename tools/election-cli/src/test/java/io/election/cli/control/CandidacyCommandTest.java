package io.election.cli.control;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.election.cli.Ran;
import io.election.fixtures.nodes.ScriptedNode;
import io.election.fixtures.nodes.ScriptedNodes;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code pause} and {@code resume}. */
class CandidacyCommandTest {

  @AutoClose private final ScriptedNodes nodes = new ScriptedNodes();

  @Test
  void aNodeMayBeNamedByItsId() throws Exception {
    ScriptedNode second = nodes.node().answers("/election/pause", 200, "{\"paused\":true}");
    ScriptedNode first =
        nodes.node().says(ScriptedNodes.leading(1, 8).replace("127.0.0.1:2", second.authority()));

    assertThat(Ran.election("pause", "2", "--url", first.url()).exitCode()).isZero();
    assertThat(Ran.election("pause", "7", "--url", first.url()))
        .isEqualTo(new Ran(2, "", "election: node 7 is not a member\n"));
    assertThat(second.orders()).containsExactly("/election/pause {}");
    assertThat(first.orders()).isEmpty();
  }

  @Test
  void theNodeThatIsNamedIsPausedAndResumed() throws Exception {
    ScriptedNode node =
        nodes
            .node()
            .answers("/election/pause", 200, "{\"paused\":true}")
            .answers("/election/resume", 200, "{\"paused\":false}");

    Ran paused = Ran.election("pause", "--url", node.url());
    Ran resumed = Ran.election("resume", "--url", node.url());

    assertThat(paused.exitCode()).isZero();
    assertThat(paused.out())
        .startsWith(node.url() + " is paused: it votes, but does not stand")
        .contains("until it is resumed or restarted");
    assertThat(resumed.exitCode()).isZero();
    assertThat(resumed.out())
        .isEqualToIgnoringNewLines(node.url() + " is not paused: it may stand for election again");
    assertThat(node.orders()).containsExactly("/election/pause {}", "/election/resume {}");
  }

  @ParameterizedTest
  @ValueSource(strings = {"pause", "resume"})
  void toSteerAllOfThemIsNeverMeantSilently(String command) {
    Ran ran = Ran.election(command);

    assertThat(ran.exitCode()).isEqualTo(2);
    assertThat(ran.err())
        .isEqualToIgnoringNewLines(
            "election: which node? Name it with --url, like --url http://127.0.0.1:7103;"
                + " see election help "
                + command);
  }

  @Test
  void severalThatAreNamedAreAllAskedAndOneThatFailsIsAnError() throws Exception {
    ScriptedNode first = nodes.node().answers("/election/pause", 200, "{\"paused\":true}");
    ScriptedNode old = nodes.node();
    String nobody = ScriptedNodes.nobody();

    Ran ran =
        Ran.election("pause", "--json", "--url", first.url(), "--url", old.url(), "--url", nobody);

    assertThat(ran.exitCode()).isEqualTo(1);
    assertThat(ran.err().lines())
        .singleElement()
        .asString()
        .contains(old.url() + ": does not offer /election/pause", nobody + ": connection refused");
    JsonNode json = new ObjectMapper().readTree(ran.out());
    assertThat(json).hasSize(3);
    assertThat(json.get(0).get("url").asText()).isEqualTo(first.url());
    assertThat(json.get(0).get("paused").asBoolean()).isTrue();
    assertThat(json.get(1).get("error").asText()).contains("older version");
    assertThat(json.get(2).get("error").asText()).isEqualTo("connection refused");
  }

  @Test
  void whenNobodyAnswersTheExitCodeIsFive() throws Exception {
    assertThat(Ran.election("resume", "--url", ScriptedNodes.nobody()).exitCode()).isEqualTo(5);
  }
}
