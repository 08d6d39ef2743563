package io.election.engine.named;

import io.election.api.named.NamedRequest;
import io.election.api.named.NamedResponse;
import io.election.engine.Mandate;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/** What a leader does about named elections as long as it has its lease: which rule hears what. */
final class Office {

  final Reign reign;
  private final GrantRule grantRule;
  private final SessionRule sessionRule;
  private final CandidacyRule candidacyRule;
  private final QuestionRule questionRule;
  private final TtlRule ttlRule;
  private final DefaultTtlRule defaultTtlRule;

  /** Who asks for a longer lease than there may be yet, or before the table is read. */
  private List<NamedInput.Asked> early = new ArrayList<>();

  /**
   * @param table what the last leader knew; null if it handed nothing over
   */
  Office(NamedSettings settings, Mandate mandate, @Nullable Table table) {
    reign = new Reign(settings, mandate, table);
    grantRule = new GrantRule(reign);
    InheritanceRule inheritanceRule = new InheritanceRule(reign, grantRule);
    OperationRule operationRule = new OperationRule(reign, grantRule, inheritanceRule);
    sessionRule = new SessionRule(reign, grantRule, operationRule);
    candidacyRule = new CandidacyRule(reign, sessionRule, operationRule, inheritanceRule);
    questionRule = new QuestionRule(reign);
    ttlRule = new TtlRule(reign, mandate);
    defaultTtlRule = new DefaultTtlRule(reign, ttlRule, sessionRule);
  }

  void hear(NamedInput.Asked asked) {
    if (reign.readsTable()) {
      early.add(asked);
      return;
    }
    String principal = asked.principal();
    long exchange = asked.exchange();
    switch (asked.request()) {
      case NamedRequest.KeepAlive request -> {
        defaultTtlRule.retireIfTooShort(principal, request);
        sessionRule.keepAlive(exchange, principal, request);
      }
      case NamedRequest.Attach request ->
          withLease(asked, request.ttlMillis(), ttl -> sessionRule.attach(principal, request, ttl));
      case NamedRequest.Candidacy request ->
          withLease(
              asked, request.ttlMillis(), ttl -> candidacyRule.stand(principal, request, ttl));
      case NamedRequest.Detach detach ->
          reign.answer(exchange, sessionRule.detach(principal, detach));
      case NamedRequest.Resignation resignation ->
          reign.answer(exchange, candidacyRule.resign(principal, resignation));
      case NamedRequest.Browse browse -> reign.answer(exchange, questionRule.browse(browse));
      case NamedRequest.Revoke(String name, long token) ->
          reign.answer(exchange, questionRule.revoke(name, token));
      case NamedRequest.Show(String name) -> reign.answer(exchange, questionRule.show(name));
    }
  }

  private void withLease(
      NamedInput.Asked asked, long wishedMillis, LongFunction<NamedResponse> answer) {
    long ttlMillis = defaultTtlRule.ttlFor(wishedMillis, asked.request());
    if (ttlRule.allows(ttlMillis)) {
      reign.answer(asked.exchange(), answer.apply(ttlMillis));
    } else {
      early.add(asked);
    }
  }

  /** What time brings about, and what has become possible. */
  void act() {
    if (reign.readsTable()) {
      return;
    }
    List<NamedInput.Asked> waited = early;
    early = new ArrayList<>();
    waited.forEach(this::hear);
    sessionRule.act();
    grantRule.serveWhoWaited();
    ttlRule.act();
  }

  List<NamedEffect> finishStep() {
    sessionRule.freeWhatIsLeft();
    reign.answerWhoWasTold();
    return reign.takeEffects();
  }

  /** K9: the answers report the new member. All known ones may be gone before a wait ends. */
  void endPolls() {
    reign.sessions.values().forEach(session -> reign.answerPoll(session, reign.news(session)));
  }

  /** N18: whoever waits for an answer asks the next leader. */
  void close(NamedResponse refusal) {
    early.forEach(asked -> reign.answer(asked.exchange(), refusal));
    early.clear();
    reign.sessions.values().forEach(session -> reign.answerPoll(session, refusal));
  }

  /** N25: continues in the next term. All deadlines stay, because the clock is the same. */
  void resume(long term) {
    reign.beginTerm(term);
    grantRule.beginTerm();
    ttlRule.beginTerm();
  }

  /** Whether somebody relies on it. */
  boolean isBusy() {
    return !reign.sessions.isEmpty() || !early.isEmpty() || reign.leaseCapMillis() > 0;
  }

  long nextNanos() {
    if (reign.readsTable()) {
      return reign.now();
    }
    return Math.min(sessionRule.nextNanos(), Math.min(grantRule.nextNanos(), ttlRule.nextNanos()));
  }
}
