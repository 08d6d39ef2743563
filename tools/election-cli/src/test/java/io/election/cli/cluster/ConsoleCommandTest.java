package io.election.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.cli.cluster.ConsoleCommand.ForAll;
import io.election.cli.cluster.ConsoleCommand.ForNode;
import io.election.cli.cluster.ConsoleCommand.Target;
import io.election.cli.cluster.ConsoleCommand.Verb;
import io.election.cli.output.CommandFailure;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class ConsoleCommandTest {

  @Test
  void aVerbTakesANodeOrTheLeader() {
    assertThat(ConsoleCommand.parse("kill 2")).isEqualTo(new ForNode(Verb.KILL, new Target.Id(2)));
    assertThat(ConsoleCommand.parse("  FREEZE   leader "))
        .isEqualTo(new ForNode(Verb.FREEZE, new Target.Leader()));
    assertThat(ConsoleCommand.parse("thaw 1")).isEqualTo(new ForNode(Verb.THAW, new Target.Id(1)));
    assertThat(ConsoleCommand.parse("start 9"))
        .isEqualTo(new ForNode(Verb.START, new Target.Id(9)));
    assertThat(ConsoleCommand.parse("transfer 3"))
        .isEqualTo(new ForNode(Verb.TRANSFER, new Target.Id(3)));
  }

  @Test
  void theFormsOfTheShellWorkHereToo() {
    assertThat(List.of("transfer --to 3", "transfer --to=3"))
        .map(ConsoleCommand::parse)
        .containsOnly(new ForNode(Verb.TRANSFER, new Target.Id(3)));
    assertThat(ConsoleCommand.parse("transfer")).isEqualTo(ForAll.TRANSFER);
    assertThat(ConsoleCommand.parse("freeze 2"))
        .isEqualTo(new ForNode(Verb.FREEZE, new Target.Id(2)));
    assertThatThrownBy(() -> ConsoleCommand.parse("members list"))
        .hasMessageStartingWith("run './election members list' in another terminal");
    assertThatThrownBy(() -> ConsoleCommand.parse("pause 2"))
        .hasMessageContainingAll("run './election pause 2' in another terminal", "freeze N");
  }

  @Test
  void someConcernAll() {
    assertThat(ConsoleCommand.parse("start all")).isEqualTo(ForAll.START);
    assertThat(ConsoleCommand.parse("resign")).isEqualTo(ForAll.RESIGN);
    assertThat(ConsoleCommand.parse("status")).isEqualTo(ForAll.STATUS);
    assertThat(ConsoleCommand.parse("quit")).isEqualTo(ForAll.QUIT);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "kill        | kill takes one node, like 'kill 2' or 'kill leader'",
        "start       | start takes one node, like 'start 2' or 'start all'",
        "kill 1 2    | kill takes one node, like 'kill 2' or 'kill leader'",
        "kill two    | 'two' is not a node; write its id or the word leader, like 'kill 2'",
        "kill 0      | '0' is not a node; write its id or the word leader, like 'kill 2'",
        "start 99999 | '99999' is not a node; write its id or the word leader, like 'start 2'",
        "quit now    | quit takes no argument, but got 'now'"
      })
  void theWrongWordIsNamedWithTheWayOut(String line, String refusal) {
    assertThatThrownBy(() -> ConsoleCommand.parse(line))
        .isInstanceOf(CommandFailure.class)
        .hasMessage(refusal);
  }

  @ParameterizedTest
  @ValueSource(strings = {"elect 2", "?"})
  void whatIsNoCommandIsToldTogetherWithThoseThatAre(String line) {
    assertThatThrownBy(() -> ConsoleCommand.parse(line))
        .isInstanceOf(CommandFailure.class)
        .hasMessage(
            ("there is no command '%s'; there are kill N, start N, freeze N, thaw N, transfer N,"
                    + " resign, status, help, quit")
                .formatted(line.split(" ")[0]));
  }

  @Test
  void theHelpInTheConsoleIsThatOfTheCommand() {
    assertThat(ConsoleCommand.parse("help")).isEqualTo(ForAll.HELP);
    assertThat(new CommandLine(new ClusterCommand()).getUsageMessage())
        .contains(ConsoleCommand.HELP);
  }
}
