package io.election.tasks.internal;

import io.election.api.internal.LeaderMarks;
import io.election.api.lease.JobStore;
import io.election.api.lease.LeaseException;
import io.election.tasks.schedule.FormerRecords;
import io.election.tasks.schedule.JobCall;
import io.election.tasks.schedule.JobRunner;
import io.election.tasks.schedule.JobSpec;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Gathers the reads of a driver's jobs into few requests. Jobs whose read has failed are read apart
 * from the others, in groups that halve with each failure. So one slow or refused record affects
 * only its job, and an outage costs one request at a time. Used by the driver's thread alone.
 */
final class JobReads {

  /** The answer for one job. */
  record Answer(
      JobStore.@Nullable Entry entry, FormerRecords former, Optional<Long> unmarkedUntilNanos) {}

  private static final int MOST_ACTIVE = 100;

  private final JobStore store;
  private final LeaderMarks marks;
  private final JobRunner runner;
  private final JobPlatform platform;

  private final Set<ScheduledJob> wanted = new LinkedHashSet<>();
  private final Set<ScheduledJob> failing = new HashSet<>();
  private int groupSize = 1;
  private long retryNanos;

  JobReads(JobStore store, LeaderMarks marks, JobRunner runner, JobPlatform platform) {
    this.store = store;
    this.marks = marks;
    this.runner = runner;
    this.platform = platform;
    this.retryNanos = platform.nanos();
  }

  void want(ScheduledJob job) {
    wanted.add(job);
  }

  /** Further active jobs wait for every fifth poll, or a long backlog would slow its own claims. */
  boolean isCrowded() {
    return wanted.size() >= MOST_ACTIVE;
  }

  /** A write tells the job all that a read would. */
  void cancel(ScheduledJob job) {
    wanted.remove(job);
  }

  void forget(ScheduledJob job) {
    wanted.remove(job);
    failing.remove(job);
  }

  /** Takes the jobs for the next request, of those whose last read has failed or of the others. */
  List<ScheduledJob> take(boolean ofFailing) {
    if (wanted.isEmpty() || (ofFailing && platform.nanos() - retryNanos < 0)) {
      return List.of();
    }
    List<ScheduledJob> jobs =
        wanted.stream()
            .filter(job -> failing.contains(job) == ofFailing)
            .limit(ofFailing ? groupSize : Integer.MAX_VALUE)
            .toList();
    jobs.forEach(wanted::remove);
    return jobs;
  }

  /** Notes an answer, which may be that there is no store. */
  void answered(ScheduledJob job) {
    if (failing.remove(job)) {
      groupSize++;
    }
  }

  void failed(ScheduledJob job, int size, long pauseNanos) {
    failing.add(job);
    groupSize = Math.max(1, size / 2);
    retryNanos = platform.nanos() + pauseNanos;
  }

  /** Makes the requests. Unlike the other methods, it blocks and runs on any thread. */
  Map<ScheduledJob, Answer> read(Map<ScheduledJob, JobCall.Read> calls) throws LeaseException {
    Map<String, JobStore.Entry> found =
        store.read(calls.keySet().stream().map(ScheduledJob::id).distinct().toList());
    Map<String, Optional<Long>> unmarked = new HashMap<>(Map.of("", Optional.empty()));
    Map<ScheduledJob, Answer> answers = new HashMap<>();
    Map<JobTimer.Marks, Optional<Long>> ofTimers = new HashMap<>();
    Set<String> ids = null;
    for (Map.Entry<ScheduledJob, JobCall.Read> call : calls.entrySet()) {
      JobSpec spec = call.getKey().spec();
      JobStore.Entry entry = found.get(call.getKey().id());
      if (!unmarked.containsKey(spec.election())) {
        unmarked.put(
            spec.election(),
            marks
                .sinceUnmarkedLeader(spec.election())
                .map(since -> platform.nanos() - since.toNanos()));
      }
      FormerRecords former = FormerRecords.NONE;
      if (call.getValue().leads()
          && !call.getKey().timer.hasFixedId()
          && FormerRecords.areNeeded(spec, entry)) {
        ids = ids == null ? unlessRefused(store::ids, Set.of()) : ids;
        former =
            former(
                call.getKey(),
                entry != null,
                FormerRecords.candidates(spec, call.getKey().bean, ids));
      }
      Optional<Long> until = unmarked.getOrDefault(spec.election(), Optional.empty());
      Optional<Long> ofTimer = unmarkedUntil(call.getKey(), ofTimers);
      // A follower still reports the job as overdue, since that leader may not run it at all.
      if (call.getValue().leads()
          && ofTimer.isPresent()
          && (until.isEmpty() || ofTimer.get() - until.get() > 0)) {
        until = ofTimer;
      }
      answers.put(call.getKey(), new Answer(entry, former, until));
    }
    return answers;
  }

  private Optional<Long> unmarkedUntil(ScheduledJob job, Map<JobTimer.Marks, Optional<Long>> known)
      throws LeaseException {
    JobTimer.Marks own = job.timer.marks();
    if (own != null && !known.containsKey(own)) {
      Optional<Duration> since =
          unlessRefused(
              () -> own.sinceUnmarkedLeader(store, runner, job.spec().election()),
              Optional.empty());
      known.put(own, since.map(time -> platform.nanos() - time.toNanos()));
    }
    return known.getOrDefault(own, Optional.empty());
  }

  private FormerRecords former(ScheduledJob job, boolean hasRecord, List<String> candidates)
      throws LeaseException {
    Map<String, JobStore.Entry> entries =
        candidates.isEmpty() ? Map.of() : unlessRefused(() -> store.read(candidates), Map.of());
    return entries.isEmpty()
        ? FormerRecords.NONE
        : FormerRecords.choose(
            job.spec(), hasRecord, new TreeMap<>(entries).values(), job.declaredBeside(candidates));
  }

  /** One call of the store. */
  interface Request<T> {
    T send() throws LeaseException;
  }

  /** A role may allow only the records of the present jobs. */
  static <T> T unlessRefused(Request<T> request, T otherwise) throws LeaseException {
    try {
      return request.send();
    } catch (LeaseException failure) {
      if (failure.isPermanent()) {
        return otherwise;
      }
      throw failure;
    }
  }
}
