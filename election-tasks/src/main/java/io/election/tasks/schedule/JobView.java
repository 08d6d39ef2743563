package io.election.tasks.schedule;

import io.election.api.lease.JobRecord;
import io.election.api.lease.JobStore;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The record of one job as a replica has last seen it. A part of {@link RecordedPolicy}. */
final class JobView {

  /** After so many lost races in a row, the store's reads probably lag behind its writes. */
  private static final int QUICK_TRIES = 3;

  /** A store that keeps failing must not protect a dead run for ever (as in rule G11). */
  private static final int MOST_OUTAGES = 3;

  private @Nullable JobRecord record;
  private String version = JobStore.NO_VERSION;
  private @Nullable String damage;
  private long seenNanos;
  private boolean isFailing;
  private int outages;

  private final JobRunner runner;
  private boolean isConfirmed;
  private long askedNanos;
  private long retryNanos;
  private int conflicts;
  private @Nullable Long outageEndNanos;

  JobView(JobRunner runner, JobTime now) {
    this.runner = runner;
    this.seenNanos = now.nanos();
    this.askedNanos = now.nanos();
    this.retryNanos = now.nanos();
  }

  /** Returns null if the record is missing or damaged. */
  @Nullable JobRecord record() {
    return record;
  }

  String version() {
    return version;
  }

  @Nullable String damage() {
    return damage;
  }

  /** Returns when this version was first seen. */
  long seenNanos() {
    return seenNanos;
  }

  boolean isFailing() {
    return isFailing;
  }

  boolean isPaused() {
    return record != null && record.paused();
  }

  /** Makes the job read the record before it acts again. */
  void doubt() {
    isConfirmed = false;
  }

  /** A refusal is an answer, and so no outage. */
  void refusal() {
    isConfirmed = false;
    isFailing = false;
  }

  /** Returns whether the latest call succeeded, and was sent at that time or later. */
  boolean isConfirmedSince(long nanos) {
    return isConfirmed && askedNanos - nanos >= 0;
  }

  boolean mayAsk(JobTime now) {
    return now.nanos() - retryNanos >= 0;
  }

  void see(JobStore.@Nullable Entry entry, long sentNanos, JobTime now) {
    JobRecord found = entry instanceof JobStore.Found stored ? stored.record() : null;
    String foundVersion =
        entry instanceof JobStore.Found stored ? stored.version() : JobStore.NO_VERSION;
    if (!foundVersion.equals(version) || !Objects.equals(found, record)) {
      // G3: from the answer, since the runner may have renewed while the read was under way.
      seenNanos = now.nanos();
      conflicts = 0;
      if (found == null || found.run() == null || isRunnersWrite(found)) {
        outageEndNanos = null;
        outages = 0;
      }
    }
    if (found == null && isFailing) {
      // No leader could create the record during the outage.
      seenNanos = now.nanos();
    }
    // A runner survives one quick failure, so that is no outage.
    if (isFailing
        && now.hasPassed(runner.renewalInterval(), askedNanos)
        && outages < MOST_OUTAGES) {
      outages++;
      outageEndNanos = now.nanos();
    }
    record = found;
    version = foundVersion;
    damage = entry instanceof JobStore.Damaged damaged ? damaged.cause() : null;
    askedNanos = sentNanos;
    isConfirmed = true;
    isFailing = false;
  }

  /** Only an operator's flags change a record that has a run, apart from its runner. */
  private boolean isRunnersWrite(JobRecord found) {
    return record == null
        || record.run() == null
        || (found.paused() == record.paused() && found.runRequested() == record.runRequested());
  }

  void inheritOutage() {
    isFailing = true;
    askedNanos -= runner.ttl().toNanos();
  }

  void conflict(JobTime now) {
    isConfirmed = false;
    if (++conflicts >= QUICK_TRIES) {
      failure(now);
    }
  }

  void failure(JobTime now) {
    isConfirmed = false;
    isFailing = true;
    retryNanos = now.nanos() + runner.pollInterval().toNanos() / 4;
  }

  /**
   * J9: returns for how long a run stays valid after the latest read; zero or less if it expired.
   */
  private Duration remaining(JobRecord.Run run) {
    Duration ofRun = run.ttl().minus(unchanged());
    if (outageEndNanos == null) {
      return ofRun;
    }
    Duration ofOutage = JobRunner.LONGEST_TTL.minusNanos(askedNanos - outageEndNanos);
    return ofOutage.compareTo(ofRun) > 0 ? ofOutage : ofRun;
  }

  /** Returns whether a read that is sent now could show that the run has expired. */
  boolean mayHaveExpired(JobRecord.Run run, JobTime now) {
    return !hasExpired(run) && now.hasPassed(remaining(run), askedNanos);
  }

  /** Returns how long the record had stayed unchanged at the latest read. */
  Duration unchanged() {
    return Duration.ofNanos(askedNanos - seenNanos);
  }

  boolean hasExpired(JobRecord.Run run) {
    return remaining(run).compareTo(Duration.ZERO) <= 0;
  }
}
