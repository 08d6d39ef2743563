package io.election.engine.named;

import io.election.api.named.Client;
import io.election.api.named.Hold;
import io.election.api.named.SessionEvent;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;

/**
 * A session as one leader tells it to the next (rule N17). What it leads, wants and has to hear is
 * all there; how long it lives is in the {@link Deadlines}.
 */
final class SessionText {

  private static final String CLIENT = "client";
  private static final String SCRIPT = "script";
  private static final String GRANTED = "granted";
  private static final String KEPT = "kept";
  private static final String LOST = "lost";

  private SessionText() {}

  static String write(Session session) {
    StringBuilder text = new StringBuilder();
    WordWriter words = new WordWriter(text);
    switch (session.key) {
      case Session.Key.OfScript(String name, String id) -> words.add(SCRIPT).add(name).add(id);
      case Session.Key.OfClient(UUID id) ->
          words.add(CLIENT).add(id.getMostSignificantBits()).add(id.getLeastSignificantBits());
      // A retired session is written as a script with an empty name, which no election has.
      case Session.Key.Retired retired ->
          words.add(SCRIPT).add("").add(session.incarnation + " " + retired.text());
    }
    words
        .add(session.principal)
        .add(session.client.name())
        .add(session.client.address())
        .add(session.ttlNanos)
        .add(session.instance)
        .add(session.attach)
        .add(session.applied)
        .add(session.acknowledged);
    words.add(session.events.size());
    session.events.forEach(event -> write(event, words));
    words.add(session.leads.size());
    for (NamedElection election : session.leads) {
      words.add(election.name).add(election.wish).add(election.token).add(election.sinceNanos);
    }
    words.add(session.leaving.size());
    for (Session.Leaving leaving : session.leaving) {
      words.add(leaving.election().name).add(leaving.event());
    }
    Map<Long, Waiting> wishes = session.isCandidate() ? session.wishes : Map.of();
    words.add(wishes.size());
    for (Map.Entry<Long, Waiting> wish : wishes.entrySet()) {
      Waiting waiting = wish.getValue();
      words
          .add(wish.getKey())
          .add(waiting.election().name)
          .add(waiting.priority())
          .add(waiting.madeAtNanos());
    }
    words.add(session.mayHaveReturned ? 1 : 0).add(session.askedTtlMillis);
    writeTicketKeys(session.leads, words);
    return text.toString();
  }

  /** Writes the place and the key of each name whose key is not that of the name before it. */
  private static void writeTicketKeys(List<NamedElection> leads, WordWriter words) {
    int[] changes =
        IntStream.range(0, leads.size())
            .filter(
                place ->
                    place == 0 || leads.get(place).ticketKeyId != leads.get(place - 1).ticketKeyId)
            .toArray();
    words.add(changes.length);
    for (int place : changes) {
      words.add(place).add(leads.get(place).ticketKeyId);
    }
  }

  private static void readTicketKeys(WordReader words, List<NamedElection> leads) {
    Map<Integer, Integer> changes = new HashMap<>();
    for (int left = words.count(); left > 0; left--) {
      changes.put(words.count(), (int) words.number());
    }
    int keyId = 0;
    for (NamedElection election : leads) {
      keyId = changes.getOrDefault(election.place, keyId);
      election.ticketKeyId = keyId;
    }
  }

  private static void write(SessionEvent event, WordWriter words) {
    switch (event) {
      case SessionEvent.Granted(Hold hold) ->
          words.add(GRANTED).add(hold.name()).add(hold.token()).add(hold.wish()).add(hold.ticket());
      case SessionEvent.Kept(String name, long token) -> words.add(KEPT).add(name).add(token);
      case SessionEvent.Lost(String name, long token) -> words.add(LOST).add(name).add(token);
    }
  }

  /**
   * The session lives on in this reign, with its full time from now on.
   *
   * @param aheadNanos how far this leader's clock is ahead of the one that has written this
   */
  static Session read(String text, long incarnation, long aheadNanos, Reign reign) {
    WordReader words = new WordReader(text);
    Session session =
        new Session(
            key(words, incarnation),
            words.text(),
            new Client(words.text(), words.text()),
            incarnation,
            words.number(),
            reign.now());
    session.instance = words.text();
    session.attach = words.number();
    session.applied = words.number();
    session.acknowledged = words.number();
    for (int left = words.count(); left > 0; left--) {
      SessionEvent event = event(words);
      long number = session.tell(event);
      if (event instanceof SessionEvent.Lost) {
        session.urgentUpTo = number;
      }
    }
    for (int left = words.count(); left > 0; left--) {
      NamedElection election = reign.election(words.text());
      session.lead(election);
      election.wish = words.number();
      election.token = words.number();
      election.sinceNanos = words.number() + aheadNanos;
    }
    for (int left = words.count(); left > 0; left--) {
      NamedElection election = reign.election(words.text());
      session.leaving.add(
          new Session.Leaving(election, election.token, words.number(), session.endNanos()));
    }
    for (int left = words.count(); left > 0; left--) {
      long wish = words.number();
      reign.queue(
          session,
          wish,
          reign.election(words.text()),
          (int) words.number(),
          words.number() + aheadNanos);
    }
    session.mayHaveReturned = words.number() != 0;
    session.askedTtlMillis = words.number();
    readTicketKeys(words, session.leads);
    reign.sessions.put(session.key, session);
    return session;
  }

  private static Session.Key key(WordReader words, long incarnation) {
    if (!words.text().equals(SCRIPT)) {
      return new Session.Key.OfClient(new UUID(words.number(), words.number()));
    }
    String name = words.text();
    String id = words.text();
    return name.isEmpty()
        ? new Session.Key.Retired(id.substring(id.indexOf(' ') + 1), incarnation)
        : new Session.Key.OfScript(name, id);
  }

  private static SessionEvent event(WordReader words) {
    String kind = words.text();
    String name = words.text();
    long token = words.number();
    return switch (kind) {
      case GRANTED -> new SessionEvent.Granted(new Hold(name, words.number(), token, words.text()));
      case KEPT -> new SessionEvent.Kept(name, token);
      case LOST -> new SessionEvent.Lost(name, token);
      default -> throw new IllegalArgumentException("unknown event: " + kind);
    };
  }
}
