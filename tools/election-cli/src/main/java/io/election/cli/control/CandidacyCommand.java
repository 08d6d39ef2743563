package io.election.cli.control;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.election.cli.option.AccessOptions;
import io.election.cli.option.NodeAddresses;
import io.election.cli.output.CommandFailure;
import io.election.cli.output.ExitCode;
import io.election.cli.output.TerminalText;
import io.election.client.NodeAccess;
import io.election.client.NodeClient;
import io.election.client.NodeException;
import io.election.client.NodeException.Problem;
import io.election.client.NodeReply.Answered;
import io.election.client.NodeStatus;
import io.election.client.Survey;
import java.io.PrintWriter;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Whether nodes stand for election: what {@code pause} and {@code resume} have in common. */
public abstract sealed class CandidacyCommand implements Callable<Integer> {

  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final boolean pauses;
  private final String outcome;

  @Spec private CommandSpec spec;
  @Mixin private NodeAddresses addresses;
  @Mixin private AccessOptions login;

  @Parameters(
      arity = "0..1",
      paramLabel = "ID",
      description = "The id of a member, or the word leader. Default: each node given with --url.")
  private @Nullable String member;

  @Option(names = "--json", description = "Print one JSON array instead of sentences.")
  private boolean asJson;

  /**
   * @param outcome what is so when it is done, in words that follow the node's URL
   */
  private CandidacyCommand(boolean pauses, String outcome) {
    this.pauses = pauses;
    this.outcome = outcome;
  }

  /** {@code election pause}: keeps a node from standing for election. */
  @Command(
      name = "pause",
      description = {
        "Keep a node from standing for election.",
        "It still votes, and a paused leader remains the leader. Name the node by its ID or with --url."
      },
      footer = {
        "",
        "With --json: one array with one object for each node, such as",
        "  {\"url\":\"http://127.0.0.1:7102\",\"paused\":true}",
        "or, for one that failed, \"url\" and \"error\".",
        "",
        "Exit codes: 0 paused, 1 error, 2 usage, 5 no node answered."
      })
  public static final class Pause extends CandidacyCommand {

    Pause() {
      super(
          true,
          "is paused: it votes, but does not stand for election until it is resumed or restarted");
    }
  }

  /** {@code election resume}: lets a paused node stand for election again. */
  @Command(
      name = "resume",
      description = {
        "Let a paused node stand for election again.",
        "Name the node by its ID or with --url."
      },
      footer = {
        "",
        "With --json: one array with one object for each node, such as",
        "  {\"url\":\"http://127.0.0.1:7102\",\"paused\":false}",
        "or, for one that failed, \"url\" and \"error\".",
        "",
        "Exit codes: 0 resumed, 1 error, 2 usage, 5 no node answered."
      })
  public static final class Resume extends CandidacyCommand {

    Resume() {
      super(false, "is not paused: it may stand for election again");
    }
  }

  /** Asks each node that was named. */
  @Override
  public Integer call() throws JsonProcessingException, InterruptedException {
    List<URI> named = member == null ? addresses.toSteer() : addresses.toAsk();
    NodeAccess access = login.access(named);
    List<URI> nodes = member == null ? named : List.of(find(member, named, access));
    ObjectMapper mapper = new ObjectMapper();
    ArrayNode json = mapper.createArrayNode();
    List<String> done = new ArrayList<>();
    List<NodeException> failures = new ArrayList<>();
    for (URI url : nodes) {
      ObjectNode node = json.addObject().put("url", url.toString());
      try {
        change(new NodeClient(url, access, TIMEOUT));
        node.put("paused", pauses);
        done.add(url + " " + outcome);
      } catch (NodeException failure) {
        node.put("error", failure.reason());
        failures.add(failure);
      }
    }
    PrintWriter out = spec.commandLine().getOut();
    if (asJson) {
      out.println(
          TerminalText.json(mapper.writerWithDefaultPrettyPrinter().writeValueAsString(json)));
    } else {
      done.forEach(out::println);
    }
    out.flush();
    refuse(failures, nodes.size());
    return ExitCode.DONE.number();
  }

  /** The URL of a member: the one at which it has answered, or else the one that others list. */
  private URI find(String word, List<URI> named, NodeAccess access) throws InterruptedException {
    if (word.equals("leader")) {
      return CommandFailure.requireLeader(Survey.of(named, access));
    }
    if (!word.matches("[1-9][0-9]{0,8}")) {
      throw new ParameterException(
          spec.commandLine(), "'" + word + "' is not a node id or the word leader");
    }
    int id = Integer.parseInt(word);
    Survey survey = Survey.of(named, access);
    CommandFailure.requireAnswer(survey);
    List<Answered> answers =
        survey.replies().stream()
            .filter(Answered.class::isInstance)
            .map(Answered.class::cast)
            .toList();
    return Stream.concat(
            answers.stream().filter(node -> node.status().nodeId() == id).map(Answered::url),
            answers.stream().flatMap(node -> listedUrl(id, node).stream()))
        .findFirst()
        .orElseThrow(() -> new CommandFailure(ExitCode.USAGE, "node " + id + " is not a member"));
  }

  private static Optional<URI> listedUrl(int id, Answered node) {
    return node.status()
        .member(id)
        .map(NodeStatus.Member::address)
        .flatMap(address -> Survey.urlOfMember(address, node.url()));
  }

  private void change(NodeClient node) throws NodeException {
    if (pauses) {
      node.pause();
    } else {
      node.resume();
    }
  }

  private static void refuse(List<NodeException> failures, int nodes) {
    if (!failures.isEmpty()) {
      long unanswered =
          failures.stream().filter(failure -> failure.problem() == Problem.NO_ANSWER).count();
      throw new CommandFailure(
          unanswered == nodes ? ExitCode.NO_ANSWER : ExitCode.ERROR,
          failures.stream().map(NodeException::getMessage).collect(Collectors.joining("; ")));
    }
  }
}
