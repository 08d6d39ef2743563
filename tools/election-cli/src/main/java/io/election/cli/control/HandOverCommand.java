package io.election.cli.control;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.election.cli.option.AccessOptions;
import io.election.cli.option.NodeAddresses;
import io.election.cli.output.CommandFailure;
import io.election.cli.output.ExitCode;
import io.election.client.ClusterClient;
import io.election.client.NewLeader;
import io.election.client.NodeException;
import io.election.client.NodeException.Problem;
import java.io.PrintWriter;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The leader gives leadership away: what {@code transfer} and {@code resign} have in common. */
public abstract sealed class HandOverCommand implements Callable<Integer> {

  private static final String WHICH_NODE =
      "Prints the new leader. With several nodes, the command asks the leader; with one --url, it asks that node, whether it leads or not.";

  @Spec private CommandSpec spec;
  @Mixin private NodeAddresses addresses;
  @Mixin private AccessOptions login;

  @Option(names = "--json", description = "Print one JSON object instead of a sentence.")
  private boolean asJson;

  private HandOverCommand() {}

  /** {@code election transfer}: has the leader hand over to another node. */
  @Command(
      name = "transfer",
      description = {"Hand leadership over to another node.", WHICH_NODE},
      footer = {
        "",
        "With --json: what the node answered, with its \"url\" before it:",
        "  {\"url\":\"http://127.0.0.1:7101\",\"leaderId\":3,\"term\":9}",
        "",
        "Exit codes: 0 the new leader leads, 1 the hand-over failed, 2 usage, or",
        "  ID is not a member, 3 the node asked does not lead, 4 no leader,",
        "  5 no node answered."
      })
  public static final class Transfer extends HandOverCommand {

    private @Nullable Integer target;

    Transfer() {}

    @Parameters(
        arity = "0..1",
        paramLabel = "ID",
        description = "The node that is to lead. Default: the best follower.")
    private void setPositionalTarget(String word) {
      setTarget(word);
    }

    @Option(names = "--to", paramLabel = "ID", description = "The same as ID.")
    private void setTarget(String word) {
      int id = parse(word);
      if (id < 1) {
        throw new ParameterException(
            super.spec.commandLine(),
            "a node id must be a whole number from 1, not '" + word + "'");
      }
      if (target != null && target != id) {
        throw new ParameterException(
            super.spec.commandLine(), "name one node, not both " + target + " and " + id);
      }
      target = id;
    }

    /** Returns 0 for what is not a number. */
    private static int parse(String word) {
      try {
        return Integer.parseInt(word);
      } catch (NumberFormatException notANumber) {
        return 0;
      }
    }

    @Override
    NewLeader ask(URI leader, ClusterClient cluster) throws NodeException, InterruptedException {
      return target == null
          ? cluster.at(leader).transfer()
          : new WaitingTransfer(cluster, leader, target).run(super.spec.commandLine().getErr());
    }
  }

  /** {@code election resign}: has the leader give leadership away, to whomever. */
  @Command(
      name = "resign",
      description = {"Make the leader hand over to the best follower.", WHICH_NODE},
      footer = {
        "",
        "With --json: what the node answered, with its \"url\" before it:",
        "  {\"url\":\"http://127.0.0.1:7101\",\"leaderId\":3,\"term\":9}",
        "",
        "Exit codes: 0 another node leads, 1 the hand-over failed, 2 usage,",
        "  3 the node asked does not lead, 4 no leader, 5 no node answered."
      })
  public static final class Resign extends HandOverCommand {

    Resign() {}

    @Override
    NewLeader ask(URI leader, ClusterClient cluster) throws NodeException {
      return cluster.at(leader).resign();
    }
  }

  /** Asks the node, which leads or is said to, and waits until the next leader is known. */
  abstract NewLeader ask(URI leader, ClusterClient cluster)
      throws NodeException, InterruptedException;

  @Override
  public Integer call() throws InterruptedException {
    List<URI> nodes = addresses.toAsk();
    ClusterClient cluster = ClusterClient.of(nodes, login.access(nodes));
    URI node = nodes.size() == 1 ? nodes.get(0) : leaderOf(cluster);
    NewLeader leader = handOver(node, cluster);
    PrintWriter out = spec.commandLine().getOut();
    out.println(
        asJson
            ? JsonNodeFactory.instance
                .objectNode()
                .put("url", node.toString())
                .put("leaderId", leader.id())
                .put("term", leader.term())
            : String.format(Locale.ROOT, "node %d leads in term %d", leader.id(), leader.term()));
    out.flush();
    return ExitCode.DONE.number();
  }

  private NewLeader handOver(URI node, ClusterClient cluster) throws InterruptedException {
    try {
      return ask(node, cluster);
    } catch (NodeException failure) {
      if (failure.problem() == Problem.NO_ANSWER) {
        throw new CommandFailure(
            ExitCode.NO_ANSWER, failure.getMessage() + "; './election status' shows who leads now");
      }
      throw CommandFailure.of(failure);
    }
  }

  /** Where the leader is asked, whether it was named or one of these follows it. */
  private static URI leaderOf(ClusterClient cluster) throws InterruptedException {
    try {
      return CommandFailure.requireLeader(FirstSearch.in(cluster));
    } catch (NodeException unreachable) {
      throw CommandFailure.of(unreachable);
    }
  }
}
