package io.election.layers;

import static io.election.fixtures.servers.LocalHost.await;
import static io.election.layers.JobWork.DAILY;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.admin.ElectionAdmin;
import io.election.api.lease.JobRecord;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Adds intervals and retries, for a framework that can fire a job on demand. */
public abstract class DemandedJobContract extends JobContract {
  @Override
  protected final boolean firesOnDemand() {
    return true;
  }

  /** Rule J8. */
  @Test
  public void intervalCountsFromTheRecord() {
    await(() -> record(DAILY).lastSuccess() != null);
    takeOver(DAILY, UnaryOperator.identity());
    bean(JobBackend.class).awaitCalls();
    assertThat(runs(DAILY)).isEmpty();

    Instant due = Instant.now().truncatedTo(ChronoUnit.MILLIS).plusMillis(300);
    Instant yesterday = due.minus(Duration.ofDays(1));
    takeOver(
        DAILY,
        record -> record.withRun(claimOfOther(yesterday), null).withPlan(record.schedule(), due));

    assertThat(awaitRun(DAILY).due().orElseThrow()).isAfterOrEqualTo(due);
    assertThat(awaitRun(DAILY).previousDue()).hasValue(yesterday);
  }

  /** Rule J10. */
  @Test
  public void runOfACrashedReplicaIsRepeatedIfTheJobAsksForIt() {
    await(() -> record(DAILY).lastSuccess() != null);
    Instant due = Instant.now().truncatedTo(ChronoUnit.MILLIS);
    JobRecord.Run crashed = new JobRecord.Run("of the other", Duration.ofMillis(100));

    takeOver(DAILY, record -> record.withRun(claimOfOther(due), crashed));

    assertThat(awaitRun(DAILY).attempt()).isEqualTo(2);
    assertThat(awaitRun(DAILY).due()).hasValue(due);
  }

  /** Rule J20. */
  @Test
  public void failedRunOfAnotherReplicaIsRepeated() {
    await(() -> record(DAILY).lastSuccess() != null);
    Instant due = Instant.now().truncatedTo(ChronoUnit.MILLIS);
    JobRecord.Result failure = new JobRecord.Result(JobRecord.Outcome.FAILED, Duration.ZERO, "no");

    takeOver(DAILY, record -> record.withRun(claimOfOther(due), null).withResult(failure, due));

    assertThat(awaitRun(DAILY).attempt()).isEqualTo(2);
    assertThat(awaitRun(DAILY).due()).hasValue(due);
  }

  /** Rule J15. */
  @Test
  public void operatorRunsAJob() {
    await(() -> record(DAILY).lastSuccess() != null);
    runs(DAILY).clear();
    bean(ElectionAdmin.class).runNow(record(DAILY).id());
    awaitRun(DAILY);
    assertThat(record(DAILY).runRequested()).isFalse();
  }
}
