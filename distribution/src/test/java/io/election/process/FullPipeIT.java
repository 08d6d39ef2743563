package io.election.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.servers.LoggedProcess;
import io.election.fixtures.servers.Ports;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** S3: nodes whose standard output and error are a full pipe elect a leader, and stop. */
class FullPipeIT {

  /** The node itself keeps the pipe open for reading, and never reads. */
  private static final String ON_A_FULL_PIPE =
      """
      mkfifo "$0" && exec 3<>"$0" || exit
      dd if=/dev/zero of="$0" bs=4096 oflag=nonblock 2>/dev/null
      exec "$@" >&3 2>&3
      """;

  @TempDir private Path directory;

  private final List<Integer> ports = Ports.consecutive(3);

  @Test
  void followersReplaceAKilledLeaderAndEndOnSigterm() {
    try (NodeProcesses nodes = new NodeProcesses()) {
      List.of(1, 2, 3).forEach(id -> nodes.put(id, start(id)));
      ClusterObserver observer = new ClusterObserver(ports);
      NodeAnswer first = observer.awaitAgreement(nodes);

      nodes.remove(first.nodeId()).close();

      assertThat(observer.awaitAgreement(nodes).term()).isGreaterThan(first.term());
      nodes.values().forEach(node -> node.signal("TERM"));
      nodes.values().forEach(node -> assertThat(node.exitCode()).isEqualTo(143));
    }
  }

  private LoggedProcess start(int id) {
    String[] timings = {"-Delection.timeout.min=2s", "-Delection.timeout.max=3s"};
    List<String> command = new ArrayList<>(List.of("sh", "-c", ON_A_FULL_PIPE, "pipe-" + id));
    command.addAll(NodeJar.command(List.of(), NodeJar.node(id, ports, timings)));
    return LoggedProcess.start(directory, Map.of(), command);
  }
}
