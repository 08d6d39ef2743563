package io.election.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Election;
import io.election.api.Leadership;
import io.election.client.ElectionClient;
import io.election.fixtures.servers.LoggedProcess;
import io.election.fixtures.servers.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes switch their stores, and each is killed within its move (rule T9). */
@Tag("long")
class StoreSwitchIT {

  private static final List<Integer> ALL = List.of(1, 2, 3);
  private static final Duration TTL = Duration.ofSeconds(15);
  private static final String RENAME = "rename,renameat,renameat2";

  /** A step of a move: the first of these system calls on this file. */
  private record Step(String calls, String file) {}

  private static final Map<String, List<Step>> STEPS =
      Map.of(
          "h2",
          List.of(
              new Step(RENAME, "election-new.mv.db"),
              new Step(RENAME, "election.saves.tmp"),
              new Step(RENAME, "election.record.tmp")),
          "file",
          List.of(
              new Step(RENAME, "election.record.tmp"),
              new Step(RENAME, "election.saves.tmp"),
              new Step("unlink,unlinkat", "election.mv.db")));

  @TempDir private Path directory;
  @AutoClose private final NodeProcesses nodes = new NodeProcesses();

  private final List<Integer> ports = Ports.consecutive(3);
  private final ClusterObserver observer = new ClusterObserver(ports);
  private final List<Long> tokens = new ArrayList<>();

  @Test
  void aClientKeepsItsNameAndNoTokenFalls() throws Exception {
    ALL.forEach(id -> start(id, "file"));
    takeToken();
    List<String> identities = identities();

    try (ElectionClient client = connect()) {
      Election kept = client.election("kept");
      long token = lead(kept).term();
      for (String store : List.of("h2", "file")) {
        for (int id : ALL) {
          nodes.get(id).kill();
          killWithinMove(id, store, STEPS.get(store).get(id - 1));
          start(id, store);
          takeToken();
          nodes.get(id).awaitOutput("from store " + store + " in");
          assertThat(kept.isLeader()).as("after node %d went to %s", id, store).isTrue();
          assertThat(lead(kept).term()).isEqualTo(token);
        }
      }
    }
    assertThat(identities()).hasSize(3).isEqualTo(identities);

    // Now no running member can tell the others the term.
    nodes.close();
    ALL.forEach(id -> start(id, "h2"));
    takeToken();
    System.out.println("tokens across the switches: " + tokens);
  }

  /** {@code strace} holds the node before the step, and closing the process kills both. */
  private void killWithinMove(int id, String store, Step step) {
    List<String> traced =
        new ArrayList<>(List.of("strace", "-f", "--seccomp-bpf", "-qq", "-e", "signal=none"));
    traced.addAll(List.of("-e", "trace=" + step.calls()));
    traced.addAll(List.of("-e", "inject=" + step.calls() + ":delay_enter=600s"));
    // A rename names its file relative to the open directory.
    traced.addAll(List.of("-P", file(id, step.file()).toString(), "-P", step.file()));
    traced.addAll(command(id, store));
    try (LoggedProcess node = LoggedProcess.start(directory, Map.of(), traced)) {
      node.await(() -> node.errors().contains(step.file()));
      assertThat(node.output()).doesNotContain("moved its record");
    }
    assertThat(file(id, step.file())).as("the kill came before this step").exists();
  }

  private void takeToken() throws InterruptedException {
    observer.awaitAgreement(nodes);
    try (ElectionClient client = connect()) {
      tokens.add(lead(client.election("passed-on")).term());
    }
    assertThat(tokens).isSorted().doesNotHaveDuplicates();
  }

  private static Leadership lead(Election election) throws InterruptedException {
    return election.awaitLeadership(LoggedProcess.PATIENCE).orElseThrow();
  }

  private List<String> identities() throws IOException {
    List<String> lines = new ArrayList<>();
    for (int id : ALL) {
      lines.addAll(Files.readAllLines(file(id, "election.record")));
    }
    return lines.stream().filter(line -> line.startsWith("directory ")).toList();
  }

  private Path file(int id, String name) {
    return directory.resolve("node-" + id).resolve(name);
  }

  private ElectionClient connect() {
    String urls =
        ports.stream().map(port -> "http://127.0.0.1:" + port).collect(Collectors.joining(","));
    return ElectionClient.connect(urls).ttl(TTL).open();
  }

  private void start(int id, String store) {
    nodes.put(id, LoggedProcess.start(directory, Map.of(), command(id, store)));
  }

  private List<String> command(int id, String store) {
    return NodeJar.withoutArchive(
        List.of(),
        NodeJar.node(
            id,
            ports,
            "-Dquarkus.profile=" + store,
            "-Delection.data-dir=" + directory,
            "-Delection.warm-up=false",
            "-Delection.timeout.min=1s",
            "-Delection.timeout.max=2s"));
  }
}
