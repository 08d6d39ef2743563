package io.election.engines;

import io.election.fixtures.servers.LocalHost;
import io.election.fixtures.servers.LoggedProcess;
import io.election.fixtures.servers.Ports;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The script of {@code examples/scheduled-job}, which runs a database and three replicas. */
final class ExampleProcess extends LoggedProcess {

  private final Path data;
  private final int basePort;

  /** Starts it with variables like {@code A=b}. Its output stays in {@code target}. */
  ExampleProcess(Path data, String engine, List<String> environment) {
    this(data, engine, environment, Ports.consecutive(4).get(0));
  }

  private ExampleProcess(Path data, String engine, List<String> environment, int basePort) {
    super(
        command(data, engine, environment, basePort),
        Path.of("target", "example-" + engine + ".txt"));
    this.data = data;
    this.basePort = basePort;
  }

  private static List<String> command(Path data, String engine, List<String> variables, int port) {
    List<String> command = new ArrayList<>(List.of("env"));
    command.addAll(variables);
    command.addAll(List.of("../../examples/scheduled-job/run", "--engine", engine));
    command.addAll(List.of("--base-port", port + "", "--data-dir", data.toString()));
    return command;
  }

  /** The port of a replica, or of the database for 0. */
  int port(int node) {
    return basePort + node;
  }

  /** The process of a replica, which changes when the script restarts it. */
  long pid(int node) {
    return Long.parseLong(LocalHost.read(data.resolve("node-" + node + ".pid")).strip());
  }

  void signal(String name, int node) {
    LocalHost.signal(name, pid(node));
  }
}
