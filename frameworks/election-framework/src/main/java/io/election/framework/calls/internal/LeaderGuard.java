package io.election.framework.calls.internal;

import io.election.api.Election;
import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import io.election.api.NotLeaderException;
import io.election.api.NotLeaderException.Reason;
import io.election.api.internal.QuietElection;
import io.election.api.log.QueuedLogger;
import io.election.tasks.internal.ScheduledJob;
import io.election.tasks.internal.calls.CallDenial;
import io.election.tasks.internal.calls.DirectCall;
import io.election.tasks.internal.calls.GuardedCall;
import io.election.tasks.internal.calls.GuardedCalls;
import io.election.tasks.internal.work.LeaderCalls;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Lets the calls of a {@link LeaderOnly} method run only while this replica leads. */
public final class LeaderGuard extends GuardedMethod {

  private static final System.Logger LOG = QueuedLogger.create();
  private static final Duration LOOK = Duration.ofMillis(20);

  private final AtomicBoolean hasSkipped;
  private final AtomicBoolean hasSkippedBesideRun;
  private final boolean isUnstated;
  private final BooleanSupplier isInRequest;
  private final Predicate<CallStack> isInDelivery;
  private final JobTurns turns;
  private final Supplier<Optional<ScheduledJob>> job;

  /** Guards a method whose name has a lasting leader. */
  public LeaderGuard(
      GuardDeclaration declared,
      Election election,
      Supplier<Optional<Reason>> absence,
      @Nullable Around around,
      JobTurns turns,
      Deliveries deliveries) {
    super(declared, election, absence, around);
    this.hasSkipped = new AtomicBoolean();
    this.hasSkippedBesideRun = new AtomicBoolean();
    this.isUnstated = declared.onFollower() == OnFollower.UNSTATED;
    this.isInRequest = () -> false;
    this.isInDelivery = stack -> deliveries.needs(declared.method(), stack);
    this.turns = turns;
    this.job = Optional::empty;
  }

  private LeaderGuard(
      LeaderGuard same, Supplier<Optional<ScheduledJob>> job, BooleanSupplier isInRequest) {
    super(same);
    this.hasSkipped = same.hasSkipped;
    this.hasSkippedBesideRun = same.hasSkippedBesideRun;
    this.isUnstated = same.isUnstated;
    this.isInRequest = isInRequest;
    this.isInDelivery = same.isInDelivery;
    this.turns = same.turns;
    this.job = job;
  }

  @Override
  public GuardedMethod ofJob(Supplier<Optional<ScheduledJob>> scheduled) {
    return new LeaderGuard(this, scheduled, isInRequest);
  }

  @Override
  public GuardedMethod withRequests(BooleanSupplier isInRequest) {
    return new LeaderGuard(this, job, isInRequest);
  }

  /**
   * A stated {@code THROW} fails a future by itself. Other callers than requests and messages get
   * no exception, which would end a follower's start or an executor's repeated task.
   */
  @Override
  public void checkBeforeHandOff() {
    boolean isSilent = isUnstated || (!isSkipped && returned == void.class);
    if (isSilent && !election.isLeader() && remedyOfDispatch().isPresent()) {
      awaitFirstDecision();
      GuardedCall call = begin();
      NotLeaderException refusal = call.leads() ? null : refusal(call).orElse(null);
      call.end();
      if (refusal != null) {
        throw refusal;
      }
    }
  }

  @Override
  Optional<String> remedyOfDrop() {
    return isUnstated ? remedyOfDispatch() : Optional.empty();
  }

  private Optional<String> remedyOfDispatch() {
    CallStack stack = CallStack.ofThisThread();
    if (stack.isInStartUp()) {
      return Optional.empty();
    } else if (isInRequest.getAsBoolean() || stack.isInRequest()) {
      return Optional.of("send the request to the leader");
    }
    return isInDelivery.test(stack)
        ? Optional.of(
            "a skip would lose the message, so let only the leader consume, or make the method @Exclusive")
        : Optional.empty();
  }

  @Override
  @SuppressWarnings("FutureReturnValueIgnored") // The method's caller gets the future.
  public @Nullable Object call(@Nullable Object[] arguments, Callable<@Nullable Object> body)
      throws Exception {
    if (!returnsStage) {
      awaitFirstDecision();
    }
    ScheduledJob scheduled = job.get().orElse(null);
    if (scheduled == null) {
      return call(begin(), body);
    }
    JobTurns.Request asked = turns.request(scheduled, begin(), description, true);
    return returnsStage && !asked.staysOnThread()
        ? asked.later().thenCompose(call -> asStage(call, body)).copy()
        : call(asked.await(), body);
  }

  @Override
  public CompletableFuture<GuardedCall> beginLater(@Nullable Object context) {
    return job.get()
        .map(scheduled -> turns.request(scheduled, begin(), description, false).later())
        .orElseGet(() -> CompletableFuture.completedFuture(begin()));
  }

  /** Without this wait, the only replica would skip the calls that follow its start. */
  private void awaitFirstDecision() {
    LeaderCalls calls = LeaderCalls.of(election);
    // The call of isLeader() begins the campaign of an idle replica.
    if (calls == null || election.isLeader()) {
      return;
    }
    try {
      while (calls.isNew() && !DirectCall.isReactorThread() && !knowsLeader()) {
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
    return QuietElection.lastSeenLeader(election)
        .filter(leader -> leader.since().isBefore(Instant.now().minusMillis(250)))
        .isPresent();
  }

  private GuardedCall begin() {
    GuardedCall call = GuardedCalls.begin(election, description);
    if (!call.leads() && isSkipped && CallDenial.skips(call)) {
      logSkip();
    }
    return call;
  }

  private void logSkip() {
    Optional<String> run =
        Optional.ofNullable(LeaderCalls.of(election)).flatMap(LeaderCalls::workingRun);
    if ((run.isPresent() ? hasSkippedBesideRun : hasSkipped).get() || remedyOfDrop().isPresent()) {
      return;
    } else if (run.isPresent()) {
      hasSkipped.set(true);
      if (hasSkippedBesideRun.getAndSet(true)) {
        return;
      }
      LOG.log(
          Level.WARNING,
          "a call of "
              + description
              + " is skipped while this replica finishes a run of "
              + run.get()
              + "; if the call is a part of such a run, wrap it in LeaderCall.run on its thread; later skips are not logged");
    } else if (!hasSkipped.getAndSet(true)) {
      LOG.log(
          Level.INFO,
          "a call of "
              + description
              + " is skipped, since this replica does not lead; later skips are not logged");
    }
  }
}
