package io.election.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.process.NodeJar;
import io.election.process.Patiently;
import io.election.simulator.invariant.Answer;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Four nodes change from {@code rest} to {@code stream} and back, one at a time, and each leads
 * after its change. The fifth runs the jar that {@code -Dreleased.jar} names, and leads too. That
 * jar must accept {@code stream}, as 0.2.0 does. Without the property it runs this jar. {@code
 * -Drest.only.jar} names the jar of 0.1.0, whose peers must fall back to {@code rest}.
 */
@Tag("faults")
@Tag("long")
class TransportChangeIT {

  private static final Path RELEASED =
      Path.of(System.getProperty("released.jar", NodeJar.PATH.toString()));
  private static final int OLD = 5;

  static Stream<Arguments> oldJars() {
    return Stream.concat(
        Stream.of(Arguments.of(RELEASED, true)),
        Stream.ofNullable(System.getProperty("rest.only.jar"))
            .map(jar -> Arguments.of(Path.of(jar), false)));
  }

  @ParameterizedTest
  @MethodSource("oldJars")
  void everyMixOfTransportsHasOneLeaderThatAllFollow(Path jar, boolean acceptsStream) {
    Machine.assumeReady();
    try (Cluster cluster =
        new Cluster(
            acceptsStream ? "transport-change" : "transport-fallback", id -> NodeOptions.PLAIN)) {
      cluster.node(OLD).install(jar);
      cluster.start();
      for (String transport : List.of("stream", "rest")) {
        for (int id : Cluster.without(OLD)) {
          cluster.restart(id, NodeOptions.onTransport(transport));
          cluster.handOverTo(id);
          if (!acceptsStream && transport.equals("stream")) {
            Patiently.await("node " + id + " falls back")
                .until(
                    () -> cluster.node(id).output().contains("calls node 5 by the transport rest"));
          }
        }
        Answer old = cluster.handOverTo(OLD);
        cluster.node(OLD).process().kill();
        assertThat(cluster.awaitLeader(Cluster.without(OLD)).term()).isGreaterThan(old.term());
        cluster.start();
      }
      cluster.awaitLeader();
      cluster.tellHowLongNobodyLed();
      cluster.judge();
      for (int id : Cluster.without(OLD)) {
        assertThat(cluster.node(id).output())
            .as("every node that knows stream takes the upgrade")
            .doesNotContainPattern(
                "calls node " + (acceptsStream ? "[1-5]" : "[1-4]") + " by the transport rest");
      }
    }
  }
}
