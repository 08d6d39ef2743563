package io.election.tasks.schedule;

import io.election.api.lease.JobRecord;
import io.election.api.thread.internal.BargingMonitor;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The schedules of one method and bean, which run one at a time (rule J17). Their machines read
 * each other's state, so callers {@link #enter} it.
 */
public final class MethodLock {
  private final BargingMonitor monitor = new BargingMonitor();
  private final Map<RecordedPolicy, RunLock.Entrant> jobs = new LinkedHashMap<>();

  /** The direct calls that have the turn (rule J23). */
  final Set<CallTurn> calls = new HashSet<>();

  private final RunLock own = new RunLock(() -> {});
  private RunLock runs = own;
  private Runnable wake = () -> {};

  /** Takes its monitor. The caller must close the result. */
  public BargingMonitor enter() {
    return monitor.enter();
  }

  /**
   * Chooses the lock of all these schedules.
   *
   * @param ofName null unless their name is held on demand
   * @param onTurn hears when the turn of one of them may have come
   */
  public void use(@Nullable RunLock ofName, Runnable onTurn) {
    RunLock chosen = ofName == null ? own : ofName;
    if (!chosen.equals(runs)) {
      runs = chosen;
      wake = onTurn;
      List.copyOf(jobs.keySet()).forEach(this::add);
    }
  }

  boolean isOnDemand() {
    return !runs.equals(own);
  }

  void add(RecordedPolicy job) {
    remove(job);
    jobs.put(job, runs.join(wake));
    update(job, RunLock.Need.NONE);
  }

  RunLock.Entrant enterCall() {
    return own.join(() -> {});
  }

  void remove(RecordedPolicy job) {
    member(job).ifPresent(RunLock.Entrant::leave);
    jobs.remove(job);
  }

  private Optional<RunLock.Entrant> member(RecordedPolicy job) {
    return Optional.ofNullable(jobs.get(job));
  }

  void update(RecordedPolicy job, RunLock.Need need) {
    RunLock.Entrant member = jobs.get(job);
    if (member != null) {
      member.update(job.place(), need, job.readToken());
    }
  }

  boolean isShared() {
    return jobs.size() > 1 || isOnDemand();
  }

  /** Until then a predecessor's run may be unknown, or a record that another schedule inherits. */
  boolean isReadUnder(long token) {
    return !isShared() || runs.isReadUnder(token);
  }

  Stream<RecordedPolicy> withScheduleOf(JobRecord record) {
    return jobs.keySet().stream().filter(job -> job.isScheduleOf(record));
  }

  boolean isHeldAgainst(RecordedPolicy job) {
    return job.isExclusive() && member(job).filter(RunLock.Entrant::isLockedOut).isPresent();
  }

  /** Returns whether it is the turn of a job that has a firing. Otherwise the job queues up. */
  boolean admits(RecordedPolicy job, JobTime now) {
    return !job.isExclusive()
        || member(job).map(member -> member.hasTurn(now.nanos())).orElse(true);
  }

  /** The same for a job that claims its firing next. */
  boolean take(RecordedPolicy job, JobTime now) {
    return !job.isExclusive() || member(job).map(member -> member.take(now.nanos())).orElse(true);
  }

  void queueUp(RecordedPolicy job, JobTime now) {
    if (job.isExclusive()) {
      member(job).ifPresent(member -> member.queueUp(now.nanos()));
    }
  }

  void begun(RecordedPolicy job) {
    member(job).ifPresent(RunLock.Entrant::leaveQueue);
  }
}
