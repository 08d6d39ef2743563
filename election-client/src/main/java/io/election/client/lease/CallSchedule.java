package io.election.client.lease;

import io.election.api.internal.KeyedNames;
import io.election.api.lease.CallPolicy;
import io.election.api.lease.Grant;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a {@link LeaseSession} acquires, renews and releases, within the limits of a {@link
 * CallPolicy}. It affects only liveness: no decision here lengthens a lease.
 */
final class CallSchedule {
  /** With four fifths of the lease left when a renewal is due, two may fail before work stops. */
  private static final int BEATS_IN_TTL = 5;

  /** The poll interval is multiplied for each of so many names, since each poll reads them all. */
  private static final int NAMES_PER_POLL_INTERVAL = 100;

  /** O9: a lock's rest is so much shorter too. */
  private static final int LOCK_POLLS_IN_POLL = 5;

  /** O9: most keys are held briefly, and the caller that waits for one may hold others. */
  private static final int KEY_POLLS_IN_LOCK_POLL = 10;

  /** The polls of a key slow down, so that a pause adds only this part to its wait. */
  private static final int PAUSES_IN_WAIT = 8;

  /** A failed release is repeated soon whatever the ttl, since a process that closes waits. */
  private static final long RELEASE_PAUSE_NANOS = 100_000_000;

  /** The names that are wanted and not held. */
  final CallQueue<String> acquisitions;

  /** The names that are held. */
  final CallQueue<String> renewals;

  /** The grants that were given up, until the server has answered (rule G7). */
  final CallQueue<Grant> releases;

  /** The names that are asked for sooner than others after a refusal. */
  Predicate<String> isPolledFaster = name -> false;

  private final CallPolicy policy;
  private final long ttlNanos;
  private final long beatNanos;
  private long acquireFromNanos = Long.MIN_VALUE;
  private long queueingSinceNanos;
  private long queueingUntilNanos = Long.MIN_VALUE;
  private @Nullable String overload;

  CallSchedule(CallPolicy policy, Duration ttl) {
    this.policy = policy;
    this.ttlNanos = ttl.toNanos();
    this.beatNanos = ttlNanos / BEATS_IN_TTL;
    // Nothing is lost by waiting, and a server that starts has enough to do.
    this.acquisitions = new CallQueue<>(policy.namesPerCall(), beatNanos / 2, ttlNanos);
    this.renewals = new CallQueue<>(policy.namesPerCall(), beatNanos / 2, beatNanos / 2);
    // G8: thousands of keys must not cost the client its elections.
    renewals.isUrgent = name -> !KeyedNames.isKey(name);
    this.releases =
        new CallQueue<>(
            policy.namesPerCall(), Math.min(beatNanos / 2, RELEASE_PAUSE_NANOS), beatNanos);
  }

  /** The time between two renewals of a name. */
  long beatNanos() {
    return beatNanos;
  }

  /** Begins the calls that are due, and hands each to the consumer of its kind. */
  void begin(
      long nowNanos,
      Consumer<List<Grant>> release,
      Consumer<List<String>> renew,
      Consumer<List<String>> acquire) {
    while (releaseAtNanos() <= nowNanos) {
      // Without filling up, so that a release that fails does not keep later ones in the queue.
      release.accept(releases.begin(nowNanos, nowNanos, nowNanos));
    }
    while (renewAtNanos() <= nowNanos) {
      renew.accept(renewals.begin(nowNanos, Long.MAX_VALUE, nowNanos + beatNanos));
    }
    watchLoad(nowNanos);
    while (acquireAtNanos() <= nowNanos) {
      long horizonNanos =
          isPolledFaster.test(acquisitions.first()) ? nowNanos + lockPollNanos() : Long.MAX_VALUE;
      acquire.accept(acquisitions.begin(nowNanos, horizonNanos, nowNanos + pollNanos()));
    }
  }

  /**
   * Takes in a name that a call has not brought.
   *
   * @param waitedNanos from the first call for the name to this one
   */
  void refused(String name, long sentAtNanos, long waitedNanos) {
    if (isPolledFaster.test(name)) {
      long longest = lockPollNanos();
      long shortest = KeyedNames.isKey(name) ? longest / KEY_POLLS_IN_LOCK_POLL : longest;
      long pause = Math.clamp(waitedNanos / PAUSES_IN_WAIT, shortest, longest);
      acquisitions.hurry(name, sentAtNanos + pause);
    }
  }

  private long lockPollNanos() {
    return pollNanos(acquisitions.size(), false) / LOCK_POLLS_IN_POLL;
  }

  /** When the next call is due, if no call ends before. */
  long dueNanos() {
    return Math.min(releaseAtNanos(), Math.min(renewAtNanos(), acquireAtNanos()));
  }

  private long renewAtNanos() {
    return dueNanos(renewals, policy.parallelCalls());
  }

  private long acquireAtNanos() {
    return Math.max(acquireFromNanos, dueNanos(acquisitions, policy.parallelCalls() / 4));
  }

  private long releaseAtNanos() {
    return dueNanos(releases, policy.parallelCalls() / (renewals.size() == 0 ? 1 : 4));
  }

  private static long dueNanos(CallQueue<?> queue, int mostCalls) {
    return queue.callsUnderWay() < Math.max(1, mostCalls) ? queue.dueNanos() : Long.MAX_VALUE;
  }

  private long pollNanos() {
    return pollNanos(acquisitions.size(), renewals.size() > 0);
  }

  /** A client that also renews polls half as often, so that it costs the server no more. */
  long pollNanos(int wantedNames, boolean renews) {
    long factor = 1L + wantedNames / NAMES_PER_POLL_INTERVAL;
    double nanos = (double) shortestPollNanos() * factor * (renews ? 2 : 1);
    return (long) Math.min(nanos, (double) beatNanos);
  }

  long shortestPollNanos() {
    Duration beat = Duration.ofNanos(beatNanos);
    return (policy.pollInterval().compareTo(beat) < 0 ? policy.pollInterval() : beat).toNanos();
  }

  /** G8: the client takes no further name while it cannot keep up with those that it has. */
  private void watchLoad(long nowNanos) {
    boolean isQueueing = renewals.dueNanos() < nowNanos - beatNanos / 2;
    boolean isFailing = renewals.failing() > Math.max(1, renewals.size() / 20);
    if (isQueueing || isFailing) {
      acquireFromNanos = nowNanos + beatNanos / 2;
    }
    if (nowNanos >= queueingUntilNanos) {
      queueingSinceNanos = nowNanos;
      overload = null;
    }
    if (isQueueing) {
      queueingUntilNanos = nowNanos + ttlNanos;
      if (overload == null && nowNanos - queueingSinceNanos >= ttlNanos) {
        overload =
            String.format(
                Locale.ROOT,
                "the server cannot renew more than about %d names in time, so this process takes"
                    + " no further name (use a longer ttl, or more processes)",
                renewals.size());
      }
    }
  }

  /** The cause of a failure that still lasts, or the reason why wanted names are not asked for. */
  Optional<String> trouble() {
    return renewals
        .failure()
        .or(acquisitions::failure)
        .map(this::describe)
        .or(() -> releases.failure().map(Map.Entry::getValue))
        .or(() -> Optional.ofNullable(acquisitions.size() == 0 ? null : overload));
  }

  /** Names the election unless most names fail, in which case the server is the cause. */
  private String describe(Map.Entry<String, String> failure) {
    int failing = renewals.failing() + acquisitions.failing();
    return 2 * failing <= renewals.size() + acquisitions.size()
        ? RefusedNames.describe(failure.getKey(), failure.getValue())
        : failure.getValue();
  }
}
