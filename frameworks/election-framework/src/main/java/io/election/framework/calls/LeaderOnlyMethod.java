package io.election.framework.calls;

import io.election.api.DurationFormat;
import io.election.api.Election;
import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import io.election.api.NotLeaderException;
import io.election.api.NotLeaderException.Reason;
import io.election.api.WaitAtMost;
import io.election.api.internal.QuietElection;
import io.election.api.log.QueuedLogger;
import io.election.member.keys.StartRefusedException;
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
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps one {@link LeaderOnly} method from running where this replica does not lead. A hand-over
 * waits for the calls that run, see {@link GuardedCall}. Safe for use by any thread.
 */
public final class LeaderOnlyMethod {

  private static final System.Logger LOG = QueuedLogger.create();
  private static final String NOT_STARTED =
      " does not run: the application has not started, so it has no locks yet";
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
  private final OnDemand onDemand;
  private volatile @Nullable Around around;

  /**
   * What the application says about the calls of a name on demand.
   *
   * @param waitAtMost null for the usual wait
   * @param awaitsStart whether the name will be a lock when the application has started
   * @param absence why the application does not campaign; empty if it does
   * @param isFakeLock whether a test decides who holds the name as a lock
   * @param hasParallelAsyncCalls the key {@code election.parallel-async-calls}
   * @param isExclusive whether a call runs under the lock, or not at all (rule O13)
   */
  public record OnDemand(
      @Nullable Duration waitAtMost,
      BooleanSupplier awaitsStart,
      Supplier<Optional<Reason>> absence,
      BooleanSupplier isFakeLock,
      BooleanSupplier hasParallelAsyncCalls,
      BooleanSupplier isExclusive) {}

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
      Method method,
      OnFollower onFollower,
      String name,
      Election election,
      LeaderOnlyRules rules,
      OnDemand onDemand) {
    this.description = LeaderOnlyRules.describe(method.getDeclaringClass(), method);
    this.returned = method.getReturnType();
    this.returnsStage = rules.isStage(returned);
    this.lateResult = rules.latePart(method).map(Class::getSimpleName).orElse("");
    this.isLazy = rules.escapesCall(returned);
    this.hidesResult = LeaderOnlyRules.hidesResult(returned);
    this.isSkipped = onFollower == OnFollower.SKIP;
    this.name = name;
    this.election = election;
    this.onDemand = onDemand;
  }

  /**
   * Reads the {@link WaitAtMost} of a method.
   *
   * @param keys the application's configuration, for expressions
   * @return null if it has none
   * @throws StartRefusedException if it is no duration
   */
  public static @Nullable Duration waitOf(
      String method, String written, Function<String, Optional<String>> keys) {
    try {
      String text = NameTemplate.expandText(written, keys).strip();
      return text.isEmpty() ? null : DurationFormat.parse(text);
    } catch (IllegalArgumentException wrong) {
      throw new StartRefusedException(
          wrong,
          "@WaitAtMost(\"%s\") on %s cannot be used: %s",
          written,
          method,
          wrong.getMessage());
    }
  }

  /** The same for an annotation, which may be missing. */
  public static @Nullable Duration waitOf(
      String method, @Nullable WaitAtMost annotation, Function<String, Optional<String>> keys) {
    return annotation == null ? null : waitOf(method, annotation.value(), keys);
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
    if (lock == null) {
      if (!returnsStage && !onDemand.isExclusive().getAsBoolean()) {
        awaitFirstDecision();
      }
      return call(beginUnderLeader(), body);
    }
    DirectCall asked = request(lock, null);
    if (returnsStage && !asked.staysOnThread()) {
      return asked.later().thenCompose(call -> asStage(call, body)).copy();
    }
    Object result = call(asked.await(), body);
    if (hidesResult) {
      LeaderOnlyRules.latePartOf(result)
          .ifPresent(type -> warnOfResult(type.getSimpleName(), true));
    }
    return result;
  }

  private DirectCall request(NameLock lock, @Nullable Object context) {
    warnOfResult(lateResult, true);
    return DirectCall.request(lock, election, description, onDemand.waitAtMost(), context);
  }

  /** See {@link DirectCall#requestForBody}. */
  public DirectCall requestForBody(GuardedCall call) {
    return DirectCall.requestForBody(call, onDemand.waitAtMost());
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
    Around fence = around;
    GuardedCall.Work<@Nullable Object, Exception> work =
        fence == null ? body::call : () -> fence.run(call, body);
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
   * The same as {@link #begin} without blocking, for each subscription to a reactive result. A
   * subscriber that gives up cancels it.
   *
   * @param context subscriptions that share this object run one after the other on demand
   */
  public CompletableFuture<GuardedCall> beginLater(@Nullable Object context) {
    NameLock lock = lock();
    return lock == null
        ? CompletableFuture.completedFuture(beginUnderLeader())
        : request(lock, context).later();
  }

  /** Begins a call and checks the lease. On demand, it waits for the name. */
  public GuardedCall begin() {
    NameLock lock = lock();
    return lock == null ? beginUnderLeader() : request(lock, null).await();
  }

  private GuardedCall beginUnderLeader() {
    if (onDemand.isExclusive().getAsBoolean()) {
      return beginWithoutLock();
    }
    GuardedCall call = GuardedCall.begin(election, description);
    if (call.leads()) {
      warnOfResult(isLazy ? lateResult : "", false);
    } else if (isSkipped && CallDenial.skips(call)) {
      logSkip();
    }
    return call;
  }

  /** O13: a leadership is no substitute for the lock. */
  private GuardedCall beginWithoutLock() {
    if (onDemand.isFakeLock().getAsBoolean()) {
      String holder = "the test has given " + name + " to another replica";
      return GuardedCall.busy(description, holder, election.leader().orElse(null));
    }
    Reason absence = onDemand.absence().get().orElse(null);
    String cause;
    if (absence == Reason.STOPPING) {
      cause = "this replica is stopping";
    } else if (absence != null) {
      cause = "election.campaign=never";
    } else if (onDemand.awaitsStart().getAsBoolean() || LeaderCalls.of(election) == null) {
      cause = "the application has not started, so it has no locks yet";
    } else {
      cause = name + " has a lasting leader; give the lock a name of its own";
    }
    return GuardedCall.refused(description, cause, absence == null ? Reason.FOLLOWER : absence);
  }

  private void logSkip() {
    Optional<String> run =
        Optional.ofNullable(LeaderCalls.of(election)).flatMap(LeaderCalls::workingRun);
    if (onDemand.awaitsStart().getAsBoolean()) {
      LOG.log(Level.WARNING, description + NOT_STARTED);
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
                    returned == void.class && !onDemand.hasParallelAsyncCalls().getAsBoolean()));
  }

  /** Returns the failure of a call that does not lead; empty if it is skipped. Ask only once. */
  public Optional<NotLeaderException> refusal(GuardedCall call) {
    return isSkipped && CallDenial.skips(call) ? Optional.empty() : Optional.of(notLeader(call));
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
    return CallDenial.of(call).orElseGet(() -> asFollower(call)).failure();
  }

  private CallDenial asFollower(GuardedCall call) {
    if (onDemand.awaitsStart().getAsBoolean()) {
      return new CallDenial(description + NOT_STARTED, null, Reason.FOLLOWER, false);
    }
    CallDenial denial = CallDenial.ofFollower(call, name, onDemand.absence().get().orElse(null));
    return denial.reason() == Reason.FOLLOWER && onDemand.isFakeLock().getAsBoolean()
        ? new CallDenial(denial.message(), denial.holder(), Reason.BUSY, true)
        : denial;
  }
}
