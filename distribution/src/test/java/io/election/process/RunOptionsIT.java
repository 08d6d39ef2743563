package io.election.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.servers.LoggedProcess;
import io.election.fixtures.servers.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The options of {@code run} that decide when it waits, gives up or hands over, on real nodes. */
@Tag("long")
class RunOptionsIT {

  @AutoClose private static final StartedProcesses NODES = new StartedProcesses();
  private static final List<Integer> PORTS = Ports.consecutive(3);

  @TempDir private static Path directory;

  /** Two nodes of which only the first may lead; nothing listens on the third port. */
  @BeforeAll
  static void startNodes() {
    for (int id = 1; id <= 2; id++) {
      String[] more = {
        "-Delection.timeout.min=3s", "-Delection.timeout.max=4s", "-Delection.priority=" + (2 - id)
      };
      NODES.add(NodeJar.run(directory, NodeJar.node(id, PORTS.subList(0, 2), more)));
    }
    try (LoggedProcess first = run(1, "true")) {
      assertThat(first.exitCode()).isZero();
    }
  }

  @Test
  void withoutWaitingOnlyTheLeadersMachineRunsTheJob() {
    try (LoggedProcess leader = run(1, "--no-wait", "echo", "ran");
        LoggedProcess follower = run(2, "--no-wait", "echo", "ran");
        LoggedProcess patient = run(2, "--wait", "1s", "echo", "ran");
        LoggedProcess lonely = run(3, "--no-wait", "echo", "ran")) {
      assertThat(Stream.of(leader, follower, patient, lonely).map(LoggedProcess::exitCode))
          .containsExactly(0, 3, 3, 5);
      assertThat(leader.output()).isEqualTo("ran\n");
      assertThat(follower.errors()).contains("node 1 leads, not node 2");
    }
  }

  @Test
  void aNameThatIsHeldAfterTheJobKeepsLaterMachinesFromRunningIt() {
    String[] cron = {"--election", "cron", "--no-wait", "--hold-at-least", "10m", "echo", "ran"};
    try (LoggedProcess first = run(1, cron)) {
      await(() -> first.output().equals("ran\n"));
      try (LoggedProcess late = run(2, cron)) {
        assertThat(late.exitCode()).as(late.errors()).isEqualTo(3);
        assertThat(late.output()).isEmpty();
      }

      first.signal("TERM");

      assertThat(first.exitCode()).isZero();
    }
    try (LoggedProcess next =
        run(2, "--election", "cron", "--no-wait", "--hold-at-least=1s", "true")) {
      assertThat(next.exitCode()).as(next.errors()).isZero();
    }
  }

  @Test
  void anUnhealthyProgramGoesOnUntilAnotherProcessWaitsForItsName() throws IOException {
    String healthyOnce = "test ! -e checked && echo $ELECTION_NAME $ELECTION_TERM >checked";
    try (LoggedProcess sick =
        run(1, "--election", "sick", "--health-cmd", healthyOnce, "sleep", "1000")) {
      await(() -> sick.errors().contains("no other process waits for sick") || !sick.isAlive());
      assertThat(sick.isAlive()).as(sick.errors()).isTrue();
      assertThat(Files.readString(directory.resolve("checked"))).matches("sick \\d+\n");

      try (LoggedProcess other = run(1, "--election", "sick", "true")) {
        assertThat(other.exitCode()).isZero();
        assertThat(sick.exitCode()).isEqualTo(128 + 15);
      }
    }
  }

  private static LoggedProcess run(int node, String... arguments) {
    Stream<String> start = Stream.of("run", "--url", "http://127.0.0.1:" + PORTS.get(node - 1));
    return NodeJar.run(
        directory, Stream.concat(start, Stream.of(arguments)).toArray(String[]::new));
  }

  private static void await(Callable<Boolean> condition) {
    Patiently.await().until(condition);
  }
}
