package io.election.process;

import static io.election.process.SecuredCluster.FIRST;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.servers.LoggedProcess;
import io.election.process.SecuredCluster.Way;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Members whose hosts are listed with a final dot, which their certificates lack. */
@Tag("long")
class FinalDotIT {

  @TempDir private Path directory;

  @Test
  void membersElectOnBothTransportsAndServeCommands() {
    try (SecuredCluster cluster =
        new SecuredCluster(directory, Way.HOST_CERTIFICATES_AND_PASSWORDS, ".")) {
      for (int id : FIRST) {
        List<String> settings = new ArrayList<>(cluster.settings(id));
        settings.add(NodeJar.mixedTransports(id));
        cluster.start(id, NodeJar.PATH, settings);
      }
      FIRST.forEach(
          id -> cluster.await("node " + id + " answers", () -> cluster.status(id).isPresent()));

      cluster.order(0, "members init");
      FIRST.forEach(cluster::awaitReady);
      cluster.letLead(1);
      cluster.letLead(2);

      LoggedProcess run =
          cluster.command(
              NodeJar.PATH,
              "shop",
              FIRST,
              List.of("run", "--election", "billing"),
              "--",
              "echo",
              "billed");
      assertThat(run.exitCode()).as(run.report()).isZero();
      assertThat(run.output()).contains("billed");
    }
  }
}
