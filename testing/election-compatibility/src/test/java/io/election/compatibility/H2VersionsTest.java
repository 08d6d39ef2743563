package io.election.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.servers.LocalHost;
import io.election.fixtures.servers.LoggedProcess;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The H2 store works with the H2 and the Flyway that an application's framework chooses. */
class H2VersionsTest {

  @TempDir Path directory;

  /** These versions of Spring Boot bring H2 2.4 with Flyway 11, and H2 2.5 with Flyway 12. */
  @ParameterizedTest
  @ValueSource(strings = {"4.0.0", "4.2.1"})
  void theLastSaveSurvivesARestartAndTheFileStaysSmall(String springBoot) throws IOException {
    String classPath =
        String.join(
            File.pathSeparator,
            Hosts.classesOf("election-api").toString(),
            Hosts.classesOf("storage-file").toString(),
            Hosts.classesOf("storage-h2").toString(),
            new Hosts(directory).resolve("h2-store", springBoot));
    Path node = directory.resolve("node");

    String output =
        LoggedProcess.run(
            LocalHost.jdk("java"),
            "-XX:TieredStopAtLevel=1",
            "--class-path=" + classPath,
            "src/test/hosts/org/acme/SavedVotes.java",
            node.toString());

    assertThat(output.lines()).containsExactly("term 4", "term 5", "term 300");
    assertThat(Files.size(node.resolve("election.mv.db"))).isLessThan(1_100_000);
  }
}
