package io.election.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.servers.LocalHost;
import io.election.fixtures.servers.LoggedProcess;
import io.election.fixtures.servers.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node does without the second compiler, unless the JVM has a flag for its compilers. */
class FirstCompilerIT {

  private static final String EXCLUDED = "Exclude:true";

  /** The columns are the id, the tier, the state and the method. Tier 1 does not profile. */
  private static final Pattern UNPROFILED =
      Pattern.compile("(?m)^\\d+ 1 0 java\\.util\\.[\\w.]*HashMap\\.(getNode|putVal)\\(");

  @TempDir private Path directory;

  @Test
  void plainNodeEndsHotMethodsInUnprofiledCodeOfTheFirstCompiler() throws IOException {
    Path temporary = Files.createDirectory(directory.resolve("a = b"));
    try (LoggedProcess node = start(Map.of(), "-Djava.io.tmpdir=" + temporary)) {
      assertThat(ask(node, "Compiler.directives_print")).containsOnlyOnce(EXCLUDED);
      node.await(() -> UNPROFILED.matcher(ask(node, "Compiler.codelist")).find());
      assertThat(node.output() + node.errors()).doesNotContainIgnoringCase("compil");
      assertThat(temporary).isDirectoryNotContaining("glob:**/election-compiler*");
    }
  }

  @Test
  void flagInTheEnvironmentWins() {
    try (LoggedProcess node = start(Map.of("JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=4"))) {
      assertThat(ask(node, "Compiler.directives_print")).doesNotContain(EXCLUDED);
    }
  }

  /** Without its second compiler, this JVM would only interpret. */
  @Test
  void flagInAFileWins() throws IOException {
    Path flags = Files.writeString(directory.resolve("own.flags"), "-TieredCompilation\n");
    try (LoggedProcess node = start(Map.of(), "-XX:Flags=" + flags)) {
      assertThat(ask(node, "Compiler.directives_print")).doesNotContain(EXCLUDED);
    }
  }

  @Test
  void nodeStartsWithoutAPlaceForTheDirective() throws IOException {
    Path noDirectory = Files.createFile(directory.resolve("file"));
    try (LoggedProcess node =
        start(Map.of(), "-Djava.io.tmpdir=" + noDirectory, "-Dvertx.cacheDirBase=" + directory)) {
      assertThat(ask(node, "Compiler.directives_print")).doesNotContain(EXCLUDED);
      assertThat(node.output() + node.errors()).doesNotContainIgnoringCase("compil");
    }
  }

  /** Returns a node when it has started. */
  private LoggedProcess start(Map<String, String> environment, String... jvm) {
    List<String> command = new ArrayList<>(List.of(LocalHost.jdk("java"), "-Xmx64m"));
    command.addAll(List.of(jvm));
    command.addAll(List.of("-jar", NodeJar.PATH.toString()));
    command.addAll(List.of(NodeJar.node(1, Ports.consecutive(1))));
    LoggedProcess node = LoggedProcess.start(directory, environment, command);
    try {
      node.awaitOutput("started in");
      return node;
    } catch (RuntimeException | AssertionError failure) {
      node.close();
      throw failure;
    }
  }

  private String ask(LoggedProcess node, String command) {
    List<String> words = List.of(LocalHost.jdk("jcmd"), String.valueOf(node.pid()), command);
    try (LoggedProcess jcmd = LoggedProcess.start(directory, Map.of(), words)) {
      assertThat(jcmd.exitCode()).as(jcmd::report).isZero();
      return jcmd.output();
    }
  }
}
