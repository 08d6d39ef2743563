package io.election.cli.doctor;

import io.election.cli.output.ImpedimentText;
import io.election.cli.status.Diagnosis;
import io.election.cli.status.Voters;
import io.election.client.NodeStatus.Member;
import io.election.engine.Quorum;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Whether all nodes are of one cluster, know the same members, and reach each other. */
final class MembershipCheck {

  private MembershipCheck() {}

  static List<Finding> of(Examination examination) {
    List<Finding> findings = new ArrayList<>();
    findings.addAll(answers(examination));
    findings.addAll(impediments(examination.nodes()));
    examination.nodes().stream()
        .flatMap(node -> node.warnings().stream())
        .distinct()
        .forEach(warning -> findings.add(Finding.warn("settings", warning)));
    findings.addAll(ids(examination.nodes()));
    findings.add(
        alike(
            "cluster",
            examination.nodes(),
            node -> Objects.toString(node.status().clusterId(), "?"),
            "all nodes are of cluster %s",
            "they refuse each other; give all the same election.cluster-id"));
    findings.add(members(examination.nodes()));
    // Members refuse a lost directory, which is no fault of the network.
    if (lostMajority(examination.nodes()).isEmpty()) {
      findings.addAll(reach(examination.nodes()));
    }
    return findings;
  }

  private static List<Finding> answers(Examination examination) {
    List<Finding> findings = new ArrayList<>();
    int members = membersOf(examination.nodes().get(0)).size();
    Quorum quorum = Voters.of(examination.nodes().get(0).status());
    int voters = quorum.voters().size();
    Set<Integer> answering =
        examination.nodes().stream().map(ExaminedNode::id).collect(Collectors.toSet());
    String count = answering.size() + " of " + members + " members answer";
    if (answering.containsAll(membersOf(examination.nodes().get(0)).keySet())) {
      findings.add(Finding.ok("nodes", count));
    } else if (quorum.isMet(answering)) {
      findings.add(Finding.warn("nodes", count + "; start the others"));
    } else {
      String among = voters == members ? "" : " of the " + voters + " that vote";
      findings.add(
          Finding.fail(
              "nodes", count + ", which is not a majority" + among + "; start the others"));
    }
    examination
        .silent()
        .forEach((url, reason) -> findings.add(Finding.warn("nodes", url + ": " + reason)));
    if (voters % 2 == 0) {
      findings.add(
          Finding.warn(
              "nodes",
              String.format(
                  Locale.ROOT,
                  "%d %s survive the loss of no more than %d do; leave one out or add one",
                  voters,
                  voters == members ? "members" : "voters",
                  voters - 1)));
    }
    return findings;
  }

  private static List<Finding> impediments(List<ExaminedNode> nodes) {
    Optional<String> verdict = lostMajority(nodes);
    Stream<String> ofEach =
        nodes.stream()
            .filter(node -> !(verdict.isPresent() && Diagnosis.explains(node.impedimentKind())))
            .filter(node -> node.status().impediment() != null)
            .map(
                node ->
                    ImpedimentText.of(
                        node.id(), node.impedimentKind(), node.status().impediment().detail()));
    return Stream.concat(verdict.stream(), ofEach)
        .map(text -> Finding.fail("nodes", text))
        .toList();
  }

  private static Optional<String> lostMajority(List<ExaminedNode> nodes) {
    return Diagnosis.lostMajority(
        nodes.stream().map(ExaminedNode::status).toList(),
        nodes.stream()
            .filter(node -> node.impedimentKind().equals(Diagnosis.LOST_DIRECTORY))
            .map(ExaminedNode::status)
            .toList());
  }

  private static List<Finding> ids(List<ExaminedNode> nodes) {
    Map<Integer, List<ExaminedNode>> byId =
        nodes.stream()
            .collect(Collectors.groupingBy(ExaminedNode::id, TreeMap::new, Collectors.toList()));
    return byId.values().stream()
        .filter(same -> same.size() > 1)
        .map(
            same ->
                Finding.warn(
                    "nodes",
                    String.format(
                            Locale.ROOT,
                            "%s answers at %s; unless these are two names of one machine, two processes",
                            same.get(0).name(),
                            urls(same))
                        + " claim one id, and one has to be stopped"))
        .toList();
  }

  private static String urls(List<ExaminedNode> nodes) {
    return nodes.stream().map(node -> node.url().toString()).collect(Collectors.joining(" and "));
  }

  private static Finding members(List<ExaminedNode> nodes) {
    return alike(
        "members",
        // Who waits to be added knows of none yet.
        nodes.stream().filter(node -> !membersOf(node).isEmpty()).toList(),
        node ->
            membersOf(node).entrySet().stream()
                .map(member -> member.getKey() + "=" + member.getValue())
                .collect(Collectors.joining(", ")),
        "all nodes know the members %s",
        "a node that has missed a change learns it from the others, and must keep its data directory;"
            + " if the cluster has never had a leader, give all the same election.members, and empty"
            + " the data directory of a node that keeps another list");
  }

  /** One finding on something that has to be the same everywhere. */
  private static Finding alike(
      String topic,
      List<ExaminedNode> nodes,
      Function<ExaminedNode, String> property,
      String fine,
      String wayOut) {
    Map<String, String> namesByValue =
        nodes.stream()
            .collect(
                Collectors.groupingBy(
                    property,
                    TreeMap::new,
                    Collectors.mapping(ExaminedNode::name, Collectors.joining(", "))));
    if (namesByValue.size() <= 1) {
      return Finding.ok(
          topic, String.format(Locale.ROOT, fine, String.join("", namesByValue.keySet())));
    }
    String differing =
        namesByValue.entrySet().stream()
            .map(each -> each.getValue() + " says " + each.getKey())
            .collect(Collectors.joining(", but "));
    return Finding.fail(topic, differing + "; " + wayOut);
  }

  private static Map<Integer, String> membersOf(ExaminedNode node) {
    Map<Integer, String> members = new TreeMap<>();
    for (Member member : node.status().members()) {
      members.put(member.id(), Objects.toString(member.address(), "?"));
    }
    return members;
  }

  private static List<Finding> reach(List<ExaminedNode> nodes) {
    Set<Integer> answering = nodes.stream().map(ExaminedNode::id).collect(Collectors.toSet());
    List<Finding> cut = new ArrayList<>();
    for (ExaminedNode node : nodes) {
      String unheard =
          node.status().members().stream()
              .filter(member -> !member.reachable() && answering.contains(member.id()))
              .map(member -> "node " + member.id() + " at " + member.address())
              .collect(Collectors.joining(", "));
      if (!unheard.isEmpty()) {
        cut.add(
            Finding.warn(
                "network",
                node.name()
                    + " does not hear "
                    + unheard
                    + ", although it answers here; check the network and firewalls between them"));
      }
    }
    return cut.isEmpty()
        ? List.of(Finding.ok("network", "all nodes that answer hear each other"))
        : cut;
  }
}
