package io.election.framework;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import io.election.api.lease.JobRecord;
import io.election.api.lease.JobStore;
import io.election.api.lease.LeaseException;
import io.election.api.lease.Owner;
import io.election.client.LeasedElections;
import io.election.client.lease.LeaseRecord;
import io.election.client.lease.LeaseRecords;
import io.election.client.lease.RecordBackend;
import io.election.framework.admin.LeaderAdmin;
import io.election.member.keys.StartRefusedException;
import io.election.tasks.internal.MemoryJobStore;
import io.election.tasks.schedule.JobSchedule;
import io.election.tasks.schedule.JobSpec;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** A failed look does not show that the leader of a namesake has gone (rule J21). */
class JobStoreCheckTest {

  private static final JobSchedule DAILY =
      new JobSchedule.Interval(Duration.ofDays(1), false, Duration.ZERO);
  private static final JobSpec JOB =
      new JobSpec("sync", "eu", "sync", "", DAILY, JobSpec.USUAL_CATCH_UP, 0, false, true);

  private final AtomicInteger failures = new AtomicInteger();
  private volatile boolean isLed = true;

  private final class Leases implements LeaseRecords {
    @Override
    public Map<String, Stored> read(Collection<String> names) throws LeaseException {
      if (failures.getAndDecrement() > 0) {
        throw new LeaseException("the server is slow", null);
      }
      var held = new LeaseRecord("shop", new Owner("other", "", "1"), 1, Duration.ofHours(1), "");
      return isLed && names.contains("shop") ? Map.of("shop", new Stored(held, "1")) : Map.of();
    }

    @Override
    public boolean write(LeaseRecord record, String version) {
      return false;
    }

    @Override
    public String description() {
      return "memory";
    }

    @Override
    public void close() {}
  }

  @Test
  void failedLookRefusesTheStartAllTheSame() {
    assertThatThrownBy(() -> check(() -> failures.set(1)))
        .isInstanceOf(StartRefusedException.class)
        .hasMessageContaining("eu/sync would share its firings with shop/sync");
  }

  @Test
  void leaderThatIsGoneAfterAFailedLookIsNoReasonToRefuse() {
    Runnable goes =
        () -> {
          failures.set(1);
          isLed = false;
        };

    assertThatCode(() -> check(goes)).doesNotThrowAnyException();
  }

  private void check(Runnable afterFirstLook) throws LeaseException {
    JobStore jobs = new MemoryJobStore();
    jobs.write(JobRecord.of("shop/sync", DAILY.text()), JobStore.NO_VERSION);
    try (LeasedElections client =
        LeasedElections.on(clock -> new RecordBackend(new Leases(), clock)).open()) {
      var leaders = new LeaderAdmin("shop", () -> fail("no engine is needed"), () -> client, null);
      new JobStoreCheck(jobs, leaders, List.of(JOB))
          .requireNoNamesake(Duration.ofMillis(5), _ -> afterFirstLook.run());
    }
  }
}
