package io.election.tasks.internal.calls;

import io.election.api.Election;
import io.election.api.NotLeaderException.Reason;
import io.election.api.internal.OpenLock;
import io.election.api.internal.keys.KeySets;
import io.election.api.log.QueuedLogger;
import io.election.engine.loop.GrantedCall;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One call of a lock, from its request to the release (rules O1, O6, O7):
 *
 * <ol>
 *   <li>The {@linkplain #request request} joins the {@link NameHold} of the call around it, queues
 *       behind a sibling, or asks the {@link NameLock} for a new hold.
 *   <li>The caller {@linkplain #await waits} for the answer, or {@linkplain #later goes on later}.
 *       The answer is a {@link GuardedCall}, which leads or has a {@link CallDenial}.
 *   <li>The caller {@linkplain GuardedCall#execute executes} the work in that call. The last call
 *       of a hold releases the name.
 * </ol>
 */
public final class DirectCall implements LockRequest {
  private final NameLock lock;
  private final CallRequest request;
  private final boolean followsSibling;

  /** Whether its hold waits for the caller's transaction only because of this request. */
  private final boolean hasJoinedTransaction;

  /** Null if its caller keeps the lock open. */
  private @Nullable OpenLock opened;

  private DirectCall(
      NameLock lock, CallRequest request, boolean followsSibling, boolean hasJoinedTransaction) {
    this.lock = lock;
    this.request = request;
    this.followsSibling = followsSibling;
    this.hasJoinedTransaction = hasJoinedTransaction;
  }

  /**
   * Asks for a lock that is opened for this call, and closes that with the request.
   *
   * @param allowsSkip whether its method is skipped if the lock is busy, and so waits only briefly
   */
  public static DirectCall request(
      OpenLock opened,
      String description,
      @Nullable Duration wait,
      boolean allowsSkip,
      @Nullable Object context) {
    try {
      Election election = opened.election();
      DirectCall asked =
          request(
              Objects.requireNonNull(NameLock.of(election)),
              election,
              description,
              wait,
              allowsSkip,
              context);
      asked.opened = opened;
      return asked;
    } catch (RuntimeException | Error failure) {
      opened.close();
      throw failure;
    }
  }

  @Override
  public void close() {
    if (opened != null) {
      opened.close();
    }
  }

  /** Names an exclusive task in messages. */
  public static String describeTask(String name) {
    return "the exclusive task of " + KeySets.shown(name);
  }

  /** Runs an exclusive task in a call that has been decided. Returns false if its name is busy. */
  public static boolean runTask(GuardedCall call, Runnable task) {
    return call.leads()
        ? call.given(task).execute(GuardedCall.Work.of(task))
        : call.endAfter(() -> CallDenial.answerToTask(call), false);
  }

  /**
   * Asks for the name without blocking. {@link #await} or {@link #later} must follow.
   *
   * @param wait how long the call waits for a busy name; null for the wait of rule O6
   * @param context calls that share this object are siblings, like those of one transaction
   */
  public static DirectCall request(
      NameLock lock,
      Election election,
      String description,
      @Nullable Duration wait,
      @Nullable Object context) {
    return request(lock, election, description, wait, false, context);
  }

  private static DirectCall request(
      NameLock lock,
      Election election,
      String description,
      @Nullable Duration wait,
      boolean allowsSkip,
      @Nullable Object context) {
    if (wait != null && wait.isNegative()) {
      throw new IllegalArgumentException("the wait for " + lock.name + " must not be negative");
    }
    CallRequest request = new CallRequest(lock, election, description, wait, allowsSkip);
    GuardedCall inner = CallNesting.beginInner(election, description);
    boolean followsSibling = false;
    boolean hasJoinedTransaction = false;
    try {
      if (inner == null && !lock.container.admitsLock()) {
        request.answer.complete(request.denied(lock.left(description)));
      } else if (inner == null) {
        boolean wasHeld = lock.isKeptForTransaction();
        request.grant = new GrantedCall(lock.name, description, wasHeld);
        if (!wasHeld) {
          lock.container.checkTransaction(lock.name, description);
        }
        followsSibling = lock.add(request, context);
        hasJoinedTransaction = Objects.requireNonNull(request.hold).keepForTransaction();
      } else {
        request.answer.complete(inner);
        keepForTransaction(lock, inner);
      }
    } catch (RuntimeException | Error failure) {
      request.withdraw().ifPresent(GuardedCall::end);
      throw failure;
    }
    return new DirectCall(lock, request, followsSibling, hasJoinedTransaction);
  }

  /** On a thread of its own, an inner call may be inside a transaction that outlasts the holder. */
  private static void keepForTransaction(NameLock lock, GuardedCall inner) {
    NameHold hold = inner.hold();
    if (hold != null
        && inner.leads()
        && !CallNesting.hasEntered(hold, Objects.requireNonNull(inner.election))) {
      lock.container
          .transactionEnd()
          .ifPresent(
              end -> {
                GuardedCall kept =
                    hold.inner(
                        inner,
                        Objects.requireNonNull(inner.election),
                        "the transaction around " + inner.description);
                TransactionEnd.keep(end, hold, () -> Objects.requireNonNull(kept).end());
              });
    }
  }

  /** O7: it waits for a sibling only so long, since that may need the commit. */
  @Override
  public boolean staysOnThread() {
    if (!mayWait(lock) || !followsSibling) {
      return mayWait(lock);
    }
    try {
      if (endsWithin(request.answer, Math.max(lock.campaign.leaseNanos(), request.statedNanos))
          || request.withdraw().isPresent()) {
        return true;
      }
    } catch (InterruptedException interrupted) {
      // The wait for the answer gives up.
      Thread.currentThread().interrupt();
      return true;
    }
    throw new IllegalStateException(
        request.description
            + " is refused: the future of its transaction's earlier call of "
            + lock.name
            + " has not ended; give the method a longer @WaitAtMost, or begin the transaction inside the lock");
  }

  /** Returns what is left of its wait for a further lock, if some time does not count. */
  Duration waitLeft(long excusedNanos) {
    long waited = lock.campaign.nanos() - request.sinceNanos - excusedNanos;
    return Duration.ofNanos(Math.max(0, request.waitNanos() - waited));
  }

  NameLock lock() {
    return lock;
  }

  @Nullable NameHold hold() {
    return request.hold;
  }

  /** Ends a request under which no work has run, so the caller's transaction need not keep it. */
  void giveBack() {
    Optional<GuardedCall> answer = request.withdraw();
    NameHold hold = request.hold;
    if (hold != null && hasJoinedTransaction) {
      hold.leaveTransaction();
    } else if (hold != null) {
      hold.settle();
    }
    answer.ifPresent(GuardedCall::end);
  }

  /** Returns the answer, which may complete on the client's thread. */
  public CompletableFuture<GuardedCall> answer() {
    return request.answer;
  }

  /** Returns whether the calling thread may {@link #await} the answer. */
  private boolean mayAwait() {
    return request.isAnsweredAtOnce() || mayWait(lock);
  }

  @Override
  public GuardedCall await() {
    GuardedCall call = measured(awaitAnswer());
    GrantedCall grant = request.grant;
    if (grant != null && call.leads()) {
      prepareBody(call, grant);
    }
    return call;
  }

  /** Returns null for an inner call. */
  @Nullable GrantedCall grant() {
    return request.grant;
  }

  void prepareBody(GuardedCall call, GrantedCall grant) {
    call.beforeBody.set(() -> lock.container.afterGrant(grant.with(call.arguments)));
  }

  /** Tells the meter of the decision, on a thread of the caller. */
  GuardedCall measured(GuardedCall call) {
    return measured(call, 0);
  }

  /** The same for a call that has waited before this request. */
  GuardedCall measured(GuardedCall call, long earlierNanos) {
    if (!call.isInner()) {
      long now = lock.campaign.nanos();
      Reason refusal = CallDenial.of(call).map(CallDenial::reason).orElse(null);
      lock.campaign.meter().waited(lock.name, refusal, now - request.sinceNanos + earlierNanos);
      Optional.ofNullable(call.hold()).ifPresent(hold -> hold.measureFrom(now));
    }
    return call;
  }

  GuardedCall awaitAnswer() {
    if (!mayAwait()) {
      request.withdraw().ifPresent(GuardedCall::end);
      throw new IllegalStateException(
          request.description
              + " has to wait for its name, which an event loop must not do; call it on a worker thread, or let it return a future or a reactive type");
    }
    try {
      for (boolean isFirst = true; !isAnswered(); isFirst = false) {
        if (request.isOverdue()) {
          return giveUp("this process or its client was blocked", Reason.OUTAGE);
        } else if (isFirst && followsSibling) {
          QueuedLogger.create()
              .log(
                  Level.WARNING,
                  request.description
                      + " still waits for an earlier call of its transaction; that call must not wait for the commit");
        }
      }
      return request.answer.join();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return giveUp("its thread was interrupted", Reason.STOPPING);
    } catch (OutOfMemoryError failure) {
      request.withdraw().ifPresent(GuardedCall::end);
      throw failure;
    }
  }

  private boolean isAnswered() throws InterruptedException {
    return endsWithin(request.answer, lock.patienceNanos());
  }

  private GuardedCall giveUp(String cause, Reason reason) {
    return request
        .withdraw()
        .orElseGet(() -> request.denied(CallDenial.of(request.description, cause, reason)));
  }

  @Override
  @SuppressWarnings("FutureReturnValueIgnored") // The result takes each outcome.
  public CompletableFuture<GuardedCall> later() {
    if (request.isAnsweredAtOnce()) {
      return request.answer.thenApply(this::measured);
    }
    Executor context = lock.container.callersContext();
    CompletableFuture<GuardedCall> result = new CompletableFuture<>();
    request
        .answer
        .thenAcceptAsync(call -> result.complete(measured(call)), context)
        .whenComplete(
            (done, failure) -> {
              if (failure != null) {
                result.completeExceptionally(failure);
              }
            });
    result.whenComplete(
        (call, failure) -> {
          if (failure != null) {
            request.withdraw().ifPresent(GuardedCall::end);
          }
        });
    return result;
  }

  /**
   * O7: if a hold has ended, lets its caller wait briefly until the server knows. The client
   * repeats the release, and reports a server that fails.
   *
   * @return complete at once if the calling thread may block, and else later in its context
   */
  @SuppressWarnings("FutureReturnValueIgnored") // It returns the same future.
  static CompletableFuture<Void> afterRelease(@Nullable NameHold hold) {
    if (hold == null || !hold.isReleasing() || hold.released.isDone()) {
      return CompletableFuture.completedFuture(null);
    }
    if (!mayWait(hold.lock)) {
      hold.released.completeOnTimeout(null, hold.lock.renewalNanos(), TimeUnit.NANOSECONDS);
      // An executor that has shut down must not cost the caller its result.
      return hold.released
          .thenRunAsync(() -> {}, hold.lock.container.callersContext())
          .exceptionally(rejected -> null);
    }
    awaitReleases(List.of(hold));
    return CompletableFuture.completedFuture(null);
  }

  /** The same for the holds of several keys. */
  static CompletableFuture<Void> afterReleases(List<NameHold> holds) {
    if (holds.isEmpty() || mayWait(holds.get(0).lock)) {
      awaitReleases(holds);
      return CompletableFuture.completedFuture(null);
    }
    return CompletableFuture.allOf(
        holds.stream().map(DirectCall::afterRelease).toArray(CompletableFuture[]::new));
  }

  /**
   * The same for the holds of a transaction. The wait goes on while the server confirms releases,
   * and ends with the first that it does not confirm in time.
   */
  static void awaitReleases(Iterable<NameHold> holds) {
    try {
      for (NameHold hold : holds) {
        if (hold.isReleasing()
            && mayWait(hold.lock)
            && !endsWithin(hold.released, hold.lock.renewalNanos())) {
          hold.released.complete(null);
          return;
        }
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  static boolean endsWithin(CompletableFuture<?> future, long nanos) throws InterruptedException {
    try {
      future.get(nanos, TimeUnit.NANOSECONDS);
      return true;
    } catch (ExecutionException | TimeoutException unanswered) {
      return false;
    }
  }

  /** Returns whether the calling thread may block. */
  public static boolean mayWait(NameLock lock) {
    return !isReactorThread() && !lock.container.isEventLoop();
  }

  /** Returns whether Reactor forbids the calling thread to block. */
  public static boolean isReactorThread() {
    return Stream.of(Thread.currentThread().getClass().getInterfaces())
        .anyMatch(type -> type.getName().equals("reactor.core.scheduler.NonBlocking"));
  }
}
