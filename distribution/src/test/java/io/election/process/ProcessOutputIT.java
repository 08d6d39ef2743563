package io.election.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.servers.LoggedProcess;
import io.election.fixtures.servers.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The output of programs that use {@code node.jar}. */
class ProcessOutputIT {

  @TempDir private Path directory;

  private final List<Integer> ports = Ports.consecutive(1);
  private final String url = "http://127.0.0.1:" + ports.get(0);

  @Test
  void aProgramWithTheJarOnItsClassPathShowsWarnings() throws IOException {
    Files.writeString(
        directory.resolve("Billing.java"),
        """
        class Billing {
          public static void main(String[] urls) throws Exception {
            io.election.client.ElectionClient.connect(urls[0]).open().election("billing");
            Thread.currentThread().join();
          }
        }
        """);
    List<String> command = new ArrayList<>(NodeJar.SMALL_JVM);
    command.addAll(List.of("-Xmx128m", "-cp", NodeJar.PATH.toString(), "Billing.java", url));

    try (LoggedProcess program = LoggedProcess.start(directory, Map.of(), command)) {
      program.await(() -> program.errors().contains("; retrying"));
      assertThat(program.output()).isEmpty();
    }
  }

  /** The parent becomes {@code sleep}, which reaps no child. */
  @Test
  void theOutputOfWatchEndsBeforeItsParentHasWaitedForIt() {
    String script = "{ \"$@\" & exec sleep 600 >&-; } | { cat; echo end of output; }";
    List<String> command = new ArrayList<>(List.of("sh", "-c", script, "sh"));
    command.addAll(NodeJar.command(List.of(), "watch", "--url", url));

    try (LoggedProcess node = NodeJar.run(directory, NodeJar.node(1, ports))) {
      node.awaitOutput("found no");
      new ClusterObserver(ports).awaitAgreement(List.of(1));
      try (LoggedProcess shell = LoggedProcess.start(directory, Map.of(), command)) {
        shell.await(() -> !descendants(shell, "/tail").isEmpty());
        assertThat(descendants(shell, "/java").get(0).destroyForcibly()).isTrue();
        shell.awaitOutput("end of output");
      }
    }
  }

  private static List<ProcessHandle> descendants(LoggedProcess shell, String program) {
    return ProcessHandle.of(shell.pid()).stream()
        .flatMap(ProcessHandle::descendants)
        .filter(process -> process.info().command().orElse("").endsWith(program))
        .toList();
  }
}
