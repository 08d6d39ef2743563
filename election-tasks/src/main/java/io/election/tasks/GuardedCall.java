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
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One call of a {@code @LeaderOnly} method, from the check of the lease to the end of its work. It
 * carries its election, its run, its fence and its thread. A drain waits for it (rule R2), and a
 * stop interrupts it if it outlasts the drain (rule R3). Safe for use by any thread.
 */
public final class GuardedCall extends DrainHold implements LeaderCall, FenceStore.Call {
  private static final System.Logger LOG = QueuedLogger.create();

  /** Causes may form a circle. */
  private static final int MOST_CAUSES = 32;

  /** The calls that have a thread, for interrupts. */
  private static final Set<GuardedCall> ENTERED = ConcurrentHashMap.newKeySet();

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
  private final boolean isInner;
  private volatile @Nullable Throwable failure;
  private volatile boolean wantsInterrupt;
  private volatile boolean forbidsInnerSkips;
  private volatile @Nullable BooleanSupplier fence;
  private volatile boolean hadTransaction;
  private volatile @Nullable Outcome outcome;

  private volatile @Nullable GuardedCall outer;

  // Only a direct call on demand has one of these.
  private volatile NameLock.@Nullable Ticket ticket;
  private volatile @Nullable CallDenial denial;

  /** Guarded by this, so that no interrupt reaches a thread that has left the call. */
  private @Nullable Thread thread;

  private boolean isInterruptedByOperator;

  private GuardedCall(
      @Nullable Election election,
      String description,
      @Nullable ClaimedRun run,
      @Nullable Instant due,
      @Nullable GuardedCall around) {
    this(
        election,
        description,
        run,
        due,
        around != null,
        around != null && around.isOfDelivery,
        around != null ? around.leadership : null);
  }

  private GuardedCall(
      @Nullable Election election,
      String description,
      @Nullable ClaimedRun run,
      @Nullable Instant due,
      boolean isInner,
      boolean isOfDelivery,
      @Nullable Leadership inherited) {
    super(description);
    this.isOfDelivery = isOfDelivery;
    this.isInner = isInner;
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
      this.leadership = isInner || isOfDelivery ? inherited : election.leadership().orElse(null);
      // J5: a claimed firing runs even if a drain has begun.
      this.leads =
          run != null ? run.admits() : leadership != null && (!isInner || lasts(leadership));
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
    GuardedCall around = around(election);
    return around == null ? outermost(election, description) : around.inner(election, description);
  }

  /** Returns the innermost call of an election that the calling thread is in. */
  static @Nullable GuardedCall around(Election election) {
    if (LeaderCall.find().orElse(null) instanceof GuardedCall innermost) {
      // An annotation and runExclusively reach one lock through different objects.
      NameLock lock = NameLock.of(election);
      for (GuardedCall around : withOuter(innermost)) {
        Election other = around.election;
        if (election.equals(other)
            || (lock != null && other != null && lock.equals(NameLock.of(other)))) {
          return around;
        }
      }
    }
    return null;
  }

  static GuardedCall outermost(Election election, String description) {
    return new GuardedCall(election, description, null, null, null);
  }

  GuardedCall inner(Election same, String named) {
    GuardedCall call = new GuardedCall(same, named, run, due, this);
    Optional.ofNullable(ticket).ifPresent(call::share);
    return call;
  }

  static GuardedCall denied(String description, CallDenial denial) {
    GuardedCall call = new GuardedCall(null, description, null, null, null);
    call.denial = denial;
    return call;
  }

  void share(NameLock.Ticket held) {
    ticket = held;
    if (!held.add(this)) {
      denial =
          new CallDenial(description + " does not run: the call around it has ended", null, false);
    }
  }

  NameLock.@Nullable Ticket ticket() {
    return ticket;
  }

  /** Returns why a call on demand has not got its name. */
  public Optional<CallDenial> denial() {
    return Optional.ofNullable(denial);
  }

  /** Makes a refused call throw, since its caller must not take a skip for a result. */
  public void forbidSkip() {
    denial().ifPresent(busy -> denial = new CallDenial(busy.message(), busy.holder(), false));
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
        election, description, null, null, false, true, election.leadership().orElse(latest));
  }

  /** Begins the call of a firing that has no record. */
  public static GuardedCall ofFiring(Election election, String description, Instant due) {
    return new GuardedCall(election, description, null, due, null);
  }

  /** Begins the call that carries out a run. The run ends with it. */
  public static GuardedCall ofRun(@Nullable Election election, String description, ClaimedRun run) {
    return new GuardedCall(election, description, run, run.claim.due(), null);
  }

  /** Returns the calls that the calling thread is in, the innermost first. */
  public static List<GuardedCall> ofThisThread() {
    return CallScope.all(GuardedCall.class).stream()
        .filter(call -> call.isOn(Thread.currentThread()))
        .distinct()
        .toList();
  }

  private synchronized boolean isOn(Thread other) {
    return other.equals(thread);
  }

  private static List<GuardedCall> withOuter(@Nullable GuardedCall innermost) {
    List<GuardedCall> calls = new ArrayList<>();
    for (GuardedCall call = innermost; call != null; call = call.outer) {
      calls.add(call);
    }
    return calls;
  }

  /**
   * Interrupts each thread that is in a call of these elections, once. To be called after their
   * last drain; otherwise a framework would wait for the calls again, while the next leader works.
   */
  public static void interruptAll(Set<Election> elections) {
    // No drain has waited for the calls of an election that the application implements.
    Predicate<GuardedCall> isDrained =
        call -> call.awaitedBy != null && elections.contains(call.election);
    ENTERED.stream()
        .filter(call -> isDrained.test(call) && withOuter(call.outer).stream().noneMatch(isDrained))
        .forEach(GuardedCall::interruptForStop);
  }

  /** Interrupts a run that an operator has abandoned. The interrupt does not outlast the call. */
  public synchronized void interruptForOperator() {
    isInterruptedByOperator = thread != null;
    if (awaitedBy != null && NameLock.onDemand(election()) != null) {
      // Each later release would report it again.
      awaitedBy.forget(this);
    }
    interrupt();
  }

  private synchronized void interrupt() {
    if (thread != null) {
      if (run != null) {
        run.interrupted();
      }
      thread.interrupt();
    }
  }

  private synchronized void interruptForStop() {
    if (thread != null) {
      LOG.log(
          Level.INFO,
          "the application is stopping and no longer leads, so it interrupts " + description);
      if (run != null) {
        run.abandon();
      }
      thread.interrupt();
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
    return run != null || isInner || ofThisThread().stream().anyMatch(GuardedCall::needsInnerCalls);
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
      interrupt();
    }
  }

  /**
   * Reacts if the lease has ended before the call, and returns whether nothing is left to watch.
   */
  boolean checkLease() {
    // In this order, since a drain releases the lease as soon as the call has ended.
    boolean isLost = leads && !hasLease() && !end.isDone();
    if (isLost && !isInner) {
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
  private synchronized void interruptIfWanted() {
    boolean isWanted = false;
    for (GuardedCall call : ENTERED) {
      if (call.wantsInterrupt
          && election().equals(call.election)
          && withOuter(call).contains(this)) {
        call.wantsInterrupt = false;
        isWanted = true;
      }
    }
    if (isWanted) {
      interrupt();
    }
  }

  @Override
  public boolean mayWork() {
    return run != null ? run.mayWork() : hasLease();
  }

  private boolean hasLease() {
    if (run != null) {
      return run.hasLease();
    }
    NameLock.Ticket held = ticket;
    if (held != null && held.isOver()) {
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
    return run != null ? Optional.of(run.job) : Optional.empty();
  }

  @Override
  public Optional<Instant> due() {
    return Optional.ofNullable(due);
  }

  @Override
  public Optional<Instant> previousDue() {
    return run != null ? Optional.ofNullable(run.claim.previousDue()) : Optional.empty();
  }

  @Override
  public int attempt() {
    return run != null ? run.claim.attempt() : 1;
  }

  /** Runs the part of the call that belongs to the calling thread. The call may go on elsewhere. */
  public <T extends @Nullable Object> T proceed(Callable<T> part) throws Exception {
    try (Registration entered = enter()) {
      return part.call();
    }
  }

  /** The same until the result is closed, which adds no frame to the method's stack. */
  public Registration enter() {
    outer = ofThisThread().stream().findFirst().orElse(null);
    setThread(Thread.currentThread());
    ENTERED.add(this);
    CallScope scope = CallScope.enter(this);
    return () -> {
      scope.close();
      ENTERED.remove(this);
      setThread(null);
    };
  }

  private synchronized void setThread(@Nullable Thread running) {
    thread = running;
    if (running == null && isInterruptedByOperator) {
      Thread.interrupted();
    }
  }

  @Override
  public Fence raise(FenceStore store, @Nullable String row) throws SQLException {
    return run != null
        ? run.raise(store, row)
        : store.raise(Objects.requireNonNull(row), token(), this::hasLease);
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
  }

  /** Runs an action when the call has ended. */
  @SuppressWarnings("FutureReturnValueIgnored") // The actions do not fail.
  public void onEnd(Runnable action) {
    end.thenRun(action);
  }

  /** Ends the call. It may be repeated. */
  public void end() {
    outcome();
    end.complete(null);
  }

  /** Returns whether it has ended. */
  public boolean hasEnded() {
    return end.isDone();
  }

  /** Returns the outcome of a call that ends. The first answer stays. */
  public Outcome outcome() {
    Outcome known = outcome;
    if (known == null) {
      boolean isAbandoned = (run != null && !isInner) ? run.end(failure) : !leads;
      known =
          isAbandoned ? Outcome.ABANDONED : failure != null ? Outcome.FAILED : Outcome.SUCCEEDED;
      outcome = known;
    }
    return known;
  }

  /** Describes the failure of a call that has ended; empty for any other outcome. */
  public String error() {
    Throwable thrown = failure;
    return outcome() == Outcome.FAILED && thrown != null ? FailureText.of(thrown) : "";
  }

  /** Ends the call after a delay, for work that goes on and will not report its end. */
  @SuppressWarnings("FutureReturnValueIgnored") // It returns the same future.
  public void endAfter(Duration delay) {
    end.completeOnTimeout(null, delay.toNanos(), TimeUnit.NANOSECONDS);
  }
}
