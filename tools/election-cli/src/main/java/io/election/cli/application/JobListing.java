package io.election.cli.application;

import io.election.api.json.JsonValue;
import io.election.cli.output.CommandFailure;
import io.election.cli.output.ExitCode;
import io.election.cli.output.Palette;
import io.election.cli.output.Palette.Ink;
import io.election.cli.output.TerminalText;
import io.election.cli.output.TextTable;
import io.election.cli.output.TextTable.Column;
import io.election.cli.output.TimeText;
import io.election.client.NodeException;
import io.election.client.internal.http.NodeJson;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The jobs of an application, under the short names that the commands accept. */
record JobListing(AskedReplica replica) {

  private static final Pattern NUMBER = Pattern.compile("[0-9]+");
  private static final Pattern PACKAGE = Pattern.compile("^[^#]*[/.](?=[\\p{L}\\p{N}_$]+#)");

  /** A job with the keys that order it. */
  private record Row(JsonValue job, String name, int rank, String order) {}

  /** Finds a job by its id, or a listed one by an end of the id that no other job shares. */
  JsonValue find(String name) {
    List<JsonValue> found = matching(name);
    if (found.isEmpty() && name.contains("/")) {
      found = unlisted(name);
    }
    if (found.size() == 1) {
      return found.get(0);
    }
    throw new CommandFailure(
        ExitCode.USAGE,
        found.isEmpty()
            ? "this replica has no job "
                + name
                + "; see election jobs list"
                + (retired() > 0 ? ", or give the whole id of a retired job" : "")
            : name
                + " matches several jobs: "
                + String.join(", ", found.stream().map(JobListing::id).toList()));
  }

  private List<JsonValue> unlisted(String id) {
    try {
      JsonValue state = replica.client().history(id).get("state");
      return state.isNull() ? List.of() : List.of(state);
    } catch (NodeException failure) {
      if (failure.problem() == NodeException.Problem.FAILED) {
        return List.of();
      }
      throw CommandFailure.of(failure);
    }
  }

  private long retired() {
    return NodeJson.numberOrZero(replica.overview(), "retiredJobs");
  }

  private List<JsonValue> matching(String name) {
    List<JsonValue> jobs = replica.list("jobs");
    List<JsonValue> exact = jobs.stream().filter(job -> id(job).equals(name)).toList();
    Pattern end = Pattern.compile("[/.#]" + Pattern.quote(name) + "\\z");
    return exact.isEmpty()
        ? jobs.stream().filter(job -> end.matcher(id(job)).find()).toList()
        : exact;
  }

  static String id(JsonValue job) {
    return job.get("id").text();
  }

  /** Returns these jobs in the page's order: the most urgent first, and then by name and number. */
  private List<Row> ranked(List<JsonValue> jobs) {
    UnaryOperator<String> names = shownNames();
    List<Row> rows = new ArrayList<>();
    for (JsonValue job : jobs) {
      String name = names.apply(id(job));
      String order =
          NUMBER
              .matcher(name.toLowerCase(Locale.ROOT))
              .replaceAll(
                  digits -> "0".repeat(Math.max(0, 20 - digits.group().length())) + digits.group());
      rows.add(new Row(job, name, JobTrouble.rank(job, now()), order));
    }
    rows.sort(Comparator.comparingInt(Row::rank).thenComparing(Row::order));
    return rows;
  }

  /** Returns the jobs that these options select. */
  List<JsonValue> select(JobSelection selection) {
    UnaryOperator<String> names = shownNames();
    return replica.list("jobs").stream()
        .filter(job -> selection.matches(job, names.apply(id(job))))
        .toList();
  }

  /** An id is shown without its election and package, if that is unique. */
  private UnaryOperator<String> shownNames() {
    Map<String, Long> uses =
        replica.list("jobs").stream()
            .collect(Collectors.groupingBy(job -> shortName(id(job)), Collectors.counting()));
    return id -> uses.getOrDefault(shortName(id), 0L) == 1 ? shortName(id) : id;
  }

  private static String shortName(String id) {
    return PACKAGE.matcher(id).replaceFirst("");
  }

  /** Returns the error that the list shows; empty if there is none. */
  static String error(JsonValue job) {
    JsonValue detail = job.get("failureDetail");
    return AskedReplica.isSet(job, "failed")
        ? (detail.isNull() ? job.get("result").get("error") : detail).text()
        : "";
  }

  /** Returns a table of the most urgent of these jobs, their errors, and a summary. */
  List<String> render(List<JsonValue> jobs, int mostRows, Palette palette) {
    TextTable table =
        new TextTable(
            palette,
            Column.text("JOB"),
            Column.text("STATE"),
            Column.number("LAST RUN"),
            Column.text("ON"),
            Column.text("RESULT"),
            Column.number("NEXT"));
    List<String> notes = new ArrayList<>();
    List<Row> rows = ranked(jobs).subList(0, Math.min(jobs.size(), mostRows));
    for (Row row : rows) {
      JsonValue job = row.job();
      boolean isAccepted = row.name().equals(id(job)) || matching(row.name()).equals(List.of(job));
      String name = isAccepted ? row.name() : id(job);
      JsonValue run = job.get("lastRun");
      JsonValue result = job.get("result");
      table.add(
          null,
          name,
          state(job),
          relative(run.get("started"), " ago"),
          run.isNull() ? "-" : run.get("replica").text(),
          // The result would be that of the run before the one in this row.
          job.get("running").isNull() ? outcome(result) + HistoryListing.laterEnd(job) : "-",
          job.get("nextRetry").isNull()
              ? relative(job.get("nextDue"), " late")
              : "retry " + relative(job.get("nextRetry"), " late"));
      if (!job.get("problem").isNull()) {
        notes.add(name + " " + job.get("problem").text());
      }
      if (AskedReplica.isSet(job, "overdue") && !job.get("location").isNull()) {
        notes.add(
            name + " is not declared on this replica; its record is " + job.get("location").text());
      }
      if (!error(job).isEmpty()) {
        ErrorParts error = ErrorParts.of(error(job));
        notes.add(
            name
                + ": "
                + error.message()
                + error.places().stream()
                    .limit(1)
                    .map(place -> "; " + place)
                    .collect(Collectors.joining()));
      }
    }
    List<String> lines = new ArrayList<>(table.flush());
    notes.forEach(note -> lines.add(palette.paint(Ink.RED, TerminalText.printable(note))));
    lines.add(summary(jobs, rows.size()));
    return lines;
  }

  /** It comes last, where a terminal still shows it. */
  private String summary(List<JsonValue> jobs, int shown) {
    List<JsonValue> all = replica.list("jobs");
    return Stream.of(
            JobTrouble.summary(all),
            JobTrouble.count(all.size()) + " in all",
            retired() > 0 ? retired() + " more cancelled, forgotten or replaced" : "",
            jobs.size() < all.size() ? jobs.size() + " selected" : "",
            shown < jobs.size() ? shown + " shown, see election jobs --all" : "")
        .filter(part -> !part.isEmpty())
        .collect(Collectors.joining("; "));
  }

  private static String state(JsonValue job) {
    StringJoiner states =
        new StringJoiner(",")
            .setEmptyValue(AskedReplica.isSet(job, "recorded") ? "idle" : "unrecorded");
    Stream.of(JobTrouble.values())
        .filter(trouble -> trouble.appliesTo(job))
        .forEach(trouble -> states.add(trouble.key()));
    if (AskedReplica.isSet(job, "forgotten")) {
      states.add(AskedReplica.isSet(job, "paused") ? "forgotten,paused" : "forgotten");
    }
    if (!job.get("running").isNull()) {
      states.add(JobTrouble.isLost(job) ? "lost" : "running");
    }
    if (AskedReplica.isSet(job, "runRequested")) {
      states.add("requested");
    }
    return states.toString();
  }

  private static String outcome(JsonValue result) {
    String took = ", " + TimeText.rough(NodeJson.numberOrZero(result, "durationMs"));
    return switch (result.get("outcome").text()) {
      case "" -> "-";
      case "SUCCEEDED" -> "ok" + took;
      case "FAILED" -> "failed" + took;
      default -> result.get("outcome").text().toLowerCase(Locale.ROOT);
    };
  }

  /** Returns the time by the replica's clock, which may differ from this machine's. */
  private Instant now() {
    return Instant.parse(replica.overview().get("now").text());
  }

  private String relative(JsonValue time, String ifPast) {
    if (time.isNull()) {
      return "-";
    }
    long millis = Duration.between(now(), Instant.parse(time.text())).toMillis();
    return millis > 0 ? "in " + TimeText.rough(millis) : TimeText.rough(-millis) + ifPast;
  }
}
