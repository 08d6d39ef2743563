package io.election.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.cli.cluster.ClusterPlan.Storage;
import io.election.cli.cluster.ClusterPlan.Transport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeLauncherTest {

  @Test
  void aNodeIsToldWhoItIsWhoTheOthersAreAndWithWhomToStop() {
    ClusterPlan plan =
        new ClusterPlan(2, 9001, Storage.H2, Transport.STREAM, Path.of("some where"));

    List<String> command = new NodeLauncher(plan, Path.of("node.jar")).commandFor(2);

    assertThat(command)
        .containsSubsequence(
            "-Xmx32m",
            "-jar",
            "node.jar",
            "-Dnode.id=2",
            "-Delection.members.1=127.0.0.1:9001",
            "-Delection.members.2=127.0.0.1:9002",
            "-Delection.storage=h2",
            "-Delection.transport=stream",
            "-Delection.data-dir=some where",
            "-Dnode.stop-with=" + ProcessHandle.current().pid());
  }

  @Test
  void onlyAnArchiveThatIsNewerThanTheJarCounts(@TempDir Path directory) throws IOException {
    Path jar = Files.createFile(directory.resolve("node.jar"));
    Files.setLastModifiedTime(jar, FileTime.fromMillis(20_000));
    NodeLauncher launcher =
        new NodeLauncher(new ClusterPlan(1, 9001, Storage.FILE, Transport.REST, directory), jar);
    assertThat(launcher.hasClassData()).isFalse();

    Path archive = Files.createFile(NodeLauncher.classDataOf(jar));
    Files.setLastModifiedTime(archive, FileTime.fromMillis(10_000));
    assertThat(launcher.hasClassData()).isFalse();

    Files.setLastModifiedTime(archive, FileTime.fromMillis(30_000));
    assertThat(launcher.hasClassData()).isTrue();
  }
}
