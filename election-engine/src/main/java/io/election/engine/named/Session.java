package io.election.engine.named;

import io.election.api.named.Client;
import io.election.api.named.NamedResponse;
import io.election.api.named.SessionEvent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * One incarnation of a session at one leader. When it has ended it stays so; the same client has
 * another one after it attached again (rule N6).
 */
final class Session implements Comparable<Session> {

  /** Changes once at most, when it is {@linkplain Key.Retired retired}. */
  Key key;

  final String principal;
  final Client client;
  final long incarnation;

  /** Only that of a script changes, and it only grows (rule N28). */
  long ttlNanos;

  long askedTtlMillis;

  /** Which of the scripts that go by its id it is; empty for a client with a session of its own. */
  String instance = "";

  /** What it leads, in no order. */
  final List<NamedElection> leads = new ArrayList<>();

  final Map<Long, Waiting> wishes = new HashMap<>();

  /** What was taken from it, and may still be led by it. */
  final List<Leaving> leaving = new ArrayList<>(0);

  /** What it has not acknowledged yet, and the number of what it acknowledged last. */
  final Deque<SessionEvent> events = new ArrayDeque<>(0);

  long acknowledged;

  /** N21: every answer has the events up to this one, until they are acknowledged. */
  long urgentUpTo;

  /** The number of its attach, or of a script's last call. */
  long attach;

  /**
   * N23: whether its client may have given up and come back. A request to end it that has no number
   * may then be older than its lease.
   */
  boolean mayHaveReturned;

  /** N20: its share of the leader's memory. */
  final Footprint.Share share = new Footprint.Share();

  /** N27: how many of the names that its attach reported are not reasserted yet. */
  int pendingNames;

  long applied;
  long renewedAtNanos;
  boolean hasEnded;
  @Nullable Poll poll;

  /** When it is looked at again; its place among all sessions. */
  long alarmAtNanos = Long.MAX_VALUE;

  /** Who speaks. */
  sealed interface Key {

    /**
     * What a ticket is signed over, with the name. A leader of another version has to say the same.
     */
    String text();

    /** A client with a session of its own. */
    record OfClient(UUID session) implements Key {
      @Override
      public String text() {
        return session.toString();
      }
    }

    /** A script that wants one name; of one id there is one at a time. */
    record OfScript(String name, String id) implements Key {
      @Override
      public String text() {
        return "script " + id;
      }
    }

    /**
     * N22: no request reaches this session any more. It only keeps its names until its lease has
     * run out.
     *
     * @param text that of its earlier key
     */
    record Retired(String text, long incarnation) implements Key {}
  }

  /** A request that waits for an event. */
  record Poll(long exchange, long untilNanos) {}

  /**
   * A name that somebody took away: free when the session has acknowledged that, or when no lease
   * of before can be valid any more.
   */
  record Leaving(NamedElection election, long token, long event, long untilNanos) {}

  Session(Key key, String principal, Client client, long incarnation, long ttlNanos, long now) {
    this.key = key;
    this.principal = principal;
    this.client = client;
    this.incarnation = incarnation;
    this.ttlNanos = ttlNanos;
    this.askedTtlMillis = ttlNanos / 1_000_000;
    this.renewedAtNanos = now;
  }

  /** N3: when it ends, unless it is heard of again. */
  long endNanos() {
    return renewedAtNanos + ttlNanos;
  }

  /** Whether it may still be granted a name. */
  boolean isCandidate() {
    return !hasEnded && !(key instanceof Key.Retired);
  }

  /** N22: whether this is a later incarnation of a retired session. */
  boolean succeeds(Session earlier) {
    return earlier.key instanceof Key.Retired retired
        && retired.text().equals(key.text())
        && earlier.principal.equals(principal)
        && earlier.attach <= attach;
  }

  /** When something has to be done for it. */
  long dueNanos() {
    long due = poll == null ? endNanos() : Math.min(endNanos(), poll.untilNanos());
    for (Leaving each : leaving) {
      due = Math.min(due, each.untilNanos());
    }
    return due;
  }

  void lead(NamedElection election) {
    election.holder = this;
    election.place = leads.size();
    leads.add(election);
    share.addName(election.name);
  }

  void leadNoMore(NamedElection election) {
    NamedElection last = leads.remove(leads.size() - 1);
    if (last != election) {
      leads.set(election.place, last);
      last.place = election.place;
    }
    election.holder = null;
    share.removeName(election.name);
  }

  /** Any of the names that it leads; null if it leads none. */
  @Nullable NamedElection anyLed() {
    return leads.isEmpty() ? null : leads.get(leads.size() - 1);
  }

  int names() {
    return leads.size() + wishes.size();
  }

  boolean isToLeave(NamedElection election) {
    return leaving.stream().anyMatch(each -> each.token() == election.token);
  }

  /**
   * N7: what it is told is numbered.
   *
   * @return the number
   */
  long tell(SessionEvent event) {
    events.add(event);
    share.addEvent(nameOf(event));
    return acknowledged + events.size();
  }

  /**
   * N21: tells it that a name is taken away, in its very next answer. The events of that name move
   * ahead of all others that no answer has had yet, so the page grows by no more than those.
   *
   * @return the number of the event
   */
  long tellAtOnce(SessionEvent.Lost lost, int eventsAPage) {
    share.addEvent(lost.name());
    Deque<SessionEvent> ahead = new ArrayDeque<>(List.of(lost));
    Deque<SessionEvent> behind = new ArrayDeque<>();
    while (events.size() > pageLength(eventsAPage)) {
      SessionEvent unsent = events.removeLast();
      (nameOf(unsent).equals(lost.name()) ? ahead : behind).addFirst(unsent);
    }
    events.addAll(ahead);
    urgentUpTo = acknowledged + events.size();
    events.addAll(behind);
    return urgentUpTo;
  }

  private static String nameOf(SessionEvent event) {
    return switch (event) {
      case SessionEvent.Granted granted -> granted.hold().name();
      case SessionEvent.Kept kept -> kept.name();
      case SessionEvent.Lost lost -> lost.name();
    };
  }

  private long pageLength(int eventsAPage) {
    return Math.max(eventsAPage, urgentUpTo - acknowledged);
  }

  boolean hasNews() {
    return !events.isEmpty();
  }

  /** It has taken in all events up to this one. */
  void acknowledge(long event) {
    while (acknowledged < event && !events.isEmpty()) {
      share.removeEvent(nameOf(events.remove()));
      acknowledged++;
    }
  }

  /** Drops the events that no answer will carry any more. */
  void forgetEvents() {
    events.forEach(event -> share.removeEvent(nameOf(event)));
    events.clear();
  }

  NamedResponse.KeptAlive news(int eventsAPage) {
    List<SessionEvent> page =
        events.isEmpty() ? List.of() : events.stream().limit(pageLength(eventsAPage)).toList();
    return new NamedResponse.KeptAlive(applied, acknowledged + 1, page);
  }

  @Override
  public int compareTo(Session other) {
    int byTime = Long.compare(alarmAtNanos, other.alarmAtNanos);
    return byTime == 0 ? Long.compare(incarnation, other.incarnation) : byTime;
  }

  @Override
  public boolean equals(Object other) {
    return this == other;
  }

  @Override
  public int hashCode() {
    return Long.hashCode(incarnation);
  }
}
