package io.election.faults;

import static io.election.faults.Agreement.ledBy;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.servers.LoggedProcess;
import io.election.process.Patiently;
import io.election.simulator.invariant.Answer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Disks that are full, and disks whose syncs hang. */
@Tag("faults")
class DiskFaultIT {

  private static final NodeOptions ON_H2 = NodeOptions.PLAIN.with(Map.of("election.storage", "h2"));

  @RegisterExtension private static final SharedCluster SHARED = new SharedCluster();

  private final Cluster cluster = SHARED.cluster();

  @Test
  void aLeaderWhoseDiskIsFullStepsDownAndComesBackWhenThereIsRoom() {
    Answer old = cluster.awaitLeader();
    long filledAt = System.nanoTime();
    cluster.node(old.node()).disk().fill();
    Answer next = cluster.awaitLeader(Cluster.without(old.node()));
    assertThat(next.term()).isGreaterThan(old.term());
    cluster.tellHowLongItLedOn(old, "the disk is full", filledAt);
    assertThat(cluster.node(old.node()).output()).contains("stepped down, STORE_FAILED");
    cluster.node(old.node()).disk().free();
    assertThat(cluster.awaitLeader()).matches(ledBy(next), "the new leader is kept");
    assertThat(cluster.node(old.node()).output()).contains("the store works again");
  }

  @Test
  void aLeaderWhoseSyncsHangStepsDownAndComesBackWhenTheyEnd() {
    Answer old = cluster.awaitLeader();
    Answer next;
    long hungAt = System.nanoTime();
    try (SlowCalls hanging = cluster.hangSyncs(old.node())) {
      next = cluster.awaitLeader(Cluster.without(old.node()));
      cluster.tellHowLongItLedOn(old, "the disk's syncs hang", hungAt);
      assertThat(next.term()).isGreaterThan(old.term());
      assertThat(cluster.node(old.node()).output())
          .contains("no answer for", "stepped down, STORE_FAILED");
    }
    assertThat(cluster.awaitLeader()).matches(ledBy(next), "the new leader is kept");
  }

  @Test
  void aFollowerWhoseSyncsHangNeitherDisturbsNorHindersAnElection() {
    Answer old = cluster.awaitLeader();
    int slow = Cluster.without(old.node()).iterator().next();
    Answer next;
    try (SlowCalls hanging = cluster.hangSyncs(slow)) {
      cluster.hold(
          "T11: no heartbeat waits for a disk", Duration.ofSeconds(3), Cluster.ALL, ledBy(old));
      cluster.node(old.node()).process().kill();
      next = cluster.awaitLeader(Cluster.without(old.node(), slow));
      assertThat(cluster.history().since(Long.MIN_VALUE))
          .as("T1: what is not on its disk is not shown")
          .noneMatch(answer -> answer.node() == slow && answer.term() >= next.term());
      cluster.start(Set.of(old.node()));
      cluster.awaitLeader(Cluster.without(slow));
    }
    assertThat(cluster.awaitLeader()).matches(ledBy(next), "the new leader is kept");
  }

  @Test
  @Tag("long")
  void followersReportBadDisksAndTheirRecoveryWithoutAnElection() {
    Answer leader = cluster.awaitLeader();
    List<Integer> sick = Cluster.without(leader.node()).stream().limit(3).toList();
    cluster.restart(sick.get(0), ON_H2);
    cluster.awaitLeader();
    long from = System.nanoTime();
    cluster.node(sick.get(0)).disk().fill();
    cluster.node(sick.get(1)).disk().fill();
    try (SlowCalls hanging = cluster.hangSyncs(sick.get(2))) {
      for (int id : sick) {
        awaitPage(id, "/election", "cannot write to its store in");
        assertThat(get(id, "/q/health/ready")).contains("200 OK");
        assertThat(get(id, "/q/metrics")).contains(failing(id, 1));
      }
      assertThat(get(sick.get(0), "/election")).contains("has space");
      assertThat(get(sick.get(1), "/election")).contains("No space left");
      assertThat(get(sick.get(2), "/election")).contains("from the disk");
      sick.forEach(id -> awaitPage(id, "/q/health/ready", "503 Service Unavailable"));
    }
    cluster.heal();
    for (int id : sick) {
      awaitPage(id, "/q/metrics", failing(id, 0));
      assertThat(get(id, "/q/health/ready")).contains("200 OK");
      assertThat(get(id, "/election")).doesNotContain("its store");
    }
    cluster.held("T11: all follow the same leader", from, Cluster.ALL, ledBy(leader));
    cluster.restart(sick.get(0), NodeOptions.PLAIN);
  }

  @Test
  @Tag("long")
  void anH2NodeWhoseSyncsHangEndsOnSigterm() {
    int id = Cluster.without(cluster.awaitLeader().node()).iterator().next();
    cluster.restart(id, ON_H2);
    cluster.handOverTo(id);
    Node node = cluster.node(id);
    try (SlowCalls hanging = cluster.hangSyncs(id)) {
      cluster.awaitLeader(Cluster.without(id));
      int before = node.output().length();

      // The JVM exits, but its process cannot be reaped while strace holds a thread.
      ProcessHandle.of(node.process().pid()).orElseThrow().destroy();

      Patiently.await("the node has stopped")
          .until(() -> node.output().substring(before).contains("election stopped in"));
      assertThat(node.output()).contains("stops without waiting for its store");
    }
    node.process().exitCode();
    node.configure(NodeOptions.PLAIN);
  }

  private static String failing(int id, int value) {
    return "election_store_failing{node=\"%d\"} %d".formatted(id, value);
  }

  private void awaitPage(int id, String path, String text) {
    Patiently.await("%s of node %d has %s".formatted(path, id, text))
        .pollInterval(Duration.ofSeconds(1))
        .until(() -> get(id, path).contains(text));
  }

  private String get(int id, String path) {
    String script =
        "exec 3<>/dev/tcp/%s; printf 'GET %s HTTP/1.0\\r\\nHost: node\\r\\n\\r\\n' >&3; cat <&3"
            .formatted(Network.address(id).replace(':', '/'), path);
    return LoggedProcess.run(
        Path.of("."), cluster.network().inNode(id, List.of("bash", "-c", script)));
  }
}
