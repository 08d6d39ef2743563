package io.election.cli.status;

import io.election.api.Engine;
import io.election.api.json.JsonValue;
import io.election.cli.output.Palette;
import io.election.cli.output.Palette.Ink;
import io.election.cli.output.TerminalText;
import io.election.cli.output.TextTable;
import io.election.cli.output.TextTable.Column;
import io.election.client.NodeReply;
import io.election.client.NodeReply.Answered;
import io.election.client.NodeReply.Unanswered;
import io.election.client.NodeStatus;
import io.election.client.Survey;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** What replicas say whose leader is chosen by another engine than ours, as lines for people. */
record ReplicaTable(Survey survey) {

  List<String> render(Palette palette) {
    List<String> lines = new ArrayList<>();
    lines.add(
        leader()
            .map(text -> palette.paint(Ink.GREEN, TerminalText.printable(text)))
            .orElseGet(
                () ->
                    isUnused()
                        ? "the application uses only locks, named elections or partitions; for their holders, set election.control=read and ask the port that serves its jobs"
                        : palette.paint(Ink.RED, "nobody leads")));
    answers().map(ReplicaTable::engine).distinct().map(TerminalText::printable).forEach(lines::add);
    lines.add("");
    TextTable table =
        new TextTable(palette, Column.text("ADDRESS"), Column.text("ROLE"), Column.number("LEASE"));
    List<String> troubles = new ArrayList<>();
    survey.replies().forEach(reply -> add(reply, table, troubles));
    lines.addAll(table.flush());
    troubles.forEach(text -> lines.add(palette.paint(Ink.RED, TerminalText.printable(text))));
    return lines;
  }

  /** The latest leadership that one of them knows of, in words. */
  Optional<String> leader() {
    return answers()
        .filter(answer -> !leaderOf(answer).isEmpty())
        .max(Comparator.comparingLong(answer -> answer.status().term()))
        .map(answer -> leaderOf(answer) + " leads with token " + answer.status().term());
  }

  /** Whether the replicas that answer all say that they do not use the default election. */
  boolean isUnused() {
    return answers().findAny().isPresent() && answers().allMatch(ReplicaTable::staysOut);
  }

  private static boolean staysOut(Answered answer) {
    return Boolean.FALSE.equals(field(answer, "inUse").scalar());
  }

  /** Whether somebody leads, or nobody need lead and a replica reaches its server. */
  boolean isFine() {
    return leader().isPresent()
        || (isUnused() && answers().anyMatch(answer -> answer.status().impediment() == null));
  }

  private Stream<Answered> answers() {
    return survey.replies().stream().filter(Answered.class::isInstance).map(Answered.class::cast);
  }

  private static String leaderOf(Answered answer) {
    return field(answer, "leaderName").scalar() instanceof String name
        ? name
        : Objects.toString(answer.status().leaderId(), "");
  }

  private static String engine(Answered answer) {
    return "engine "
        + field(answer, "engine").text()
        + ": "
        + (field(answer, "engineDescription").scalar() instanceof String description
            ? description
            : Engine.RAFT.description());
  }

  private static JsonValue field(Answered answer, String name) {
    return JsonValue.parse(answer.json()).get(name);
  }

  private static void add(NodeReply reply, TextTable table, List<String> troubles) {
    String address = reply.url().getRawAuthority();
    if (reply instanceof Unanswered unanswered) {
      table.add(null, address, "no answer", "-");
      troubles.add(address + ": " + unanswered.reason());
      return;
    }
    NodeStatus status = OwnLease.in((Answered) reply);
    String otherRole = staysOut((Answered) reply) ? "unused" : "follower";
    table.add(
        null,
        address,
        status.isLeader() ? "leader" : otherRole,
        status.isLeader() ? status.leaseRemainingMs() + " ms" : "-");
    NodeStatus.Impediment trouble = status.impediment();
    if (trouble != null) {
      troubles.add(address + ": " + trouble.detail());
    }
  }
}
