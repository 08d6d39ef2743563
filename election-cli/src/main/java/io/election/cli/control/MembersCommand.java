package io.election.cli.control;

import io.election.api.Member;
import io.election.cli.output.CommandFailure;
import io.election.cli.output.ExitCode;
import io.election.client.NodeException;
import io.election.client.NodeReply.Answered;
import io.election.client.NodeStatus;
import java.util.Locale;
import java.util.Objects;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code election members}: who votes, and how that is changed while the cluster runs. */
@Command(
    name = "members",
    description = "Show who the members are, or change that while the cluster runs.",
    subcommands = {
      MembersCommand.Show.class,
      MembersCommand.Init.class,
      MembersCommand.Add.class,
      MembersCommand.Promote.class,
      MembersCommand.Remove.class,
      MembersCommand.Replace.class,
      MembersCommand.Move.class
    })
public final class MembersCommand implements Runnable {

  private static final String EXIT_CODES =
      "Exit codes: 0 done, 1 it did not come about, 2 usage, 4 no leader, 5 no node answered.";

  @Spec private CommandSpec spec;

  MembersCommand() {}

  @Override
  public void run() {
    throw new ParameterException(spec.commandLine(), "no command was given");
  }

  /** {@code election members list}. */
  @Command(
      name = "list",
      description = "Show who the members are, as the leader knows it.",
      footer = {"", EXIT_CODES})
  static final class Show extends MembersOrder {

    @Option(names = "--json", description = "Print the leader's whole answer to GET /election.")
    private boolean asJson;

    Show() {}

    @Override
    void execute() throws NodeException, InterruptedException {
      Leading leader = leader();
      if (asJson && leader.node().ask() instanceof Answered answered) {
        say("%s", answered.json());
        return;
      }
      NodeStatus status = leader.status();
      say("%-4s %-22s %-18s %s", "ID", "ADDRESS", "KIND", "");
      for (NodeStatus.Member member : status.members()) {
        say(
            "%-4d %-22s %-18s %s",
            member.id(),
            Objects.toString(member.address(), ""),
            kind(member),
            member.id() == status.nodeId()
                ? "leads"
                : member.reachable() ? "answers" : "does not answer");
      }
      say("%s", majority(status));
    }

    private static String kind(NodeStatus.Member member) {
      String kind = Objects.toString(member.kind(), "voter").toLowerCase(Locale.ROOT);
      return member.becomes() == null
          ? kind
          : kind + ", then " + member.becomes().toLowerCase(Locale.ROOT);
    }
  }

  /** {@code election members init}. */
  @Command(
      name = "init",
      description =
          "Found a cluster of nodes that wait with election.bootstrap=false. It is refused unless"
              + " every listed member answers and none belongs to a cluster.",
      footer = {"", EXIT_CODES})
  static final class Init extends MembersOrder {
    Init() {}

    @Override
    void execute() throws NodeException, InterruptedException {
      anyMember().initCluster();
      say("the cluster is founded");
      NodeStatus status = awaitLeader().status();
      say("node %d leads; %s", status.nodeId(), majority(status));
    }
  }

  /** {@code election members add}. */
  @Command(
      name = "add",
      description =
          "Add a member. It learns first, and votes as soon as it has caught up, so a wrong address"
              + " changes nothing for the others.",
      footer = {"", EXIT_CODES})
  static final class Add extends MembersOrder {

    @Parameters(paramLabel = "ID=host:port", description = "The new member.")
    private String member;

    @ArgGroup private Kind kind = new Kind();

    @Option(names = "--no-wait", description = "Do not wait until it votes.")
    private boolean noWait;

    Add() {}

    @Override
    void execute() throws NodeException, InterruptedException {
      add(member(member), kind.learner ? "LEARNER" : kind.witness ? "WITNESS" : "VOTER", !noWait);
    }

    /** One of them at most. */
    private static final class Kind {

      @Option(names = "--learner", description = "It stays a learner: it counts for nothing.")
      private boolean learner;

      @Option(names = "--witness", description = "It votes and never leads.")
      private boolean witness;
    }
  }

  /** {@code election members promote}. */
  @Command(
      name = "promote",
      description = "Let a learner or a witness vote and lead.",
      footer = {"", EXIT_CODES})
  static final class Promote extends MembersOrder {

    @Parameters(paramLabel = "ID", description = "The member.")
    private int id;

    Promote() {}

    @Override
    void execute() throws NodeException, InterruptedException {
      change(
          status -> status.member(id).filter(member -> "VOTER".equals(member.kind())).isPresent(),
          leader -> leader.node().promoteMember(id));
      awaitKind(id, "VOTER");
    }
  }

  /** {@code election members remove}. */
  @Command(
      name = "remove",
      description =
          "Take a member off the list. If it leads, it hands over first. It is refused where too few"
              + " of those that would remain answer now.",
      footer = {"", EXIT_CODES})
  static final class Remove extends MembersOrder {

    @Parameters(paramLabel = "ID", description = "The member.")
    private int id;

    @Option(names = "--even-if-unreachable", description = "Also if the member does not answer.")
    private boolean evenIfUnreachable;

    Remove() {}

    @Override
    void execute() throws NodeException, InterruptedException {
      remove(id, evenIfUnreachable);
    }
  }

  /** {@code election members replace}. */
  @Command(
      name = "replace",
      description = "Add a member, and when it votes remove another one, dead or alive.",
      footer = {"", EXIT_CODES})
  static final class Replace extends MembersOrder {

    @Parameters(index = "0", paramLabel = "OLD-ID", description = "Who goes.")
    private int id;

    @Parameters(index = "1", paramLabel = "ID=host:port", description = "Who comes.")
    private String member;

    Replace() {}

    @Override
    void execute() throws NodeException, InterruptedException {
      Member next = member(member);
      refuseMistakes(next, awaitLeader().status());
      add(next, "VOTER", true);
      remove(id, true);
    }

    /** Each of them would end with one voter less. */
    private void refuseMistakes(Member next, NodeStatus status) {
      if (status.member(id).isEmpty()) {
        throw usage("there is no member %d; nothing was changed", id);
      }
      if (next.id() == id) {
        throw usage(
            "node %1$d cannot replace itself: it comes back with an empty data directory by itself, and election members move %1$d host:port gives it another address",
            id);
      }
      if (status.member(next.id()).filter(known -> !"LEARNER".equals(known.kind())).isPresent()) {
        throw usage(
            "node %1$d votes already and takes nobody's place; election members remove %2$d removes node %2$d",
            next.id(), id);
      }
    }

    private static CommandFailure usage(String format, Object... values) {
      return new CommandFailure(ExitCode.USAGE, String.format(Locale.ROOT, format, values));
    }
  }

  /** {@code election members move}. */
  @Command(
      name = "move",
      description = "Say where a member listens from now on.",
      footer = {"", EXIT_CODES})
  static final class Move extends MembersOrder {

    @Parameters(index = "0", paramLabel = "ID", description = "The member.")
    private int id;

    @Parameters(index = "1", paramLabel = "host:port", description = "Its new address.")
    private String address;

    Move() {}

    @Override
    void execute() throws NodeException, InterruptedException {
      Member moved = at(id, address);
      change(
          status -> false, // To say it twice does no harm.
          leader -> leader.node().moveMember(id, moved.address()));
      say("node %d is expected at %s", id, moved.address());
    }
  }
}
