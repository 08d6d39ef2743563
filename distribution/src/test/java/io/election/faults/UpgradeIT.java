package io.election.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.process.NodeJar;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * From the jar that {@code -Dreleased.jar} names to this one and back, node by node on both stores,
 * while all are polled. Without that property both are this jar, which tries the procedure alone.
 */
@Tag("faults")
@Tag("long")
class UpgradeIT {

  private static final Path RELEASED =
      Path.of(System.getProperty("released.jar", NodeJar.PATH.toString()));

  private static NodeOptions options(int id) {
    return NodeOptions.PLAIN.with(Map.of("election.storage", id % 2 == 0 ? "h2" : "file"));
  }

  @Test
  void eachVersionLeadsTheOtherAndNeverTwo() {
    Machine.assumeReady();
    try (Cluster cluster = new Cluster("upgrade", UpgradeIT::options)) {
      Cluster.ALL.forEach(id -> cluster.node(id).install(RELEASED));
      cluster.start();
      for (Path jar : List.of(NodeJar.PATH, RELEASED)) {
        for (int id : Cluster.ALL) {
          cluster.handOverTo(id);
          cluster.node(id).install(jar);
          cluster.restart(id, options(id));
          cluster.handOverTo(id);
        }
      }
      cluster.tellHowLongNobodyLed();
      cluster.judge();
      Cluster.ALL.forEach(
          id -> assertThat(cluster.node(id).output()).containsOnlyOnce("starts fresh"));
    }
  }
}
