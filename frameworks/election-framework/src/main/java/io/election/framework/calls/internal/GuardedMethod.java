package io.election.framework.calls.internal;

import io.election.api.Election;
import io.election.api.Exclusive;
import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import io.election.api.NotLeaderException;
import io.election.api.NotLeaderException.Reason;
import io.election.api.internal.QuietElection;
import io.election.api.log.QueuedLogger;
import io.election.framework.calls.LeaderOnlyRules;
import io.election.tasks.AsyncCall;
import io.election.tasks.CallDenial;
import io.election.tasks.CallNesting;
import io.election.tasks.DirectCall;
import io.election.tasks.GuardedCall;
import io.election.tasks.LeaderCalls;
import io.election.tasks.NameLock;
import java.lang.System.Logger.Level;
import java.lang.reflect.Method;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Sends the calls of one {@link LeaderOnly} or {@link Exclusive} method to its {@linkplain Locks
 * lock}, or checks that this replica leads. A hand-over waits for the calls that run, see {@link
 * GuardedCall}. Safe for use by any thread.
 */
public final class GuardedMethod {

  private static final System.Logger LOG = QueuedLogger.create();
  private static final Duration LOOK = Duration.ofMillis(20);

  private final AtomicBoolean hasSkipped = new AtomicBoolean();
  private final AtomicBoolean hasSkippedBesideRun = new AtomicBoolean();
  private final AtomicBoolean owesLazyWarning = new AtomicBoolean(true);
  private final String lateResult;
  private final boolean isLazy;
  private final boolean hidesResult;
  private final String description;
  private final Class<?> returned;
  private final boolean returnsStage;
  private final boolean isSkipped;
  private final String name;
  private final Election election;
  private final boolean isDeclaredExclusive;
  private final @Nullable Duration wait;
  private final @Nullable MethodKey key;
  private final Locks locks;
  private final @Nullable Around around;

  /** Runs the body of a call that leads, as a fence does. */
  public interface Around {
    /** Returns the result of the body. */
    @Nullable Object run(GuardedCall call, Callable<@Nullable Object> body) throws Exception;
  }

  /** Guards a method that has passed the rules. Only a fenced one has something around its body. */
  public GuardedMethod(
      GuardDeclaration declared, Election election, Locks locks, @Nullable Around around) {
    Method method = declared.method();
    LeaderOnlyRules rules = declared.rules();
    this.description = LeaderOnlyRules.describe(method.getDeclaringClass(), method);
    this.returned = method.getReturnType();
    this.returnsStage = rules.isStage(returned);
    this.lateResult = rules.latePart(method).map(Class::getSimpleName).orElse("");
    this.isLazy = rules.escapesCall(returned);
    this.hidesResult = LeaderOnlyRules.hidesResult(returned);
    this.isSkipped = declared.onFollower() == OnFollower.SKIP;
    this.name = declared.election();
    this.isDeclaredExclusive = declared.isExclusive();
    this.wait = declared.waitAtMost();
    this.key = declared.key();
    this.election = election;
    this.locks = locks;
    this.around = around;
  }

  /**
   * Calls a method whose work begins with the call. The call lasts until the method returns, or
   * until the {@link CompletionStage} that it returns has ended.
   *
   * @return the method's result; on a follower null, or a future that is completed or has failed
   * @throws IllegalArgumentException if the arguments have no usable key
   * @throws NotLeaderException on a follower, if the method is not skipped and returns no stage
   */
  // The method's caller gets the future. NullAway does not see that a Work may return null.
  @SuppressWarnings({"FutureReturnValueIgnored", "NullAway"})
  public @Nullable Object call(@Nullable Object[] arguments, Callable<@Nullable Object> body)
      throws Exception {
    if (key != null) {
      warnOfResult(lateResult, true);
      return locks.<@Nullable Object, Exception>callWithKey(
          nameOf(key, arguments), description, wait, call -> underLock(call, body));
    }
    NameLock lock = lock();
    if (lock == null) {
      if (!returnsStage && !isExclusive()) {
        awaitFirstDecision();
      }
      return call(beginUnderLeader(), body);
    }
    DirectCall asked = request(lock, null);
    if (returnsStage && !asked.staysOnThread()) {
      return asked.later().thenCompose(call -> asStage(call, body)).copy();
    }
    return underLock(asked.await(), body);
  }

  private String nameOf(MethodKey marked, @Nullable Object[] arguments) {
    try {
      return marked.nameOf(name, arguments);
    } catch (IllegalArgumentException unusable) {
      throw new IllegalArgumentException(
          description + " does not run: " + unusable.getMessage(), unusable);
    }
  }

  private @Nullable Object underLock(GuardedCall call, Callable<@Nullable Object> body)
      throws Exception {
    Object result = call(call, body);
    if (hidesResult) {
      LeaderOnlyRules.latePartOf(result)
          .ifPresent(type -> warnOfResult(type.getSimpleName(), true));
    }
    return result;
  }

  private DirectCall request(NameLock lock, @Nullable Object context) {
    warnOfResult(lateResult, true);
    return locks.request(election, lock, description, wait, context);
  }

  /** See {@link DirectCall#requestForBody}. */
  public DirectCall requestForBody(GuardedCall call) {
    return DirectCall.requestForBody(call, locks.waitOf(wait));
  }

  /** Warns once of a result of this type, unless its name is empty. */
  private void warnOfResult(String type, boolean hasLock) {
    if (!type.isEmpty() && owesLazyWarning.get() && owesLazyWarning.getAndSet(false)) {
      LOG.log(
          Level.WARNING,
          description
              + " returns a "
              + type
              + ", whose steps run after the call and without the "
              + (hasLock ? "lock " + name : "leader's lease")
              + "; do the work inside the method, and return its result, such as a List");
    }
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

  /** O13: returns whether a call runs under the lock, or not at all. */
  private boolean isExclusive() {
    return isDeclaredExclusive || locks.kinds.isExclusive(name);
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

  /** The same within a call that has begun, which it ends. */
  @SuppressWarnings("NullAway") // It does not see that the result of a Work may be null.
  public @Nullable Object call(GuardedCall call, Callable<@Nullable Object> body) throws Exception {
    if (!call.leads()) {
      return call.endAfter(() -> onFollower(call), false);
    }
    GuardedCall.Work<@Nullable Object, Exception> work =
        around == null ? body::call : () -> around.run(call, body);
    return call.endAfter(() -> call.proceed(work), call.holdsName() && returnsStage);
  }

  /** Returns the result of a firing that does not run: null, or a completed future. */
  public @Nullable Object skipped() {
    return returnsStage ? CompletableFuture.completedFuture(null) : null;
  }

  @SuppressWarnings("FutureReturnValueIgnored") // The method's caller gets the future.
  private @Nullable Object onFollower(GuardedCall call) {
    NotLeaderException refusal = refusal(call).orElse(null);
    if (refusal == null && (returnsStage || returned == void.class)) {
      return skipped();
    } else if (returnsStage) {
      return CompletableFuture.failedFuture(refusal);
    }
    throw refusal != null ? refusal : notLeader(call);
  }

  /**
   * Begins a call without blocking, for each subscription to a reactive result. A subscriber that
   * gives up cancels it.
   *
   * @param context subscriptions that share this object run one after the other on demand
   */
  public CompletableFuture<GuardedCall> beginLater(@Nullable Object context) {
    NameLock lock = lock();
    return lock == null
        ? CompletableFuture.completedFuture(beginUnderLeader())
        : request(lock, context).later();
  }

  private GuardedCall beginUnderLeader() {
    if (isExclusive()) {
      return locks.refuse(name, election, description);
    }
    GuardedCall call = GuardedCall.begin(election, description);
    if (call.leads()) {
      warnOfResult(isLazy ? lateResult : "", false);
    } else if (isSkipped && CallDenial.skips(call)) {
      logSkip();
    }
    return call;
  }

  private void logSkip() {
    Optional<String> run =
        Optional.ofNullable(LeaderCalls.of(election)).flatMap(LeaderCalls::workingRun);
    Optional<String> early = notStarted();
    if (early.isPresent()) {
      LOG.log(Level.WARNING, early.get());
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

  /**
   * Describes a call that the calling thread is about to hand to an executor. One without a result
   * waits for its turn (rule O11).
   *
   * @return empty unless that thread is in a call of this method's name on demand
   */
  public Optional<AsyncCall> asyncCall() {
    return CallNesting.holder(election)
        .map(
            holder ->
                new AsyncCall(
                    holder,
                    description,
                    returned == void.class && !locks.hasParallelAsyncCalls(name)));
  }

  /** Returns the failure of a call that does not lead; empty if it is skipped. Ask only once. */
  public Optional<NotLeaderException> refusal(GuardedCall call) {
    return isSkipped && CallDenial.skips(call) ? Optional.empty() : Optional.of(notLeader(call));
  }

  /** Returns whether the method has one lock for each key. */
  public boolean hasKey() {
    return key != null;
  }

  /** Returns the election of its name. */
  public Election election() {
    return election;
  }

  /** Names the method in the log. */
  public String description() {
    return description;
  }

  private NotLeaderException notLeader(GuardedCall call) {
    return CallDenial.of(call).orElseGet(() -> asFollower(call)).failure();
  }

  private Optional<String> notStarted() {
    return locks.awaitedStart(name).map(cause -> description + " does not run: " + cause);
  }

  private CallDenial asFollower(GuardedCall call) {
    Optional<String> early = notStarted();
    if (early.isPresent()) {
      return new CallDenial(early.get(), null, Reason.FOLLOWER, false);
    }
    CallDenial denial = CallDenial.ofFollower(call, name, locks.absence().orElse(null));
    return denial.reason() == Reason.FOLLOWER && locks.fakes.isFakeLock(name)
        ? new CallDenial(denial.message(), denial.holder(), Reason.BUSY, true)
        : denial;
  }
}
