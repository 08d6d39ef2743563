package io.election.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.servers.HttpCalls;
import io.election.fixtures.servers.LoggedProcess;
import io.election.fixtures.servers.Ports;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Processes that are not who they say they are, or do not remember it (rule T6). */
class IdentityIT {

  @TempDir private Path directory;

  @AutoClose private final NodeProcesses running = new NodeProcesses();
  private final List<Integer> ports = Ports.consecutive(4);
  private final List<Integer> members = ports.subList(0, 3);
  private final ClusterObserver observer = new ClusterObserver(members);
  private NodeAnswer leader;
  private int follower;

  @BeforeEach
  void boot() {
    for (int node = 1; node <= 3; node++) {
      start(node);
    }
    leader = observer.awaitAgreement(running);
    follower = leader.nodeId() % 3 + 1;
  }

  private void start(int node, String... more) {
    String[] timings = {"-Delection.timeout.min=4s", "-Delection.timeout.max=6s"};
    String[] settings = Stream.of(timings, more).flatMap(Arrays::stream).toArray(String[]::new);
    running.put(node, NodeJar.run(directory, NodeJar.node(node, members, settings)));
  }

  private Path record(String dataDirectory, int node) {
    return directory.resolve(dataDirectory).resolve("node-" + node).resolve("election.record");
  }

  /** D11: whoever was started last goes on. */
  @Test
  void theOlderOfTwoProcessesOnCopiesOfOneDirectoryStops() throws IOException {
    copy(record("data", follower), record("copied", follower));

    LoggedProcess older = running.get(follower);
    startOnTheCopy();

    older.awaitOutput("another process was started as node %d after this one".formatted(follower));
    assertToldToStop(observer.port(follower));
    assertTheOthersGoOn();
  }

  /** D11: nobody can tell which one is right. */
  @Test
  @Tag("long")
  void twoProcessesThatWereStartedEquallyOftenBothStop() throws IOException {
    running.get(follower).kill();
    copy(record("data", follower), record("copied", follower));

    start(follower);
    LoggedProcess one = running.get(follower);
    startOnTheCopy();
    LoggedProcess other = running.get(follower);

    String cause =
        "two processes run as node %d on copies of one data directory".formatted(follower);
    one.awaitOutput(cause);
    other.awaitOutput(cause);
    assertToldToStop(observer.port(follower));
    assertToldToStop(ports.get(3));
    assertTheOthersGoOn();
    assertThat(refused(leader.nodeId(), "duplicate-id")).isPositive();
  }

  /** A second process as the follower, at an address where no member looks for it. */
  private void startOnTheCopy() {
    running.put(4, running.get(follower));
    start(follower, "-Dquarkus.http.port=" + ports.get(3), "-Delection.data-dir=copied");
  }

  private static void assertToldToStop(int port) throws IOException {
    HttpResponse<String> readiness = NodeAnswer.get(port, "/q/health/ready");
    assertThat(readiness.statusCode()).isEqualTo(503);
    assertThat(readiness.body()).contains("TOLD_TO_STOP");
  }

  private void assertTheOthersGoOn() {
    observer.watch(
        Duration.ofSeconds(3),
        answers ->
            answers.stream().filter(answer -> answer.nodeId() != follower).allMatch(this::asBefore),
        "leader and term stay");
  }

  @Test
  @Tag("long")
  void dataDirectoryFromABackupIsNoticedAndHasNoVoteInTheTermsThatItForgot() throws Exception {
    copy(record("data", follower), record("backup", follower));
    for (int resigned = 0; resigned < 2; resigned++) {
      resign();
    }
    if (leader.nodeId() == follower) {
      resign();
    }

    running.get(follower).kill();
    copy(record("backup", follower), record("data", follower));
    start(follower);

    running.get(follower).awaitOutput("its data directory is lost or an old copy");
    // One that has not seen the terms of before, for the node's term falls with its record.
    assertThat(new ClusterObserver(members).awaitAgreement(List.of(1, 2, 3)))
        .matches(this::asBefore, "leader and term are as before: " + leader);
    assertThat(refused(follower, "forgotten-term")).isEqualTo(1);
  }

  private static int post(int port, String path) throws Exception {
    return HttpCalls.post(port, path, "").statusCode();
  }

  private boolean asBefore(NodeAnswer answer) {
    return answer.term() == leader.term()
        && answer.leaderId() != null
        && answer.leaderId() == leader.nodeId();
  }

  private static void copy(Path from, Path to) throws IOException {
    Files.createDirectories(to.getParent());
    Files.copy(from, to, StandardCopyOption.REPLACE_EXISTING);
  }

  private double refused(int node, String reason) throws IOException {
    String series =
        "election_messages_refused_total{node=\"%d\",reason=\"%s\"}".formatted(node, reason);
    return NodeAnswer.get(observer.port(node), "/q/metrics")
        .body()
        .lines()
        .filter(line -> line.startsWith(series))
        .mapToDouble(line -> Double.parseDouble(line.substring(series.length()).trim()))
        .sum();
  }

  /** It is refused while the others keep quiet after their start (rule D8). */
  private void resign() {
    Patiently.await().until(() -> post(observer.port(leader.nodeId()), "/election/resign") == 200);
    leader = observer.awaitAgreement(List.of(1, 2, 3));
  }
}
