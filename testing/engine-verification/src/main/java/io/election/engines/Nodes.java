package io.election.engines;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.servers.LocalHost;
import io.election.fixtures.servers.ProcessCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A cluster of three of our nodes. */
final class Nodes implements Server {

  private final ProcessCluster nodes;

  Nodes() throws IOException {
    this(jar());
  }

  Nodes(String jar) throws IOException {
    nodes = new ProcessCluster((cluster, node) -> command(jar, cluster, node));
    nodes.logTo(Path.of("target"));
    start();
  }

  /** Returns the path of node.jar, and fails if it is missing. This module does not build it. */
  static String jar() {
    Path jar = Path.of("../../distribution/node.jar");
    assertThat(jar).as("build it first: mvn -DskipTests package").exists();
    return jar.toAbsolutePath().normalize().toString();
  }

  @Override
  public List<Integer> ports() {
    return ProcessCluster.NODES.stream().map(nodes::port).toList();
  }

  @Override
  public void start() {
    nodes.startAll();
    LocalHost.await(() -> sum("election_leader\\{") == 1);
  }

  private static List<String> command(String jar, ProcessCluster cluster, int node) {
    List<String> command = LocalHost.java("-jar", jar);
    command.addAll(cluster.memberArguments(node));
    return command;
  }

  @Override
  public void kill() {
    ProcessCluster.NODES.forEach(nodes::kill);
  }

  /** Ends the leader's process as in a crash, and starts it again. */
  void crashLeader() {
    List<Integer> leaders = new ArrayList<>();
    LocalHost.await(() -> leaders.addAll(ports().stream().filter(Nodes::leads).toList()));
    int node = nodes.nodeAt(leaders.get(0));
    nodes.kill(node);
    nodes.start(node);
  }

  private static boolean leads(int port) {
    return LocalHost.sum(LocalHost.page(port, "/q/metrics"), "election_leader\\{") == 1;
  }

  @Override
  public long requests() {
    return sum("election_named_keepalives_total");
  }

  private long sum(String series) {
    nodes.assertAlive();
    return ports().stream()
        .mapToLong(port -> LocalHost.sum(LocalHost.page(port, "/q/metrics"), series))
        .sum();
  }

  @Override
  public void close() {
    nodes.close();
  }
}
