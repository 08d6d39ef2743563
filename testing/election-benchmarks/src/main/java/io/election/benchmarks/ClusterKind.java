package io.election.benchmarks;

import io.election.fixtures.servers.ProcessCluster;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * A kind of cluster in the comparison beside etcd.
 *
 * @param leads the words with which its log tells the beginning of a leadership
 * @param handsOver the words with which its log tells a planned end
 */
record ClusterKind(
    String name,
    ProcessCluster.Launcher launcher,
    String leads,
    String handsOver,
    Follows follows,
    Transfer transfer) {

  static final String ETCD = "etcd";
  static final String ALL = "etcd,rest,stream,member";

  interface Follows {
    boolean test(ProcessCluster cluster, int node);
  }

  interface Transfer {
    void run(ProcessCluster cluster, int from, int to) throws IOException;
  }

  /**
   * @param isShort a heartbeat of 30 ms, timeouts from 150 to 300 ms, and no crash notification
   * @param isTuned our members tune their timings
   */
  static ClusterKind of(String name, boolean isShort, boolean isTuned) {
    if (name.equals(ETCD)) {
      return etcd(isShort);
    }
    List<String> settings = new ArrayList<>();
    if (isTuned) {
      settings.add("election.timings=auto");
    } else if (isShort) {
      settings.addAll(
          List.of(
              "election.heartbeat-interval=30ms",
              "election.timeout.min=150ms",
              "election.timeout.max=300ms",
              "election.last-words=off"));
    }
    if (name.equals("member")) {
      return ours(
          "plain member",
          Programs.plainMember(Programs.SMALL_HEAP, settings),
          (cluster, from, to) -> cluster.process(from).type(String.valueOf(to)));
    }
    Programs.require(Programs.CLASS_ARCHIVE, "run `./election class-data`");
    settings.add("election.transport=" + name);
    List<String> flags = new ArrayList<>(Programs.SMALL_HEAP);
    flags.addAll(List.of("-XX:SharedArchiveFile=" + Programs.CLASS_ARCHIVE, "-Xshare:on"));
    return node("node.jar on `" + name + "`", Programs.node(flags, settings));
  }

  static ClusterKind node(String name, ProcessCluster.Launcher launcher) {
    return ours(
        name,
        launcher,
        (cluster, from, to) -> cluster.ask(from, "/election/transfer", "{\"to\":" + to + "}"));
  }

  /** Whether its log names a leader at the votes, before a majority has confirmed that leader. */
  boolean logsVotesOnly() {
    return name.equals(ETCD);
  }

  /** The same cluster, with all of its processes on one core. */
  ClusterKind pinnedTo(int core) {
    return launchedBy((cluster, node) -> Programs.pinned(core, launcher.command(cluster, node)));
  }

  ClusterKind launchedBy(ProcessCluster.Launcher other) {
    return new ClusterKind(name, other, leads, handsOver, follows, transfer);
  }

  private static ClusterKind ours(
      String name, ProcessCluster.Launcher launcher, Transfer transfer) {
    return new ClusterKind(
        name,
        launcher,
        "this node leads",
        "hands over to node",
        (cluster, node) -> !cluster.page(node, "/follower").isEmpty(),
        transfer);
  }

  private static ClusterKind etcd(boolean isShort) {
    return new ClusterKind(
        ETCD,
        Programs.etcd(
            isShort ? 30 : 100,
            isShort ? 150 : 500,
            "--pre-vote",
            "--logger=zap",
            "--log-outputs=stderr"),
        "became leader at term",
        "starts to transfer leadership",
        (cluster, node) -> {
          String metrics = cluster.page(node, "/metrics");
          return metrics.contains("etcd_server_has_leader 1")
              && metrics.contains("etcd_server_is_leader 0");
        },
        (cluster, from, to) -> {
          String id =
              cluster
                  .ask(to, "/v3/maintenance/status", "{}")
                  .replaceFirst("(?s).*\"member_id\":(\"\\d+\").*", "$1");
          cluster.ask(from, "/v3/maintenance/transfer-leadership", "{\"targetID\":" + id + "}");
        });
  }
}
