package io.election.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.servers.LoggedProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * {@code ./election} builds {@code node.jar} once after a source has changed. Scripts stand in for
 * Maven and Java.
 */
class StaleJarIT {

  private static final Instant WRITTEN = Instant.parse("2020-01-01T00:00:00Z");
  private static final FileTime BUILT = FileTime.from(WRITTEN.plusSeconds(10));
  private static final FileTime EDITED = FileTime.from(WRITTEN.plusSeconds(20));
  private static final String SOURCE = "tools/cli/src/main/java/Command.java";

  @TempDir private Path checkout;

  @BeforeEach
  void checkOut() throws IOException {
    Files.copy(
        Path.of("../election"), checkout.resolve("election"), StandardCopyOption.COPY_ATTRIBUTES);
    write("pom.xml");
    program("java", "echo 'openjdk version \"25\"'");
    // It leaves the jar untouched, as a build may after a change in a module that the jar lacks.
    program("mvn", ":");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "pom.xml",
        "api/src/main/java/Election.java",
        SOURCE,
        "tools/cli/pom.xml",
        "tools/cli/src/main/java/target/Named.java",
        "frameworks/extension/runtime/src/main/resources/application.properties"
      })
  void aChangedSourceCausesOneBuild(String source) throws IOException {
    Path file = buildWith(source);

    Files.setLastModifiedTime(file, EDITED);

    assertThat(launch()).contains(source + " is newer than distribution/node.jar; building it");
    assertThat(launch()).isEmpty();
  }

  @Test
  void aDeletedSourceCausesOneBuild() throws IOException {
    Path file = buildWith(SOURCE);

    Files.delete(file);
    Files.setLastModifiedTime(file.getParent(), EDITED);

    assertThat(launch()).contains("tools/cli/src/main/java is newer");
    assertThat(launch()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "tools/cli/src/test/java/CommandTest.java",
        "tools/cli/src/test/consumers/src/main/java/Sample.java",
        "tools/cli/target/consumer/pom.xml",
        "examples/shop/src/main/java/Job.java",
        "docs/page.md"
      })
  void otherFilesCauseNoBuild(String other) throws IOException {
    Files.setLastModifiedTime(buildWith(other), EDITED);

    assertThat(launch()).isEmpty();
  }

  @Test
  void anOlderJavaGetsOneLineAndNoBuild() throws IOException {
    program("java", "echo 'openjdk full version \"21.0.9+10\"'");

    try (LoggedProcess launcher = start()) {
      assertThat(launcher.exitCode()).isOne();
      assertThat(launcher.errors()).hasLineCount(1).contains("is Java 21", "Java 25 or later");
    }
  }

  /** Adds a file, and a jar that is newer than everything else. */
  private Path buildWith(String name) throws IOException {
    Path file = write(name);
    Path jar = write("distribution/node.jar");
    try (Stream<Path> all = Files.walk(checkout)) {
      for (Path each : all.toList()) {
        Files.setLastModifiedTime(each, FileTime.from(WRITTEN));
      }
    }
    Files.setLastModifiedTime(jar, BUILT);
    assertThat(launch()).isEmpty();
    return file;
  }

  private Path write(String name) throws IOException {
    Path file = checkout.resolve(name);
    Files.createDirectories(file.getParent());
    return Files.writeString(file, "");
  }

  private void program(String name, String commands) throws IOException {
    Path file = Files.writeString(write("bin/" + name), "#!/bin/sh\n" + commands + "\n");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
  }

  /** Returns what the launcher writes to standard error. */
  private String launch() {
    try (LoggedProcess launcher = start()) {
      assertThat(launcher.exitCode()).as(launcher.errors()).isZero();
      return launcher.errors();
    }
  }

  private LoggedProcess start() {
    Map<String, String> environment =
        Map.of(
            "JAVA_HOME",
            checkout.toString(),
            "PATH",
            checkout.resolve("bin") + ":" + System.getenv("PATH"));
    return LoggedProcess.start(checkout, environment, List.of("sh", "election", "--version"));
  }
}
