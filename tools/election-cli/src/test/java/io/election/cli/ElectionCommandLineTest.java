package io.election.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.nodes.ScriptedNode;
import io.election.fixtures.nodes.ScriptedNodes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ElectionCommandLineTest {

  @Test
  void theVersionIsTheOneThatWasBuilt() {
    Ran ran = Ran.election("--version");

    assertThat(ran.exitCode()).isZero();
    assertThat(ran.out().strip()).matches("election \\d+\\.\\d+\\.\\d+(-SNAPSHOT)?");
  }

  @ParameterizedTest
  @ValueSource(strings = {"node.id=2", "--node-id 2", "--node-id=2", "--node.id 2", "-Dnode.id 2"})
  void aNodeIdInAnotherFormGetsTheRightOne(String arguments) {
    Ran ran = Ran.election(arguments.split(" ", -1));

    assertThat(ran.exitCode()).isEqualTo(2);
    assertThat(ran.err()).hasLineCount(1).endsWith("; to start a node, write -Dnode.id=2\n");
  }

  @Test
  void aNodeIdAfterACommandGetsTheHelpOfThatCommand() {
    assertThat(Ran.election("status", "--node-id", "2").err()).endsWith("election help status\n");
  }

  @Test
  void onlyTheTypedCommandIsBuilt() {
    assertThat(
            ElectionCommandLine.commandLine(new KeptRecord(), "status", "--json").getSubcommands())
        .containsOnlyKeys("status");
  }

  @ParameterizedTest
  @ValueSource(strings = {"help", "--help", "-h"})
  void helpNamesTheCommandsAndHowToStartANode(String help) {
    Ran ran = Ran.election(help);

    assertThat(ran.exitCode()).isZero();
    assertThat(ran.out())
        .contains("cluster", "status", "simulate", "java -jar distribution/node.jar -Dnode.id=2");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "cluster",
        "status",
        "watch",
        "transfer",
        "resign",
        "pause",
        "resume",
        "elections",
        "jobs",
        "run",
        "doctor",
        "simulate",
        "completion"
      })
  void everyCommandHasItsHelp(String command) {
    Ran help = Ran.election("help", command);

    assertThat(help.exitCode()).isZero();
    assertThat(help.out()).startsWith("Usage: election " + command);
    assertThat(Ran.election(command, "--help")).isEqualTo(help);
    assertThat(Ran.election(command, "-h")).isEqualTo(help);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "elect",
        "",
        "--frobnicate",
        "help elect",
        "status extra",
        "status --frobnicate",
        "watch extra",
        "transfer --to",
        "transfer 3 --to 2",
        "transfer 0",
        "pause two",
        "resign --to 3",
        "pause",
        "resume",
        "run",
        "run --",
        "run --max-clock-drift 0.5 true",
        "doctor --samples 2",
        "doctor --timeout-min 200ms",
        "completion zsh",
        "cluster --nodes 0",
        "cluster --nodes 10",
        "cluster --nodes x",
        "cluster --base-port 0",
        "cluster --base-port 65534 --nodes 3",
        "cluster --storage foo"
      })
  void wrongUsageIsOneLineThatNamesTheWayOut(String arguments) {
    Ran ran = Ran.election(arguments.isEmpty() ? new String[0] : arguments.split(" "));

    assertThat(ran.exitCode()).isEqualTo(2);
    assertThat(ran.out()).isEmpty();
    assertThat(ran.err().lines())
        .singleElement()
        .asString()
        .startsWith("election: ")
        .containsAnyOf("the commands are", "see election help");
  }

  /** As Java says of one with letters that the locale does not have. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "cluster --data-dir",
        "doctor --data-dir",
        "status --user ada --password-file",
        "simulate --out",
        "simulate --rtt-matrix"
      })
  void aPathThatCannotBeWrittenIsOneLine(String arguments) {
    Ran ran = Ran.election((arguments + " no\0path").split(" "));

    assertThat(ran.exitCode()).isEqualTo(2);
    assertThat(ran.err().lines())
        .singleElement()
        .asString()
        .contains("set LC_ALL=C.UTF-8")
        .doesNotContain("java.");
  }

  @Test
  void everyExitCodeHasItsMeaning() throws Exception {
    try (ScriptedNodes nodes = new ScriptedNodes()) {
      ScriptedNode leader =
          nodes
              .node()
              .says(ScriptedNodes.leading(1, 8))
              .answers("/election/transfer", 504, "{\"detail\":\"node 2 is paused\"}");
      ScriptedNode follower = nodes.node().answers("/election/transfer", 409, "{\"leaderId\":1}");
      String alone = nodes.candidate(3, 8);

      assertThat(exitCode("status", "--url", leader.url())).as("done").isZero();
      assertThat(exitCode("transfer", "--url", leader.url())).as("error").isEqualTo(1);
      assertThat(exitCode("transfer", "--too")).as("usage").isEqualTo(2);
      assertThat(exitCode("transfer", "--url", follower.url())).as("does not lead").isEqualTo(3);
      assertThat(exitCode("status", "--url", alone)).as("no leader").isEqualTo(4);
      assertThat(exitCode("status", "--url", ScriptedNodes.nobody())).as("no answer").isEqualTo(5);
    }
  }

  private static int exitCode(String... arguments) {
    return Ran.election(arguments).exitCode();
  }

  @ParameterizedTest
  @ValueSource(strings = {"--help", "members --help", "elections --help", "simulate --help"})
  void helpHasOneLineForEachCommand(String arguments) {
    assertThat(
            Ran.election(arguments.split(" "))
                .out()
                .lines()
                .dropWhile(line -> !line.equals("Commands:"))
                .skip(1)
                .takeWhile(line -> line.startsWith(" ")))
        .isNotEmpty()
        .allMatch(line -> line.matches("  [a-z].{1,77}"));
  }

  @Test
  void anArgumentCannotSteerTheTerminal() {
    assertThat(Ran.election("a\u001b[2J" + Character.toString(0x202E)).err())
        .startsWith("election: unknown command a\\u001b[2J\\u202e;");
  }

  @Test
  void anUnknownCommandIsNamed() {
    assertThat(Ran.election("elect").err())
        .isEqualToIgnoringNewLines(
            "election: unknown command elect; the commands are cluster, status, watch,"
                + " transfer, resign, pause, resume, members, elections, jobs, run, doctor, simulate, class-data, completion, help");
  }

  @Test
  void mistypedWordGetsASuggestion() {
    assertThat(Ran.election("stauts").err()).contains("stauts (did you mean status?)");
    assertThat(Ran.election("elections", "relaese").err()).contains("did you mean release?");
    assertThat(Ran.election("status", "--jsno").err()).contains("did you mean --json?");
  }

  @Test
  void helpOfRunBeginsWithAnExampleAndEndsWithTheLogin() {
    assertThat(Ran.election("run", "--help").out())
        .containsSubsequence(
            "Examples:", "Options:", "--election=", "--health-cmd", "--user", "--certificate");
  }

  @Test
  void runIsRefusedOnWindows() {
    String system = System.setProperty("os.name", "Windows 11");
    try {
      Ran ran = Ran.election("run", "--", "no-such-program");

      assertThat(ran.exitCode()).isEqualTo(1);
      assertThat(ran.err()).startsWith("election: run does not work on Windows").hasLineCount(1);
    } finally {
      System.setProperty("os.name", system);
    }
  }
}
