package io.election.tasks.internal.calls;

import io.election.api.Election;
import io.election.api.Fence;
import io.election.api.NotLeaderException;
import io.election.api.NotLeaderException.Reason;
import io.election.api.internal.FenceStore;
import io.election.api.lease.JobRecord.Claim;
import io.election.tasks.schedule.JobEvent;
import io.election.tasks.schedule.RunLease;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The lease in a job's record, under which a run and its inner calls work (rule J13). Safe for use
 * by any thread.
 */
public final class ClaimedRun implements CallLease {

  private enum Phase {
    IN_TIME,
    ENDED_IN_TIME,
    TIMED_OUT
  }

  final String job;
  final Claim claim;

  private final RunLease lease;
  private final long beganNanos;
  private final long limitNanos;
  private final AtomicReference<Phase> phase = new AtomicReference<>(Phase.IN_TIME);
  private final LongSupplier clock;
  private final Consumer<FenceStore> usedFences;

  /** The threads whose last {@code mayWork()} was false, or that were interrupted since. */
  private final Set<Thread> toldToStop = ConcurrentHashMap.newKeySet();

  /** The threads whose latest inner call or transaction was refused. */
  private final Set<Thread> refused = ConcurrentHashMap.newKeySet();

  /** A test may take the lease away. */
  volatile BooleanSupplier keepsLease = () -> true;

  private volatile boolean wasRefused;
  private volatile boolean hasLostPart;
  private volatile boolean isAbandoned;
  private volatile boolean hasEnded;

  /**
   * Describes a run that begins.
   *
   * @param timeout zero if it has no time limit
   * @param usedFences hears of the table that has to exclude this run if it is abandoned
   */
  public ClaimedRun(
      String job,
      JobEvent.Started started,
      Duration timeout,
      LongSupplier clock,
      Consumer<FenceStore> usedFences) {
    this.job = job;
    this.claim = started.claim();
    this.lease = started.lease();
    this.beganNanos = started.atNanos();
    this.limitNanos = timeout.toNanos();
    this.clock = clock;
    this.usedFences = usedFences;
  }

  /** Begins the call that carries it out. It ends with that call, or with the hold of its lock. */
  public GuardedCall begin(@Nullable Election election, String description) {
    FiringFacts firing = new FiringFacts(this, claim.due());
    GuardedCall call = new GuardedCall(election, description, null, firing, () -> this);
    NameLock lock = election == null ? null : NameLock.onDemand(election);
    if (lock != null) {
      call.belongTo(new NameHold(lock, call));
    }
    return call;
  }

  @Override
  public boolean covers(GuardedCall call) {
    return hasLease();
  }

  @Override
  public long token() {
    return claim.token();
  }

  /** Returns whether it runs under this lease. */
  public boolean isUnder(RunLease other) {
    return lease.equals(other);
  }

  /** J29: returns whether it has reached its time limit before its end. A true answer stays. */
  public boolean hasTimedOut() {
    if (limitNanos > 0 && clock.getAsLong() - beganNanos >= limitNanos) {
      timeOut();
    }
    return phase.get() == Phase.TIMED_OUT;
  }

  /** Lets it reach its time limit now, unless it has ended. */
  public void timeOut() {
    phase.compareAndSet(Phase.IN_TIME, Phase.TIMED_OUT);
  }

  boolean isAbandoned() {
    return isAbandoned || hasTimedOut() || lease.isAbandoned() || !keepsLease.getAsBoolean();
  }

  /** Says why it has no lease. */
  String describeLoss() {
    String loss =
        isAbandoned() ? " was abandoned" : hasEnded ? " has ended" : " has lost its lease";
    return "the run of job " + job + (hasTimedOut() ? " has reached its time limit" : loss);
  }

  boolean hasLease() {
    return !hasEnded && lease.isValid(clock.getAsLong()) && !isAbandoned();
  }

  /** Answers the job's own code, and remembers the answer. */
  @Override
  public boolean mayWork(GuardedCall call) {
    boolean may = admits(call);
    if (may) {
      toldToStop.remove(Thread.currentThread());
    } else {
      toldToStop.add(Thread.currentThread());
    }
    return may;
  }

  void interrupted(Thread thread) {
    toldToStop.add(thread);
  }

  /** The calling thread ends a part of the run. Its next part does not resume this one. */
  @Override
  public void partEnds() {
    if (toldToStop.contains(Thread.currentThread()) || refused.contains(Thread.currentThread())) {
      losePart();
    }
  }

  /** An inner call ends after the job's method, which can no longer repeat it if it was refused. */
  @Override
  public void partEndsLate(@Nullable Throwable failure) {
    if (wasRefused && CallDenial.refusalIn(failure) != null) {
      losePart();
    }
  }

  void losePart() {
    hasLostPart = true;
  }

  /** J5: a claimed firing runs even if a drain has begun. */
  @Override
  public boolean admits(GuardedCall call) {
    if (!hasLease()) {
      refuse();
      return false;
    }
    refused.remove(Thread.currentThread());
    return true;
  }

  private void refuse() {
    wasRefused = true;
    refused.add(Thread.currentThread());
  }

  /** Tells the job's code to stop for good. */
  void abandon() {
    isAbandoned = true;
  }

  /**
   * J16: returns whether the run counts as abandoned, since a run that was told to stop may have
   * done only a part of its work.
   */
  @Override
  public boolean endsAbandoned(GuardedCall call, @Nullable Throwable failure) {
    if (call.isInner()) {
      return !call.leads();
    }
    boolean hasStopped = hasLostPart || !toldToStop.isEmpty() || !refused.isEmpty();
    if (hasStopped || (wasRefused && CallDenial.refusalIn(failure) != null)) {
      abandon();
    }
    if (!hasTimedOut()) {
      phase.compareAndSet(Phase.IN_TIME, Phase.ENDED_IN_TIME);
    }
    hasEnded = true;
    return isAbandoned();
  }

  @Override
  public Fence raise(GuardedCall call, FenceStore store, @Nullable String election)
      throws SQLException {
    usedFences.accept(store);
    Fence own;
    try {
      own = store.raise(FenceStore.rowOfJob(job), lease.token(), this::hasLease);
    } catch (NotLeaderException superseded) {
      refuse();
      throw superseded;
    }
    try {
      // This also stops a predecessor's direct calls, and its firings without a record.
      String row = election != null ? election : call.lockName();
      Fence ofName = row == null ? null : store.raise(row, claim.token(), this::hasLease);
      return new RunFence(this, own, election == null ? null : ofName);
    } catch (NotLeaderException superseded) {
      // J9: a run holds its job whoever leads meanwhile.
      return new RunFence(this, own, null);
    }
  }

  /**
   * X4: keeps an abandoned run from committing.
   *
   * @param election null if only the run's lease can show that no successor has begun
   */
  private record RunFence(ClaimedRun run, Fence job, @Nullable Fence election) implements Fence {

    @Override
    public void check(Connection connection) throws SQLException {
      try {
        // The lock comes first, so an abandonment after the next line waits for this transaction.
        job.check(connection);
        if (run.isAbandoned()) {
          throw new NotLeaderException(
              "the run of job "
                  + run.job
                  + (run.hasTimedOut() ? " has reached its time limit" : " was abandoned"),
              null,
              Reason.LEASE_LOST);
        } else if (!run.hasLease()) {
          checkLapsed(connection);
        }
        run.refused.remove(Thread.currentThread());
      } catch (NotLeaderException refused) {
        run.refuse();
        throw refused;
      }
    }

    /** A transaction around the call commits when the run has ended. */
    private void checkLapsed(Connection connection) throws SQLException {
      if (election != null) {
        election.check(connection);
      } else if (!run.hasEnded) {
        throw new NotLeaderException(
            "the run of job " + run.job + " has lost its lease", null, Reason.LEASE_LOST);
      }
    }
  }
}
