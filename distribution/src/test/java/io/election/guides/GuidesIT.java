package io.election.guides;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.faults.Machine;
import io.election.process.ClassDataArchive;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Every guide, followed word by word on a machine of its own. CONTRIBUTING.md tells who writes one
 * how.
 */
class GuidesIT {

  private static final Path PROJECT = Path.of("..").toAbsolutePath().normalize();

  /** What happened, to be looked at after a failure. */
  private static final Path OUTPUT = Path.of("target", "guides").toAbsolutePath();

  /** With this, what a guide marks as long is done too, and all in a fresh checkout. */
  private static final boolean WHOLE = Boolean.getBoolean("guides.whole");

  /** Chooses the pages to follow, by a part of their names. */
  private static final Pattern ONLY = Pattern.compile(System.getProperty("guide", ""));

  private static final String INSTALL = "mvn -DskipTests install";

  private static final List<String> PLACES =
      List.of(
          "README.md",
          "docs/install.md",
          "docs/applications",
          "docs/clusters",
          "docs/reference/write-a-store-or-transport.md",
          "examples");

  @TempDir private static Path directory;

  static Stream<Guide> guides() throws IOException {
    List<String> pages = new ArrayList<>();
    for (String place : PLACES) {
      try (Stream<Path> files = Files.walk(PROJECT.resolve(place))) {
        files
            .map(file -> PROJECT.relativize(file).toString())
            .filter(file -> file.endsWith(".md"))
            .sorted()
            .forEach(pages::add);
      }
    }
    // A guide with nothing to do in this run would count as passed.
    return pages.stream()
        .flatMap(page -> Guide.partsOf(PROJECT, page, WHOLE).stream())
        .filter(guide -> ONLY.matcher(guide.toString()).find() && !guide.script().isEmpty());
  }

  /** What the guides ask their reader to do once. */
  @BeforeAll
  static void install() throws IOException, InterruptedException {
    Machine.assumeReady();
    Files.createDirectories(OUTPUT);
    if (!WHOLE) {
      return;
    }
    Files.createDirectories(directory.resolve("checkout"));
    Files.createDirectories(directory.resolve("installed"));
    for (String page : List.of("README.md", "docs/applications/quarkus.md")) {
      assertThat(PROJECT.resolve(page)).content().contains("`" + INSTALL + "`");
    }
    run(
        "install",
        """
        set -ex
        mkdir -p "$LOCAL_REPOSITORY/io/election"
        mount --bind "$INSTALLED" "$LOCAL_REPOSITORY/io/election"
        tar -c --exclude=.git --exclude=target --exclude=node.jar --exclude=./data . | tar -x -C "$CHECKOUT"
        cd "$CHECKOUT"
        """
            + INSTALL.replace("mvn", "mvn -q -B -ntp"));
    try (Stream<Path> files = Files.walk(directory.resolve("checkout"))) {
      assertThat(files.map(file -> file.getFileName().toString()))
          .as("the installation runs no test")
          .noneMatch(name -> name.startsWith("TEST-"));
    }
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("guides")
  void aReaderWhoFollowsItIsNeverStopped(Guide guide) throws IOException, InterruptedException {
    run(
        guide.toString().replace('/', '-').replace(".md", ""),
        Files.readString(Path.of("src/test/resources/guides/reader.sh")) + guide.script(),
        "--net");
  }

  /** With mounts and processes that end with it. */
  private static void run(String name, String script, String... more)
      throws IOException, InterruptedException {
    Path file = Files.writeString(OUTPUT.resolve(name + ".sh"), script);
    Path output = OUTPUT.resolve(name + ".txt");
    // The network outside stays within reach.
    List<String> command =
        new ArrayList<>(
            List.of("bash", "-c", "exec 9</proc/self/ns/net; exec unshare \"$@\"", "bash"));
    command.addAll(List.of("--mount", "--pid", "--fork", "--kill-child", "--mount-proc"));
    command.addAll(List.of(more));
    command.addAll(List.of("bash", file.toString()));
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(PROJECT.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    builder.environment().remove("CI");
    if (WHOLE) {
      builder.environment().put("CHECKOUT", directory.resolve("checkout").toString());
      builder.environment().put("INSTALLED", directory.resolve("installed").toString());
      builder.environment().put("LOCAL_REPOSITORY", System.getProperty("local.repository"));
    } else {
      builder.environment().put("CHECKOUT", PROJECT.toString());
      builder.environment().put("CLASS_DATA", ClassDataArchive.option());
    }
    Process process = builder.start();
    try {
      assertThat(process.waitFor(10, TimeUnit.MINUTES)).as("it ends; see %s", output).isTrue();
      assertThat(process.exitValue()).as("%s:%n%s", output, Files.readString(output)).isZero();
    } finally {
      process.destroyForcibly();
    }
  }
}
