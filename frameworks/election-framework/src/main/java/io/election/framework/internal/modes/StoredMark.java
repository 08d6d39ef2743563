package io.election.framework.internal.modes;

import io.election.api.Election;
import io.election.api.Leader;
import io.election.api.Leadership;
import io.election.api.internal.QuietElection;
import io.election.api.lease.JobRecord;
import io.election.api.lease.JobStore;
import io.election.api.lease.LeaseException;
import io.election.tasks.internal.calls.NameLock;
import io.election.tasks.schedule.JobRunner;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Marks the leaders of one election in the job store (rule J14). Each leader writes its token into
 * one extra record before its first claim, so a leader with a higher token does not use this store.
 */
public final class StoredMark {

  private final String id;
  private final JobStore store;
  private final JobRunner runner;
  private final LongSupplier clock;

  /** A leadership; the token 0 stands for none. */
  private record Seen(long token, boolean isOwn, long sinceNanos) {}

  /** A leadership of another replica, which counts until the next one was seen. */
  private record Ended(long token, long atNanos) {}

  // Guarded by this.
  private Seen latest = new Seen(0, false, 0);
  private Ended ended = new Ended(0, 0);

  // Used by the driver's reads.
  private volatile long markedToken;
  private volatile long unmarkedToken = -1;
  private volatile @Nullable Long unmarkedUntilNanos;

  public StoredMark(String id, JobStore store, JobRunner runner, LongSupplier clock) {
    this.id = id;
    this.store = store;
    this.runner = runner;
    this.clock = clock;
  }

  /** Notes the present leader. It never blocks, and any thread may call it. */
  public synchronized void observe(Election election) {
    Optional<Long> own = election.leadership().map(Leadership::term);
    NameLock onDemand = NameLock.onDemand(election);
    boolean follows = onDemand == null || onDemand.runs().needsName();
    long token =
        own.or(
                () ->
                    follows
                        ? QuietElection.lastSeenLeader(election).map(Leader::term)
                        : Optional.empty())
            .orElse(0L);
    if (token == latest.token()) {
      latest = new Seen(token, latest.isOwn() || own.isPresent(), latest.sinceNanos());
    } else if (token > latest.token() || own.isPresent() || onDemand != null) {
      // On demand, a short leadership that claims nothing leaves no mark either.
      if (!latest.isOwn() && (onDemand == null || latest.token() == unmarkedToken)) {
        ended = new Ended(latest.token(), clock.getAsLong());
      }
      latest = new Seen(token, own.isPresent(), clock.getAsLong());
    }
  }

  /**
   * See {@link io.election.api.internal.LeaderMarks}. It sends nothing while a marked leader stays.
   */
  public Optional<Duration> sinceUnmarkedLeader(Election election) throws LeaseException {
    Seen present;
    Ended before;
    synchronized (this) {
      observe(election);
      present = latest;
      before = ended;
    }
    if (present.token() != markedToken && present.token() != 0) {
      JobStore.Found found =
          store.read(List.of(id)).get(id) instanceof JobStore.Found valid ? valid : null;
      JobRecord.Claim mark = found == null ? null : found.record().claim();
      compare(mark == null ? 0 : mark.token(), present, before);
      if (present.token() != markedToken && present.isOwn() && election.isLeader()) {
        write(present.token(), found == null ? JobStore.NO_VERSION : found.version());
      }
    }
    return Optional.ofNullable(unmarkedUntilNanos)
        .map(until -> Duration.ofNanos(clock.getAsLong() - until));
  }

  private void compare(long stored, Seen present, Ended before) {
    if (before.token() > stored || (before.token() < stored && before.token() == unmarkedToken)) {
      unmarkedUntilNanos = before.atNanos();
    }
    // A new leader needs a moment for its mark, and nobody else claims meanwhile.
    boolean isNew = clock.getAsLong() - present.sinceNanos() < runner.ttl().toNanos();
    if (present.token() == stored) {
      markedToken = stored;
      unmarkedToken = -1;
    } else if (present.token() > stored && !present.isOwn() && !isNew) {
      unmarkedToken = present.token();
      unmarkedUntilNanos = clock.getAsLong();
    }
  }

  private void write(long token, String version) throws LeaseException {
    var mark = new JobRecord.Claim(Instant.EPOCH, null, 1, runner.name(), token, Instant.EPOCH);
    JobRecord record = JobRecord.of(id, "no job: the latest leader that uses this store");
    if (store.write(record.withRun(mark, null), version).isPresent()) {
      markedToken = token;
    }
  }
}
