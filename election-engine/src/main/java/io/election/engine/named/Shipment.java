package io.election.engine.named;

import io.election.api.transport.TableRequest;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * What a leader that hands over writes to its heir: every session once while it still serves them,
 * and when it has stopped, what has changed since (rule N17). Nobody has to remember what changes:
 * what is written is compared with what was.
 */
final class Shipment {

  private final Reign reign;
  private final Deque<Session> unwritten;

  /** What the heir will know of each session, by incarnation. */
  private final NavigableMap<Long, String> written = new TreeMap<>();

  private final StringBuilder text = new StringBuilder();
  private final WordWriter words = new WordWriter(text).add(Table.VERSION);
  private boolean isClosed;

  Shipment(Reign reign) {
    this.reign = reign;
    this.unwritten = new ArrayDeque<>(reign.sessions.values());
  }

  /** Whether the leader decides nothing any more, since the heir may soon know all that it did. */
  boolean isClosed() {
    return isClosed;
  }

  /**
   * The next part; empty if there is nothing to write for now.
   *
   * @param mayClose whether the leader may stop serving
   */
  NamedEffect.TableWritten next(boolean mayClose) {
    while (text.length() < TableRequest.LONGEST_TEXT && !unwritten.isEmpty()) {
      write(unwritten.remove());
    }
    if (unwritten.isEmpty() && mayClose && !isClosed) {
      close();
    }
    String part = text.substring(0, Math.min(text.length(), TableRequest.LONGEST_TEXT));
    text.delete(0, part.length());
    return new NamedEffect.TableWritten(part, isClosed && text.isEmpty());
  }

  private void write(Session session) {
    write(session.incarnation, session.hasEnded ? "" : SessionText.write(session));
  }

  private void write(long incarnation, String session) {
    if (!session.equals(written.put(incarnation, session))) {
      words.add(incarnation).addWords(session);
    }
  }

  private void close() {
    isClosed = true;
    NavigableMap<Long, String> gone = new TreeMap<>(written);
    for (Session session : reign.sessions.values()) {
      write(session);
      gone.remove(session.incarnation);
    }
    for (long incarnation : gone.keySet()) {
      write(incarnation, "");
      written.remove(incarnation);
    }
    String annex = Table.annex(deadlines(), reign.departures.write());
    words.add(Table.ANNEX).addWords(annex).add(Table.ANNEX).addWords("");
    words
        .add(Table.END)
        .add(reign.now())
        .add(Math.max(0, reign.grace.endNanos() - reign.now()))
        .add(Table.digest(written.values()));
  }

  /** N24: in the order in which the heir reads the sessions. */
  private String deadlines() {
    StringBuilder deadlines = new StringBuilder();
    WordWriter writer = new WordWriter(deadlines);
    reign.sessions.values().stream()
        .sorted(Comparator.comparingLong(session -> session.incarnation))
        .forEach(session -> Deadlines.write(session, reign.now(), writer));
    return deadlines.toString();
  }
}
