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
import io.election.client.internal.http.NodeJson;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The jobs of an application, under the short names that the commands accept. */
record JobListing(AskedReplica replica) {

  /** Finds a job by its id, or by an end of the id that no other job shares. */
  JsonValue find(String name) {
    List<JsonValue> found = matching(name);
    if (found.size() == 1) {
      return found.get(0);
    }
    throw new CommandFailure(
        ExitCode.USAGE,
        found.isEmpty()
            ? "this replica has no job " + name + "; see election jobs list"
            : name
                + " matches several jobs: "
                + String.join(", ", found.stream().map(JobListing::id).toList()));
  }

  private List<JsonValue> matching(String name) {
    List<JsonValue> jobs = replica.list("jobs");
    List<JsonValue> exact = jobs.stream().filter(job -> id(job).equals(name)).toList();
    Pattern end = Pattern.compile("[/.#]" + Pattern.quote(name) + "\\z");
    return exact.isEmpty()
        ? jobs.stream().filter(job -> end.matcher(id(job)).find()).toList()
        : exact;
  }

  private static String id(JsonValue job) {
    return job.get("id").text();
  }

  List<String> render(Palette palette) {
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
    for (JsonValue job : replica.list("jobs")) {
      String withoutPackage = id(job).replaceFirst("^[^#]*[/.](?=[\\p{L}\\p{N}_$]+#)", "");
      String name = matching(withoutPackage).equals(List.of(job)) ? withoutPackage : id(job);
      JsonValue run = job.get("lastRun");
      JsonValue result = job.get("result");
      table.add(
          null,
          name,
          state(job),
          relative(run.get("started")),
          run.isNull() ? "-" : run.get("replica").text(),
          outcome(result),
          relative(job.get("nextDue")));
      if (!job.get("problem").isNull()) {
        notes.add(name + " " + job.get("problem").text());
      }
      if (AskedReplica.isSet(job, "overdue") && !job.get("location").isNull()) {
        notes.add(
            name + " is not declared on this replica; its record is " + job.get("location").text());
      }
      if (!result.get("error").isNull() && !AskedReplica.isSet(job, "forgotten")) {
        notes.add(name + ": " + result.get("error").text());
      }
    }
    return Stream.concat(
            table.flush().stream(),
            notes.stream().map(note -> palette.paint(Ink.RED, TerminalText.printable(note))))
        .toList();
  }

  private static String state(JsonValue job) {
    StringJoiner states =
        new StringJoiner(",")
            .setEmptyValue(AskedReplica.isSet(job, "recorded") ? "idle" : "unrecorded");
    if (!job.get("running").isNull()) {
      states.add(
          Boolean.FALSE.equals(job.get("running").get("alive").scalar()) ? "lost" : "running");
    }
    Stream.of("paused", "overdue", "missed", "forgotten")
        .filter(flag -> AskedReplica.isSet(job, flag))
        .forEach(states::add);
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

  /** Uses the replica's clock, which may differ from this machine's. */
  private String relative(JsonValue time) {
    if (time.isNull()) {
      return "-";
    }
    Instant now = Instant.parse(replica.overview().get("now").text());
    long millis = Duration.between(now, Instant.parse(time.text())).toMillis();
    return millis > 0 ? "in " + TimeText.rough(millis) : TimeText.rough(-millis) + " ago";
  }
}
