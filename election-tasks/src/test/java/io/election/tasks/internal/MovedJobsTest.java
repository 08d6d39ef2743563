package io.election.tasks.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.internal.RetiredRecords;
import io.election.api.lease.JobRecord;
import io.election.api.lease.JobStore;
import io.election.api.lease.LeaseException;
import io.election.tasks.schedule.JobSchedule;
import io.election.tasks.schedule.JobSpec;
import io.election.tasks.schedule.SharedRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A job shares only a record that was its own (rule J21). */
class MovedJobsTest {

  private static final JobSchedule DAILY =
      new JobSchedule.Interval(Duration.ofDays(1), false, Duration.ZERO);
  private static final JobSpec JOB =
      new JobSpec("bill", "", "bill", "", DAILY, JobSpec.USUAL_CATCH_UP, 0, false, true);

  private final MemoryJobStore store = new MemoryJobStore();
  private final MovedJobs moves = new MovedJobs(store, new JobThreads(System::nanoTime));

  @BeforeEach
  void storeTheFormerRecord() {
    store.write(JobRecord.of("shop/bill", DAILY.text()), JobStore.NO_VERSION);
  }

  private static JobStore.Found read(JobStore from, String id) throws LeaseException {
    return (JobStore.Found) from.read(List.of(id)).get(id);
  }

  @Test
  void recordOfANamesakeOnThisReplicaIsNotShared() throws LeaseException {
    moves.declare(JOB.in("eu"), "shop", () -> true);
    assertThat(read(moves, "eu/bill")).isNull();
  }

  @Test
  void namesakeThatIsDeclaredLaterEndsTheSharing() throws LeaseException {
    moves.declare(JOB.in("eu"), "shop", () -> false);
    moves.declare(JOB.in("shop"), "shop", () -> true);
    assertThat(read(moves, "eu/bill")).isNull();
  }

  @Test
  void overviewCountsTheFormerRecordAsRetired() throws LeaseException {
    moves.declare(JOB.in("eu"), "shop", () -> false);
    read(moves, "eu/bill");
    Map<String, Boolean> isRetired = new HashMap<>();

    moves.scan(
        id -> true,
        (id, entry) ->
            isRetired.put(id, RetiredRecords.isRetired(((JobStore.Found) entry).record())));

    assertThat(isRetired).isEqualTo(Map.of("shop/bill", true, "eu/bill", false));
  }

  @Test
  void recordOfAnotherApplicationIsNotShared() throws LeaseException {
    moves.declare(JOB.in("eu"), "warehouse", () -> false);
    assertThat(read(moves, "eu/bill")).isNull();
  }

  @Test
  void jobsOfTwoNewElectionsDoNotTakeEachOthersFirings() throws LeaseException {
    moves.declare(JOB.in("eu"), "shop", () -> false);
    moves.declare(JOB.in("us"), "shop", () -> false);
    assertThat(read(moves, "us/bill")).isNotNull();
    JobStore.Found before = read(moves, "eu/bill");
    var claim = new JobRecord.Claim(Instant.EPOCH, null, 1, "ada", 7, Instant.EPOCH);

    assertThat(moves.write(before.record().withRun(claim, null), before.version())).isPresent();

    assertThat(read(store, "shop/bill").record().claim().replica())
        .isEqualTo("ada for the election eu");
    assertThat(read(moves, "eu/bill").record().claim()).isEqualTo(claim);
    assertThat(read(moves, "us/bill").record().claim()).isNull();
  }

  /** An older leader would otherwise claim that attempt again, and look like a second job. */
  @Test
  void retryIsTakenBackInTheCopyFirst() {
    JobRecord first = JobRecord.of("eu/bill", DAILY.text()).withRun(attempt(1), null);
    JobRecord retried = first.withRun(attempt(2), null);

    assertThat(new SharedRecord(JOB.in("eu"), retried, retried).writesCopyFirst(first)).isTrue();
    assertThat(new SharedRecord(JOB.in("eu"), first, first).writesCopyFirst(retried)).isFalse();
  }

  private static JobRecord.Claim attempt(int number) {
    return new JobRecord.Claim(Instant.EPOCH, null, number, "ada", 7, Instant.EPOCH);
  }
}
