package io.election.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.servers.LoggedProcess;
import io.election.fixtures.servers.Ports;
import io.election.operations.Program;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code mvn quarkus:dev} in a copy of the project, in which somebody edits the engine. */
@Tag("long")
class DevModeIT {

  private static final Path PROJECT = Path.of("..").toAbsolutePath().normalize();
  private static final Path EDITED =
      Path.of("election-engine/src/main/java/io/election/engine/NodeState.java");
  private static final String REASON = "elected by a majority";

  /** Everything is compiled first. */
  private static final Duration PATIENCE = LoggedProcess.PATIENCE.multipliedBy(5);

  @TempDir private Path folder;

  @Test
  void editedEngineRunsAtTheNextRequest() throws IOException {
    Program maven = Program.assumeInstalled("mvn");
    copySources();
    int port = Ports.consecutive(1).get(0);
    try (LoggedProcess node =
        LoggedProcess.start(
            folder,
            Map.of(),
            List.of(
                maven.path(),
                "-B",
                "-ntp",
                "quarkus:dev",
                "-Delection.timeout.min=8s",
                "-Delection.timeout.max=9s",
                "-Delection.members.1=127.0.0.1:" + port))) {
      awaitLine(node, "leads in term 1: " + REASON);

      String source = Files.readString(folder.resolve(EDITED));
      assertThat(source).contains(REASON);
      Files.writeString(folder.resolve(EDITED), source.replace(REASON, "elected by an edited one"));
      NodeAnswer.of(port);

      awaitLine(node, "leads in term 2: elected by an edited one");
    }
  }

  private static void awaitLine(LoggedProcess node, String line) {
    Awaitility.await()
        .atMost(PATIENCE)
        .failFast("dev mode has ended", () -> !node.isAlive())
        .until(node::output, output -> output.contains(line));
  }

  private void copySources() throws IOException {
    Files.walkFileTree(
        PROJECT,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes)
              throws IOException {
            String name = directory.getFileName().toString();
            if (name.equals("target") || name.equals("data") || name.equals(".git")) {
              return FileVisitResult.SKIP_SUBTREE;
            }
            Files.createDirectories(folder.resolve(PROJECT.relativize(directory)));
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
              throws IOException {
            Files.copy(file, folder.resolve(PROJECT.relativize(file)));
            return FileVisitResult.CONTINUE;
          }
        });
  }
}
