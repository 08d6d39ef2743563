package io.election.tasks.schedule;

import io.election.api.lease.JobRecord;
import io.election.tasks.schedule.RunLock.Need;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a recorded job needs a name that is held on demand (rules O2, O3). It only affects
 * liveness: {@link RecordedPolicy} acts as any leader while the name is held.
 */
final class OnDemandPolicy {
  /** Another replica has claimed the firing by then, and this one has not asked again yet. */
  private static final Duration SECOND_LOOK = Duration.ofMillis(100);

  /** The wait for a thread, and the length of the offer that follows it. */
  private static final Duration OFFER = Duration.ofSeconds(2);

  private static final Duration FIRST_PAUSE = Duration.ofSeconds(10);

  private final RecordedPolicy job;
  private final RecordDrafts drafts;
  private final JobView view;
  private final Duration ttl;
  private Need need = Need.NONE;
  private Instant nextDue = Instant.MAX;
  private boolean hasLed;
  private long decidedNanos;
  private long askedNanos;
  private @Nullable Long offerNanos;
  private Duration pause = FIRST_PAUSE;

  OnDemandPolicy(RecordedPolicy job, RecordDrafts drafts) {
    this.job = job;
    this.drafts = drafts;
    this.view = drafts.view();
    this.ttl = drafts.runner().ttl();
  }

  /** Returns why a job cannot do without a lasting leader, as the end of a sentence about it. */
  static Optional<String> lastingUse(JobSpec spec) {
    if (spec.mayOverlap()) {
      return Optional.of("may overlap itself");
    } else if (spec.schedule().isFrequent()) {
      return Optional.of("fires more than once a second");
    } else if (spec.runsOnLeadership()) {
      return Optional.of("runs whenever its replica comes to lead");
    }
    return spec.schedule().isLocal() || !spec.firesOnDemand()
        ? Optional.of("follows the timer of its replica")
        : Optional.empty();
  }

  Need need(JobTime now) {
    return need == Need.TURN && offers(now) ? Need.THREAD : need;
  }

  /** Decides anew. The last decision stays while the record is being read again. */
  void review(JobState state, JobTime now) {
    if (job.isCurrent()) {
      hasLed |= job.leads();
      decidedNanos = now.nanos();
      askedNanos = need == Need.NONE ? now.nanos() : askedNanos;
      need = view.damage() == null ? decide(state, now) : Need.NONE;
    } else if (view.isFailing() && now.hasPassed(ttl, decidedNanos)) {
      need = Need.NONE;
    }
    if (need != Need.TURN || drafts.method().isHeldAgainst(job)) {
      offerNanos = null;
      pause = FIRST_PAUSE;
    } else if (offerNanos == null && job.leads()) {
      // O3: only a thread is missing now, and another replica may have one sooner.
      offerNanos = now.nanos() + OFFER.plus(drafts.spec().schedule().maxDelay()).toNanos();
    } else if (offerNanos != null && now.hasPassed(OFFER, offerNanos)) {
      endOffer(now);
    }
  }

  private Need decide(JobState state, JobTime now) {
    JobRecord stored = view.record();
    JobRecord.Run other = job.runOfOther();
    if (other != null) {
      return nameIf(view.hasExpired(other));
    } else if (state instanceof JobState.Lost lost) {
      // J11: the hanging run is shown to operators only if no other replica does the job.
      return nameIf(lost.lease().isIn(stored) || isNeglected(now));
    } else if (state instanceof JobState.Leased) {
      return Need.NONE;
    } else if (stored == null || !hasLed || job.unfenced() != null) {
      // J14: the first grant shows when a leader without records has left, ahead of any firing.
      return Need.NAME;
    }
    JobRecord planned = drafts.planned(state, now, unreported -> {});
    nextDue = Objects.requireNonNullElse(planned.nextDue(), Instant.MAX);
    if (drafts.due(state, planned, JobRequest.onDemand(), now) != null) {
      return Need.TURN;
    }
    // Two versions would otherwise store their schedules in turns.
    boolean leavesPlan = drafts.plan().isPlannedApart(stored, planned, now) && !isNeglected(now);
    boolean leavesText = !job.leads();
    return nameIf(
        !stored.equals(
            planned.withPlan(
                (leavesText ? stored : planned).schedule(),
                (leavesPlan ? stored : planned).nextDue())));
  }

  private static Need nameIf(boolean isNeeded) {
    return isNeeded ? Need.NAME : Need.NONE;
  }

  /** It is shorter than the time after which a job is reported as overdue. */
  private boolean isNeglected(JobTime now) {
    return job.nextDue().isBefore(now.wall().minus(ttl).minus(ttl));
  }

  /** Returns whether a read may spare this replica a grant that it no longer needs. */
  boolean wantsRead(JobTime now) {
    return need == Need.TURN
        && !job.leads()
        && now.hasPassed(SECOND_LOOK, askedNanos)
        && !view.isConfirmedSince(askedNanos + SECOND_LOOK.toNanos());
  }

  /** Returns when the job is to be reviewed, apart from the driver's ticks. */
  Instant nextLook(JobTime now) {
    return need == Need.TURN ? now.wallAt(askedNanos).plus(SECOND_LOOK).plusMillis(1) : nextDue;
  }

  private boolean offers(JobTime now) {
    return offerNanos != null && now.nanos() - offerNanos >= 0;
  }

  /** The pauses grow, so a thread that takes any fixed time finds the name held in the end. */
  private void endOffer(JobTime now) {
    if (offers(now)) {
      offerNanos = now.nanos() + pause.toNanos();
      pause = pause.plus(pause);
    }
  }

  /** A thread has come for the firing. */
  void gotThread(JobTime now) {
    if (job.leads()) {
      offerNanos = null;
    } else {
      endOffer(now);
    }
  }
}
