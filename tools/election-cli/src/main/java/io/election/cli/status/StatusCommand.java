package io.election.cli.status;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.election.cli.application.AskedReplica;
import io.election.cli.application.ReplicaOverviews;
import io.election.cli.option.AccessOptions;
import io.election.cli.option.NodeAddresses;
import io.election.cli.output.CommandFailure;
import io.election.cli.output.ExitCode;
import io.election.cli.output.JsonTree;
import io.election.cli.output.Palette;
import io.election.cli.output.TerminalText;
import io.election.client.NodeReply;
import io.election.client.NodeReply.Answered;
import io.election.client.NodeReply.Unanswered;
import io.election.client.Survey;
import java.io.PrintWriter;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code election status}: who leads, and what each node knows. */
@Command(
    name = "status",
    description = "Show who leads and what each node knows.",
    footer = {
      "",
      "Without --url or ELECTION_URL, the table also has the other members on the",
      "loopback interface. They affect neither --json nor the exit code.",
      "",
      "With --json: one array with one object for each node asked. It is the",
      "node's own answer to GET /election with its \"url\" before it; a node that",
      "did not answer has \"url\" and \"error\" only. A Spring Boot replica has its",
      "answer to GET /actuator/election/overview instead.",
      "",
      "Exit codes: 0 there is a leader, 1 the login is refused, 2 usage,",
      "  4 no leader or the leader is draining, 5 no node answered."
    })
public final class StatusCommand implements Callable<Integer> {

  @Spec private CommandSpec spec;

  @Mixin private NodeAddresses addresses;

  @Mixin private AccessOptions login;

  @Option(names = "--json", description = "Print one JSON array instead of a table.")
  private boolean asJson;

  @Override
  public Integer call() throws JsonProcessingException, InterruptedException {
    List<URI> nodes = addresses.toAsk();
    Survey survey = Survey.of(nodes, login.access(nodes));
    PrintWriter out = spec.commandLine().getOut();
    if (AskedReplica.mayBeIn(survey)) {
      Optional<ReplicaOverviews> replicas = ReplicaOverviews.of(nodes, login.access(nodes));
      if (replicas.isPresent()) {
        return replicas.get().print(out, asJson).number();
      }
    }
    Optional<ReplicaOverviews> named = namedElections(survey, nodes);
    if (named.isPresent() && !asJson) {
      return named.get().print(out, false).number();
    }
    if (asJson) {
      out.println(TerminalText.json(json(survey)));
    } else if (survey.otherEngine().isPresent()) {
      new ReplicaTable(survey).render(Palette.ofStandardOutput()).forEach(out::println);
    } else {
      List<NodeReply> further =
          addresses.areDefault() ? FurtherMembers.ask(survey, FurtherMembers.TIMEOUT) : List.of();
      new StatusTable(Palette.ofStandardOutput()).render(survey, further).forEach(out::println);
    }
    out.flush();
    return named.map(ReplicaOverviews::verdict).orElseGet(() -> verdict(survey)).number();
  }

  /** Asks for the overviews if no replica uses the default election. They are off by default. */
  private Optional<ReplicaOverviews> namedElections(Survey survey, List<URI> nodes) {
    try {
      return new ReplicaTable(survey).isUnused()
          ? ReplicaOverviews.of(nodes, login.access(nodes))
          : Optional.empty();
    } catch (CommandFailure notShown) {
      return Optional.empty();
    }
  }

  private static String json(Survey survey) throws JsonProcessingException {
    ObjectMapper mapper = new ObjectMapper();
    ArrayNode array = mapper.createArrayNode();
    for (NodeReply reply : survey.replies()) {
      ObjectNode node = array.addObject().put("url", reply.url().toString());
      switch (reply) {
        case Answered answered -> node.setAll(JsonTree.of(answered.json()));
        case Unanswered unanswered -> node.put("error", unanswered.reason());
      }
    }
    return mapper.writerWithDefaultPrettyPrinter().writeValueAsString(array);
  }

  private static ExitCode verdict(Survey survey) {
    if (survey.otherEngine().isPresent()) {
      return new ReplicaTable(survey).isFine() ? ExitCode.DONE : ExitCode.NO_LEADER;
    }
    CommandFailure.requireAnswer(survey);
    return survey.leader().isPresent() || survey.followerOfOther().isPresent()
        ? ExitCode.DONE
        : ExitCode.NO_LEADER;
  }
}
