package io.election.simulator.jobs;

import io.election.api.JobAbandoned;
import io.election.api.JobFailed;
import io.election.api.JobMissed;
import io.election.api.JobRunEvent;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * Checks the invariant Heard: a listener on some replica hears of each run that fails or is cut
 * short, and of each miss. {@link Exemption#UNHEARD} and {@link Exemption#SHARED_LEASE} limit it.
 */
final class ListenerLedger {

  /** A miss has the attempt 0. */
  private record Trouble(JobLedger job, long due, int attempt) {}

  /** A dead run waits for its ttl of up to a minute, and for the end of an outage. */
  private static final long LONGEST_SILENCE = 150_000;

  private final JobWorld world;

  /** Each with the time at which it happened. */
  private final Map<Trouble, Long> owed = new LinkedHashMap<>();

  private final Set<Trouble> settled = new HashSet<>();

  ListenerLedger(JobWorld world) {
    this.world = world;
  }

  /** A run has thrown, or has stopped halfway. */
  void ended(JobLedger job, JobRun run) {
    owed.putIfAbsent(new Trouble(job, run.due, run.call.attempt()), world.now);
  }

  /** The replica of a run has ended, so only its record can tell of it. */
  void killed(JobLedger job, JobRun run) {
    boolean sharesLease = run.plan.spec().mayOverlap() || run.plan.spec().schedule().isFrequent();
    if (run.lease != null && !sharesLease) {
      ended(job, run);
    }
  }

  void missed(JobLedger job, Instant due) {
    owed.putIfAbsent(new Trouble(job, due.toEpochMilli(), 0), world.now);
  }

  /** A listener has heard an event, or is exempt from it. */
  void settle(JobRunEvent event) {
    JobLedger job = world.store.owners.get(event.job());
    long due = event.due().toEpochMilli();
    if (event instanceof JobFailed run) {
      settled.add(new Trouble(job, due, run.attempt()));
    } else if (event instanceof JobAbandoned run) {
      settled.add(new Trouble(job, due, run.attempt()));
    } else if (event instanceof JobMissed) {
      settled.add(new Trouble(job, due, 0));
    }
  }

  /** A restore has erased what only the record knew. */
  void forget(JobLedger job, JobRun run) {
    settled.add(new Trouble(job, run.due, run.call.attempt()));
  }

  void requireHeard() {
    owed.forEach(
        (trouble, since) ->
            world.require(
                settled.contains(trouble) || world.now - since < LONGEST_SILENCE,
                "Heard: no listener hears of "
                    + (trouble.attempt() == 0 ? "the miss" : "attempt " + trouble.attempt())
                    + " of "
                    + trouble.due()));
  }
}
