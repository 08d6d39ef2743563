package io.election.framework.calls.internal;

import io.election.api.Election;
import io.election.api.Exclusive;
import io.election.api.NotLeaderException.Reason;
import io.election.api.internal.results.LateResults;
import io.election.api.thread.CallScope;
import io.election.framework.calls.EarlyEnds;
import io.election.framework.jobs.CronTimer;
import io.election.tasks.internal.calls.AsyncCall;
import io.election.tasks.internal.calls.CallDenial;
import io.election.tasks.internal.calls.CallNesting;
import io.election.tasks.internal.calls.GuardedCall;
import io.election.tasks.internal.calls.GuardedCalls;
import io.election.tasks.internal.calls.LockRequest;
import io.election.tasks.internal.calls.NameLock;
import io.election.tasks.internal.calls.SeveralKeys;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs each call of an {@link Exclusive} method under its lock, or under those of its keys. */
public final class LockGuard extends GuardedMethod {

  private final Locks locks;
  private final @Nullable Duration wait;
  private final @Nullable MethodKey key;
  private final boolean hidesResult;
  private final boolean hasOwnThread;
  private final boolean suspendsTransaction;

  /** Names the method in the claim of a firing; null if it needs none. */
  private final @Nullable String claimant;

  /** Guards a method whose name is a lock. The election is that of the name without a key. */
  public LockGuard(
      GuardDeclaration declared,
      Election election,
      Supplier<Optional<Reason>> absence,
      @Nullable Around around,
      Locks locks) {
    super(declared, election, absence, around);
    this.locks = locks;
    this.wait = declared.waitAtMost();
    this.key = declared.key();
    // In Quarkus, the method of a job is an inner call of its own run.
    this.hasOwnThread =
        EarlyEnds.movesBody(declared.bean(), declared.method())
            && !KeyRules.isJob(declared.bean(), declared.method());
    this.hidesResult = LateResults.canHide(returned);
    this.suspendsTransaction = declared.suspendsTransaction();
    // Keys and waiting calls may share work among the replicas, or flush each one's own buffer.
    this.claimant =
        isSkipped && key == null && (returned == void.class || returnsStage)
            ? declared.jobName()
            : null;
  }

  /** Returns whether the thread is making this call, and its method suspends a transaction. */
  public static boolean suspendsTransaction(String call) {
    return CallScope.innermost(LockGuard.class)
        .filter(guard -> guard.suspendsTransaction && guard.description.equals(call))
        .isPresent();
  }

  @Override
  @SuppressWarnings("FutureReturnValueIgnored") // The method's caller gets the future.
  public @Nullable Object call(@Nullable Object[] arguments, Callable<@Nullable Object> body)
      throws Exception {
    if (hasOwnThread) {
      refuseHolder();
    }
    CronTimer.Claim claim = claim().orElse(null);
    if (claim != null) {
      return claim.isLost() ? skipped() : callInFiring(claim, null, arguments, body);
    }
    try (CallScope shown = CallScope.show(this);
        LockRequest asked = request(key == null ? name : nameOf(key, arguments), wait, null)) {
      if (returnsStage && !asked.staysOnThread()) {
        return asked.later().thenCompose(call -> asStage(call, body)).copy();
      }
      return call(
          asked.await().given(arguments),
          hidesResult ? () -> LateResults.underLock(description, body.call()) : body);
    }
  }

  /** J27: returns whether a call on this thread runs only on the replica that claims a firing. */
  public boolean claimsFiring() {
    return claim().isPresent();
  }

  private Optional<CronTimer.Claim> claim() {
    return claimant == null ? Optional.empty() : CronTimer.claimOf(claimant, name);
  }

  /**
   * The thread of a timer may block, so it also waits for a method that returns a stage.
   *
   * @param furtherWait null unless the call's own wait is over
   */
  @SuppressWarnings("NullAway") // It does not see that the result of a Work may be null.
  private @Nullable Object callInFiring(
      CronTimer.Claim claim,
      @Nullable Duration furtherWait,
      @Nullable Object[] arguments,
      Callable<@Nullable Object> body)
      throws Exception {
    try (CallScope shown = CallScope.show(this);
        LockRequest asked = request(name, furtherWait == null ? wait : furtherWait, null)) {
      GuardedCall call = asked.await().given(arguments);
      boolean isBusy = CallDenial.of(call).filter(CallDenial::isBusy).isPresent();
      if (call.leads()
          ? !GuardedCalls.start(Optional.of(call), claim::win)
          : isBusy && claim.isTakenElsewhere()) {
        return call.endAfter(this::skipped, false);
      } else if (isBusy && furtherWait != null) {
        claim.waitedInVain();
      }
      if (!isBusy || furtherWait != null || !claim.mayWaitFurther()) {
        return returnsStage ? asStage(call, body).toCompletableFuture() : call(call, body);
      }
      call.end();
    }
    return callInFiring(claim, NameLock.usualWait(election), arguments, body);
  }

  @Override
  public CompletableFuture<GuardedCall> beginLater(@Nullable Object context) {
    try (CallScope shown = CallScope.show(this);
        LockRequest asked = request(name, wait, context)) {
      return asked.later();
    }
  }

  private LockRequest request(String asked, @Nullable Duration stated, @Nullable Object context) {
    return SeveralKeys.request(
        asked,
        description,
        AsyncCall.waitOf(description, stated),
        locks.sets(),
        (each, left) -> locks.request(each, description, left, isSkipped, context));
  }

  private String nameOf(MethodKey marked, @Nullable Object[] arguments) {
    try {
      return marked.nameOf(name, arguments);
    } catch (IllegalArgumentException unusable) {
      throw new IllegalArgumentException(
          description + " does not run: " + unusable.getMessage(), unusable);
    }
  }

  /**
   * Describes a call that the calling thread is about to hand to an executor, where it waits for
   * its turn (rule O11).
   *
   * @return empty unless that thread is in a call of this method's lock
   * @throws IllegalStateException if it is, and the method has a result
   */
  public Optional<AsyncCall> asyncCall() {
    if (returned != void.class) {
      refuseHolder();
    }
    return CallNesting.holder(election).map(holder -> new AsyncCall(holder, description));
  }

  private void refuseHolder() {
    if (CallNesting.holder(election).isPresent()) {
      throw new IllegalStateException(
          description
              + " does not run: it is asynchronous and has a result, and its caller holds the same lock "
              + name
              + ", so both would work at once; let that caller call a blocking method instead");
    }
  }

  /** Returns whether the method has one lock for each key. */
  public boolean hasKey() {
    return key != null;
  }
}
