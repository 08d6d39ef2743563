package io.election.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.client.NodeClient;
import io.election.fixtures.servers.LocalHost;
import io.election.fixtures.servers.LoggedProcess;
import io.election.fixtures.servers.Ports;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Somebody copies a new {@code node.jar} over the file from which processes run (rule S6). */
@Tag("long")
class OverwrittenJarIT {

  private static final String CANNOT_LOAD = "cannot load a class";

  /** Notes its start and its end. The end takes a while, as a clean-up does. */
  private static final String PROGRAM =
      """
      trap 'sleep 0.3; echo "$0 ends" >>journal; exit' TERM
      echo "$0 starts" >>journal
      sleep 10000 & wait
      """;

  @TempDir private Path directory;

  @AutoClose private final StartedProcesses processes = new StartedProcesses();

  private final List<Integer> ports = Ports.consecutive(1);
  private Path jar;
  private Path journal;

  @BeforeEach
  void install() throws IOException {
    jar = Files.copy(NodeJar.PATH, directory.resolve("node.jar"));
    journal = Files.createFile(directory.resolve("journal"));
  }

  private LoggedProcess startNode(Path from) {
    LoggedProcess node = start(from, NodeJar.node(1, ports, "-Delection.warm-up=false"));
    node.awaitOutput("this node leads");
    return node;
  }

  @Test
  void healthyRunGetsTheJobOfAHolderAndTwoStandbys() throws IOException {
    startNode(NodeJar.PATH);
    LoggedProcess holder = run("holder", "--election=job");
    holder.await(() -> journal().contains("holder starts"));
    List<LoggedProcess> standbys =
        List.of(run("second", "--election=job"), run("third", "--election=job"));
    Patiently.await("both wait").until(() -> NodeClient.of(url()).election("job").waiting() == 2);

    overwriteJar();
    LoggedProcess healthy = run("healthy", "--election=job");
    healthy.await(() -> healthy.errors().contains("waiting"));
    ProcessHandle.of(holder.pid()).ifPresent(ProcessHandle::destroy);

    Patiently.await("the healthy one has the job")
        .until(() -> journal().contains("healthy starts"));
    assertThat(journal()).containsExactly("holder starts", "holder ends", "healthy starts");
    standbys.forEach(OverwrittenJarIT::assertExitsAloud);
    holder.exitCode();
    healthy.assertAlive();
  }

  /** The hand-over of an unhealthy program needs classes that a holder has not loaded. */
  @Test
  void holderStopsItsProgramInTheUsualWayBeforeItExits() throws IOException {
    startNode(NodeJar.PATH);
    LoggedProcess holder =
        run("holder", "--election=job", "--health-cmd=test ! -e sick && : >well");
    holder.await(
        () -> journal().contains("holder starts") && Files.exists(directory.resolve("well")));

    overwriteJar();
    Files.createFile(directory.resolve("sick"));
    run("healthy", "--election=job");

    assertExitsAloud(holder);
    Patiently.await("the healthy one has the job")
        .until(() -> journal().contains("healthy starts"));
    assertThat(journal()).containsExactly("holder starts", "holder ends", "healthy starts");
  }

  @Test
  void runBesideANodeLeavesNoProgramBehind() throws IOException {
    LoggedProcess node = startNode(NodeJar.PATH);
    LoggedProcess holder = run("holder");
    holder.await(() -> journal().contains("holder starts"));

    overwriteJar();
    node.signal("TERM");

    holder.exitCode();
    assertThat(journal()).as(holder.errors()).containsExactly("holder starts", "holder ends");
  }

  @Test
  void leaderThatCannotServeItsClientsExits() throws IOException {
    LoggedProcess node = startNode(jar);

    overwriteJar();
    run("client", "--election=job");

    assertThat(node.exitCode()).as(node.report()).isEqualTo(1);
    assertThat(node.errors()).containsOnlyOnce(CANNOT_LOAD).contains("node.jar was overwritten");
  }

  @Test
  void jarThatIsRenamedIntoPlaceDisturbsNobody() throws IOException {
    LoggedProcess node = startNode(jar);
    LoggedProcess holder = run("holder", "--election=job");
    holder.await(() -> journal().contains("holder starts"));
    LoggedProcess standby = run("standby", "--election=job");
    standby.await(() -> standby.errors().contains("waiting"));

    Files.move(writeNewJar(directory.resolve("new.jar")), jar, StandardCopyOption.ATOMIC_MOVE);
    holder.signal("TERM");

    standby.await(() -> journal().contains("standby starts"));
    assertThat(journal()).containsExactly("holder starts", "holder ends", "standby starts");
    node.assertAlive();
  }

  private static void assertExitsAloud(LoggedProcess run) {
    assertThat(run.exitCode()).as(run.errors()).isEqualTo(1);
    assertThat(run.errors().lines())
        .allMatch(line -> line.startsWith("election: "))
        .noneMatch(line -> line.contains("class path"))
        .filteredOn(line -> line.contains(CANNOT_LOAD))
        .hasSize(1);
  }

  private void overwriteJar() throws IOException {
    writeNewJar(jar);
  }

  /** Writes in place, as {@code cp} does. As in another release, each class has another offset. */
  private static Path writeNewJar(Path file) throws IOException {
    try (OutputStream bytes = Files.newOutputStream(file)) {
      bytes.write(new byte[1000]);
      Files.copy(NodeJar.PATH, bytes);
    }
    return file;
  }

  private List<String> journal() {
    return LocalHost.read(journal).lines().toList();
  }

  private URI url() {
    return URI.create("http://127.0.0.1:" + ports.get(0));
  }

  private LoggedProcess run(String name, String... options) {
    List<String> arguments = new ArrayList<>(List.of("run", "--url=" + url()));
    arguments.addAll(List.of(options));
    arguments.addAll(List.of("sh", "-c", PROGRAM, name));
    return start(jar, arguments.toArray(String[]::new));
  }

  /** Without a class archive, so that each class comes from the jar. */
  private LoggedProcess start(Path from, String... arguments) {
    List<String> command = new ArrayList<>(NodeJar.SMALL_JVM);
    command.addAll(List.of("-jar", from.toString()));
    command.addAll(List.of(arguments));
    LoggedProcess process = LoggedProcess.start(directory, Map.of(), command);
    processes.add(process);
    return process;
  }
}
