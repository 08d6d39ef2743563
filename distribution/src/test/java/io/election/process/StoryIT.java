package io.election.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.store.ElectionStore;
import io.election.api.store.ElectionStoreFactory;
import io.election.api.store.PersistentState;
import io.election.api.store.StoreException;
import io.election.api.store.StoreLocation;
import io.election.fixtures.servers.LoggedProcess;
import io.election.fixtures.servers.Ports;
import io.election.storage.file.FileElectionStoreFactory;
import io.election.storage.h2.H2ElectionStoreFactory;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The story the product grew out of: five nodes from one command; the leader is killed until no
 * majority is left; rebooted nodes recover from what they stored.
 */
class StoryIT {

  private static final Set<Integer> ALL = Set.of(1, 2, 3, 4, 5);

  @TempDir private Path directory;

  @Test
  void leadersAreKilledUntilNoMajorityIsLeftAndRebootedNodesRecover() throws StoreException {
    tell("file");
  }

  @Test
  void andSoItIsWithADatabase() throws StoreException {
    tell("h2");
  }

  private void tell(String storage) throws StoreException {
    List<Integer> ports = Ports.consecutive(5);
    ClusterObserver observer = new ClusterObserver(ports);
    Set<Integer> running = new TreeSet<>(ALL);
    // The nodes that the command starts map the classes too.
    Map<String, String> environment =
        Map.of("JDK_JAVA_OPTIONS", '"' + ClassDataArchive.option() + '"');
    try (LoggedProcess cluster =
        NodeJar.run(
            directory,
            environment,
            List.of(),
            "cluster",
            "--nodes=5",
            "--base-port=" + ports.get(0),
            "--storage=" + storage,
            "--data-dir=data")) {

      NodeAnswer leader = observer.awaitAgreement(running);

      for (int survivors = 4; survivors >= 3; survivors--) {
        kill(leader.nodeId(), cluster, running, storage, observer);
        NodeAnswer next = observer.awaitAgreement(running);
        assertThat(next.term()).isGreaterThan(leader.term());
        leader = next;
      }

      long lastTerm = kill(leader.nodeId(), cluster, running, storage, observer);
      observer.await(
          "both survivors gave their leader up",
          answers -> answers.size() == running.size() && nobodyIsFollowed(answers));
      // H5: the crash notification begins one term without a pre-vote, and may still be on its way.
      long highest =
          observer.look().stream().mapToLong(NodeAnswer::term).reduce(lastTerm + 1, Math::max);
      observer.watch(
          Duration.ofSeconds(5),
          answers ->
              answers.size() == running.size()
                  && answers.stream().noneMatch(node -> node.isLeader() || node.term() > highest),
          "V2: a minority never leads, and begins no term after " + highest);

      List<Integer> dead = new ArrayList<>(ALL);
      dead.removeAll(running);
      for (int rebooted : dead.subList(0, 2)) {
        cluster.type("start " + rebooted);
        running.add(rebooted);
      }
      NodeAnswer recovered = observer.awaitAgreement(running);
      assertThat(recovered.term()).isGreaterThan(leader.term());

      Patiently.await("the console tells of the recovery")
          .until(
              () -> observer.awaitAgreement(running),
              present ->
                  cluster
                      .output()
                      .contains("node " + present.nodeId() + " leads in term " + present.term()));
      cluster.type("start all");
      observer.awaitAgreement(new TreeSet<>(ALL));
      cluster.type("start all");
      cluster.awaitOutput("all nodes are already running");
      File archive = NodeJar.PATH.resolveSibling("node.jsa").toFile();
      assertThat(cluster.output().contains("./election class-data"))
          .as("the hint at a missing or stale class archive")
          .isEqualTo(archive.lastModified() <= NodeJar.PATH.toFile().lastModified());
      cluster.type("quit");
      assertThat(cluster.exitCode()).isZero();
    }
    assertThat(observer.look()).as("quit stops all nodes").isEmpty();
    for (int node : ALL) {
      checkStore(node, storage, observer);
    }
  }

  /** Returns the term that the node has stored. */
  private long kill(
      int node,
      LoggedProcess cluster,
      Set<Integer> running,
      String storage,
      ClusterObserver observer)
      throws StoreException {
    cluster.type("kill " + node);
    observer.await(
        "node " + node + " is dead",
        answers -> answers.stream().noneMatch(answer -> answer.nodeId() == node));
    running.remove(node);
    return checkStore(node, storage, observer);
  }

  /** T1, T3: what a dead node stored is no older than what it said. */
  private long checkStore(int node, String storage, ClusterObserver observer)
      throws StoreException {
    StoreLocation location =
        new StoreLocation("local", node, directory.resolve("data").resolve("node-" + node));
    try (ElectionStore store = factory(storage).open(location)) {
      PersistentState state = store.load().orElseThrow();
      observer.check(node, state.term(), Optional.ofNullable(state.votedFor()));
      return state.term();
    }
  }

  private static ElectionStoreFactory factory(String storage) {
    return storage.equals("h2") ? new H2ElectionStoreFactory() : new FileElectionStoreFactory();
  }

  private boolean nobodyIsFollowed(List<NodeAnswer> answers) {
    return answers.stream().noneMatch(answer -> answer.leaderId() != null);
  }
}
