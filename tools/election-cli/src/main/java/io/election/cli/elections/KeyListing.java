package io.election.cli.elections;

import io.election.api.Leader;
import io.election.api.internal.KeyedNames;
import io.election.api.internal.keys.WrittenKeys;
import io.election.api.json.JsonValue;
import io.election.api.named.ElectionName;
import io.election.cli.output.Palette;
import io.election.cli.output.TerminalText;
import io.election.cli.output.TextTable;
import io.election.cli.output.TextTable.Column;
import io.election.cli.output.TimeText;
import io.election.client.NamedElectionStatus;
import io.election.client.NodeClient;
import io.election.client.NodeException;
import io.election.client.internal.http.NodeJson;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Collects held keys from a replica or a cluster, and lists the oldest first. */
final class KeyListing {
  private static final int MOST_READ = 1_000;
  private static final int MOST_SHOWN = 50;

  private final List<JsonValue> keys = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();

  /** Adds a replica's answer to the action {@code keys}. */
  void add(String lock, JsonValue answer) {
    add(lock, answer.get("keys").elements(), NodeJson.numberOrZero(answer, "count"));
    if (!answer.get("gap").isNull()) {
      notes.add(lock + " may have more held keys: " + answer.get("gap").text());
    }
  }

  private void add(String lock, List<JsonValue> oldest, long count) {
    keys.addAll(oldest);
    if (oldest.size() < count) {
      boolean isOrdered =
          oldest.stream().allMatch(key -> Boolean.TRUE.equals(key.get("ageExact").scalar()));
      notes.add(
          "these are "
              + (isOrdered ? "the oldest " : "")
              + oldest.size()
              + " of "
              + count
              + " keys of "
              + lock);
    }
  }

  /**
   * Adds the keys that a cluster's leader shows, and returns whether there were any.
   *
   * @param lock empty for all locks
   */
  boolean addFrom(NodeClient leader, String lock) throws NodeException {
    String prefix = KeyedNames.PREFIX + (lock.isEmpty() ? "" : lock + "=");
    List<NamedElectionStatus> page = leader.firstElections(prefix, MOST_READ);
    Instant now = Instant.now();
    List<JsonValue> held = new ArrayList<>();
    for (NamedElectionStatus key : page) {
      Leader holder = key.holder();
      if (holder != null) {
        held.add(json(key.name(), holder, now));
      }
    }
    add(
        lock.isEmpty() ? "all locks" : lock,
        oldestFirst(held).stream().limit(MOST_SHOWN).toList(),
        held.size());
    if (page.size() == MOST_READ) {
      notes.add(
          "only the first "
              + MOST_READ
              + " keys were read; elections list "
              + prefix
              + " shows all");
    }
    return !held.isEmpty();
  }

  private static JsonValue json(String name, Leader holder, Instant now) {
    return JsonValue.object(
        "name",
        name,
        "key",
        WrittenKeys.of(name),
        "holder",
        JsonValue.object(
            "name",
            holder.id(),
            "address",
            holder.address(),
            "token",
            String.valueOf(holder.term())),
        "ageMs",
        Math.max(0, Duration.between(holder.since(), now).toMillis()),
        "ageExact",
        true,
        "call",
        null,
        "mayRelease",
        true);
  }

  private static List<JsonValue> oldestFirst(List<JsonValue> keys) {
    return keys.stream()
        .sorted(Comparator.comparingLong(key -> -NodeJson.numberOrZero(key, "ageMs")))
        .toList();
  }

  List<String> jsonLines() {
    return oldestFirst(keys).stream().map(TerminalText::json).toList();
  }

  List<String> lines() {
    TextTable table =
        new TextTable(
            Palette.ofStandardOutput(),
            Column.text("KEY"),
            Column.text("HOLDER"),
            Column.number("AGE"),
            Column.number("TOKEN"),
            Column.text("CALL"),
            Column.text("NAME"));
    for (JsonValue key : oldestFirst(keys)) {
      table.add(
          null,
          ElectionName.shown(key.get("key").text()),
          key.get("holder").get("name").text(),
          (Boolean.TRUE.equals(key.get("ageExact").scalar()) ? "" : ">= ")
              + TimeText.rough(NodeJson.numberOrZero(key, "ageMs")),
          key.get("holder").get("token").text(),
          key.get("call").isNull() ? "-" : key.get("call").text(),
          ElectionName.shown(key.get("name").text()));
    }
    return keys.isEmpty() ? List.of("no held key was found") : table.flush();
  }

  /** Returns what the list leaves out. */
  List<String> notes() {
    return notes;
  }
}
