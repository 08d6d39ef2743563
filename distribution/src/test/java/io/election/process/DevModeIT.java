package io.election.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.servers.LoggedProcess;
import io.election.fixtures.servers.Ports;
import io.election.operations.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** {@code mvn quarkus:dev} in a terminal, in a copy of the project. */
class DevModeIT {

  private static final String ENGINE =
      "election-engine/src/main/java/io/election/engine/NodeState.java";
  private static final String SOURCES = "/src/main/java/";
  private static final String REASON = "elected by a majority";
  private static final String LEADS = "leads in term \\d+: ";
  private static final int PORT = Ports.consecutive(1).get(0);

  /**
   * The JVM may print four lines about a library in Maven's own directory, and Maven one about a
   * mirror that has no list of its prefixes.
   */
  private static final String WARNING_ABOUT_MAVEN =
      "WARNING: A terminally deprecated method in sun\\.misc\\.Unsafe .*\\R+"
          + "WARNING: .*maven[^/]*/lib/[^/]*\\.jar\\)(\\R+WARNING: .*){2}"
          + "|.*Could not transfer metadata /\\.meta/prefixes\\.txt.*";

  /** Vert.x and the node rightly report a machine that other tests keep busy. */
  private static final String SLOW_MACHINE =
      ".*(has been blocked for \\d+ ms|no answer for \\d+ ms from the disk).*";

  /** The first start compiles everything. */
  private static final Duration PATIENCE = LoggedProcess.PATIENCE.multipliedBy(5);

  @TempDir private static Path folder;

  @BeforeAll
  static void copySources() throws IOException {
    ProjectCopy.into(folder);
  }

  /** This copy gets the classes of the build, which saves compiling the whole project again. */
  @Test
  void itStartsAndReloadsAnEdit(@TempDir Path built) throws IOException {
    ProjectCopy.withClassesInto(built);
    try (Terminal terminal =
        startDevMode(built, "-Dmaven.compiler.useIncrementalCompilation=false", "-Ddebug=false")) {
      editEngine(built, terminal);

      assertThat(complaints(terminal)).filteredOn(line -> !line.matches(SLOW_MACHINE)).isEmpty();
      terminal.interrupt();
    }
  }

  static IntStream starts() {
    return IntStream.rangeClosed(1, Integer.getInteger("starts", 1));
  }

  @Tag("long")
  @ParameterizedTest(name = "start {0}")
  @MethodSource("starts")
  void theNodeLeadsWithoutWarningsAndOneCtrlCEndsIt(int start) throws IOException {
    try (Terminal terminal = startDevMode(folder)) {
      assertThat(NodeAnswer.get(PORT, "/").body()).containsIgnoringCase("<html");
      List<String> lines = terminal.text().lines().toList();

      terminal.interrupt();

      assertThat(complaints(terminal)).isEmpty();
      assertThat(lines.subList(lines.size() - 15, lines.size()))
          .as("the end of start %d", start)
          .anyMatch(line -> line.contains("the dashboard is at http://127.0.0.1:" + PORT + "/"));
    }
  }

  @Tag("long")
  @Test
  void everyModuleReloadsAndTheKeysRunTheTests() throws IOException {
    Path engine = folder.resolve(ENGINE);
    String source = Files.readString(engine);
    List<Path> added = new ArrayList<>();
    try (Terminal terminal =
        startDevMode(
            folder,
            "-Dquarkus.test.include-pattern=.*\\.QuorumTest",
            "-Dquarkus.test.include-engines=junit-jupiter")) {
      for (Path directory : onePackageOfEachModule()) {
        String name = inSources(directory).replace('/', '.');
        String text = "package " + name + "; final class Added {}";
        added.add(Files.writeString(directory.resolve("Added.java"), text));
      }
      editEngine(folder, terminal);
      assertThat(added)
          .hasSizeGreaterThan(10)
          .allSatisfy(file -> assertThat(classOf(file)).exists());

      // Continuous testing reports the classes of other modules that it cannot instrument.
      assertThat(complaints(terminal)).isEmpty();

      terminal.type("h");
      terminal.awaitText("Force restart");
      terminal.type("r");
      terminal.awaitText("All \\d+ tests are passing");

      terminal.interrupt();
    } finally {
      Files.writeString(engine, source);
      for (Path file : added) {
        Files.delete(file);
      }
    }
  }

  private static void editEngine(Path project, Terminal terminal) throws IOException {
    Path engine = project.resolve(ENGINE);
    String source = Files.readString(engine);
    assertThat(source).contains(REASON);
    Files.writeString(engine, source.replace(REASON, "elected after an edit"));
    Patiently.await("a request reloads the engine")
        .ignoreExceptions()
        .until(() -> NodeAnswer.of(PORT).isPresent() && terminal.text().contains("an edit"));
    terminal.awaitText(LEADS + "elected after an edit");
  }

  private static Terminal startDevMode(Path project, String... options) {
    List<String> command = new ArrayList<>();
    command.add(Program.assumeInstalled("mvn").path());
    command.add("quarkus:dev");
    command.add("-Delection.members.1=127.0.0.1:" + PORT);
    command.addAll(List.of(options));
    Terminal terminal = new Terminal(project, command, PATIENCE);
    try {
      terminal.awaitText(LEADS + REASON + "|Failed to start quarkus");
      assertThat(terminal.text()).contains(REASON);
      terminal.awaitText("Installed features");
      return terminal;
    } catch (AssertionError failure) {
      terminal.close();
      throw failure;
    }
  }

  private static List<String> complaints(Terminal terminal) {
    return terminal
        .text()
        .replaceAll(WARNING_ABOUT_MAVEN, "")
        .lines()
        .filter(line -> line.matches(".*(WARN|ERROR|\\(y/n|unrecommended usage).*"))
        .toList();
  }

  /** A module belongs to the node if {@code node.jar} has its classes. */
  private static List<Path> onePackageOfEachModule() throws IOException {
    List<Path> packages = new ArrayList<>();
    try (ZipFile jar = new ZipFile(NodeJar.PATH.toFile());
        Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.filter(each -> each.toString().contains(SOURCES)).toList()) {
        String entry = inSources(file).replace(".java", ".class");
        if (entry.endsWith(".class")
            && jar.getEntry(entry) != null
            && packages.stream().noneMatch(known -> moduleOf(known).equals(moduleOf(file)))) {
          packages.add(file.getParent());
        }
      }
    }
    return packages;
  }

  private static Path moduleOf(Path source) {
    return Path.of(source.toString().substring(0, source.toString().indexOf(SOURCES)));
  }

  private static String inSources(Path source) {
    return source.toString().substring(source.toString().indexOf(SOURCES) + SOURCES.length());
  }

  private static Path classOf(Path source) {
    String name = inSources(source).replace(".java", ".class");
    return moduleOf(source).resolve("target/classes").resolve(name);
  }
}
