package io.election.framework.calls;

import io.election.api.Election;
import io.election.api.Leader;
import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import io.election.api.NotLeaderException;
import io.election.tasks.GuardedCall;
import java.lang.reflect.Method;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one {@link LeaderOnly} method from running where this replica does not lead. A hand-over
 * waits for the calls that run, see {@link GuardedCall}. Safe for use by any thread.
 */
public final class LeaderOnlyMethod {

  private final String description;
  private final Class<?> returned;
  private final boolean returnsStage;
  private final boolean isSkipped;
  private final String name;
  private final Election election;

  /**
   * Describes a method that has passed the rules.
   *
   * @param name the expanded name of the election, for messages; empty for the default election
   */
  public LeaderOnlyMethod(
      Method method, OnFollower onFollower, String name, Election election, LeaderOnlyRules rules) {
    this.description = LeaderOnlyRules.describe(method.getDeclaringClass(), method);
    this.returned = method.getReturnType();
    this.returnsStage = rules.isStage(returned);
    this.isSkipped = onFollower == OnFollower.SKIP;
    this.name = name;
    this.election = election;
  }

  /**
   * Calls a method whose work begins with the call. The call lasts until the method returns, or
   * until the {@link CompletionStage} that it returns has ended.
   *
   * @return the method's result; on a follower null, or a future that is completed or has failed
   * @throws NotLeaderException on a follower, if the method is not skipped and returns no stage
   */
  public @Nullable Object call(Callable<@Nullable Object> body) throws Exception {
    GuardedCall call = begin();
    Object result = null;
    try {
      result = call.leads() ? call.proceed(body) : onFollower();
      return result;
    } finally {
      if (result instanceof CompletionStage<?> stage) {
        stage.whenComplete((value, failure) -> call.end());
      } else {
        call.end();
      }
    }
  }

  private @Nullable Object onFollower() {
    if (returnsStage) {
      return isSkipped
          ? CompletableFuture.completedFuture(null)
          : CompletableFuture.failedFuture(notLeader());
    }
    if (isSkipped && returned == void.class) {
      return null;
    }
    throw notLeader();
  }

  /**
   * Begins a call and checks the lease. A layer uses this at each subscription to a reactive
   * result, since only then work begins.
   */
  public GuardedCall begin() {
    return GuardedCall.begin(election, description);
  }

  /** Returns the failure that a follower reports; empty if it skips the call. */
  public Optional<NotLeaderException> refusal() {
    return isSkipped ? Optional.empty() : Optional.of(notLeader());
  }

  private NotLeaderException notLeader() {
    Optional<Leader> leader = election.leader();
    return new NotLeaderException(
        String.format(
            Locale.ROOT,
            "%s is for the leader%s only: this %s does not lead, %s",
            description,
            name.isEmpty() ? "" : " of " + name,
            name.isEmpty() ? "node" : "application",
            leader.map(this::inWords).orElse("and knows nobody who does")),
        leader.orElse(null));
  }

  private String inWords(Leader leader) {
    return String.format(
        Locale.ROOT,
        "%s%s%s does, in term %s",
        name.isEmpty() ? "node " : "",
        leader.id(),
        leader.address().isEmpty() ? "" : " at " + leader.address(),
        leader.term());
  }
}
