package io.election.tasks.schedule;

import io.election.api.lease.JobRecord;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Lets the schedules of one method and bean run one at a time, in the order in which they came to
 * wait (rule J17). Their machines read each other's state, so callers synchronize on this object.
 */
public final class MethodLock {

  private final List<RecordedPolicy> jobs = new ArrayList<>();

  /** Each job that waits, and when it last had to. A job that does not take its turn loses it. */
  private final Map<RecordedPolicy, Long> queue = new LinkedHashMap<>();

  void add(RecordedPolicy job) {
    jobs.add(job);
  }

  void remove(RecordedPolicy job) {
    jobs.remove(job);
    queue.remove(job);
  }

  boolean isShared() {
    return jobs.size() > 1;
  }

  /** Until then a predecessor's run may be unknown, or a record that another schedule inherits. */
  boolean isReadUnder(long token) {
    return !isShared() || jobs.stream().allMatch(job -> job.isReadUnder(token));
  }

  Stream<RecordedPolicy> withScheduleOf(JobRecord record) {
    return jobs.stream().filter(job -> job.isScheduleOf(record));
  }

  boolean isHeldAgainst(RecordedPolicy job) {
    return isShared()
        && job.isExclusive()
        && jobs.stream().anyMatch(other -> !other.equals(job) && other.excludesOthers());
  }

  /** Returns whether it is the turn of a job that has a firing. Otherwise the job queues up. */
  boolean admits(RecordedPolicy job, JobTime now) {
    if (!isShared() || !job.isExclusive()) {
      return true;
    }
    queue.values().removeIf(since -> now.hasPassed(FiringPlan.ON_TIME, since));
    if (isHeldAgainst(job) || !(queue.isEmpty() || queue.keySet().iterator().next().equals(job))) {
      queueUp(job, now);
      return false;
    }
    return true;
  }

  void queueUp(RecordedPolicy job, JobTime now) {
    if (job.isExclusive()) {
      queue.put(job, now.nanos());
    }
  }

  void begun(RecordedPolicy job) {
    queue.remove(job);
  }
}
