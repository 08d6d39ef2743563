package io.election.cli.status;

import io.election.api.Engine;
import io.election.cli.output.Palette;
import io.election.cli.output.Palette.Ink;
import io.election.client.NodeReply;
import io.election.client.NodeReply.Answered;
import io.election.client.NodeReply.Unanswered;
import io.election.client.NodeStatus;
import io.election.client.Survey;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** What replicas say whose leader is chosen by another engine than ours, as lines for people. */
record ReplicaTable(Survey survey) {

  private static final String ROW = "%-21s %-9s %9s  %s";

  List<String> render(Palette palette) {
    List<String> lines = new ArrayList<>();
    lines.add(
        leader()
            .map(text -> palette.paint(Ink.GREEN, text))
            .orElseGet(() -> palette.paint(Ink.RED, "nobody leads")));
    answers().map(ReplicaTable::engine).distinct().forEach(lines::add);
    lines.add("");
    lines.add(palette.paint(Ink.DIM, row("ADDRESS", "ROLE", "LEASE", "TROUBLE")));
    survey.replies().forEach(reply -> lines.add(row(reply)));
    return lines;
  }

  /** The latest leadership that one of them knows of, in words. */
  Optional<String> leader() {
    return answers()
        .filter(answer -> !leaderOf(answer).isEmpty())
        .max(Comparator.comparingLong(answer -> answer.status().term()))
        .map(answer -> leaderOf(answer) + " leads with token " + answer.status().term());
  }

  private Stream<Answered> answers() {
    return survey.replies().stream().filter(Answered.class::isInstance).map(Answered.class::cast);
  }

  private static String leaderOf(Answered answer) {
    return answer
        .json()
        .path("leaderName")
        .asText(Objects.toString(answer.status().leaderId(), ""));
  }

  private static String engine(Answered answer) {
    return "engine "
        + answer.json().path("engine").asText()
        + ": "
        + answer.json().path("engineDescription").asText(Engine.RAFT.description());
  }

  private static String row(NodeReply reply) {
    String address = reply.url().getRawAuthority();
    if (reply instanceof Unanswered unanswered) {
      return row(address, "no answer", "-", unanswered.reason());
    }
    NodeStatus status = ((Answered) reply).status();
    NodeStatus.Impediment trouble = status.impediment();
    return row(
        address,
        status.isLeader() ? "leader" : "follower",
        status.isLeader() ? status.leaseRemainingMs() + " ms" : "-",
        trouble == null ? "-" : trouble.detail());
  }

  private static String row(String address, String role, String lease, String trouble) {
    return String.format(Locale.ROOT, ROW, address, role, lease, trouble);
  }
}
