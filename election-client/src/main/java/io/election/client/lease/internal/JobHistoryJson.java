package io.election.client.lease.internal;

import io.election.api.json.JsonValue;
import io.election.api.lease.JobHistory;
import io.election.api.lease.JobHistoryEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The stored format of a job's history: one line of JSON for each event, without its usual values.
 * It is ASCII, which every database can encode. A reader ignores unknown fields.
 */
public final class JobHistoryJson {
  private JobHistoryJson() {}

  /** Returns the lines of these events. */
  public static String write(List<JobHistoryEvent> events) {
    String lines = events.stream().map(JobHistoryJson::line).collect(Collectors.joining("\n"));
    StringBuilder ascii = new StringBuilder(lines.length());
    for (int index = 0; index < lines.length(); index++) {
      char unit = lines.charAt(index);
      if (unit > '~') {
        ascii.append("\\u").append(HexFormat.of().toHexDigits(unit));
      } else {
        ascii.append(unit);
      }
    }
    return ascii.toString();
  }

  private static String line(JobHistoryEvent event) {
    List<Object> fields = new ArrayList<>();
    add(fields, "kind", event.kind().name(), null);
    add(fields, "time", millis(event.time()), null);
    add(fields, "firstDue", millis(event.firstDue()), millis(event.due()));
    add(fields, "due", millis(event.due()), null);
    add(fields, "count", event.count(), 1);
    add(fields, "replica", event.replica(), "");
    add(fields, "attempt", event.attempt(), 1);
    add(
        fields,
        "ms",
        Optional.ofNullable(event.duration()).map(Duration::toMillis).orElse(null),
        null);
    add(fields, "detail", event.detail(), "");
    add(fields, "login", event.login(), "");
    return JsonValue.object(fields.toArray()).toString();
  }

  private static void add(
      List<Object> fields, String name, @Nullable Object value, @Nullable Object usual) {
    if (value != null && !value.equals(usual)) {
      fields.addAll(List.of(name, value));
    }
  }

  private static @Nullable Long millis(@Nullable Instant time) {
    return time == null ? null : time.toEpochMilli();
  }

  /** Reads the lines that are valid. */
  public static JobHistory read(String text) {
    List<JobHistoryEvent> events = new ArrayList<>();
    String note = null;
    for (String line : text.lines().toList()) {
      try {
        events.add(event(JsonValue.parse(line)));
      } catch (IllegalArgumentException | ArithmeticException damage) {
        note = "damaged events are left out of the history";
      }
    }
    return new JobHistory(List.of(), true, note).plus(events);
  }

  private static JobHistoryEvent event(JsonValue json) {
    Instant due = number(json, "due").map(Instant::ofEpochMilli).orElse(null);
    return new JobHistoryEvent(
        JobHistoryEvent.Kind.valueOf(json.get("kind").text()),
        Instant.ofEpochMilli(number(json, "time").orElseThrow(IllegalArgumentException::new)),
        number(json, "firstDue").map(Instant::ofEpochMilli).orElse(due),
        due,
        Math.toIntExact(number(json, "count").orElse(1L)),
        json.get("replica").text(),
        Math.toIntExact(number(json, "attempt").orElse(1L)),
        number(json, "ms").map(Duration::ofMillis).orElse(null),
        json.get("detail").text(),
        json.get("login").text());
  }

  private static Optional<Long> number(JsonValue json, String name) {
    if (json.get(name).isNull()) {
      return Optional.empty();
    } else if (json.get(name).scalar() instanceof Long number && number >= 0) {
      return Optional.of(number);
    }
    throw new IllegalArgumentException(name + " is no natural number");
  }
}
