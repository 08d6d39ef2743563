package io.election.framework.calls;

import io.election.api.Election;
import io.election.api.Leader;
import io.election.api.LeaderCall;
import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import io.election.api.NotLeaderException;
import io.election.api.Registration;
import io.election.api.log.QueuedLogger;
import io.election.tasks.CallDenial;
import io.election.tasks.ExclusiveCalls;
import io.election.tasks.GuardedCall;
import io.election.tasks.LeaderCalls;
import io.election.tasks.NameLock;
import java.lang.reflect.Method;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one {@link LeaderOnly} method from running where this replica does not lead. A hand-over
 * waits for the calls that run, see {@link GuardedCall}. Safe for use by any thread.
 */
public final class LeaderOnlyMethod {

  private static final Duration LOOK = Duration.ofMillis(20);

  private final AtomicBoolean hasSkipped = new AtomicBoolean();
  private final String description;
  private final Class<?> returned;
  private final boolean returnsStage;
  private final boolean isSkipped;
  private final String name;
  private final Election election;
  private volatile @Nullable Around around;

  /** Runs the body of a call that leads, as a fence does. */
  public interface Around {
    /** Returns the result of the body. */
    @Nullable Object run(GuardedCall call, Callable<@Nullable Object> body) throws Exception;
  }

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
  @SuppressWarnings("FutureReturnValueIgnored") // The method's caller gets the future.
  public @Nullable Object call(Callable<@Nullable Object> body) throws Exception {
    NameLock lock = lock();
    if (lock != null && returnsStage && !ExclusiveCalls.mayWait(lock)) {
      return beginLater().thenCompose(call -> asStage(call, body)).copy();
    } else if (lock == null && !returnsStage) {
      awaitFirstDecision();
    }
    Object result = call(begin(), body);
    // A caller's timeout completes the future that it gets, which must not free the lock.
    return lock != null && returnsStage && result instanceof CompletableFuture<?> work
        ? work.copy()
        : result;
  }

  private CompletionStage<?> asStage(GuardedCall call, Callable<@Nullable Object> body) {
    try {
      return call(call, body) instanceof CompletionStage<?> stage
          ? stage
          : CompletableFuture.completedFuture(null);
    } catch (Exception failure) {
      return CompletableFuture.failedFuture(failure);
    }
  }

  private @Nullable NameLock lock() {
    return name.isEmpty() ? null : NameLock.onDemand(election);
  }

  /** Returns whether a call has to ask for its name. */
  public boolean isOnDemand() {
    return lock() != null;
  }

  /** Without this wait, the only replica would skip the calls that follow its start. */
  private void awaitFirstDecision() {
    LeaderCalls calls = LeaderCalls.of(election);
    // The call of isLeader() begins the campaign of an idle replica.
    if (calls == null || election.isLeader()) {
      return;
    }
    try {
      while (calls.isNew() && !ExclusiveCalls.isReactorThread() && !knowsLeader()) {
        if (election.awaitLeadership(LOOK).isPresent()) {
          return;
        }
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    } catch (IllegalStateException mustNotWait) {
      // The framework forbids this thread to wait.
    }
  }

  /** A lookup may show this replica's own grant a moment before the grant arrives. */
  private boolean knowsLeader() {
    return election
        .leader()
        .filter(leader -> leader.since().isBefore(Instant.now().minusMillis(250)))
        .isPresent();
  }

  /** The same within a call that has begun, which it ends. */
  public @Nullable Object call(GuardedCall call, Callable<@Nullable Object> body) throws Exception {
    Object result = null;
    try {
      if (!call.leads()) {
        return onFollower(call);
      }
      try (Registration entered = call.enter()) {
        Around fence = around;
        result = fence == null ? body.call() : fence.run(call, body);
      }
      return result;
    } catch (Exception | Error failure) {
      call.fail(failure);
      throw failure;
    } finally {
      if (result instanceof CompletionStage<?> stage) {
        stage.whenComplete(
            (value, failure) -> {
              call.fail(failure);
              call.end();
            });
      } else {
        call.end();
        ExclusiveCalls.awaitRelease(call);
      }
    }
  }

  /** Returns the result of a firing that does not run: null, or a completed future. */
  public @Nullable Object skipped() {
    return returnsStage ? CompletableFuture.completedFuture(null) : null;
  }

  private boolean skips(GuardedCall call) {
    return isSkipped && !call.isOfRun() && call.denial().map(CallDenial::isBusy).orElse(true);
  }

  private @Nullable Object onFollower(GuardedCall call) {
    boolean skips = skips(call);
    if (returnsStage) {
      return skips
          ? CompletableFuture.completedFuture(null)
          : CompletableFuture.failedFuture(notLeader(call));
    }
    if (skips && returned == void.class) {
      return null;
    }
    throw notLeader(call);
  }

  /**
   * The same as {@link #begin} without blocking, for each subscription to a reactive result. A
   * subscriber that gives up cancels it.
   */
  public CompletableFuture<GuardedCall> beginLater() {
    NameLock lock = lock();
    boolean isInner = LeaderCall.find().isPresent();
    return lock == null
        ? CompletableFuture.completedFuture(begin())
        : ExclusiveCalls.beginLater(lock, election, description, call -> judge(call, isInner));
  }

  /** O6: an outer call must not take a skip for a result, and no skip is silent. */
  private GuardedCall judge(GuardedCall call, boolean isInner) {
    if (isInner) {
      call.forbidSkip();
    } else if (skips(call)) {
      call.denial()
          .ifPresent(
              busy -> QueuedLogger.create().log(System.Logger.Level.WARNING, busy.message()));
    }
    return call;
  }

  /** Begins a call and checks the lease. On demand, it waits for the name. */
  public GuardedCall begin() {
    NameLock lock = lock();
    if (lock != null) {
      return judge(
          ExclusiveCalls.begin(lock, election, description), LeaderCall.find().isPresent());
    }
    GuardedCall call = GuardedCall.begin(election, description);
    if (!call.leads() && isSkipped && !call.isOfRun() && !hasSkipped.getAndSet(true)) {
      QueuedLogger.create()
          .log(
              System.Logger.Level.INFO,
              "a call of "
                  + description
                  + " is skipped, since this replica does not lead; later skips are not logged");
    }
    return call;
  }

  /** Returns the failure that a follower reports; empty if it skips the call. */
  public Optional<NotLeaderException> refusal() {
    return isSkipped ? Optional.empty() : Optional.of(notLeader());
  }

  /** The same for a call that does not lead. A part of a run is never skipped (rule J13). */
  public Optional<NotLeaderException> refusal(GuardedCall call) {
    return skips(call) ? Optional.empty() : Optional.of(notLeader(call));
  }

  /** Wraps the body of each {@link #call}. It must be set before the first one. */
  public void wrap(Around wrapper) {
    around = wrapper;
  }

  /** Names the method in the log. */
  public String description() {
    return description;
  }

  private NotLeaderException notLeader(GuardedCall call) {
    return call.denial().map(CallDenial::failure).orElseGet(this::notLeader);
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
