package io.election.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.client.NodeException;
import io.election.client.NodeStatus;
import io.election.fixtures.servers.LoggedProcess;
import io.election.process.SecuredCluster.Way;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Members with certificates for hosts. Node 3 is down while node 4 replaces the leader, node 2.
 * Then node 1 dies, so node 3 can learn the new list only from a node that it cannot identify.
 */
@Tag("long")
class MissedChangeIT {

  @TempDir private Path directory;
  @AutoClose private SecuredCluster cluster;

  @BeforeEach
  void prepare() {
    cluster = new SecuredCluster(directory, Way.HOST_CERTIFICATES_AND_PASSWORDS);
  }

  @ParameterizedTest
  @ValueSource(strings = {"rest", "stream"})
  void returningVoterReportsTheClaimAndAcceptsItOnlyWithTheLine(String transport) throws Exception {
    String choice = "election.transport=" + transport;
    String line = replaceTheLeaderAndLoseNode1(NodeJar.PATH, choice);

    start(3, NodeJar.PATH, choice);

    cluster.await("node 3 reports the claim", () -> impediment().contains("claims to be node 4"));
    assertThat(impediment()).contains("unverified").doesNotContain("n4.test", "127.0.0.1");
    assertThat(cluster.status(3).orElseThrow().member(4)).isEmpty();
    assertThat(cluster.order(4, "status").output()).contains("claims to be node 4");
    assertThat(cluster.order(1, "doctor --samples 3").output())
        .contains("claims to be node 4", "must keep its data directory");

    cluster.stop(3);
    start(3, NodeJar.PATH, choice, line);

    awaitLeaderOfBoth();
  }

  @Test
  void theLineWorksOnReleasedNodes() throws Exception {
    Path released = Path.of(System.getProperty("released.jar", NodeJar.PATH.toString()));
    String line = replaceTheLeaderAndLoseNode1(released, "election.transport=rest");

    start(3, released, line);

    awaitLeaderOfBoth();
  }

  /** Returns the line that the command has printed for node 3. */
  private String replaceTheLeaderAndLoseNode1(Path jar, String transport) throws NodeException {
    cluster.found(jar);
    cluster.letLead(2);
    // Only the new node can succeed the leader, and no --url names its host.
    cluster.ask(1).pause();
    cluster.kill(3);
    start(4, jar, transport);
    cluster.await("node 4 answers", () -> cluster.status(4).isPresent());
    cluster.await(
        "the leader misses node 3",
        () ->
            cluster.status(2).flatMap(of -> of.member(3)).filter(m -> !m.reachable()).isPresent());

    List<String> words = List.of("members", "replace", "2", "4=" + cluster.address(4));
    LoggedProcess replace = cluster.command(NodeJar.PATH, "ada", List.of(1, 2), words);

    assertThat(replace.exitCode()).as(replace.report()).isZero();
    assertThat(replace.output()).contains("node 2 was removed; the majority is 2 of 3 voters");
    Matcher line = Pattern.compile("election\\.members\\.4=\\S+").matcher(replace.errors());
    assertThat(line.find()).as(replace.report()).isTrue();
    cluster.kill(2);
    cluster.kill(1);
    return line.group();
  }

  private void start(int id, Path jar, String... more) {
    cluster.start(id, jar, Stream.concat(cluster.settings(id).stream(), Stream.of(more)).toList());
  }

  private String impediment() {
    return cluster.status(3).map(NodeStatus::impediment).map(found -> found.detail()).orElse("");
  }

  private void awaitLeaderOfBoth() {
    cluster.await(
        "node 3 knows a leader", () -> cluster.status(3).map(NodeStatus::leaderId).isPresent());
    assertThat(cluster.status(3).orElseThrow().members())
        .extracting(NodeStatus.Member::id)
        .containsExactly(1, 3, 4);
  }
}
