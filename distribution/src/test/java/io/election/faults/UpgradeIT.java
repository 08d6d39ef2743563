package io.election.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.process.NodeJar;
import io.election.process.Patiently;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * From the jar that {@code -Dreleased.jar} names to this one and back, node by node on both stores,
 * while all are polled and a client of that jar keeps its name and token.
 */
@Tag("faults")
@Tag("long")
class UpgradeIT {

  /** Kept so that its input stays open: the client ends when that is closed. */
  private SandboxProcess client;

  private static NodeOptions options(int id) {
    return NodeOptions.PLAIN.with(Map.of("election.storage", id % 2 == 0 ? "h2" : "file"));
  }

  /** Without a released jar there is no upgrade, and so no test of one. */
  static Stream<Path> releasedJar() {
    return Stream.ofNullable(System.getProperty("released.jar")).map(Path::of);
  }

  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("releasedJar")
  void eachVersionLeadsTheOtherAndNeverTwo(Path released) throws IOException {
    assertThat(Files.mismatch(released, NodeJar.PATH))
        .as("%s differs from this jar", released)
        .isNotNegative();
    rollForwardAndBack(released);
  }

  @Test
  void aRollingRestartOnOneJarKeepsTheNameOfAClient() throws IOException {
    rollForwardAndBack(NodeJar.PATH);
  }

  private void rollForwardAndBack(Path released) throws IOException {
    Machine.assumeReady();
    try (Cluster cluster = new Cluster("upgrade", UpgradeIT::options)) {
      Cluster.ALL.forEach(id -> cluster.node(id).install(released));
      cluster.start();
      Path said = startReleasedClient(cluster, released);
      Map<String, Holders.Holder> before = awaitLed(said).last();
      for (Path jar : List.of(NodeJar.PATH, released)) {
        for (int id : Cluster.ALL) {
          cluster.handOverTo(id);
          cluster.node(id).install(jar);
          cluster.restart(id, options(id));
          cluster.handOverTo(id);
        }
      }
      Holders after = awaitLed(said);
      client.kill();
      assertThat(after.changedSince(before)).as("a name that was lost on the way").isEmpty();
      assertThat(after.count()).as("leaderships of the client").isOne();
      cluster.tellHowLongNobodyLed();
      cluster.judge();
      Cluster.ALL.forEach(
          id -> assertThat(cluster.node(id).output()).containsOnlyOnce("starts fresh"));
    }
  }

  /** Starts one client that wants one name, and returns the file with what it says. */
  private Path startReleasedClient(Cluster cluster, Path released) throws IOException {
    Path said = Files.writeString(cluster.log("client"), "");
    String urls =
        Cluster.ALL.stream()
            .map(node -> "http://" + Network.address(node))
            .collect(Collectors.joining(","));
    List<String> command =
        new ArrayList<>(List.of("sh", "-c", "exec \"$@\" >\"$0\"", said.toString()));
    command.addAll(Candidates.command(released, urls, 1, 1, 1));
    client = SandboxProcess.startTalking(cluster.network().inNode(Cluster.SPARE, command));
    return said;
  }

  /** Waits until the client says that it has led at some moment after this call. */
  private static Holders awaitLed(Path said) {
    long begun = System.nanoTime();
    return Patiently.await("the client leads its name")
        .pollInterval(Duration.ofMillis(500))
        .until(
            () -> new Holders(List.of(Files.readAllLines(said).stream())),
            holders -> holders.last().values().stream().anyMatch(led -> led.untilNanos() > begun));
  }
}
