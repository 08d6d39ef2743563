package io.election.engines;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.servers.LocalHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A cluster of three of our nodes. */
final class Nodes implements Server {

  private final Path directory = Files.createTempDirectory("election-nodes-");
  private final List<Integer> ports = LocalHost.freePorts(3);
  private List<Process> processes = List.of();

  Nodes() throws IOException {
    start();
  }

  /** Returns the path of node.jar, and fails if it is missing. This module does not build it. */
  static String jar() {
    Path jar = Path.of("../../distribution/node.jar");
    assertThat(jar).as("build it first: mvn -DskipTests package").exists();
    return jar.toString();
  }

  @Override
  public List<Integer> ports() {
    return ports;
  }

  @Override
  public void start() {
    processes = new ArrayList<>(Stream.of(1, 2, 3).map(this::start).toList());
    LocalHost.await(() -> sum("election_leader\\{") == 1);
  }

  private Process start(int id) {
    List<String> command =
        LocalHost.java("-jar", jar(), "-Dnode.id=" + id, "-Delection.data-dir=" + directory);
    for (int member = 1; member <= ports.size(); member++) {
      command.add("-Delection.members." + member + "=127.0.0.1:" + ports.get(member - 1));
    }
    return LocalHost.start(command, Path.of("target", "node-" + id + ".txt"));
  }

  @Override
  public void kill() {
    processes.forEach(process -> process.destroyForcibly().onExit().join());
  }

  /** Ends the leader's process as in a crash, and starts it again. */
  void crashLeader() {
    List<Integer> leaders = new ArrayList<>();
    LocalHost.await(() -> leaders.addAll(ports.stream().filter(Nodes::leads).toList()));
    int node = ports.indexOf(leaders.get(0));
    processes.get(node).destroyForcibly().onExit().join();
    processes.set(node, start(node + 1));
  }

  private static boolean leads(int port) {
    return LocalHost.sum(LocalHost.page(port, "/q/metrics"), "election_leader\\{") == 1;
  }

  @Override
  public long requests() {
    return sum("election_named_keepalives_total");
  }

  private long sum(String series) {
    return ports.stream()
        .mapToLong(port -> LocalHost.sum(LocalHost.page(port, "/q/metrics"), series))
        .sum();
  }

  @Override
  public void close() {
    kill();
    LocalHost.delete(directory);
  }
}
