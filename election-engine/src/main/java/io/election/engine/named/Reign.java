package io.election.engine.named;

import io.election.api.named.NamedResponse;
import io.election.api.named.Numbered;
import io.election.api.named.SessionEvent;
import io.election.engine.Mandate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * What a leader knows of named elections in one term, or in consecutive terms of its own (rules
 * N18, N25). All of it is in memory. What to do with it is for the rules to say; they are the
 * callers.
 */
final class Reign {

  final NamedSettings settings;
  long term;
  final Tickets tickets;
  final NavigableMap<String, NamedElection> elections = new TreeMap<>();
  final Map<Session.Key, Session> sessions = new HashMap<>();

  final GracePeriod grace;
  final Departures departures;
  final Footprint footprint;

  private final TreeSet<Session> alarms = new TreeSet<>();
  private final Set<Session> told = new LinkedHashSet<>();

  /** Of the last leader's table, and how far this leader's clock is ahead of that one's. */
  private final NavigableMap<Long, String> unread;

  private final long aheadNanos;
  private final Deadlines deadlines;

  private List<NamedEffect> effects = new ArrayList<>();
  private Mandate mandate;
  private long nowNanos;
  private long incarnations;
  private long arrivals;

  /**
   * @param table what the last leader knew; null if it handed nothing over
   */
  Reign(NamedSettings settings, Mandate mandate, @Nullable Table table) {
    this.settings = settings;
    this.footprint = new Footprint(settings.limits().bytes());
    this.mandate = mandate;
    this.term = mandate.term();
    this.tickets = new Tickets(settings::ticketSecrets, mandate.birth());
    this.nowNanos = mandate.sinceNanos();
    long longestNanos = mandate.inheritedLeaseCapMillis() * 1_000_000;
    long toldNanos = table == null ? longestNanos : settings.atLeastNanos(table.inheritingNanos());
    // N27: an heir does not prolong the wait, or hand-overs could do so without end.
    long spareNanos = table == null ? GracePeriod.SPARE_TTLS * longestNanos : 0;
    this.grace = new GracePeriod(nowNanos + Math.min(longestNanos, toldNanos), spareNanos);
    this.unread = table == null ? new TreeMap<>() : table.sessions();
    this.aheadNanos = table == null ? 0 : nowNanos - table.atNanos();
    this.deadlines = table == null ? new Deadlines("") : new Deadlines(table.deadlines());
    this.departures = table == null ? new Departures() : Departures.read(table.departures());
  }

  /**
   * N20: takes in sessions of the last leader's table, until they have so many names.
   *
   * @throws IllegalArgumentException if one cannot be read, or they do not fit into memory
   */
  void readTable(long names) {
    for (long left = names; left > 0 && !unread.isEmpty(); ) {
      Map.Entry<Long, String> next = unread.pollFirstEntry();
      Session session = SessionText.read(next.getValue(), next.getKey(), aheadNanos, this);
      deadlines.shorten(session, nowNanos);
      watch(session);
      footprint.open(session);
      if (!footprint.hasRoomForHolders(0)) {
        throw new IllegalArgumentException(NamedEffect.TableDropped.TOO_LARGE);
      }
      left -= 1 + session.names();
    }
  }

  /** N17: until all of it is read, a name that seems free may not be. */
  boolean readsTable() {
    return !unread.isEmpty();
  }

  /** N25: whether no other node can have led between this term and that of the mandate. */
  boolean directlyPrecedes(Mandate next) {
    return next.birth() == mandate.birth() && next.term() == term + 1;
  }

  void beginTerm(long next) {
    term = next;
    incarnations = 0;
  }

  void advanceTo(long nanos, Mandate present) {
    nowNanos = Math.max(nowNanos, nanos);
    mandate = present;
  }

  long now() {
    return nowNanos;
  }

  long workLeaseMillis() {
    return mandate.workLeaseMillis();
  }

  /** The longest lease that may be given now, in milliseconds (rule N4). */
  long leaseCapMillis() {
    return mandate.leaseCapMillis();
  }

  boolean inherits() {
    return nowNanos < grace.endNanos();
  }

  long inheritsForMillis() {
    return inherits() ? (grace.endNanos() - nowNanos + 999_999) / 1_000_000 : 0;
  }

  /** N14: the answer to a holder that speaks to the leader of another term. */
  NamedResponse wrongTerm() {
    return new NamedResponse.Refused(
        NamedResponse.Reason.WRONG_TERM,
        "this is the leader of term " + term + "; repeat the request with that term",
        term,
        0);
  }

  long nextIncarnation() {
    return Numbered.of(term, ++incarnations);
  }

  NamedElection election(String name) {
    return elections.computeIfAbsent(name, NamedElection::new);
  }

  void queue(Session session, long wish, NamedElection election, int priority, long madeAtNanos) {
    Waiting waiting = new Waiting(session, election, wish, priority, madeAtNanos, ++arrivals);
    session.wishes.put(wish, waiting);
    session.share.addName(election.name);
    election.join(waiting);
  }

  void forgetIfUnused(NamedElection election) {
    if (election.isForgotten()) {
      elections.remove(election.name);
    }
  }

  /**
   * Looks at a session again in time. One that is renewed is looked at too early, not each time.
   */
  void watch(Session session) {
    long due = session.dueNanos();
    if (due < session.alarmAtNanos) {
      alarms.remove(session);
      session.alarmAtNanos = due;
      alarms.add(session);
    }
  }

  void watchNoMore(Session session) {
    alarms.remove(session);
    session.alarmAtNanos = Long.MAX_VALUE;
  }

  /** A session that has to be looked at now; null if none has. */
  @Nullable Session nextDue() {
    if (alarms.isEmpty() || alarms.first().alarmAtNanos > nowNanos) {
      return null;
    }
    Session due = alarms.first();
    watchNoMore(due);
    return due;
  }

  long nextAlarmNanos() {
    return alarms.isEmpty() ? Long.MAX_VALUE : alarms.first().alarmAtNanos;
  }

  /**
   * Something happens to what a session wants or leads (rule N7).
   *
   * @return the number of the event
   */
  long tell(Session session, SessionEvent event) {
    wake(session);
    return session.tell(event);
  }

  /** The same for a name that is taken away (rule N21). */
  long tellAtOnce(Session session, SessionEvent.Lost lost) {
    wake(session);
    return session.tellAtOnce(lost, settings.limits().eventsAPage());
  }

  private void wake(Session session) {
    if (session.poll != null) {
      told.add(session);
    }
  }

  /** The next page of a session's events. */
  NamedResponse.KeptAlive news(Session session) {
    return session.news(settings.limits().eventsAPage());
  }

  /** Who waited for news has them at the end of the step, all at once. */
  void answerWhoWasTold() {
    told.forEach(session -> answerPoll(session, news(session)));
    told.clear();
  }

  void add(NamedEffect effect) {
    effects.add(effect);
  }

  void answer(long exchange, NamedResponse response) {
    add(new NamedEffect.Answer(exchange, response));
  }

  /** A request that waits for an event has waited long enough. */
  void answerPoll(Session session, NamedResponse response) {
    if (session.poll != null) {
      answer(session.poll.exchange(), response);
      session.poll = null;
    }
  }

  List<NamedEffect> takeEffects() {
    List<NamedEffect> taken = effects;
    effects = new ArrayList<>();
    return taken;
  }
}
