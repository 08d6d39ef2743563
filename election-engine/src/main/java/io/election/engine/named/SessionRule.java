package io.election.engine.named;

import io.election.api.named.Client;
import io.election.api.named.NamedRequest;
import io.election.api.named.NamedResponse;
import io.election.api.named.NamedResponse.Reason;
import io.election.api.named.Numbered;
import io.election.api.named.Operation;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** How long a session lives, and what becomes of what it leads (rules N3, N6, N22, N23). */
final class SessionRule {

  private static final int TICKS_IN_TTL = 100;
  private static final int LEAST_TICKS_IN_WAIT = 10;

  private final Reign reign;
  private final GrantRule grantRule;
  private final OperationRule operationRule;

  /** Ended and retired sessions whose names or wishes are not all removed yet. */
  private final Deque<Session> ended = new ArrayDeque<>();

  SessionRule(Reign reign, GrantRule grantRule, OperationRule operationRule) {
    this.reign = reign;
    this.grantRule = grantRule;
    this.operationRule = operationRule;
  }

  /** N6: a new incarnation leads only what it reasserts or is granted. */
  NamedResponse attach(String principal, NamedRequest.Attach request, long ttlMillis) {
    if (request.term() != reign.term
        && request.claims().stream().anyMatch(Operation.Reassert.class::isInstance)) {
      return reign.wrongTerm();
    }
    Session.Key key = new Session.Key.OfClient(request.session());
    Session present = live(key);
    if (present != null && (request.number() < present.attach || !isOf(present, principal))) {
      return hasEnded();
    }
    if (present == null || request.number() > present.attach) {
      boolean replaces = present != null;
      if (present != null) {
        retire(present);
      } else {
        NamedResponse full = refuseSession();
        if (full != null) {
          return full;
        }
      }
      present = begin(key, principal, request.client(), "", ttlMillis);
      present.askedTtlMillis = request.ttlMillis();
      present.attach = request.number();
      present.mayHaveReturned = replaces || reign.departures.include(present);
      // N21: a name of the replaced incarnation may be on its way out, so it gets no extension.
      reign.grace.expect(present, replaces ? 0 : request.pendingNames());
    } else if (present.urgentUpTo > present.acknowledged) {
      // N21: the answer to an attach cannot say that a name is taken away.
      return hasEnded();
    }
    renew(present);
    // The promise usually ends with the next request, so the client is told the wait without it.
    long inheritingMillis = reign.inheritsForMillis();
    long promisedNanos =
        request.pendingNames() == 0 ? 0 : reign.grace.promise(present, reign.now());
    NamedResponse refusal = operationRule.apply(present, 1, request.claims());
    if (refusal != null) {
      return refusal;
    }
    return new NamedResponse.Attached(
        present.incarnation,
        reign.settings.leaseMillis(present.ttlNanos / 1_000_000),
        inheritingMillis,
        request.claims().isEmpty() ? null : reign.news(present),
        reign.settings.leaseMillis(promisedNanos / 1_000_000));
  }

  /** N20: the refusal of one more session; null if there is room for it. */
  @Nullable NamedResponse refuseSession() {
    if (reign.sessions.size() >= reign.settings.limits().sessions()) {
      return tooMany();
    }
    // A holder of an earlier leader's time may attach before it says what it holds.
    boolean fits =
        reign.inherits()
            ? reign.footprint.hasRoomForHolders(Footprint.SESSION_BYTES)
            : reign.footprint.hasRoom(Footprint.SESSION_BYTES);
    return fits ? null : reign.footprint.refusal();
  }

  private NamedResponse tooMany() {
    return new NamedResponse.Refused(
        Reason.LIMIT,
        "there are " + reign.settings.limits().sessions() + " sessions, the limit of a cluster",
        0,
        0);
  }

  Session begin(Session.Key key, String principal, Client client, String instance, long ttlMillis) {
    Session session =
        new Session(
            key, principal, client, reign.nextIncarnation(), ttlMillis * 1_000_000, reign.now());
    reign.sessions.put(key, session);
    session.instance = instance;
    reign.footprint.open(session);
    return session;
  }

  /** N3: its time runs from this step on. */
  void renew(Session session) {
    session.renewedAtNanos = reign.now();
    reign.watch(session);
  }

  /** Renews the session, applies what it says, and answers at once or when there is news. */
  void keepAlive(long exchange, String principal, NamedRequest.KeepAlive request) {
    Session session = live(new Session.Key.OfClient(request.session()));
    if (session == null
        || session.incarnation != request.incarnation()
        || !isOf(session, principal)) {
      reign.answer(exchange, hasEnded());
      return;
    }
    reign.answerPoll(session, reign.news(session));
    renew(session);
    session.acknowledge(request.acknowledged());
    freeWhatLeft(session, each -> each.event() <= request.acknowledged());
    NamedResponse refusal =
        operationRule.apply(session, request.firstOperation(), request.operations());
    if (refusal != null) {
      reign.answer(exchange, refusal);
    } else if (session.hasNews() || request.waitMillis() == 0) {
      reign.answer(exchange, reign.news(session));
    } else {
      session.poll = new Session.Poll(exchange, endOfWait(session, request.waitMillis()));
      reign.watch(session);
    }
  }

  /**
   * A long wait ends a little early, at a tick that all sessions with this ttl share. Waking the
   * threads costs more than an answer does, so they wake once for many answers.
   */
  private long endOfWait(Session session, long waitMillis) {
    long waitNanos = Math.min(waitMillis * 1_000_000, DefaultTtlRule.longestWaitNanos(session));
    long tickNanos = session.ttlNanos / TICKS_IN_TTL;
    long endNanos = reign.now() + waitNanos;
    return waitNanos > tickNanos * LEAST_TICKS_IN_WAIT
        ? endNanos - Math.floorMod(endNanos, tickNanos)
        : endNanos;
  }

  /** The session ends, if it is this principal's and the request is not for another incarnation. */
  NamedResponse detach(String principal, NamedRequest.Detach request) {
    Session session = live(new Session.Key.OfClient(request.session()));
    boolean isNumbered = request.incarnation() != Numbered.NONE;
    if (session != null
        && isOf(session, principal)
        && (!isNumbered || request.incarnation() == session.incarnation)) {
      giveUp(session, isNumbered);
    }
    return new NamedResponse.Ended();
  }

  /**
   * N23: its names are free at once only if the request cannot be older than its lease.
   *
   * @param isCertain whether the caller knows that already, as from the request's number
   */
  void giveUp(Session session, boolean isCertain) {
    reign.departures.add(session);
    if (isCertain || !session.mayHaveReturned) {
      end(session);
    } else {
      retire(session);
    }
  }

  /** N22: it wants and hears nothing more, and keeps its names until its time is over. */
  void retire(Session session) {
    if (session.leads.isEmpty()) {
      end(session);
      return;
    }
    reign.sessions.remove(session.key);
    session.key = new Session.Key.Retired(session.key.text(), session.incarnation);
    reign.sessions.put(session.key, session);
    reign.answerPoll(session, hasEnded());
    session.forgetEvents();
    ended.add(session);
  }

  /** The session that goes by this; null if there is none, or none any more. */
  @Nullable Session live(Session.Key key) {
    Session session = reign.sessions.get(key);
    if (session != null && isOver(session)) {
      end(session);
      return null;
    }
    return session;
  }

  /** N3: whether its time is over. */
  private boolean isOver(Session session) {
    return reign.now() >= session.endNanos();
  }

  private static boolean isOf(Session session, String principal) {
    return session.principal.equals(principal);
  }

  private static NamedResponse hasEnded() {
    return new NamedResponse.Refused(
        Reason.SESSION_ENDED, "this session is over; attach again", 0, 0);
  }

  /** N6: for good. What it led is free at the end of the step. */
  private void end(Session session) {
    session.hasEnded = true;
    reign.sessions.remove(session.key);
    reign.watchNoMore(session);
    reign.answerPoll(session, hasEnded());
    ended.add(session);
  }

  /** N20: so many names a step, that no heartbeat waits behind them. */
  void freeWhatIsLeft() {
    for (int left = reign.settings.limits().namesAStep(); left > 0 && !ended.isEmpty(); left--) {
      Session session = ended.element();
      NamedElection led = session.hasEnded ? session.anyLed() : null;
      if (led != null) {
        grantRule.free(led);
      } else if (!session.wishes.isEmpty()) {
        grantRule.withdraw(session.wishes.values().iterator().next());
      } else {
        ended.remove();
        if (session.hasEnded) {
          session.share.close();
        }
      }
    }
  }

  /** What time brings about. */
  void act() {
    for (Session due = reign.nextDue(); due != null; due = reign.nextDue()) {
      if (isOver(due)) {
        end(due);
      } else {
        if (due.poll != null && reign.now() >= due.poll.untilNanos()) {
          reign.answerPoll(due, reign.news(due));
        }
        freeWhatLeft(due, each -> reign.now() >= each.untilNanos());
        reign.watch(due);
      }
    }
  }

  private void freeWhatLeft(Session session, Predicate<Session.Leaving> isGone) {
    if (session.leaving.isEmpty()) {
      return;
    }
    session.leaving.stream()
        .filter(isGone)
        .toList()
        .forEach(each -> grantRule.free(each.election()));
  }

  long nextNanos() {
    return ended.isEmpty() ? reign.nextAlarmNanos() : reign.now();
  }
}
