package io.election.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.servers.LoggedProcess;
import io.election.fixtures.servers.Ports;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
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

  @Test
  void aNodeKeepsItsLogSettingsIfAnAgentLogsFirst() throws IOException {
    Manifest manifest = new Manifest();
    Attributes attributes = manifest.getMainAttributes();
    attributes.putValue("Manifest-Version", "1.0");
    attributes.putValue("Premain-Class", EarlyAgent.class.getName());
    String file = EarlyAgent.class.getName().replace('.', '/') + ".class";
    try (InputStream code = EarlyAgent.class.getResourceAsStream("/" + file);
        OutputStream agent = Files.newOutputStream(directory.resolve("agent.jar"));
        JarOutputStream jar = new JarOutputStream(agent, manifest)) {
      jar.putNextEntry(new JarEntry(file));
      code.transferTo(jar);
    }
    List<String> command =
        NodeJar.withoutArchive(
            List.of("-javaagent:agent.jar", "-Delection.warm-up=false"),
            NodeJar.node(1, ports, "-Dquarkus.log.console.format=ours %s%n"));

    try (LoggedProcess node = LoggedProcess.start(directory, Map.of(), command)) {
      node.await(() -> (node.output() + node.errors()).contains("runs with"));
      assertThat(node.output())
          .contains(
              "ours node 1 runs with members 1=127.0.0.1:",
              "; heartbeat ",
              "; settings can go into ");
    }
  }

  /** Gets a logger before the main method runs, as the JMX agent does. */
  public static final class EarlyAgent {

    private EarlyAgent() {}

    public static void premain(String options) {
      System.getLogger("agent").log(System.Logger.Level.DEBUG, "options: " + options);
    }
  }

  /** The parent becomes {@code sleep}, which reaps no child. */
  @Test
  void theOutputOfWatchEndsBeforeItsParentHasWaitedForIt() {
    String script = "{ \"$@\" & exec sleep 600 >&-; } | { cat; echo end of output; }";
    List<String> command = new ArrayList<>(List.of("sh", "-c", script, "sh"));
    command.addAll(NodeJar.command(List.of(), "watch", "--url", url));

    try (LoggedProcess node = NodeJar.run(directory, NodeJar.node(1, ports))) {
      node.awaitOutput("runs with");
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
