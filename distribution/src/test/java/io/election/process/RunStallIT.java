package io.election.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.servers.LoggedProcess;
import io.election.fixtures.servers.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three nodes and {@code run}, with and without {@code --election}, all with default settings:
 * neither a stall of one second nor a load stops the programs (rule A4).
 */
@Tag("long")
class RunStallIT {

  private static final int STALLS = Integer.getInteger("run.stalls", 5);
  private static final Duration SOAK = Duration.parse(System.getProperty("soak", "PT1M"));
  private static final Duration RECOVERY = Duration.ofSeconds(5);

  private final List<Integer> ports = Ports.consecutive(3);
  private final List<LoggedProcess> nodes = new ArrayList<>();
  private final List<LoggedProcess> runs = new ArrayList<>();
  private final List<LoggedProcess> loads = new ArrayList<>();

  @TempDir private Path directory;

  @BeforeEach
  void startNodes() {
    for (int id = 1; id <= ports.size(); id++) {
      nodes.add(NodeJar.run(directory, NodeJar.node(id, ports)));
    }
    for (int port : ports) {
      Patiently.await().until(() -> answers(port, "/election"));
    }
  }

  @AfterEach
  void stopAll() {
    Stream.of(loads, runs, nodes).flatMap(List::stream).forEach(LoggedProcess::close);
  }

  @Test
  void aStallOfOneSecondDoesNotStopAProgramBesideANode() throws Exception {
    int leader = startBesideEachNode();
    stallInTurn(runs.get(leader), leader);
  }

  /** Without a {@code run} beside it, the cluster elects another leader after each stall. */
  @Test
  void aStallOfOneSecondDoesNotStopAProgramUnderAName() throws Exception {
    LoggedProcess run = startUnderAName();
    stallInTurn(run, -1);
  }

  @Test
  void aLoadOnEveryProcessorStopsNoProgram() throws Exception {
    int leader = startBesideEachNode();
    LoggedProcess named = startUnderAName();
    for (int i = 0; i < Runtime.getRuntime().availableProcessors(); i++) {
      loads.add(
          LoggedProcess.start(directory, Map.of(), List.of("sh", "-c", "while :; do :; done")));
    }

    assertGoOn("the load", SOAK, List.of(runs.get(leader), named));

    assertThat(leader()).isEqualTo(leader);
  }

  /** Stalls {@code run}, the cluster's leader, and all of them together. */
  private void stallInTurn(LoggedProcess run, int knownLeader) throws Exception {
    for (int round = 1; round <= STALLS; round++) {
      stall("run", List.of(run), run);
      stall("the leader", List.of(nodes.get(knownLeader < 0 ? leader() : knownLeader)), run);
      stall("everything", Stream.concat(nodes.stream(), runs.stream()).toList(), run);
    }
  }

  private void stall(String what, List<LoggedProcess> stalled, LoggedProcess run) throws Exception {
    List<String> command =
        new ArrayList<>(List.of("sh", "-c", "kill -STOP \"$@\"; sleep 1; kill -CONT \"$@\"", "sh"));
    stalled.forEach(process -> command.add(String.valueOf(process.pid())));
    assertThat(LoggedProcess.start(directory, Map.of(), command).exitCode()).isZero();
    assertGoOn("a stall of " + what, RECOVERY, List.of(run));
  }

  private static void assertGoOn(String despite, Duration duration, List<LoggedProcess> working)
      throws InterruptedException {
    long end = System.nanoTime() + duration.toNanos();
    while (System.nanoTime() - end < 0) {
      TimeUnit.MILLISECONDS.sleep(200);
      for (LoggedProcess run : working) {
        assertThat(run.isAlive()).as("after %s: %s", despite, run.errors()).isTrue();
      }
    }
  }

  /** Returns the index of the node beside which the program runs. */
  private int startBesideEachNode() throws IOException {
    for (int port : ports) {
      runs.add(run("beside", "--url", "http://127.0.0.1:" + port));
    }
    awaitStart("beside");
    return Integer.parseInt(Files.readString(directory.resolve("beside")).strip()) - 1;
  }

  private LoggedProcess startUnderAName() {
    List<String> options = new ArrayList<>(List.of("--election", "report"));
    ports.forEach(port -> options.add("--url=http://127.0.0.1:" + port));
    LoggedProcess run = run("named", options.toArray(String[]::new));
    runs.add(run);
    awaitStart("named");
    return run;
  }

  private LoggedProcess run(String file, String... options) {
    List<String> arguments = new ArrayList<>(List.of("run"));
    arguments.addAll(List.of(options));
    arguments.addAll(List.of("sh", "-c", "echo ${ELECTION_NODE_ID-0} >" + file + "; sleep 100000"));
    return NodeJar.run(directory, arguments.toArray(String[]::new));
  }

  private void awaitStart(String name) {
    Path file = directory.resolve(name);
    Patiently.await().until(() -> Files.exists(file) && Files.size(file) > 1);
  }

  private int leader() {
    return Patiently.await()
        .until(
            () -> ports.stream().map(port -> answers(port, "/leader")).toList().indexOf(true),
            index -> index >= 0);
  }

  private boolean answers(int port, String path) {
    List<String> curl = List.of("curl", "-fs", "http://127.0.0.1:" + port + path);
    return LoggedProcess.start(directory, Map.of(), curl).exitCode() == 0;
  }
}
