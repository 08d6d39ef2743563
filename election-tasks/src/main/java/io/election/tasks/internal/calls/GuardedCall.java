package io.election.tasks.internal.calls;

import io.election.api.Election;
import io.election.api.Fence;
import io.election.api.LeaderCall;
import io.election.api.NotLeaderException.Reason;
import io.election.api.Registration;
import io.election.api.internal.FenceStore;
import io.election.api.internal.results.LateResults;
import io.election.api.lease.JobRecord.Outcome;
import io.election.api.thread.CallScope;
import io.election.tasks.internal.work.DrainHold;
import io.election.tasks.internal.work.LeaderCalls;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One call of guarded work, from the check of its {@link CallLease} to its outcome. {@link
 * #execute} runs and ends it, and a {@link CallDenial} answers if it does not lead. A drain waits
 * for it (rule R2), and its {@link CallStop} ends it early. Safe for use by any thread.
 */
public final class GuardedCall extends DrainHold
    implements LeaderCall, FenceStore.Call, LateResults.Holder {

  /** The application's code. */
  public interface Work<T extends @Nullable Object, X extends Exception> {
    /** Does the work, or begins it and returns a {@link CompletionStage}. */
    T call() throws X;

    /** Returns the work of a task. Its result is always true. */
    static Work<Boolean, RuntimeException> of(Runnable task) {
      return () -> {
        task.run();
        return true;
      };
    }
  }

  /** Null in {@code runOnce}, and for a call that has not got its name. */
  final @Nullable Election election;

  final CallLease lease;
  final FiringFacts firing;
  final CallStop stop = new CallStop(this);

  /** The first call of its election that it is a part of; itself unless it is an inner call. */
  final GuardedCall outermost;

  /** The nearest call around it that it is no part of. */
  volatile @Nullable GuardedCall outer;

  /** Null until a call deep inside it needs that. */
  volatile @Nullable CallIndex index;

  volatile boolean forbidsInnerSkips;

  /** The step after the grant of a lock, which the first part of the call takes. */
  final AtomicReference<@Nullable Supplier<Registration>> beforeBody = new AtomicReference<>();

  volatile List<Object> arguments = List.of();

  private final boolean leads;
  private volatile @Nullable NameHold hold;
  private volatile @Nullable Throwable failure;
  private volatile @Nullable Outcome outcome;

  /** By the method of a job, the run or call that has its turn: this one, or one around it. */
  private volatile Map<Object, GuardedCall> turns;

  GuardedCall(
      @Nullable Election election,
      String description,
      @Nullable GuardedCall around,
      FiringFacts firing,
      Supplier<CallLease> leased) {
    super(description, election == null ? null : LeaderCalls.of(election));
    this.election = election;
    this.outermost = around == null ? this : around.outermost;
    this.firing = firing;
    this.turns = around == null ? Map.of() : around.turns;
    if (awaitedBy != null) {
      // Before the lease is read, so that no hand-over slips in between.
      awaitedBy.add(this);
    }
    this.lease = leased.get();
    this.leads = lease.letsBegin(this);
  }

  GuardedCall inner(Election same, String named) {
    return new GuardedCall(same, named, this, firing, () -> lease);
  }

  /** Returns whether it shares the lock or lease of a call around it. */
  public boolean isInner() {
    return !outermost.equals(this);
  }

  /** Returns whether it may run. */
  public boolean leads() {
    return leads;
  }

  /** Returns its ways to stop early. */
  public CallStop stops() {
    return stop;
  }

  void belongTo(NameHold held) {
    hold = held;
  }

  @Nullable NameHold hold() {
    return hold;
  }

  @Nullable String lockName() {
    NameHold held = hold;
    return held == null ? null : held.lock.name;
  }

  /** Returns whether it holds a lock, or has held one. */
  public boolean holdsName() {
    return hold != null || holdsKey();
  }

  /** Notes that it has the turn of a job's method (rule J23). To be called before it runs. */
  public void takeTurnOf(Object method) {
    Map<Object, GuardedCall> all = new HashMap<>(turns);
    all.put(method, this);
    turns = Map.copyOf(all);
  }

  /** Returns whether it is a part of a run or call that still has the turn of a job's method. */
  public boolean isInTurnOf(Object method) {
    for (GuardedCall call = this; call != null; call = call.outer) {
      GuardedCall holder = call.turns.get(method);
      if (holder != null && !holder.hasEnded()) {
        return true;
      }
    }
    return false;
  }

  /** Makes an inner call of another election throw where it would be skipped. */
  public void forbidInnerSkips() {
    forbidsInnerSkips = true;
  }

  /** Notes what the body gets from its caller, for the step after the grant. */
  public GuardedCall given(@Nullable Object... all) {
    arguments = Stream.of(all).flatMap(Stream::ofNullable).toList();
    return this;
  }

  // Running

  /** Runs the work in this call, and {@linkplain #endAfter ends the call after it}. */
  public <T extends @Nullable Object, X extends Exception> T execute(Work<T, X> work) throws X {
    return endAfter(() -> proceed(work), false);
  }

  /**
   * Runs the work, and {@linkplain #finish finishes} the call when that returns or throws, or when
   * the stage that it returns has ended.
   *
   * @param copiesStage whether the caller gets a copy of the stage. It completes after the end, and
   *     its timeout frees no lock (rule O7)
   */
  @SuppressWarnings({"unchecked", "FutureReturnValueIgnored"}) // Blocking work waits in finish.
  public <T extends @Nullable Object, X extends Exception> T endAfter(
      Work<T, X> work, boolean copiesStage) throws X {
    T result;
    try {
      result = work.call();
    } catch (Throwable thrown) {
      finish(thrown);
      throw thrown;
    }
    if (!(result instanceof CompletionStage<?> stage)) {
      finish(null);
      return result;
    }
    CompletionStage<CompletableFuture<Void>> ended =
        stage.handle((value, thrown) -> finish(thrown));
    stop.onStop(() -> stage.toCompletableFuture().cancel(true));
    return copiesStage ? (T) ended.thenCompose(free -> free).thenCompose(free -> stage) : result;
  }

  @Override
  public CompletionStage<?> holdUntil(CompletionStage<?> stage) {
    GuardedCall rest = lease.beginRest(this);
    return rest == null
        ? stage
        : rest.<CompletionStage<?>, RuntimeException>endAfter(() -> stage, true);
  }

  /** Runs the part of the call that belongs to the calling thread. The call goes on afterwards. */
  public <T extends @Nullable Object, X extends Exception> T proceed(Work<T, X> part) throws X {
    if (!isInner() && outer == null) {
      // A run begins on the driver's thread, and runOnce may stand inside another call.
      outer = CallNesting.findInThisThread(call -> !call.equals(this)).orElse(null);
    }
    firing.adoptFake(this);
    Supplier<Registration> step = beforeBody.getAndSet(null);
    try (Registration marked = identity().map(RunIdentity::enter).orElse(() -> {});
        Registration inKeys = lease.enter();
        Registration stoppable = stop.enter();
        CallScope scope = CallScope.enter(this);
        Registration afterBody = step == null ? () -> {} : step.get()) {
      return part.call();
    }
  }

  /** Runs work that a stop can interrupt, but that is not inside this call. The call then ends. */
  public <T extends @Nullable Object> T endOnReturn(Callable<T> work) throws Exception {
    try (Registration stoppable = stop.enter()) {
      return work.call();
    } finally {
      end();
    }
  }

  @Override
  public <T extends @Nullable Object> T include(Callable<T> work) throws Exception {
    try (Registration marked = identity().map(RunIdentity::markLog).orElse(() -> {})) {
      return LeaderCall.super.include(work);
    }
  }

  // The view of the application's code

  @Override
  public boolean mayWork() {
    return lease.mayWork(this);
  }

  @Override
  public void interruptOnLoss() {
    stop.interruptOnLoss();
    lease.keys().forEach(GuardedCall::interruptOnLoss);
  }

  @Override
  public long token() {
    return lease.token();
  }

  @Override
  public Fence raise(FenceStore store, @Nullable String row) throws SQLException {
    requireRunInTime();
    return lease.raise(this, store, row);
  }

  /**
   * J29: throws if the calling thread is in a run that has reached its time limit, at any depth,
   * and this call has another lease. The fence of that lease would let the run commit.
   */
  public void requireRunInTime() {
    for (GuardedCall job = CallNesting.job(); job != null; job = CallNesting.jobFrom(job.outer)) {
      if (job.lease instanceof ClaimedRun run && !run.equals(lease) && run.hasTimedOut()) {
        throw CallDenial.of(description, run.describeLoss(), Reason.LEASE_LOST).failure();
      }
    }
  }

  /** Returns whether it holds the lock of a key, or several. */
  public boolean holdsKey() {
    return lease.holdsKey(this);
  }

  /** Returns how long its lease lasts; zero if that is unknown, and empty if it has none. */
  public Optional<Duration> leaseLeft() {
    return lease.covers(this) ? Optional.of(lease.remaining()) : Optional.empty();
  }

  @Override
  public Optional<String> job() {
    return firing.job();
  }

  @Override
  public Optional<Instant> due() {
    return firing.due();
  }

  @Override
  public Optional<Instant> previousDue() {
    return firing.previousDue();
  }

  @Override
  public int attempt() {
    return firing.attempt();
  }

  /** Shows the due times and the attempt of a test's run, and loses the lease with it. */
  public void describeAs(LeaderCall fake) {
    firing.describeAs(fake);
  }

  /** Makes it a run of a job for logs and traces. To be called before it runs. */
  public void identify(RunIdentity named) {
    firing.identity = named;
  }

  /** Returns the run that it carries out or is a part of; empty for a direct call. */
  public Optional<RunIdentity> identity() {
    return Optional.ofNullable(firing.identity);
  }

  // The view of a drain

  @Override
  protected boolean checkLease() {
    return stop.checkLease();
  }

  @Override
  protected boolean isWorkingRun() {
    return !isInner() && firing.identity != null && leads && lease.covers(this);
  }

  @Override
  protected boolean isOfThisThread() {
    return Thread.currentThread().equals(stop.thread());
  }

  // The end

  /** Ends the call. It may be repeated. */
  public void end() {
    end(null);
  }

  /** The same with the failure, if any, that the job's record shows. */
  public void end(@Nullable Throwable thrown) {
    if (thrown != null) {
      failure = thrown;
    }
    if (outermost.hasEnded()) {
      lease.partEndsLate(thrown);
    }
    arguments = List.of();
    if (hold == null) {
      outcome();
    }
    end.complete(null);
    lease.callEnded();
  }

  /**
   * Ends the call for a caller that awaits its result, which must not hear it before this stage
   * completes: the name is free then. A thread that may block waits here.
   */
  public CompletableFuture<Void> finish(@Nullable Throwable thrown) {
    end(thrown);
    return lease.afterRelease(this);
  }

  /** Runs an action when the call has ended, and the hold of its lock too. */
  @SuppressWarnings("FutureReturnValueIgnored") // The actions do not fail.
  public void onOver(Runnable action) {
    NameHold held = hold;
    (held == null ? end : held.ended).thenRun(action);
  }

  /** Returns whether it has ended, and under a lock each inner call too. */
  public boolean isOver() {
    NameHold held = hold;
    return hasEnded() && (held == null || !held.hasWorkOf(this));
  }

  /** Returns the outcome of a call that is over. The first answer stays. */
  public Outcome outcome() {
    Outcome known = outcome;
    if (known == null) {
      boolean isAbandoned = lease.endsAbandoned(this, failure);
      known =
          isAbandoned ? Outcome.ABANDONED : failure != null ? Outcome.FAILED : Outcome.SUCCEEDED;
      outcome = known;
    }
    return known;
  }

  /** Returns the exception that the call has ended with. */
  public Optional<Throwable> failure() {
    return Optional.ofNullable(failure);
  }
}
