package io.election.tasks.schedule;

import io.election.api.internal.RetiredRecords;
import io.election.api.internal.StoredTexts;
import io.election.api.lease.JobRecord;
import io.election.api.lease.JobRecord.Claim;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The two records of a job that has left the default election for a named one (rule J21). The
 * former record decides, because replicas of the earlier version know no other. The job's own
 * record is a copy, so the former one can be deleted at any time. Tokens are never compared.
 *
 * @param job the job with its named election
 * @param own null if it is missing
 */
public record SharedRecord(JobSpec job, @Nullable JobRecord own, JobRecord former) {

  /**
   * Returns whether the former record is this job's, and is still in use. It is not if the job has
   * gone on without it, has another schedule, or shares it with a job of a third election.
   */
  public boolean applies() {
    Claim claim = former.claim();
    boolean isOfThirdElection =
        claim != null && claim.replica().contains(StoredTexts.CLAIMED_FOR) && !isMarked(claim);
    return hasSameSchedule()
        && !isOfThirdElection
        && (own == null
            || (isOfJob(own) && !FiringPlan.lastDue(own).isAfter(FiringPlan.lastDue(former))));
  }

  /**
   * Returns whether each record has its own claim of one firing, which shows two live jobs. A
   * higher attempt in the former record does not: the former version may have made the retry alone.
   */
  public boolean areOfTwoJobs() {
    Claim ours = own == null ? null : own.claim();
    Claim theirs = former.claim();
    return ours != null
        && theirs != null
        && !isMarked(theirs)
        && ours.due().equals(theirs.due())
        && ours.attempt() == theirs.attempt()
        && !ours.equals(theirs);
  }

  /**
   * Returns whether a leader of the former election has made this claim, with one of its tokens.
   */
  public boolean isOfFormerElection(Claim claim) {
    // A replica's name can be too long for the mark.
    return claim.equals(former.claim()) && !marked(claim).equals(claim);
  }

  /** Two leaders with different schedules would replace each other's plan without end. */
  public boolean hasSameSchedule() {
    return isOfJob(former);
  }

  /** A forgotten record stays in use, since a rollback would continue from it. */
  private boolean isOfJob(JobRecord record) {
    return !FormerRecords.isReplaced(record)
        && RetiredRecords.scheduleOf(record).equals(job.scheduleText());
  }

  /** Returns a former record as an overview counts it: the job is listed under its present id. */
  public static JobRecord retired(JobRecord former) {
    return FormerRecords.replace(former.withRun(former.claim(), null));
  }

  /**
   * Returns the one record that the job sees. It includes an operator's changes to the copy, which
   * a replica without the job makes there alone.
   */
  public JobRecord merged() {
    Claim claim = former.claim();
    JobRecord decided = copy(former, job.id(), claim == null ? null : unmarked(claim));
    if (own == null) {
      return decided;
    }
    boolean hasSameClaim = Objects.equals(own.claim(), decided.claim());
    boolean isAbandoned =
        hasSameClaim
            && former.run() != null
            && own.run() == null
            && Retries.isAbandoned(own.result());
    // Forgetting the former record has removed the plan of a job that goes on.
    boolean hasLostPlan =
        hasSameClaim && RetiredRecords.isRetired(former) && !RetiredRecords.isRetired(own);
    return (isAbandoned || hasLostPlan ? own : decided)
        .withFlags(
            former.paused() || own.paused(),
            former.runRequested() || (own.runRequested() && hasSameClaim));
  }

  /** Returns what a write of the job's record puts into the former one. */
  public JobRecord asFormer(JobRecord record) {
    Claim claim = record.claim();
    if (claim == null) {
      return copy(record, former.id(), null);
    }
    return copy(
        record, former.id(), claim.equals(merged().claim()) ? former.claim() : marked(claim));
  }

  /** The copy must never be ahead, so it comes first when a claim is taken back. */
  public boolean writesCopyFirst(JobRecord record) {
    int order = FiringPlan.lastDue(record).compareTo(FiringPlan.lastDue(former));
    return order < 0 || (order == 0 && attemptOf(record) < attemptOf(former));
  }

  private static int attemptOf(JobRecord record) {
    return record.claim() == null ? 0 : record.claim().attempt();
  }

  private String mark() {
    return StoredTexts.CLAIMED_FOR + job.election();
  }

  private boolean isMarked(Claim claim) {
    return claim.replica().endsWith(mark());
  }

  private Claim marked(Claim claim) {
    String replica = claim.replica() + mark();
    return JobSpec.storable(replica).equals(replica) ? withReplica(claim, replica) : claim;
  }

  private Claim unmarked(Claim claim) {
    String replica = claim.replica();
    return isMarked(claim)
        ? withReplica(claim, replica.substring(0, replica.length() - mark().length()))
        : claim;
  }

  private static Claim withReplica(Claim claim, String replica) {
    return new Claim(
        claim.due(), claim.previousDue(), claim.attempt(), replica, claim.token(), claim.started());
  }

  private static JobRecord copy(JobRecord record, String id, @Nullable Claim claim) {
    return new JobRecord(
        id,
        record.schedule(),
        record.nextDue(),
        claim,
        record.run(),
        record.result(),
        record.lastSuccess(),
        record.paused(),
        record.runRequested());
  }
}
