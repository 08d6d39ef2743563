package io.election.framework.jobs;

import io.election.api.Election;
import io.election.api.lease.JobHistoryEvent;
import io.election.api.lease.JobRecord;
import io.election.api.lease.JobStore;
import io.election.api.lease.LeaseException;
import io.election.tasks.internal.JobDriver;
import io.election.tasks.internal.JobRecords;
import io.election.tasks.schedule.JobActions;
import io.election.tasks.schedule.JobSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * {@linkplain JobActions#forget Forgets} cancelled jobs, as an operator would. Each replica that
 * cancels a job does so, since none may lead then. The claim stays, so no firing is repeated (rule
 * J15). Safe for use by any thread.
 */
final class CancelledJobs {

  /** An application may cancel all jobs and schedule them again, which must lose no owed firing. */
  static final Duration GRACE = Duration.ofSeconds(10);

  private final JobDispatcher dispatcher;
  private final Function<Election, Optional<JobRecords>> records;

  private final Map<List<String>, Clearing> waiting = new ConcurrentHashMap<>();

  /** One call at a time leaves the store's connections to the runs. */
  private final Object storeLock = new Object();

  /** An outage must not block the framework's threads once for each job. Guarded by that lock. */
  private long retryNanos;

  CancelledJobs(JobDispatcher dispatcher, Function<Election, Optional<JobRecords>> records) {
    this.dispatcher = dispatcher;
    this.records = records;
  }

  synchronized void add(JobSpec job, Election election) {
    Clearing clearing = new Clearing(job, election);
    waiting.put(JobGuards.key(job), clearing);
    dispatcher.plan(clearing, GRACE);
  }

  /** The job is scheduled again. */
  synchronized void remove(JobSpec job) {
    Optional.ofNullable(waiting.remove(JobGuards.key(job))).ifPresent(dispatcher::cancel);
  }

  /** A bean may cancel its jobs when it stops. They go on elsewhere, so their records stay. */
  synchronized void close() {
    waiting.values().forEach(clearing -> remove(clearing.job));
  }

  private final class Clearing implements JobDispatcher.Step {
    private final JobSpec job;
    private final Election election;

    Clearing(JobSpec job, Election election) {
      this.job = job;
      this.election = election;
    }

    private boolean isWanted() {
      return equals(waiting.get(JobGuards.key(job)));
    }

    @Override
    public @Nullable Runnable prepare() {
      boolean isDone;
      synchronized (storeLock) {
        try {
          isDone = dispatcher.now() >= retryNanos && clear();
        } catch (LeaseException failure) {
          isDone = failure.isPermanent();
          retryNanos = isDone ? 0 : dispatcher.now() + GRACE.toNanos();
        }
      }
      synchronized (CancelledJobs.this) {
        if (isDone) {
          waiting.remove(JobGuards.key(job), this);
        } else if (isWanted()) {
          dispatcher.plan(this, GRACE);
        }
      }
      return null;
    }

    private boolean clear() throws LeaseException {
      JobRecords place = records.apply(election).orElse(null);
      JobDriver driver = place == null ? null : place.driver().orElse(null);
      if (place == null || driver == null || driver.isStopping()) {
        return true;
      }
      String id = job.in(place.defaultElection()).id();
      if (!(driver.store().read(List.of(id)).get(id) instanceof JobStore.Found found)) {
        return true;
      }
      JobRecord record = found.record();
      if (record.run() != null) {
        // The end of a run may plan the next one.
        return false;
      }
      JobRecord forgotten = JobActions.forget(record, null);
      if (forgotten.equals(record) || !isWanted()) {
        return true;
      } else if (driver.store().write(forgotten, found.version()).isEmpty()) {
        return false;
      }
      JobHistoryEvent event =
          JobHistoryEvent.ofAction(
              JobHistoryEvent.Kind.FORGOTTEN, Instant.now(), driver.replica(), "");
      driver.histories().ifPresent(all -> all.add(id, event, Duration.ZERO));
      return true;
    }
  }
}
