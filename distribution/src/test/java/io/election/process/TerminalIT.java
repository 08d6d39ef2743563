package io.election.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.servers.LoggedProcess;
import io.election.fixtures.servers.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands that run until Ctrl-C, in a terminal. */
@Tag("long")
class TerminalIT {

  private static final int INTERRUPTED = 128 + 2;
  private static final String ALTERNATE_SCREEN = "\033[?1049h";
  private static final String NORMAL_SCREEN = "\033[?1049l";

  @TempDir private Path directory;

  /** The files of a bundle, so that the launcher builds nothing. */
  @BeforeEach
  void unpack() throws IOException {
    Path distribution = Files.createDirectory(directory.resolve("distribution"));
    Files.copy(
        Path.of("../election"), directory.resolve("election"), StandardCopyOption.COPY_ATTRIBUTES);
    Files.copy(Path.of("start-run"), distribution.resolve("start-run"));
    Files.copy(NodeJar.PATH, distribution.resolve("node.jar"));
  }

  @Test
  void theConsoleStopsAllNodesAndRestoresTheScreen() {
    int port = Ports.consecutive(3).get(0);
    try (Terminal terminal = start("./election cluster --base-port " + port)) {
      terminal.awaitText("leads in term");
      // A frozen node does not react to the signal that the terminal sends to it.
      terminal.type("freeze 1");
      terminal.awaitText("node 1 (is|was) frozen");

      assertThat(terminal.interrupt()).isEqualTo(INTERRUPTED);

      assertThat(terminal.rawOutput())
          .containsSubsequence(ALTERNATE_SCREEN, NORMAL_SCREEN, "all nodes are stopped")
          .doesNotContain("Exception");
    }
  }

  @Test
  void aNodeWatchAndTheShellClientEnd() {
    List<Integer> ports = Ports.consecutive(1);
    String url = "http://127.0.0.1:" + ports.get(0);
    String script = Path.of("../examples/shell-client/billing.sh").toAbsolutePath().toString();
    try (Terminal node = start("./election", NodeJar.node(1, ports))) {
      node.awaitText("leads in term");
      node.awaitText("Installed features");
      try (Terminal watch = start("./election watch --url " + url);
          Terminal client = start("sh", script, url)) {
        watch.awaitText("node 1 leads");
        client.awaitText("leads billing");

        assertThat(watch.interrupt()).isEqualTo(INTERRUPTED);
        client.interrupt();

        assertThat(watch.text()).doesNotContain("Exception");
        assertThat(LoggedProcess.run("curl", "-s", url + "/elections/billing"))
            .contains("billing")
            .doesNotContain("HELD");
      }
      node.interrupt();
      assertThat(node.text()).contains("stopped in").doesNotContain("Exception");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"./election", "java -jar distribution/node.jar"})
  void theProgramOfRunReadsTheTerminalAndGetsOneInterrupt(String launcher) throws Exception {
    Files.writeString(
        directory.resolve("program"),
        """
        trap 'echo interrupted; stopping=yes' INT
        [ -t 0 ] && [ -t 1 ] && echo "in a terminal"
        read -r line; echo "read $line"
        until [ "$stopping" ]; do sleep 0.1; done
        # A second signal would arrive during this clean-up.
        sleep 1; exit 7
        """);
    try (FakeLeader node = new FakeLeader(Duration.ofSeconds(30))) {
      node.lead();
      try (Terminal terminal = start(launcher + " run --url " + node.url() + " -- sh program")) {
        terminal.awaitText("in a terminal");
        terminal.type("a line");
        terminal.awaitText("read a line");

        assertThat(terminal.interrupt()).isEqualTo(7);

        assertThat(terminal.text()).containsOnlyOnce("interrupted");
      }
    }
  }

  @Test
  void runEndsWhileItWaitsForLeadership() throws Exception {
    try (FakeLeader node = new FakeLeader(Duration.ofSeconds(30));
        Terminal terminal = start("./election run --url " + node.url() + " -- touch started")) {
      node.awaitWorker();

      assertThat(terminal.interrupt()).isEqualTo(INTERRUPTED);

      assertThat(directory.resolve("started")).doesNotExist();
    }
  }

  private Terminal start(String words, String... more) {
    List<String> command = new ArrayList<>(List.of(words.split(" ", -1)));
    command.addAll(List.of(more));
    return new Terminal(directory, command);
  }
}
