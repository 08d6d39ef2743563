package io.election.engine.named;

import io.election.api.named.Client;
import io.election.api.named.ElectionName;
import io.election.api.named.Hold;
import io.election.api.named.NamedRequest;
import io.election.api.named.NamedResponse;
import io.election.api.named.NamedResponse.Reason;
import io.election.api.named.SessionEvent;
import io.election.api.named.Wish;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A script's session of one name, behind one call. The same rules hold: its answer says how things
 * stand, so it needs neither operations nor events.
 */
final class CandidacyRule {

  private final Reign reign;
  private final SessionRule sessionRule;
  private final OperationRule operationRule;
  private final InheritanceRule inheritanceRule;
  private boolean hasWarned;

  CandidacyRule(
      Reign reign,
      SessionRule sessionRule,
      OperationRule operationRule,
      InheritanceRule inheritanceRule) {
    this.reign = reign;
    this.sessionRule = sessionRule;
    this.operationRule = operationRule;
    this.inheritanceRule = inheritanceRule;
  }

  NamedResponse stand(String principal, NamedRequest.Candidacy request, long ttlMillis) {
    Session.Key key = new Session.Key.OfScript(request.name(), request.id());
    Session session = sessionRule.live(key);
    boolean isNew = session == null;
    if (session == null) {
      NamedResponse refusal = refuse(request);
      if (refusal != null) {
        return refusal;
      }
      session = begin(principal, key, request, ttlMillis);
    } else if (!isSpokenFor(session, principal, request.instance())
        || request.number() < session.attach) {
      return new NamedResponse.Refused(
          Reason.ID_IN_USE,
          "another live instance is a candidate with the id '" + request.id() + "'",
          0,
          (session.endNanos() - reign.now()) / 1_000_000);
    }
    if (isNew || session.askedTtlMillis == request.ttlMillis()) {
      // N28: each answer tells a script its lease, so that can grow at any call.
      session.askedTtlMillis = request.ttlMillis();
      session.ttlNanos = Math.max(session.ttlNanos, ttlMillis * 1_000_000);
    }
    // N3: a repeated call is answered with a whole lease too, so it renews the session too.
    session.attach = request.number();
    sessionRule.renew(session);
    NamedResponse.Candidature standing = standing(session, request.name());
    session.mayHaveReturned |= !continues(request, standing, isNew);
    return standing;
  }

  /**
   * N23: whether the script cannot have given up before this call. That is so for its very first
   * call, and for one that shows the grant that it still has. A script that waits shows nothing.
   */
  private static boolean continues(
      NamedRequest.Candidacy request, NamedResponse.Candidature standing, boolean isNew) {
    NamedRequest.Held shown = request.held();
    Hold held = standing.held();
    return isNew
        ? request.number() == 1
        : shown != null && held != null && shown.token() == held.token();
  }

  private @Nullable NamedResponse refuse(NamedRequest.Candidacy request) {
    NamedRequest.Held held = request.held();
    if (held != null && held.term() != reign.term) {
      return reign.wrongTerm();
    }
    if (held == null && reign.inherits()) {
      return new NamedResponse.Refused(
          Reason.INHERITING,
          "holders from an earlier term may still reconnect",
          0,
          reign.inheritsForMillis());
    }
    NamedResponse full = sessionRule.refuseSession();
    // A holder that comes to a new leader needs no room besides that for its session.
    return full != null || reign.inherits()
        ? full
        : operationRule.refuse(0, List.of(request.name()));
  }

  private Session begin(
      String principal, Session.Key key, NamedRequest.Candidacy request, long ttlMillis) {
    Client client = new Client(request.id(), request.address());
    Session session = sessionRule.begin(key, principal, client, request.instance(), ttlMillis);
    session.attach = request.number();
    session.mayHaveReturned = reign.departures.include(session);
    NamedRequest.Held held = request.held();
    if (held != null) {
      inheritanceRule.reassert(
          session, new Hold(request.name(), request.number(), held.token(), held.ticket()));
    }
    return session;
  }

  private static boolean isSpokenFor(Session session, String principal, String instance) {
    return session.principal.equals(principal) && session.instance.equals(instance);
  }

  private NamedResponse.Candidature standing(Session session, String name) {
    session.acknowledge(Long.MAX_VALUE);
    NamedElection election = reign.election(name);
    if (election.holder == session && !session.isToLeave(election)) {
      return new NamedResponse.Candidature(
          reign.term,
          new Hold(name, election.wish, election.token, reign.tickets.write(session, election)),
          reign.settings.leaseMillis(session.ttlNanos / 1_000_000),
          0,
          session.client);
    }
    if (session.wishes.isEmpty()) {
      operationRule.want(session, new Wish(session.attach, name, 0, 0));
      if (session.wishes.isEmpty()) {
        return standing(session, name);
      }
    }
    Session holder = election.holder;
    return new NamedResponse.Candidature(
        reign.term,
        null,
        0,
        election.before(session.wishes.values().iterator().next()),
        holder == null ? null : holder.client);
  }

  NamedResponse resign(String principal, NamedRequest.Resignation request) {
    Session.Key key = new Session.Key.OfScript(request.name(), request.id());
    Session session = sessionRule.live(key);
    boolean isNumbered = request.number() > 0;
    if (!isNumbered && (session == null || !session.instance.equals(request.instance()))) {
      // N23: it ends nothing, but a copy of it may arrive after the script's first call.
      reign.departures.add(key, request.instance());
    }
    if (session != null
        && isSpokenFor(session, principal, request.instance())
        && (!isNumbered || request.number() >= session.attach)) {
      // A grant that no answer has shown yet is under no lease.
      boolean isUntold = session.events.stream().anyMatch(SessionEvent.Granted.class::isInstance);
      sessionRule.giveUp(session, request.number() > session.attach || isUntold);
      if (!session.hasEnded && !hasWarned) {
        hasWarned = true;
        reign.add(
            new NamedEffect.Warning(
                "'"
                    + ElectionName.shown(request.name())
                    + "' stays taken until its lease ends, since its script's DELETE could be a late one; give the DELETE a seq above that of the last PUT"));
      }
    }
    return new NamedResponse.Ended();
  }
}
