package io.election.cli.cluster;

import io.election.cli.cluster.ClusterPlan.Storage;
import io.election.cli.cluster.ClusterPlan.Transport;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code election cluster}: boots a cluster on this machine and shows what happens in it. */
@Command(
    name = "cluster",
    description = {
      "Start a cluster on this machine and show what happens in it.",
      "Each node is a process of its own. All nodes stop when the command ends.",
      "",
      "It takes commands from standard input, on a terminal and from a pipe:",
      "  kill N      end node N at once, as a crash would (SIGKILL)",
      "  start N     start it again from its data directory",
      "  start all   start every node that does not run",
      "  freeze N    stop its process (SIGSTOP); thaw N continues it",
      "  transfer N  hand leadership over to node N",
      "  resign      hand leadership over to the best follower",
      "  status      show one line for each node",
      "  help        show this list",
      "  quit        stop all nodes and exit",
      "N is a node's id, or the word leader."
    })
public final class ClusterCommand implements Callable<Integer> {

  @Spec private CommandSpec spec;

  @Option(
      names = "--nodes",
      paramLabel = "N",
      defaultValue = "3",
      description = "How many nodes, 1 to 9 (default: ${DEFAULT-VALUE}).")
  private int nodes;

  @Option(
      names = "--base-port",
      paramLabel = "P",
      defaultValue = "7101",
      description = "Port of node 1; the others follow it (default: ${DEFAULT-VALUE}).")
  private int basePort;

  @Option(
      names = "--storage",
      paramLabel = "file|h2",
      defaultValue = "file",
      description = "The store for term and vote (default: ${DEFAULT-VALUE}).")
  private Storage storage;

  @Option(
      names = "--transport",
      paramLabel = "rest|stream",
      defaultValue = "rest",
      description = "The transport between the nodes (default: ${DEFAULT-VALUE}).")
  private Transport transport;

  @Option(
      names = "--data-dir",
      paramLabel = "DIR",
      description =
          "Where each node keeps its data and its node.log, in node-N"
              + " (default: data/cluster-of-3-at-7101, by the number of nodes and the base port).")
  private @Nullable Path dataDirectory;

  @Override
  public Integer call() throws InterruptedException {
    ClusterPlan plan = plan();
    NodeLauncher launcher = new NodeLauncher(plan, NodeLauncher.runningJar());
    plan.requireFreePorts();
    DataDirectoryLock lock = DataDirectoryLock.take(plan.dataDirectory());
    try {
      LocalCluster cluster = new LocalCluster(plan, launcher);
      return ClusterSession.onStandardStreams(plan, cluster).run().number();
    } finally {
      lock.close();
    }
  }

  private ClusterPlan plan() {
    // Who the members are, and where, is on record: a cluster of five would wait for two that
    // nobody
    // starts, and one on other ports would show the old ones.
    Path directory =
        dataDirectory == null
            ? Path.of("data", "cluster-of-" + nodes + "-at-" + basePort)
            : dataDirectory;
    try {
      return new ClusterPlan(nodes, basePort, storage, transport, directory);
    } catch (IllegalArgumentException exception) {
      throw new ParameterException(spec.commandLine(), exception.getMessage());
    }
  }
}
