package io.election.framework.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.lease.JobRecord;
import io.election.api.lease.JobStore;
import io.election.api.lease.LeaseException;
import io.election.tasks.schedule.JobActions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Which records an overview lists, and what that costs. */
class JobCensusTest {

  private final Map<String, JobRecord> records = new HashMap<>();
  private final List<Integer> reads = new ArrayList<>();
  private long nanos;
  private final JobCensus census = new JobCensus(() -> nanos);

  private final JobStore store =
      new JobStore() {
        @Override
        public Map<String, JobStore.Entry> read(Collection<String> ids) {
          reads.add(ids.size());
          Map<String, JobStore.Entry> found = new HashMap<>();
          ids.forEach(id -> found.put(id, new Found(records.get(id), "1")));
          return found;
        }

        @Override
        public Optional<String> write(JobRecord record, String version) {
          throw new UnsupportedOperationException();
        }

        @Override
        public Set<String> ids() {
          return records.keySet();
        }
      };

  private static JobRecord planned(String id) {
    return JobRecord.of(id, "").withPlan("daily", Instant.EPOCH);
  }

  private static JobRecord forgotten(String id) {
    return JobActions.forget(planned(id), null);
  }

  private void put(JobRecord record) {
    records.put(record.id(), record);
  }

  private JobCensus.Records read() throws LeaseException {
    reads.clear();
    return census.read(store, Set.of("own"), id -> !id.equals("own") && !id.equals("foreign"));
  }

  @Test
  void onlyAMarkWithoutARunHidesAJobOfAnotherReplica() throws LeaseException {
    put(forgotten("own"));
    put(forgotten("foreign"));
    put(JobActions.forget(forgotten("twice"), null));
    put(JobRecord.of("renamed", "replaced: daily"));
    put(JobRecord.of("unplanned", "daily"));
    put(
        forgotten("running")
            .withRun(
                new JobRecord.Claim(Instant.EPOCH, null, 1, "web-1", 1, Instant.EPOCH),
                new JobRecord.Run("run", Duration.ofSeconds(1))));

    assertThat(read().listed()).containsOnlyKeys("own", "unplanned", "running");
    assertThat(census.retired()).isEqualTo(2);
    assertThat(records.get("twice").schedule()).isEqualTo("forgotten: daily");
    put(planned("new"));
    assertThat(read().listed()).containsKey("new");
  }

  @Test
  void manyRetiredJobsAreReadInPagesAndOnlyTwiceAMinute() throws LeaseException {
    put(planned("own"));
    put(planned("other"));
    for (int job = 0; job < 40_000; job++) {
      put(forgotten("gone-" + job));
    }
    assertThat(read().listed()).containsOnlyKeys("own", "other");
    assertThat(reads).allMatch(size -> size <= 500);

    put(forgotten("other"));
    put(planned("new"));
    assertThat(read().listed()).containsOnlyKeys("own");
    assertThat(reads).containsExactly(2);
    assertThat(census.retired()).isEqualTo(40_001);

    nanos += TimeUnit.SECONDS.toNanos(30);
    assertThat(read().listed()).containsOnlyKeys("own", "new");
    assertThat(census.retired()).isEqualTo(40_001);
  }

  @Test
  void jobsThatAnOlderVersionCancelledAreBoundedUnlessTheyNeedAttention() throws LeaseException {
    put(planned("own"));
    for (int job = 0; job < JobCensus.MOST_UNPLANNED + 7; job++) {
      put(JobRecord.of("gone-" + job, "daily"));
    }
    put(JobRecord.of("paused", "daily").withFlags(true, false));
    put(
        JobRecord.of("threw", "daily")
            .withResult(
                new JobRecord.Result(JobRecord.Outcome.FAILED, Duration.ZERO, ""), Instant.EPOCH));

    JobCensus.Records found = read();
    assertThat(found.omitted()).isEqualTo(7);
    assertThat(found.listed())
        .hasSize(JobCensus.MOST_UNPLANNED + 3)
        .containsKeys("paused", "threw");
  }
}
