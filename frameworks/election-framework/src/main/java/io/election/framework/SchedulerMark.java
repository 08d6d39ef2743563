package io.election.framework;

import io.election.api.Election;
import io.election.api.lease.JobStore;
import io.election.api.lease.LeaseException;
import io.election.framework.internal.modes.StoredMark;
import io.election.tasks.internal.JobTimer;
import io.election.tasks.internal.calls.NameLock;
import io.election.tasks.schedule.JobRunner;
import io.election.tasks.schedule.JobSpec;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Marks the leaders of one election that schedule jobs in code (rule J14). Any other leader may be
 * an earlier version of the application, which runs the same tasks without their records.
 */
final class SchedulerMark implements JobTimer.Marks {

  private final String prefix;
  private final Election election;

  // Guarded by this. Each start of the runtime opens another store.
  private @Nullable JobStore store;
  private @Nullable StoredMark mark;

  /** Among members, a name has other tokens than the default election, even if both read alike. */
  private SchedulerMark(String name, Election election) {
    this.prefix = name.isEmpty() ? "scheduler of " : "scheduler of the name ";
    this.election = election;
  }

  /** Returns null for a lock: a short call would end before its mark. */
  static @Nullable SchedulerMark of(String name, Election election) {
    return NameLock.isExclusive(election) ? null : new SchedulerMark(name, election);
  }

  @Override
  public Optional<Duration> sinceUnmarkedLeader(JobStore present, JobRunner runner, String name)
      throws LeaseException {
    return mark(present, runner, name).sinceUnmarkedLeader(election);
  }

  private synchronized StoredMark mark(JobStore present, JobRunner runner, String name) {
    if (mark == null || !present.equals(store)) {
      store = present;
      mark = new StoredMark(JobSpec.storableKey(prefix + name), present, runner, System::nanoTime);
    }
    return mark;
  }
}
