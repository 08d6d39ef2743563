package io.election.framework.calls.internal;

import io.election.api.Election;
import io.election.api.LeaderOnly.OnFollower;
import io.election.api.NotLeaderException;
import io.election.api.NotLeaderException.Reason;
import io.election.framework.calls.LeaderOnlyRules;
import io.election.tasks.internal.ScheduledJob;
import io.election.tasks.internal.calls.CallDenial;
import io.election.tasks.internal.calls.GuardedCall;
import java.lang.reflect.Method;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the calls of one guarded method, and answers those that must not run. A {@link LeaderGuard}
 * or a {@link LockGuard} decides which they are. A hand-over waits for the calls that run, see
 * {@link GuardedCall}. Safe for use by any thread.
 */
public abstract sealed class GuardedMethod permits LeaderGuard, LockGuard {

  final String description;
  final String name;
  final Election election;
  final Class<?> returned;
  final boolean returnsStage;
  final boolean isSkipped;

  private final Supplier<Optional<Reason>> absence;
  private final @Nullable Around around;

  /** Runs the body of a call that leads, as a fence does. */
  public interface Around {
    /** Returns the result of the body. */
    @Nullable Object run(GuardedCall call, Callable<@Nullable Object> body) throws Exception;
  }

  /**
   * Guards a method that has passed the rules.
   *
   * @param absence says why the application does not campaign, if it does not
   * @param around null unless the method is fenced
   */
  GuardedMethod(
      GuardDeclaration declared,
      Election election,
      Supplier<Optional<Reason>> absence,
      @Nullable Around around) {
    Method method = declared.method();
    this.description = LeaderOnlyRules.describe(method.getDeclaringClass(), method);
    this.name = declared.election();
    this.election = election;
    this.returned = method.getReturnType();
    this.returnsStage = declared.rules().isStage(returned);
    this.isSkipped = declared.onFollower() != OnFollower.THROW;
    this.absence = absence;
    this.around = around;
  }

  GuardedMethod(GuardedMethod same) {
    this.description = same.description;
    this.name = same.name;
    this.election = same.election;
    this.returned = same.returned;
    this.returnsStage = same.returnsStage;
    this.isSkipped = same.isSkipped;
    this.absence = same.absence;
    this.around = same.around;
  }

  /**
   * Returns the guard whose calls take the turn of this method's job (rule J23). A lock excludes
   * its jobs by itself.
   *
   * @param job is asked at each call; empty while the method has no job
   */
  public GuardedMethod ofJob(Supplier<Optional<ScheduledJob>> job) {
    return this;
  }

  /**
   * Returns the guard that also finds a request which has left the thread of its dispatch.
   *
   * @param isInRequest is asked only about a call that would be skipped
   */
  public GuardedMethod withRequests(BooleanSupplier isInRequest) {
    return this;
  }

  /**
   * Refuses a request or a message before its call moves to an executor, where no failure would
   * reach it.
   *
   * @throws NotLeaderException if a follower would drop the call without being told to
   */
  public void checkBeforeHandOff() {}

  /** Returns the remedy if a skip would drop a request or a message, and is not stated. */
  Optional<String> remedyOfDrop() {
    return Optional.empty();
  }

  /**
   * Calls a method whose work begins with the call. The call lasts until the method returns, or
   * until the {@link CompletionStage} that it returns has ended.
   *
   * @return the method's result; if it does not run, null or a future that is completed or has
   *     failed
   * @throws IllegalArgumentException if the arguments have no usable key
   * @throws NotLeaderException if the method does not run, is not skipped and returns no stage
   */
  public abstract @Nullable Object call(
      @Nullable Object[] arguments, Callable<@Nullable Object> body) throws Exception;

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

  CompletionStage<?> asStage(GuardedCall call, Callable<@Nullable Object> body) {
    try {
      return call(call, body) instanceof CompletionStage<?> stage
          ? stage
          : CompletableFuture.completedFuture(null);
    } catch (Exception failure) {
      return CompletableFuture.failedFuture(failure);
    }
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
   * @param context subscriptions of a lock that share this object run one after the other
   */
  public abstract CompletableFuture<GuardedCall> beginLater(@Nullable Object context);

  /** Returns the failure of a call that does not lead; empty if it is skipped. Ask only once. */
  public Optional<NotLeaderException> refusal(GuardedCall call) {
    if (!isSkipped || !CallDenial.skips(call)) {
      return Optional.of(notLeader(call));
    }
    return remedyOfDrop().map(remedy -> withRemedy(notLeader(call), remedy));
  }

  private static NotLeaderException withRemedy(NotLeaderException refusal, String remedy) {
    return new NotLeaderException(
        refusal.getMessage() + "; " + remedy + ", or write onFollower = SKIP",
        refusal.leader().orElse(null),
        refusal.reason());
  }

  private NotLeaderException notLeader(GuardedCall call) {
    return CallDenial.of(call)
        .orElseGet(() -> CallDenial.ofFollower(call, name, absence.get().orElse(null)))
        .failure();
  }

  /** Returns the election of its name. */
  public Election election() {
    return election;
  }

  /** Names the method in the log. */
  public String description() {
    return description;
  }
}
