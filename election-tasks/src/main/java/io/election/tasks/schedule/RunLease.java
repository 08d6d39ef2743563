package io.election.tasks.schedule;

import io.election.api.lease.JobRecord;
import io.election.api.lease.JobRecord.Claim;
import io.election.api.lease.JobRecord.Outcome;
import io.election.api.lease.JobRecord.Result;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/** The hold of one replica on a job (rule J9). Runs that overlap or are frequent share one. */
public final class RunLease {

  final String id;

  /** The latest firing under this lease. */
  Claim claim;

  int running;
  boolean isLost;

  /** The latest run that has ended, and when. */
  @Nullable Result result;

  JobTime ended;

  private final JobRunner runner;
  private final Claim first;
  private long busySinceNanos;
  private long renewedNanos;

  /** It never falls, since a write whose answer was lost must not shorten the lease. */
  private long ttlMillis;

  private volatile long untilNanos;

  RunLease(JobRunner runner, Claim claim, JobTime now) {
    this.runner = runner;
    this.id = runner.runIds().get();
    this.claim = claim;
    this.first = claim;
    this.ended = now;
    this.ttlMillis = runner.ttl().toMillis();
    this.untilNanos = now.nanos();
  }

  /** Returns whether the lease covers this instant. Any thread may ask. */
  public boolean isValid(long nowNanos) {
    return nowNanos - untilNanos < 0;
  }

  boolean isIn(JobRecord record) {
    return record.run() != null && record.run().id().equals(id);
  }

  /** Returns whether a record is from before this lease. */
  boolean isUnknownTo(JobRecord record) {
    Claim stored = record.claim();
    return stored == null
        || (stored.token() <= first.token() && stored.due().isBefore(first.due()));
  }

  boolean needsRenewal(JobTime now) {
    return !isValid(now.nanos()) || now.hasPassed(runner.renewalInterval(), renewedNanos);
  }

  /** Returns the lease for the next write. Its ttl is the time that the run has lasted. */
  JobRecord.Run toStore(JobTime now) {
    if (running > 0) {
      long lasted = now.since(busySinceNanos).toMillis();
      ttlMillis = Math.max(ttlMillis, Math.min(lasted, JobRunner.LONGEST_TTL.toMillis()));
    }
    return new JobRecord.Run(id, Duration.ofMillis(ttlMillis));
  }

  /** G1: the lease counts from when the write was sent. */
  void renewed(long sentNanos, Duration ttl) {
    renewedNanos = sentNanos;
    untilNanos = sentNanos + (long) (ttl.toNanos() * (1 - runner.maxClockDrift()));
  }

  void begin(Claim begun, JobTime now) {
    claim = begun;
    if (running++ == 0) {
      busySinceNanos = now.nanos();
    }
  }

  void end(long beganNanos, @Nullable String error, JobTime now) {
    Duration duration = now.since(beganNanos).truncatedTo(ChronoUnit.MILLIS);
    running--;
    ended = now;
    result =
        error == null
            ? new Result(Outcome.SUCCEEDED, duration, "")
            : new Result(Outcome.FAILED, duration, JobSpec.storable(error));
  }

  /** Ends the lease until it is renewed. */
  void expire(JobTime now) {
    untilNanos = now.nanos();
  }
}
