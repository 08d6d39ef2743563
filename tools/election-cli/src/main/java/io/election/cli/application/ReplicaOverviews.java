package io.election.cli.application;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.election.api.json.JsonValue;
import io.election.cli.output.CommandFailure;
import io.election.cli.output.ExitCode;
import io.election.cli.output.Palette;
import io.election.cli.output.Palette.Ink;
import io.election.cli.output.TerminalText;
import io.election.cli.output.TextTable;
import io.election.cli.output.TextTable.Column;
import io.election.client.NodeAccess;
import io.election.client.NodeException;
import io.election.client.NodeException.Problem;
import io.election.client.internal.http.JacksonTrees;
import io.election.client.internal.http.NodeJson;
import java.io.PrintWriter;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The output of {@code election status} for the replicas of an application. */
public final class ReplicaOverviews {

  private final Palette palette = Palette.ofStandardOutput();
  private final TextTable table =
      new TextTable(palette, Column.text("ADDRESS"), Column.text("REPLICA"), Column.text("ROLE"));
  private final ArrayNode json = JsonNodeFactory.instance.arrayNode();
  private final Set<String> problems = new LinkedHashSet<>();
  private final List<AskedReplica> replicas = new ArrayList<>();

  private ReplicaOverviews() {}

  /** Asks each replica, and returns nothing if none gives an overview. */
  public static Optional<ReplicaOverviews> of(List<URI> urls, NodeAccess access) {
    ReplicaOverviews all = new ReplicaOverviews();
    NodeException refusal = null;
    for (URI url : urls) {
      try {
        all.add(url, AskedReplica.at(url, access));
      } catch (NodeException failure) {
        refusal = failure.problem() == Problem.LOGIN_REFUSED ? failure : refusal;
        all.json.addObject().put("url", url.toString()).put("error", failure.reason());
        all.table.add(null, url.getRawAuthority(), "-", "no answer");
        all.problems.add(url.getRawAuthority() + ": " + failure.reason());
      }
    }
    if (all.replicas.isEmpty() && refusal != null) {
      throw CommandFailure.of(refusal);
    }
    return all.replicas.isEmpty() ? Optional.empty() : Optional.of(all);
  }

  private void add(URI url, AskedReplica replica) {
    replicas.add(replica);
    json.addObject()
        .put("url", url.toString())
        .setAll(JacksonTrees.required(JacksonTrees.of(replica.overview())));
    String name = replica.overview().get("replica").text();
    boolean leads = holder(replica).equals(name);
    table.add(null, url.getRawAuthority(), name, leads ? "leader" : "follower");
    replica.list("problems").forEach(problem -> problems.add(name + ": " + problem.text()));
  }

  private static JsonValue defaultElection(AskedReplica replica) {
    return replica.list("elections").stream().findFirst().orElseGet(JsonValue::object);
  }

  private static String holder(AskedReplica replica) {
    return defaultElection(replica).get("holder").get("name").text();
  }

  private static long token(AskedReplica replica) {
    return holder(replica).isEmpty() ? 0 : NodeJson.numberOrZero(defaultElection(replica), "token");
  }

  public ExitCode print(PrintWriter out, boolean asJson) {
    AskedReplica latest =
        Collections.max(replicas, Comparator.comparingLong(ReplicaOverviews::token));
    JsonValue overview = latest.overview();
    String application = overview.get("application").text();
    boolean isLed = !holder(latest).isEmpty();
    if (asJson) {
      out.println(TerminalText.json(json.toPrettyString()));
    } else {
      out.println(
          isLed
              ? paint(
                  Ink.GREEN,
                  holder(latest) + " leads " + application + " with token " + token(latest))
              : paint(Ink.RED, application + " has no known leader"));
      out.println(
          TerminalText.printable(
              "engine "
                  + overview.get("engine").text()
                  + ": "
                  + overview.get("engineDescription").text()));
      out.println();
      table.flush().forEach(out::println);
      problems.forEach(problem -> out.println(paint(Ink.RED, problem)));
      if (!latest.list("jobs").isEmpty()) {
        out.println();
        new JobListing(latest).render(palette).forEach(out::println);
      }
    }
    out.flush();
    return isLed ? ExitCode.DONE : ExitCode.NO_LEADER;
  }

  private String paint(Ink ink, String text) {
    return palette.paint(ink, TerminalText.printable(text));
  }
}
