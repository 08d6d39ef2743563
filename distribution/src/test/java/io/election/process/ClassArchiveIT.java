package io.election.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.servers.LocalHost;
import io.election.fixtures.servers.LoggedProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Java accepts the archive of {@code class-data} under each command line that we ship. These hide
 * its refusal, and a start would only take twice as long.
 */
class ClassArchiveIT {

  @TempDir private Path home;
  private Path installed;
  private Path java;

  @BeforeEach
  void install() throws IOException {
    installed = Files.createDirectory(home.resolve("distribution"));
    Path archive = ClassDataArchive.path();
    Files.createSymbolicLink(installed.resolve("node.jar"), NodeJar.PATH);
    Files.createSymbolicLink(installed.resolve("node.jsa"), archive);
    Files.createSymbolicLink(
        installed.resolve("node.jsa.commands"), Path.of(archive + ".commands"));
    Files.copy(Path.of("node.flags"), installed.resolve("node.flags"));
    java = Files.createDirectory(home.resolve("bin")).resolve("java");
    Files.writeString(
        java,
        """
        #!/bin/sh
        exec '%s' -Xshare:on -Xlog:class+load:file=classes.log "$@"
        """
            .formatted(LocalHost.jdk("java")));
    Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwx------"));
  }

  /** The launcher takes the command line of a node unless a command comes first. */
  @ParameterizedTest
  @CsvSource({"-Dnode.id=1, false", "-Dnode.id=1, true", "'', false", "'', true"})
  void launcher(String first, boolean hasPlugins) throws IOException {
    Files.copy(Path.of("../election"), home.resolve("election"));
    if (hasPlugins) {
      Files.createDirectory(installed.resolve("plugins"));
    }

    assertUsesTheArchive(words("sh election " + first));
  }

  @Test
  void systemdUnit() throws IOException {
    String unit = Files.readString(Path.of("operations/systemd/election@.service"));

    assertUsesTheArchive(
        words(
            find(unit, "(?m)^ExecStart=(.*)")
                .replace("/usr/bin/java", java.toString())
                .replace("/usr/lib/election", installed.toString())
                .replace("$JAVA_OPTS", find(unit, "JAVA_OPTS=(.*)\""))));
  }

  @Test
  void image() throws IOException {
    String pom = Files.readString(Path.of("../release/image/pom.xml"));

    assertUsesTheArchive(
        words(
            find(pom, "<entrypoint>(.*)</entrypoint>")
                .replace(',', ' ')
                .replace("/opt/java/bin/java", java.toString())
                .replace("/opt/election", installed.toString())));
  }

  @Test
  void nodeOfALocalCluster() throws IOException {
    Path options =
        Path.of("../tools/election-cli/src/main/resources/io/election/cli/cluster/small-node.args");

    assertUsesTheArchive(
        List.of(
            java.toString(),
            "@" + options.toAbsolutePath(),
            "-XX:SharedArchiveFile=distribution/node.jsa",
            "-jar",
            "distribution/node.jar"));
  }

  private void assertUsesTheArchive(List<String> start) {
    List<String> command = new ArrayList<>(start);
    command.add("--version");
    try (LoggedProcess process =
        LoggedProcess.start(home, Map.of("JAVA_HOME", home.toString()), command)) {
      assertThat(process.exitCode()).as(process.output() + process.errors()).isZero();
      assertThat(process.output() + process.errors()).hasLineCount(1);
    }
    assertThat(home.resolve("classes.log"))
        .content()
        .contains("io.election.node.Main source: shared objects file");
  }

  private static String find(String text, String pattern) {
    return Pattern.compile(pattern).matcher(text).results().findFirst().orElseThrow().group(1);
  }

  private static List<String> words(String line) {
    return List.of(line.strip().split(" "));
  }
}
