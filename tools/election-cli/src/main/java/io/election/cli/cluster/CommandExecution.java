package io.election.cli.cluster;

import io.election.cli.cluster.ConsoleCommand.ForNode;
import io.election.cli.cluster.ConsoleCommand.Target;
import io.election.cli.cluster.NodeView.State;
import io.election.cli.output.CommandFailure;
import io.election.cli.output.ExitCode;
import io.election.client.NodeClient;
import io.election.client.NodeException;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/** Does to a node what was typed, or refuses in one line and does nothing. */
final class CommandExecution {

  private final LocalCluster cluster;
  private final Consumer<String> notices;

  CommandExecution(LocalCluster cluster, Consumer<String> notices) {
    this.cluster = cluster;
    this.notices = notices;
  }

  /**
   * @throws CommandFailure if it makes no sense for that node now, or does not succeed
   */
  void execute(ForNode command) throws InterruptedException {
    NodeView node = find(command.target());
    try {
      switch (command.verb()) {
        case KILL -> {
          require(node.isAlive(), node, "does not run; bring it back with 'start %1$d'");
          cluster.kill(node.id());
        }
        case FREEZE -> {
          require(node.isAlive(), node, "does not run; bring it back with 'start %1$d'");
          require(node.state() != State.FROZEN, node, "is already frozen");
          cluster.freeze(node.id());
        }
        case THAW -> {
          require(node.isAlive(), node, "does not run; bring it back with 'start %1$d'");
          require(node.state() == State.FROZEN, node, "is not frozen");
          cluster.wake(node.id());
        }
        case START -> {
          require(
              !node.isAlive(),
              node,
              "is already running; did you mean 'kill %1$d' or 'thaw %1$d'?");
          cluster.start(node.id());
        }
        case TRANSFER -> {
          require(!node.leads(), node, "leads already");
          leader().transfer(node.id());
        }
      }
    } catch (IOException exception) {
      throw new CommandFailure(ExitCode.ERROR, String.valueOf(exception.getMessage()));
    }
  }

  /** Starts every node that does not run. */
  void startAll() {
    List<NodeView> stopped =
        cluster.snapshot().nodes().stream().filter(node -> !node.isAlive()).toList();
    if (stopped.isEmpty()) {
      throw refusal("all nodes are already running");
    }
    stopped.forEach(node -> cluster.start(node.id()));
  }

  /**
   * Has the leader give leadership away.
   *
   * @throws CommandFailure if nobody leads, or it did not come about
   */
  void resign() {
    try {
      leader().resign();
    } catch (NodeException exception) {
      throw CommandFailure.of(exception);
    }
  }

  /** Has the leader hand over to the best follower. */
  void transfer() {
    try {
      leader().transfer();
    } catch (NodeException exception) {
      throw CommandFailure.of(exception);
    }
  }

  /** That another node leads is seen on the screen like any change; only a failure is told here. */
  private NodeClient leader() {
    ClusterSnapshot now = cluster.snapshot();
    // A draining leader shows no lease, but takes requests for a hand-over.
    return client(
        now.leader()
            .or(now::elected)
            .orElseThrow(
                () ->
                    refusal("nobody leads at the moment, so no node can hand over" + frozen(now))));
  }

  private static NodeClient client(NodeView node) {
    return NodeClient.of(URI.create("http://" + node.address()));
  }

  private NodeView find(Target target) {
    ClusterSnapshot now = cluster.snapshot();
    if (target instanceof Target.Id wanted) {
      if (wanted.id() > now.nodes().size()) {
        throw refusal(
            "there is no node " + wanted.id() + "; the nodes are 1 to " + now.nodes().size());
      }
      return now.node(wanted.id());
    }
    return now.leader()
        .orElseThrow(
            () -> refusal("nobody leads at the moment, so name a node by its id" + frozen(now)));
  }

  /** Whoever froze the leader may mean that one. */
  private static String frozen(ClusterSnapshot now) {
    return now.nodes().stream()
        .filter(node -> node.state() == State.FROZEN)
        .findFirst()
        .map(
            node ->
                String.format(
                    Locale.ROOT, "; node %1$d is frozen, 'thaw %1$d' continues it", node.id()))
        .orElse("");
  }

  private static void require(boolean condition, NodeView node, String otherwise) {
    if (!condition) {
      throw refusal("node " + node.id() + " " + String.format(Locale.ROOT, otherwise, node.id()));
    }
  }

  private static CommandFailure refusal(String message) {
    return new CommandFailure(ExitCode.USAGE, message);
  }
}
