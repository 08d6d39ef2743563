package io.election.tasks.internal.calls;

import io.election.api.Election;
import io.election.api.NotLeaderException.Reason;
import io.election.engine.loop.GrantedCall;
import io.election.tasks.internal.calls.NameCampaign.SeenHolder;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A direct call that waits for its name. It decides when the wait ends with a refusal (rule O6).
 * The monitor of its {@link NameLock} guards it.
 */
final class CallRequest {
  /** Keeps the sums of nanoseconds in their range. */
  private static final long LONGEST_WAIT_NANOS = Long.MAX_VALUE / 4;

  final Election election;
  final String description;
  final long sinceNanos;

  /** The wait that it has stated, or else zero. */
  final long statedNanos;

  final CompletableFuture<GuardedCall> answer = new CompletableFuture<>();

  /** Null for an inner call, which waits for nothing. */
  volatile @Nullable NameHold hold;

  /** The answer on its way to the caller. */
  @Nullable GuardedCall decided;

  /** Whether it has to wait for the server or a sibling. */
  volatile boolean waits;

  /** What the container hears if the caller awaits the lock; null for an inner call. */
  volatile @Nullable GrantedCall grant;

  /** With these, {@link CallDeadlines} orders the calls. */
  long checkNanos;

  long arrival;

  private final NameLock lock;
  private final @Nullable GuardedCall outer = CallNesting.innermost();
  private final boolean hasCaller = CallNesting.hasCaller();
  private final @Nullable GuardedCall job = CallNesting.job();
  private final boolean hasOwnWait;
  private final boolean isSkippable;
  private final long cancelledBeforeNanos;

  CallRequest(
      NameLock lock,
      Election election,
      String description,
      @Nullable Duration wait,
      boolean allowsSkip) {
    this.lock = lock;
    this.election = election;
    this.description = description;
    this.hasOwnWait = wait != null;
    this.isSkippable = allowsSkip && !hasCaller;
    this.statedNanos =
        wait == null ? 0 : Math.min(TimeUnit.NANOSECONDS.convert(wait), LONGEST_WAIT_NANOS);
    this.sinceNanos = lock.campaign.nanos();
    this.cancelledBeforeNanos = lock.cancelled.keptNanos();
  }

  /** O6: returns how long it waits for a busy name. */
  long waitNanos() {
    if (hasOwnWait) {
      return statedNanos;
    }
    long usual = isSkippable ? lock.renewalNanos() : lock.usualWaitNanos();
    return (isInJob() ? Math.max(usual, CallNesting.WAIT_IN_JOB.toNanos()) : usual)
        + behindCancelledNanos();
  }

  /** O12: that time counts against neither the usual wait nor the bound. */
  private long behindCancelledNanos() {
    return lock.cancelled.keptNanos() - cancelledBeforeNanos;
  }

  private boolean isInJob() {
    return job != null && !job.stop.wasCutShort() && !job.hasEnded();
  }

  /** Returns how long it waits for a server that does not answer. */
  private long boundNanos() {
    long least = lock.usualWaitNanos() + behindCancelledNanos();
    return Math.max(waitNanos(), least) + NameLock.SLACK_NANOS;
  }

  boolean isAnsweredAtOnce() {
    return !waits && answer.isDone();
  }

  GuardedCall begun(CallLease lease) {
    return GuardedCalls.direct(election, description, outer, () -> lease);
  }

  /** O6: the work around a call must not take a skip for a result. */
  GuardedCall denied(CallDenial denial) {
    return GuardedCalls.direct(
        null, description, null, () -> new CallLease.None(denial, hasCaller));
  }

  /** Gives the request up, and returns its answer if that has come first. */
  Optional<GuardedCall> withdraw() {
    boolean isInTime = answer.cancel(false);
    lock.campaign.wake();
    return isInTime ? Optional.empty() : Optional.of(answer.join());
  }

  /** Returns whether the lock has missed the bound. The wait for a sibling has none. */
  boolean isOverdue() {
    NameHold own = hold;
    return own != null
        && own.isAsking()
        && lock.campaign.nanos() - sinceNanos >= boundNanos() + lock.patienceNanos();
  }

  /** Returns when the lock looks the holder up. The request's answer may show it before. */
  long lookNanos() {
    long most = NameLock.LOOK_NANOS;
    return sinceNanos + (hasOwnWait ? Math.max(most / 4, Math.min(statedNanos, most)) : most);
  }

  boolean hasWaited(long now) {
    return now - sinceNanos >= waitNanos();
  }

  /** Returns when the time alone may next change its {@link #refusal}. */
  long nextCheckNanos(long now) {
    long left = (hasWaited(now) ? boundNanos() : waitNanos()) - (now - sinceNanos);
    // Nothing reports the end of its job, which shortens the wait.
    return now + (!hasOwnWait && isInJob() ? Math.min(left, lock.renewalNanos()) : left);
  }

  /**
   * Returns why the call waits no longer for a name that it has not got. {@link CallDeadlines} must
   * watch each fact that this reads.
   */
  Optional<CallDenial> refusal(long now) {
    long waited = now - sinceNanos;
    boolean leads = election.isLeader();
    long wait = waitNanos();
    SeenHolder seen = lock.holderSince(sinceNanos).orElse(null);
    // A holder from early in the wait says nothing about its end: the server may have failed since.
    boolean hasRival =
        seen != null
            && isRival(seen)
            && !leads
            && seen.askedNanos() - sinceNanos >= wait - lock.renewalNanos();
    Optional<String> refusal = lock.campaign.refusal();
    if (lock.campaign.isOver()) {
      return Optional.of(lock.left(description));
    } else if (refusal.isPresent() && (waited >= wait || !(hasOwnWait || isInJob()))) {
      // The client asks again only after the usual wait would have ended.
      return Optional.of(
          CallDenial.of(description, "this replica " + refusal.get(), Reason.OUTAGE));
    } else if (waited < wait) {
      return Optional.empty();
    } else if (lock.isHeldHere()) {
      return Optional.of(
          CallDenial.busy(description, "other work of " + lock.name + CallDenial.HERE, null));
    } else if (seen != null && hasRival) {
      String cause = "another replica holds " + lock.name;
      return Optional.of(CallDenial.busy(description, cause, seen.leader()));
    } else if (lock.isHeldByRunElsewhere(election)) {
      String cause = "a job of " + lock.name + " has a run on another replica";
      return Optional.of(CallDenial.busy(description, cause, null));
    } else if (waited < boundNanos()) {
      return Optional.empty();
    }
    String time = "it has waited " + Math.round(waited / 1e9) + " s for " + lock.name;
    return Optional.of(undecided(time + ", but ", leads));
  }

  /**
   * A holder with this client's name may be the client itself, with its grant on the way. It is
   * another client once it has outlived a lease.
   */
  private boolean isRival(SeenHolder seen) {
    long first = sinceNanos + Math.max(0, lock.firstSeenNanos(seen) - sinceNanos);
    return !lock.campaign.isOwn(seen.leader()) || seen.askedNanos() - first >= lock.expiryNanos();
  }

  /** No rival was seen at the end of the wait, so the name does not count as busy. */
  private CallDenial undecided(String time, boolean leads) {
    Optional<String> trouble = lock.campaign.trouble();
    Optional<String> obstacle = lock.campaign.obstacle();
    if (leads) {
      return CallDenial.of(
          description, time + "the records of its jobs cannot be read", Reason.OUTAGE);
    } else if (trouble.isPresent()) {
      return CallDenial.of(description, time + "the server fails; the log says why", Reason.OUTAGE);
    } else if (obstacle.isPresent()) {
      String cause = "this replica leaves it to others because " + obstacle.get();
      return CallDenial.of(description, time + cause, Reason.FOLLOWER);
    }
    return CallDenial.of(description, time + "it was not granted", Reason.OUTAGE);
  }
}
