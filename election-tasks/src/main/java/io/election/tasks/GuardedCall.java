package io.election.tasks;

import io.election.api.Election;
import io.election.api.Fence;
import io.election.api.LeaderCall;
import io.election.api.Leadership;
import io.election.api.NotLeaderException;
import io.election.api.Registration;
import io.election.api.internal.FenceStore;
import io.election.api.lease.JobRecord.Outcome;
import io.election.api.log.QueuedLogger;
import io.election.api.thread.CallScope;
import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One call of a {@code @LeaderOnly} method, from the check of the lease to the end of its work. It
 * carries its election, its run and its fence, and on demand its {@link NameHold}. A drain waits
 * for it (rule R2), and its {@link CallStop} ends it early (rules R3, O8). Safe for use by any
 * thread.
 *
 * <p>A call is an inner one if a call of its election is in the thread's {@link CallScope}, or
 * around a call that is. An adapter that carries a call to another thread puts it into that scope.
 */
public final class GuardedCall extends DrainHold implements LeaderCall, FenceStore.Call {
  private static final System.Logger LOG = QueuedLogger.create();

  /** Causes may form a circle. */
  private static final int MOST_CAUSES = 32;

  /** Null in {@code runOnce}. */
  private final @Nullable Election election;

  private final @Nullable LeaderCalls awaitedBy;
  private final @Nullable Leadership leadership;
  private final boolean leads;

  /** Whether it handles a message that a consumer has taken, or is a part of such a call. */
  private final boolean isOfDelivery;

  /** The run of a job that this call carries out or is a part of. Its lease counts (rule J13). */
  private final @Nullable ClaimedRun run;

  private final @Nullable Instant due;

  /** The first call of its election that it is a part of; itself unless it is an inner call. */
  private final GuardedCall outermost;

  private final CallStop stop = new CallStop(this);
  private volatile boolean isStopped;
  private volatile @Nullable Throwable failure;
  private volatile boolean wantsInterrupt;
  private volatile boolean forbidsInnerSkips;
  private volatile @Nullable BooleanSupplier fence;
  private volatile boolean hadTransaction;
  private volatile @Nullable Outcome outcome;
  private volatile @Nullable RunIdentity identity;

  /** The nearest call around it that it is no part of. */
  private volatile @Nullable GuardedCall outer;

  /** The run that a test has described. Only an outermost call has one. */
  private volatile @Nullable LeaderCall described;

  // Only a call on demand has one of these.
  private volatile @Nullable NameHold hold;
  private volatile @Nullable CallDenial denial;
  private volatile boolean forbidsSkip;

  /** Takes the leadership of a call that does not begin under the present one. */
  private GuardedCall(
      @Nullable Election election,
      String description,
      @Nullable ClaimedRun run,
      @Nullable Instant due,
      @Nullable GuardedCall around,
      boolean isOfDelivery,
      @Nullable Leadership inherited) {
    super(description);
    this.isOfDelivery = isOfDelivery;
    this.outermost = around == null ? this : around.outermost;
    this.run = run;
    this.due = due;
    this.election = election;
    this.awaitedBy = election == null ? null : LeaderCalls.of(election);
    if (election == null) {
      this.leadership = null;
      this.leads = true;
    } else if (awaitedBy != null) {
      // Before the lease is read, so that no hand-over slips in between.
      awaitedBy.add(this);
      this.leadership =
          around != null || isOfDelivery || inherited != null
              ? inherited
              : election.leadership().orElse(null);
      // J5: a claimed firing runs even if a drain has begun.
      this.leads =
          run != null ? run.admits() : leadership != null && (around == null || lasts(leadership));
    } else {
      // An application's test may stub isLeader() alone.
      this.leads = election.isLeader();
      this.leadership = inherited;
    }
  }

  /**
   * Begins a call and checks the lease. {@link #end} must follow, on a follower too.
   *
   * @param description names the call in the log
   */
  public static GuardedCall begin(Election election, String description) {
    GuardedCall inner = beginInner(election, description);
    return inner != null ? inner : under(election, description, null, innermost());
  }

  /** Begins a call that is no inner one, under this leadership or else the present one. */
  static GuardedCall under(
      Election election,
      String description,
      @Nullable Leadership leadership,
      @Nullable GuardedCall outer) {
    GuardedCall call = new GuardedCall(election, description, null, null, null, false, leadership);
    call.outer = outer;
    return call;
  }

  /** Begins an inner call. Returns null if the calling thread is in no call of this election. */
  static @Nullable GuardedCall beginInner(Election election, String description) {
    GuardedCall around = around(election);
    if (around == null) {
      return null;
    }
    NameHold held = around.hold;
    GuardedCall inner =
        held == null || around.wasCutShort()
            ? around.inner(election, description)
            : held.inner(around, election, description);
    if (inner != null) {
      GuardedCall innermost = innermost();
      inner.outer = around.equals(innermost) ? around.outer : innermost;
    }
    return inner;
  }

  /** Returns the innermost call of an election that the calling thread is in. */
  private static @Nullable GuardedCall around(Election election) {
    for (GuardedCall call = innermost(); call != null; call = withoutPast(call.outer)) {
      // An annotation and runExclusively reach one lock through different objects.
      NameLock lock = NameLock.of(election);
      Election other = call.election;
      if (election.equals(other)
          || (lock != null && other != null && lock.equals(NameLock.of(other)))) {
        return call;
      }
    }
    return null;
  }

  /** Returns the call of this name on demand that the calling thread is in, if there is one. */
  public static Optional<GuardedCall> holder(Election election) {
    return Optional.ofNullable(around(election)).filter(GuardedCall::holdsName);
  }

  /** Returns the innermost call in the calling thread's scope. */
  static @Nullable GuardedCall innermost() {
    return LeaderCall.find().orElse(null) instanceof GuardedCall call ? withoutPast(call) : null;
  }

  /** Returns whether the calling thread is in any call, also a fake one. */
  static boolean hasCaller() {
    return LeaderCall.find()
        .filter(call -> !(call instanceof GuardedCall ours) || withoutPast(ours) != null)
        .isPresent();
  }

  /** O7: code that goes on after a hold has ended, as a continuation does, is no part of it. */
  private static @Nullable GuardedCall withoutPast(@Nullable GuardedCall innermost) {
    GuardedCall call = innermost;
    while (call != null && call.hold != null && !call.hold.serves(call) && !call.wasCutShort()) {
      call = call.outer;
    }
    return call;
  }

  /** Its later parts are refused, and do not begin anew. */
  private boolean wasCutShort() {
    return outermost.isStopped || (run != null && run.isAbandoned());
  }

  GuardedCall inner(Election same, String named) {
    return new GuardedCall(same, named, run, due, this, isOfDelivery, leadership);
  }

  /** Returns a call on demand that has not got its name. One that has a caller is never skipped. */
  static GuardedCall denied(String description, CallDenial denial, boolean hasCaller) {
    GuardedCall call = new GuardedCall(null, description, null, null, null, false, null);
    call.denial = denial;
    call.forbidsSkip = hasCaller;
    return call;
  }

  void belongTo(NameHold held) {
    hold = held;
  }

  @Nullable NameHold hold() {
    return hold;
  }

  /** Returns whether it holds a name on demand, or has held one. */
  public boolean holdsName() {
    return hold != null;
  }

  GuardedCall outermost() {
    return outermost;
  }

  private boolean isInner() {
    return !outermost.equals(this);
  }

  /** Returns why a call on demand has not got its name. */
  public Optional<CallDenial> denial() {
    return Optional.ofNullable(denial);
  }

  /**
   * Begins the call that handles a message. It runs even without a lease, and so do its inner calls
   * of this election, since the message is acknowledged afterwards.
   *
   * @param latest the leadership that started the consumer; it gives the token if there is no lease
   */
  public static GuardedCall ofDelivery(
      Election election, String description, @Nullable Leadership latest) {
    return new GuardedCall(
        election, description, null, null, null, true, election.leadership().orElse(latest));
  }

  /** Begins the call of a firing that has no record. */
  public static GuardedCall ofFiring(Election election, String description, Instant due) {
    return new GuardedCall(election, description, null, due, null, false, null);
  }

  /** Begins the call that carries out a run. The run ends with it, or on demand with its hold. */
  public static GuardedCall ofRun(@Nullable Election election, String description, ClaimedRun run) {
    GuardedCall call =
        new GuardedCall(election, description, run, run.claim.due(), null, false, null);
    NameLock lock = election == null ? null : NameLock.onDemand(election);
    if (lock != null) {
      call.hold = new NameHold(lock, call);
    }
    return call;
  }

  /** Returns the calls that the calling thread is in, the innermost first. */
  public static List<GuardedCall> ofThisThread() {
    return CallScope.all(GuardedCall.class).stream()
        .filter(call -> Thread.currentThread().equals(call.stop.thread()))
        .distinct()
        .toList();
  }

  /**
   * Stops each call of these elections, once. To be called after their last drain; otherwise a
   * framework would wait for the calls again, while the next leader works.
   */
  public static void stopAll(Set<Election> elections) {
    // No drain has waited for the calls of an election that the application implements.
    List<CallStop> drained =
        CallStop.of(
            call ->
                call.awaitedBy != null
                    && elections.contains(call.election)
                    && (call.run != null || !call.isStopped()));
    for (GuardedCall call : drained.stream().map(each -> each.call.outermost).distinct().toList()) {
      LOG.log(
          Level.INFO,
          "the application is stopping and no longer leads, so it interrupts " + call.description);
      call.isStopped = true;
      if (call.run != null) {
        call.run.abandon();
      }
    }
    CallStop.stopAll(drained, false);
  }

  /** O8: stops it and its inner calls, because an operator has freed its job or its name. */
  public void stop() {
    isStopped = true;
    List<CallStop> own = CallStop.of(call -> call.outermost.equals(this));
    if (awaitedBy != null && hold != null) {
      // Each later release would report them again.
      awaitedBy.forget(this);
      own.forEach(each -> awaitedBy.forget(each.call));
    }
    CallStop.stopAll(own, true);
  }

  /** Returns whether it was stopped, alone or with the call that it is a part of. */
  public boolean isStopped() {
    return outermost.isStopped;
  }

  /**
   * Says how work is stopped that goes on without a thread.
   *
   * @param cancellation cancels the future or the publisher; the call ends after it
   */
  public void onStop(Runnable cancellation) {
    stop.cancelBy(
        () -> {
          try {
            cancellation.run();
          } finally {
            end();
          }
        });
    onEnd(stop::forgetCancellation);
    if (isStopped()) {
      stop.cancel();
    }
  }

  void toldToStop(Thread thread) {
    if (run != null) {
      run.interrupted(thread);
    }
  }

  /** Returns the election that guards this call. */
  public Election election() {
    return Objects.requireNonNull(election);
  }

  /** Returns whether this replica led when the call began, so that the method may run. */
  public boolean leads() {
    return (leads || isOfDelivery) && denial == null;
  }

  /**
   * Returns the leadership under which the call began. Its term is the call's fencing token. It is
   * empty on a follower, and for an election that the application implements or fakes.
   */
  public Optional<Leadership> leadership() {
    return Optional.ofNullable(leadership);
  }

  /** Returns whether it belongs to work that has begun, which must not take a skip for a result. */
  public boolean isOfRun() {
    return run != null
        || isInner()
        || forbidsSkip
        || ofThisThread().stream().anyMatch(GuardedCall::needsInnerCalls);
  }

  /** Work on demand runs on any replica, so that need not lead the election of an inner call. */
  private boolean needsInnerCalls() {
    return isOfDelivery
        || forbidsInnerSkips
        || (election != null && NameLock.onDemand(election) != null);
  }

  /** Makes an inner call of another election throw where it would be skipped. */
  public void forbidInnerSkips() {
    forbidsInnerSkips = true;
  }

  @Override
  public void interruptOnLoss() {
    wantsInterrupt = true;
    if (election != null && !hasLease()) {
      stop.interrupt();
    }
  }

  /**
   * Reacts if the lease has ended before the call, and returns whether nothing is left to watch.
   */
  boolean checkLease() {
    // In this order, since a drain releases the lease as soon as the call has ended.
    boolean isLost = leads && !hasLease() && !end.isDone();
    if (isLost && !isInner()) {
      LOG.log(
          Level.WARNING,
          description
              + " still runs, but its lease with token "
              + token()
              + " has ended; another replica may do the same work");
    }
    if (isLost) {
      interruptIfWanted();
    }
    return isLost || end.isDone();
  }

  /** An inner call may have begun during the drain, when nothing began to watch it. */
  private void interruptIfWanted() {
    Thread thread = stop.thread();
    List<CallStop> wanting =
        CallStop.of(
            call ->
                call.wantsInterrupt
                    && election().equals(call.election)
                    && thread != null
                    && thread.equals(call.stop.thread()));
    wanting.forEach(each -> each.call.wantsInterrupt = false);
    if (!wanting.isEmpty()) {
      stop.interrupt();
    }
  }

  @Override
  public boolean mayWork() {
    LeaderCall fake = outermost.described;
    return run != null ? run.mayWork() : hasLease() && (fake == null || fake.mayWork());
  }

  private boolean hasLease() {
    if (run != null) {
      return run.hasLease();
    }
    NameHold held = hold;
    if (held != null && !held.covers(this)) {
      // The grant may serve the next call by now.
      return false;
    }
    return leadership != null ? lasts(leadership) : leads && election().isLeader();
  }

  /** Returns whether the lease of a leadership is valid, even if a drain hides it. */
  public static boolean lasts(Leadership leadership) {
    return leadership instanceof LeadershipView.LeasedLeadership leased
        ? leased.view().covers(leased.term())
        : !leadership.remaining().isZero();
  }

  @Override
  public long token() {
    return run != null
        ? run.claim.token()
        : leadership().or(election()::leadership).map(Leadership::term).orElse(0L);
  }

  @Override
  public Optional<String> job() {
    return run != null ? Optional.of(run.job) : described().flatMap(LeaderCall::job);
  }

  @Override
  public Optional<Instant> due() {
    return described().map(LeaderCall::due).orElse(Optional.ofNullable(due));
  }

  @Override
  public Optional<Instant> previousDue() {
    return described()
        .map(LeaderCall::previousDue)
        .orElse(Optional.ofNullable(run == null ? null : run.claim.previousDue()));
  }

  @Override
  public int attempt() {
    return described().map(LeaderCall::attempt).orElse(run != null ? run.claim.attempt() : 1);
  }

  /** Shows the due times and the attempt of a test's run, and loses the lease with it. */
  public void describeAs(LeaderCall fake) {
    described = fake;
    if (run != null) {
      run.keepsLease = fake::mayWork;
    }
  }

  private Optional<LeaderCall> described() {
    return Optional.ofNullable(outermost.described);
  }

  /** Makes it a run of a job for logs and traces. To be called before it is entered. */
  public void identify(RunIdentity named) {
    identity = named;
  }

  /** Returns the run that it carries out or is a part of; empty for a direct call. */
  public Optional<RunIdentity> identity() {
    return Optional.ofNullable(outermost.identity);
  }

  @Override
  public <T extends @Nullable Object> T include(Callable<T> work) throws Exception {
    try (Registration marked = identity().map(RunIdentity::markLog).orElse(() -> {})) {
      return LeaderCall.super.include(work);
    }
  }

  /** Runs the part of the call that belongs to the calling thread. The call may go on elsewhere. */
  public <T extends @Nullable Object> T proceed(Callable<T> part) throws Exception {
    try (Registration entered = enter()) {
      return part.call();
    }
  }

  /** Runs a part that its caller has handed to an executor, and that nobody repeats (rule J16). */
  public <T extends @Nullable Object> T includePart(Callable<T> part) throws Exception {
    try {
      return include(part);
    } finally {
      if (run != null) {
        run.partEnds();
      }
    }
  }

  /**
   * Like {@link #proceed} until the result is closed, which adds no frame to the method's stack.
   */
  public Registration enter() {
    List<GuardedCall> entered = ofThisThread();
    if (outer == null && !isInner() && !entered.isEmpty()) {
      // A run begins on the driver's thread, and runOnce may stand inside another call.
      outer = entered.stream().filter(call -> !call.equals(this)).findFirst().orElse(null);
    }
    if (due == null && !isInner()) {
      LeaderCall.find().filter(call -> !(call instanceof GuardedCall)).ifPresent(this::describeAs);
    }
    Registration marked = identity().map(RunIdentity::enter).orElse(() -> {});
    stop.enter(entered.size());
    CallScope scope = CallScope.enter(this);
    return () -> {
      scope.close();
      stop.leave();
      marked.close();
    };
  }

  @Override
  public Fence raise(FenceStore store, @Nullable String row) throws SQLException {
    NameHold held = hold;
    String name = held == null ? null : held.lock.name;
    if (run != null) {
      return run.raise(store, row, name);
    } else if (row == null && name == null) {
      throw new IllegalArgumentException(FenceStore.NO_ROW);
    }
    return store.raise(Objects.requireNonNullElse(row, name), token(), this::hasLease);
  }

  /**
   * Fences the transactions of this call's thread, also those of inner calls (rule X3).
   *
   * @param enlist has the thread's transaction check the fence, and returns false if there is none
   */
  public void fence(BooleanSupplier enlist) {
    fence = enlist;
    enlistTransaction();
  }

  /** Puts the thread's transaction behind the fence of each call that the thread is in. */
  public static void enlistTransaction() {
    for (GuardedCall call : ofThisThread()) {
      BooleanSupplier enlist = call.fence;
      if (enlist != null && enlist.getAsBoolean()) {
        call.hadTransaction = true;
      }
    }
  }

  /** Returns whether its fence has covered a transaction. */
  public boolean hadTransaction() {
    return hadTransaction;
  }

  /** Returns the refusal among the causes of a failure, since each transaction manager wraps it. */
  public static @Nullable NotLeaderException refusalIn(@Nullable Throwable failure) {
    Throwable cause = failure;
    for (int depth = 0; cause != null && depth < MOST_CAUSES; depth++, cause = cause.getCause()) {
      if (cause instanceof NotLeaderException refusal) {
        return refusal;
      }
    }
    return null;
  }

  /** While its thread waits for the node's hand-over, that does not wait for this call. */
  void waitsForHandOver(boolean waits) {
    if (awaitedBy != null && awaitedBy.areOfNode) {
      if (waits) {
        release();
      } else {
        holdAgain();
      }
    }
  }

  /** Notes the failure that the job's record shows when the call ends. Null changes nothing. */
  public void fail(@Nullable Throwable thrown) {
    if (thrown != null) {
      failure = thrown;
    }
    if (run != null && outermost.hasEnded() && refusalIn(thrown) != null) {
      run.refusedTooLate();
    }
  }

  /** Runs an action when the call has ended. */
  @SuppressWarnings("FutureReturnValueIgnored") // The actions do not fail.
  public void onEnd(Runnable action) {
    end.thenRun(action);
  }

  /** Ends the call. It may be repeated. */
  public void end() {
    if (hold == null) {
      outcome();
    }
    end.complete(null);
  }

  /** Runs an action when the call has ended, and on demand its hold too. */
  @SuppressWarnings("FutureReturnValueIgnored") // The actions do not fail.
  public void onOver(Runnable action) {
    NameHold held = hold;
    (held == null ? end : held.ended).thenRun(action);
  }

  /** Returns whether it has ended, and on demand each inner call too. */
  public boolean isOver() {
    NameHold held = hold;
    return hasEnded() && (held == null || !held.serves(this));
  }

  /** Returns whether it has ended. */
  public boolean hasEnded() {
    return end.isDone();
  }

  /** Returns the outcome of a call that is over. The first answer stays. */
  public Outcome outcome() {
    Outcome known = outcome;
    if (known == null) {
      boolean isAbandoned = (run != null && !isInner()) ? run.end(failure) : !leads;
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

  /** Describes the failure of a call that has ended; empty for any other outcome. */
  public String error() {
    Throwable thrown = failure;
    return outcome() == Outcome.FAILED && thrown != null ? FailureText.of(thrown) : "";
  }

  /** The same with the application's first frames and the trace id, for the history. */
  public String locatedError() {
    Throwable thrown = failure;
    RunIdentity named = identity;
    return outcome() == Outcome.FAILED && thrown != null && named != null
        ? named.locate(thrown)
        : error();
  }

  /** Notes that its subscriber has cancelled it. Its work may go on, so it ends after a delay. */
  @SuppressWarnings("FutureReturnValueIgnored") // It returns the same future.
  public void cancelled(Duration delay) {
    if (run != null && !isInner() && !hasEnded()) {
      run.losePart();
    }
    end.completeOnTimeout(null, delay.toNanos(), TimeUnit.NANOSECONDS);
  }
}
