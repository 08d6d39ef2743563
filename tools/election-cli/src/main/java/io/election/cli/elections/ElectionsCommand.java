package io.election.cli.elections;

import io.election.api.Leader;
import io.election.api.json.JsonValue;
import io.election.api.named.ElectionName;
import io.election.cli.application.AskedReplica;
import io.election.cli.control.FirstSearch;
import io.election.cli.option.AccessOptions;
import io.election.cli.option.ElectionNameOption;
import io.election.cli.option.NodeAddresses;
import io.election.cli.output.CommandFailure;
import io.election.cli.output.ExitCode;
import io.election.cli.output.JsonTree;
import io.election.cli.output.Palette;
import io.election.cli.output.TerminalText;
import io.election.cli.output.TextTable;
import io.election.cli.output.TextTable.Column;
import io.election.client.ClusterClient;
import io.election.client.NamedElectionStatus;
import io.election.client.NodeClient;
import io.election.client.NodeException;
import io.election.client.Survey;
import io.election.client.internal.http.NodeJson;
import java.io.PrintWriter;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code election elections}: who leads what, and to take it away. The leader is asked. */
@Command(
    name = "elections",
    description = "List, watch or release named elections.",
    subcommands = {
      ElectionsCommand.Browse.class,
      ElectionsCommand.Show.class,
      ElectionsWatchCommand.class,
      KeysCommand.class,
      ElectionsCommand.Release.class,
      ElectionsCommand.Move.class,
      PartitionsCommand.class
    })
public final class ElectionsCommand implements Runnable {

  static final String EXIT_CODES =
      "Exit codes: 0 done, 1 error, 2 usage, 4 no leader, 5 no node answered.";

  @Spec private CommandSpec spec;

  ElectionsCommand() {}

  @Override
  public void run() {
    throw new ParameterException(
        spec.commandLine(),
        "say what to do: list, show, watch, keys, release, transfer or partitions");
  }

  /** Asks the leader of a cluster, or any replica of an application. */
  abstract static class Question implements Callable<Integer> {

    /** A long list is printed in parts, so that it need not fit into memory. */
    private static final int ROWS_AT_ONCE = 1_000;

    private final TextTable table =
        new TextTable(
            Palette.ofStandardOutput(),
            Column.text("ELECTION"),
            Column.text("STATE"),
            Column.text("LEADER"),
            Column.number("TOKEN"),
            Column.number("WAITING"));

    @Spec private CommandSpec spec;
    @Mixin private NodeAddresses addresses;
    @Mixin private AccessOptions login;

    @Option(names = "--json", description = "Print one JSON object per line.")
    boolean asJson;

    abstract void ask(NodeClient leader) throws NodeException, InterruptedException;

    abstract void ask(AskedReplica replica) throws InterruptedException;

    @Override
    public Integer call() throws InterruptedException {
      try {
        ClusterClient cluster = cluster();
        Survey survey = FirstSearch.in(cluster);
        if (survey.otherEngine().isPresent() || AskedReplica.mayBeIn(survey)) {
          AskedReplica replica = replica();
          replica.warnOfProblems(spec.commandLine().getErr());
          ask(replica);
        } else {
          ask(cluster.at(CommandFailure.requireLeader(survey)));
        }
      } catch (NodeException failure) {
        throw CommandFailure.of(failure);
      }
      return ExitCode.DONE.number();
    }

    AskedReplica replica() {
      List<URI> urls = addresses.toAsk();
      return AskedReplica.first(urls, login.access(urls));
    }

    /** Reads a row of an overview, which has neither a time nor the number of candidates. */
    static NamedElectionStatus status(JsonValue row) {
      JsonValue holder = row.get("holder");
      return new NamedElectionStatus(
          row.get("name").text(),
          row.get("state").text(),
          holder.isNull()
              ? null
              : new Leader(
                  holder.get("name").text(),
                  holder.get("address").text(),
                  NodeJson.numberOrZero(row, "token"),
                  Instant.EPOCH),
          -1,
          row.toString());
    }

    static List<NamedElectionStatus> elections(AskedReplica replica, String prefix) {
      return replica.list("elections").stream()
          .map(Question::status)
          .filter(election -> election.name().startsWith(prefix))
          .toList();
    }

    ClusterClient cluster() {
      List<URI> nodes = addresses.toAsk();
      return ClusterClient.of(nodes, login.access(nodes));
    }

    void tell(NamedElectionStatus election) {
      if (asJson) {
        say(json(election));
        return;
      }
      Leader leader = election.holder();
      boolean hasKeys =
          leader == null
              && Boolean.TRUE.equals(JsonValue.parse(election.json()).get("hasKeys").scalar());
      table.add(
          null,
          ElectionName.shown(election.name()),
          hasKeys ? "per key" : election.state().toLowerCase(Locale.ROOT),
          leader == null ? "-" : leader.id(),
          leader == null ? "-" : String.valueOf(leader.term()),
          election.waiting() < 0 ? "-" : election.waiting());
      if (table.pendingRows() == ROWS_AT_ONCE) {
        flush();
      }
    }

    /** Prints the rows that {@link #tell} has collected. */
    void flush() {
      if (!asJson) {
        table.flush().forEach(this::print);
      }
    }

    static String json(NamedElectionStatus election) {
      return TerminalText.json(JsonTree.of(election.json()));
    }

    void warn(String line) {
      PrintWriter err = spec.commandLine().getErr();
      err.println("election: " + TerminalText.printable(line));
      err.flush();
    }

    /**
     * @return whether somebody still reads it
     */
    boolean say(String line) {
      return print(TerminalText.printable(line));
    }

    boolean print(String line) {
      PrintWriter out = spec.commandLine().getOut();
      out.println(line);
      // It flushes.
      return !out.checkError();
    }
  }

  /** {@code election elections list}. */
  @Command(
      name = "list",
      description = "List the names that have a holder or a candidate.",
      footer = {"", EXIT_CODES})
  static final class Browse extends Question {

    @Parameters(
        arity = "0..1",
        paramLabel = "PREFIX",
        defaultValue = "",
        description = "List only names with this prefix.")
    private String prefix;

    Browse() {}

    @Override
    void ask(AskedReplica replica) {
      elections(replica, prefix).forEach(this::tell);
      flush();
    }

    @Override
    void ask(NodeClient leader) throws NodeException {
      leader.elections(prefix, this::tell);
      flush();
    }
  }

  /** {@code election elections show}. */
  @Command(
      name = "show",
      description = "Show the holder of one name.",
      footer = {"", EXIT_CODES})
  static final class Show extends Question {

    @Parameters(
        paramLabel = "NAME",
        converter = ElectionNameOption.class,
        description = "The name of the election.")
    private String name;

    Show() {}

    @Override
    void ask(AskedReplica replica) {
      tell(status(replica.named("elections", name)));
      flush();
    }

    @Override
    void ask(NodeClient leader) throws NodeException {
      NamedElectionStatus election = leader.election(name);
      tell(election);
      flush();
    }
  }

  /** {@code election elections release}. */
  @Command(
      name = "release",
      description = {
        "Tell the holder of a name to give it up.",
        "The next candidate gets the name when the holder has stopped or its lease has expired."
      },
      footer = {"", EXIT_CODES})
  static final class Release extends Question {

    @Parameters(
        paramLabel = "NAME",
        converter = ElectionNameOption.class,
        description = "The name of the election.")
    private String name;

    @Mixin private HoldOption hold;

    Release() {}

    @Override
    void ask(AskedReplica replica) {
      print(hold.act(replica, "release", JsonValue.object("name", name), asJson));
    }

    @Override
    void ask(NodeClient leader) throws NodeException {
      NamedElectionStatus election = hold.release(leader, name);
      String shown = ElectionName.shown(election.name());
      // The holder keeps the name until it has stopped, so the answer still names it.
      Leader holder = election.holder();
      if (asJson) {
        say(json(election));
      } else if (holder != null) {
        say(holder.id() + " was told to release " + shown);
      }
      if (holder == null) {
        warn(
            "nothing was released: "
                + shown
                + (election.state().equals("UNKNOWN")
                    ? " may have a holder that has not reached the new leader yet; try again"
                    : " has no holder"));
        if (!asJson) {
          offerKeys(leader, shown);
        }
      }
    }

    private void offerKeys(NodeClient leader, String shown) {
      KeyListing keys = new KeyListing();
      try {
        if (keys.addFrom(leader, name)) {
          warn(shown + " has a lock for each key, so release one of these by its name");
          keys.lines().forEach(this::print);
          keys.notes().forEach(this::warn);
        }
      } catch (NodeException failure) {
        warn("whether it has held keys is unknown: " + failure.getMessage());
      }
    }
  }

  /** {@code election elections transfer}. */
  @Command(
      name = "transfer",
      description = "Hand a name over to a replica of an application.",
      footer = {"", EXIT_CODES})
  static final class Move extends Question {

    @Parameters(
        index = "0",
        paramLabel = "NAME",
        converter = ElectionNameOption.class,
        description = "The name of the election.")
    private String name;

    @Parameters(index = "1", paramLabel = "REPLICA", description = "The name of the next holder.")
    private String successor;

    @Mixin private HoldOption hold;

    Move() {}

    @Override
    void ask(AskedReplica replica) {
      print(hold.act(replica, "transfer", JsonValue.object("name", name, "to", successor), asJson));
    }

    @Override
    void ask(NodeClient leader) {
      throw new CommandFailure(
          ExitCode.ERROR,
          "a cluster cannot choose the next holder of a name; use election elections release");
    }
  }
}
