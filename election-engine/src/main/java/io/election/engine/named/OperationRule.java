package io.election.engine.named;

import io.election.api.named.NamedResponse;
import io.election.api.named.NamedResponse.Reason;
import io.election.api.named.Operation;
import io.election.api.named.Wish;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a session wants and gives back: in order, each once (rules N7, N10). */
final class OperationRule {

  private final Reign reign;
  private final GrantRule grantRule;
  private final InheritanceRule inheritanceRule;

  OperationRule(Reign reign, GrantRule grantRule, InheritanceRule inheritanceRule) {
    this.reign = reign;
    this.grantRule = grantRule;
    this.inheritanceRule = inheritanceRule;
  }

  /**
   * Applies what was not applied yet and follows without a gap.
   *
   * @return why nothing was; null if it was
   */
  @Nullable NamedResponse apply(Session session, long firstOperation, List<Operation> operations) {
    long known = session.applied + 1 - firstOperation;
    if (known < 0 || known >= operations.size()) {
      return null;
    }
    List<Operation> fresh = operations.subList((int) known, operations.size());
    List<String> wished = new ArrayList<>();
    for (Operation operation : fresh) {
      if (operation instanceof Operation.Want want) {
        wished.add(want.wish().name());
      }
    }
    NamedResponse refusal = refuse(session.names(), wished);
    if (refusal == null) {
      refusal = refuseClaims(fresh);
    }
    if (refusal == null) {
      fresh.forEach(operation -> apply(session, operation));
      session.applied += fresh.size();
    }
    return refusal;
  }

  /** N20: what would be too much is refused as a whole. */
  @Nullable NamedResponse refuse(int names, List<String> wished) {
    NamedSettings.Limits limits = reign.settings.limits();
    if (!wished.isEmpty() && names + wished.size() > limits.namesOfASession()) {
      return tooMany(limits.namesOfASession() + " names, the limit of a session");
    }
    long unknown =
        wished.stream().filter(name -> !reign.elections.containsKey(name)).distinct().count();
    if (unknown > 0 && reign.elections.size() + unknown > limits.names()) {
      return tooMany(limits.names() + " names, the limit of a cluster");
    }
    long bytes = wished.stream().mapToLong(Footprint::ofName).sum();
    return bytes == 0 || reign.footprint.hasRoom(bytes) ? null : reign.footprint.refusal();
  }

  /** N20: a claim takes memory too, if only for the event that refuses it. */
  private @Nullable NamedResponse refuseClaims(List<Operation> operations) {
    long bytes = 0;
    for (Operation operation : operations) {
      if (operation instanceof Operation.Reassert claim) {
        bytes += Footprint.ofName(claim.hold().name());
      }
    }
    return bytes == 0 || reign.footprint.hasRoomForHolders(bytes)
        ? null
        : reign.footprint.refusal();
  }

  private static NamedResponse tooMany(String what) {
    return new NamedResponse.Refused(Reason.LIMIT, "there would be more than " + what, 0, 0);
  }

  private void apply(Session session, Operation operation) {
    switch (operation) {
      case Operation.Want want -> want(session, want.wish());
      case Operation.Withdraw(long wish) -> {
        Waiting waiting = session.wishes.get(wish);
        if (waiting != null) {
          grantRule.withdraw(waiting);
        }
      }
      case Operation.Reassert claim -> inheritanceRule.reassert(session, claim.hold());
      case Operation.Release release -> release(session, release);
    }
  }

  void want(Session session, Wish wish) {
    if (!session.wishes.containsKey(wish.number())) {
      NamedElection election = reign.election(wish.name());
      long madeAtNanos = reign.now() - wish.ageMillis() * 1_000_000;
      reign.queue(session, wish.number(), election, wish.priority(), madeAtNanos);
      grantRule.serve(election);
    }
  }

  /** N10: only the very grant that it names. */
  private void release(Session session, Operation.Release release) {
    NamedElection election = reign.elections.get(release.name());
    Session holder = election == null || election.token != release.token() ? null : election.holder;
    if (election != null && holder != null && (holder == session || session.succeeds(holder))) {
      grantRule.free(election);
    }
  }
}
