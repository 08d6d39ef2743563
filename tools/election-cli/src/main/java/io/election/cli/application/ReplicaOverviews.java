package io.election.cli.application;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.election.api.json.JsonValue;
import io.election.cli.output.CommandFailure;
import io.election.cli.output.ExitCode;
import io.election.cli.output.JsonTree;
import io.election.cli.output.Palette;
import io.election.cli.output.Palette.Ink;
import io.election.cli.output.TerminalText;
import io.election.cli.output.TextTable;
import io.election.cli.output.TextTable.Column;
import io.election.client.NodeAccess;
import io.election.client.NodeException;
import io.election.client.NodeException.Problem;
import io.election.client.internal.http.NodeJson;
import java.io.PrintWriter;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;

/** The output of {@code election status} for the replicas of an application. */
public final class ReplicaOverviews {

  /** With their errors, more jobs would scroll the leader off a small terminal. */
  private static final int MOST_JOBS = 5;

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
    json.addObject().put("url", url.toString()).setAll(JsonTree.of(replica.overview().toString()));
    String name = replica.overview().get("replica").text();
    table.add(null, url.getRawAuthority(), name, role(replica, name));
    replica.list("problems").forEach(problem -> problems.add(name + ": " + problem.text()));
  }

  /** A lock has no leader. The health check of a replica with only locks says "unused" too. */
  private static String role(AskedReplica replica, String name) {
    List<JsonValue> elections = judged(replica).stream().filter(each -> !isLock(each)).toList();
    if (elections.isEmpty()) {
      return "unused";
    }
    return elections.stream().anyMatch(each -> holder(each).equals(name)) ? "leader" : "follower";
  }

  private static boolean isLock(JsonValue election) {
    return Boolean.TRUE.equals(election.get("onDemand").scalar());
  }

  /** The default election comes first. The others count only if it is not in use. */
  private static List<JsonValue> judged(AskedReplica replica) {
    List<JsonValue> all = replica.list("elections");
    JsonValue first = all.stream().findFirst().orElseGet(JsonValue::object);
    return Boolean.FALSE.equals(first.get("inUse").scalar())
        ? all.subList(1, all.size())
        : List.of(first);
  }

  private static String holder(JsonValue election) {
    return election.get("holder").get("name").text();
  }

  private static long token(JsonValue election) {
    return holder(election).isEmpty() ? 0 : NodeJson.numberOrZero(election, "token");
  }

  private static long highestToken(AskedReplica replica) {
    return judged(replica).stream().mapToLong(ReplicaOverviews::token).max().orElse(0);
  }

  /** Each judged election, as the replica with its latest token sees it. */
  private Collection<JsonValue> elections() {
    Map<String, JsonValue> byName = new LinkedHashMap<>();
    replicas.stream()
        .flatMap(replica -> judged(replica).stream())
        .forEach(
            election ->
                byName.merge(
                    election.get("name").text(),
                    election,
                    BinaryOperator.maxBy(Comparator.comparingLong(ReplicaOverviews::token))));
    return byName.values();
  }

  /** Returns whether each election in use has a leader, as an exit code. */
  public ExitCode verdict() {
    return elections().stream()
            .anyMatch(election -> holder(election).isEmpty() && !isIdle(election))
        ? ExitCode.NO_LEADER
        : ExitCode.DONE;
  }

  /** A name on demand needs no leader. Of very many names, a replica reads only the first. */
  private boolean isIdle(JsonValue election) {
    return isLock(election)
        && holder(election).isEmpty()
        && (election.get("state").text().equals("FREE") || problems.isEmpty());
  }

  private String headline(JsonValue election) {
    String name = election.get("name").text();
    if (isIdle(election)) {
      return paint(Ink.GREEN, name + " is taken on demand");
    }
    if (!election.get("handOver").isNull()) {
      return paint(Ink.YELLOW, handOver(election));
    }
    return holder(election).isEmpty()
        ? paint(Ink.RED, name + " has no known leader")
        : paint(
            Ink.GREEN,
            holder(election)
                + (isLock(election) ? " holds " : " leads ")
                + name
                + " with token "
                + token(election));
  }

  private static String handOver(JsonValue election) {
    String to = election.get("handOver").get("to").text();
    List<String> jobs =
        election.get("runningJobs").elements().stream().map(JsonValue::text).toList();
    return holder(election)
        + " is handing "
        + election.get("name").text()
        + (to.isEmpty() ? " over" : " over to " + to)
        + ", and waits for "
        + (jobs.isEmpty() ? "its work" : String.join(", ", jobs));
  }

  public ExitCode print(PrintWriter out, boolean asJson) {
    AskedReplica latest =
        Collections.max(replicas, Comparator.comparingLong(ReplicaOverviews::highestToken));
    JsonValue overview = latest.overview();
    if (asJson) {
      out.println(TerminalText.json(json.toPrettyString()));
    } else {
      elections().forEach(election -> out.println(headline(election)));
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
        new JobListing(latest)
            .render(latest.list("jobs"), MOST_JOBS, palette)
            .forEach(out::println);
      }
    }
    out.flush();
    return verdict();
  }

  private String paint(Ink ink, String text) {
    return palette.paint(ink, TerminalText.printable(text));
  }
}
