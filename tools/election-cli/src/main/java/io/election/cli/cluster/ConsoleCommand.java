package io.election.cli.cluster;

import io.election.cli.output.CommandFailure;
import io.election.cli.output.ExitCode;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What can be typed while the cluster runs. */
sealed interface ConsoleCommand {

  /** Something done to one node. */
  record ForNode(Verb verb, Target target) implements ConsoleCommand {}

  /** What can be done to a node. */
  enum Verb {
    KILL,
    START,
    FREEZE,
    THAW,
    /** Make it the leader. */
    TRANSFER
  }

  /** Something that concerns all nodes. */
  enum ForAll implements ConsoleCommand {
    /** Start every node that does not run. */
    START,
    /** Have the leader give leadership away. */
    RESIGN,
    /** Have the leader hand over to the best follower. */
    TRANSFER,
    STATUS,
    HELP,
    QUIT
  }

  /** Which node is meant. */
  sealed interface Target {

    /** The one with this id. */
    record Id(int id) implements Target {}

    /** The one that leads at that moment. */
    record Leader() implements Target {}
  }

  /** What each does, a line for each. */
  List<String> HELP =
      List.of(
          "kill N      end node N at once, as a crash would (SIGKILL)",
          "start N     start it again from its data directory",
          "start all   start every node that does not run",
          "freeze N    stop its process (SIGSTOP); thaw N continues it",
          "transfer N  hand leadership over to node N",
          "resign      hand leadership over to the best follower",
          "status      show one line for each node",
          "help        show this list",
          "quit        stop all nodes and exit",
          "N is a node's id, or the word leader.");

  /** Commands that exist in the shell, and not here. */
  List<String> SHELL_ONLY =
      List.of("pause", "resume", "members", "elections", "watch", "run", "doctor", "simulate");

  /** All that is known, for people. */
  static String known() {
    return Stream.concat(
            Arrays.stream(Verb.values()).map(verb -> word(verb) + " N"),
            Arrays.stream(ForAll.values())
                .filter(command -> command != ForAll.TRANSFER && command != ForAll.START)
                .map(ConsoleCommand::word))
        .collect(Collectors.joining(", "));
  }

  /**
   * Reads one line.
   *
   * @param line not blank
   * @throws CommandFailure if it is no command; the message says which word is wrong, and what can
   *     stand there
   */
  static ConsoleCommand parse(String line) {
    List<String> words =
        List.of(
            line.strip()
                .toLowerCase(Locale.ROOT)
                .replaceFirst("^transfer\\s+--to[\\s=]", "transfer ")
                .split("\\s+"));
    String first = words.get(0);
    if (words.equals(List.of("transfer"))) {
      return ForAll.TRANSFER;
    }
    if (words.equals(List.of("start", "all"))) {
      return ForAll.START;
    }
    if (SHELL_ONLY.contains(first)) {
      throw refusal(
          "run './election "
              + line.strip()
              + "' in another terminal; this console takes "
              + known());
    }
    for (Verb verb : Verb.values()) {
      if (word(verb).equals(first)) {
        return new ForNode(verb, target(first, words));
      }
    }
    for (ForAll command : ForAll.values()) {
      if (word(command).equals(first) && words.size() == 1) {
        return command;
      }
    }
    boolean isKnown = Arrays.stream(ForAll.values()).anyMatch(each -> word(each).equals(first));
    throw refusal(
        isKnown
            ? first + " takes no argument, but got '" + words.get(1) + "'"
            : "there is no command '" + first + "'; there are " + known());
  }

  private static Target target(String verb, List<String> words) {
    if (words.size() != 2) {
      String other = verb.equals("start") ? "all" : "leader";
      String orOther = verb.equals("transfer") ? "" : " or '" + verb + " " + other + "'";
      throw refusal(verb + " takes one node, like '" + verb + " 2'" + orOther);
    }
    String node = words.get(1);
    if (node.equals("leader")) {
      return new Target.Leader();
    }
    if (node.matches("[1-9][0-9]{0,3}")) {
      return new Target.Id(Integer.parseInt(node));
    }
    throw refusal(
        String.format(
            Locale.ROOT,
            "'%s' is not a node; write its id or the word leader, like '%s 2'",
            node,
            verb));
  }

  private static CommandFailure refusal(String message) {
    return new CommandFailure(ExitCode.USAGE, message);
  }

  private static String word(Enum<?> command) {
    return command.name().toLowerCase(Locale.ROOT);
  }
}
