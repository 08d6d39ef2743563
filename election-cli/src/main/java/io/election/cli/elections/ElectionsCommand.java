package io.election.cli.elections;

import io.election.api.Leader;
import io.election.api.named.ElectionName;
import io.election.cli.option.AccessOptions;
import io.election.cli.option.ElectionNameOption;
import io.election.cli.option.NodeAddresses;
import io.election.cli.output.CommandFailure;
import io.election.cli.output.ExitCode;
import io.election.client.ClusterClient;
import io.election.client.NamedElectionStatus;
import io.election.client.NodeClient;
import io.election.client.NodeException;
import java.io.PrintWriter;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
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
    description = "Show who leads which named election, or take one away.",
    subcommands = {
      ElectionsCommand.Browse.class,
      ElectionsCommand.Show.class,
      ElectionsWatchCommand.class,
      ElectionsCommand.Release.class
    })
public final class ElectionsCommand implements Runnable {

  static final String EXIT_CODES =
      "Exit codes: 0 done, 1 error, 2 usage, 4 no leader, 5 no node answered.";

  @Spec private CommandSpec spec;

  ElectionsCommand() {}

  @Override
  public void run() {
    throw new ParameterException(
        spec.commandLine(), "say what to do: list, show, watch or release");
  }

  /** What they have in common: the leader is asked, wherever it is. */
  abstract static class Question implements Callable<Integer> {

    private static final Pattern UNPRINTABLE =
        Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Cs}\\p{Zl}\\p{Zp}]");

    private static final String ROW = "%-30s %-8s %-30s %20s %8s";

    @Spec private CommandSpec spec;
    @Mixin private NodeAddresses addresses;
    @Mixin private AccessOptions login;

    @Option(names = "--json", description = "Print one JSON object a line.")
    boolean asJson;

    abstract void ask(NodeClient leader) throws NodeException, InterruptedException;

    @Override
    public Integer call() throws InterruptedException {
      try {
        ask(leader());
      } catch (NodeException failure) {
        throw CommandFailure.of(failure);
      }
      return ExitCode.DONE.number();
    }

    NodeClient leader() throws NodeException, InterruptedException {
      ClusterClient cluster = cluster();
      return cluster.at(CommandFailure.requireLeader(cluster.findLeader()));
    }

    ClusterClient cluster() {
      List<URI> nodes = addresses.toAsk();
      return ClusterClient.of(nodes, login.access(nodes));
    }

    void tellTitles() {
      if (!asJson) {
        say(row("ELECTION", "STATE", "LEADER", "TOKEN", "WAITING"));
      }
    }

    void tell(NamedElectionStatus election) {
      Leader leader = election.holder();
      say(
          asJson
              ? json(election)
              : row(
                  ElectionName.shown(election.name()),
                  election.state().toLowerCase(Locale.ROOT),
                  leader == null ? "-" : leader.id(),
                  leader == null ? "-" : String.valueOf(leader.term()),
                  String.valueOf(election.waiting())));
    }

    /** JSON keeps the value of a name; characters that could steer a terminal are escaped. */
    static String json(NamedElectionStatus election) {
      return UNPRINTABLE
          .matcher(election.json().toString())
          .replaceAll(
              found ->
                  found
                      .group()
                      .chars()
                      .mapToObj(unit -> String.format(Locale.ROOT, "\\\\u%04x", unit))
                      .collect(Collectors.joining()));
    }

    private static String row(String... values) {
      return String.format(Locale.ROOT, ROW, (Object[]) values);
    }

    /**
     * @return whether somebody still reads it
     */
    boolean say(String line) {
      PrintWriter out = spec.commandLine().getOut();
      out.println(line);
      // It flushes.
      return !out.checkError();
    }
  }

  /** {@code election elections list}. */
  @Command(
      name = "list",
      description = "Show all that somebody leads or wants to lead.",
      footer = {"", EXIT_CODES})
  static final class Browse extends Question {

    @Parameters(
        arity = "0..1",
        paramLabel = "PREFIX",
        defaultValue = "",
        description = "Only those whose names begin so.")
    private String prefix;

    Browse() {}

    @Override
    void ask(NodeClient leader) throws NodeException {
      tellTitles();
      leader.elections(prefix, this::tell);
    }
  }

  /** {@code election elections show}. */
  @Command(
      name = "show",
      description = "Show who leads one.",
      footer = {"", EXIT_CODES})
  static final class Show extends Question {

    @Parameters(
        paramLabel = "NAME",
        converter = ElectionNameOption.class,
        description = "The election.")
    private String name;

    Show() {}

    @Override
    void ask(NodeClient leader) throws NodeException {
      NamedElectionStatus election = leader.election(name);
      tellTitles();
      tell(election);
    }
  }

  /** {@code election elections release}. */
  @Command(
      name = "release",
      description =
          "Take one from whoever leads it. The next one leads as soon as that one has stopped, or"
              + " its lease is over.",
      footer = {"", EXIT_CODES})
  static final class Release extends Question {

    @Parameters(
        paramLabel = "NAME",
        converter = ElectionNameOption.class,
        description = "The election.")
    private String name;

    Release() {}

    @Override
    void ask(NodeClient leader) throws NodeException {
      NamedElectionStatus election = leader.releaseElection(name);
      say(
          asJson
              ? json(election)
              : ElectionName.shown(election.name()) + " was taken from whoever led it");
    }
  }
}
