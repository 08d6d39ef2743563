package io.election.tasks.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.LeaderCall;
import io.election.api.internal.LeaderMarks;
import io.election.api.lease.JobRecord;
import io.election.api.lease.JobStore;
import io.election.api.lease.LeaseException;
import io.election.fixtures.LogLines;
import io.election.tasks.schedule.JobActions;
import io.election.tasks.schedule.JobRunner;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The driver with its real thread, on a store in memory. */
@Timeout(120)
class JobDriverTest {

  private static final Instant DUE = Instant.parse("2026-03-01T00:00:00Z");

  private final MemoryJobStore records = new MemoryJobStore();
  private final AtomicInteger writes = new AtomicInteger();
  private final BlockingQueue<Integer> sizesOfReads = new LinkedBlockingQueue<>();
  private final JobDriver one = driver();
  private final JobDriver other = driver();
  private volatile LeaseException failure;

  private final class WatchedStore implements JobStore {

    @Override
    public Map<String, JobStore.Entry> read(Collection<String> ids) throws LeaseException {
      if (failure != null) {
        throw failure;
      }
      sizesOfReads.add(ids.size());
      Map<String, JobStore.Entry> found = new HashMap<>(records.read(ids));
      if (ids.contains("damaged")) {
        found.put("damaged", new JobStore.Damaged("its ttl is no number"));
      }
      return found;
    }

    @Override
    public Optional<String> write(JobRecord record, String version) {
      writes.incrementAndGet();
      return records.write(record, version);
    }
  }

  private JobDriver driver() {
    return driver(Duration.ofSeconds(1), System::nanoTime);
  }

  private JobDriver driver(Duration ttl, LongSupplier clock) {
    JobRunner runner = new JobRunner("web", ttl, 0.05, () -> UUID.randomUUID().toString());
    return new JobDriver(new WatchedStore(), LeaderMarks.NONE, runner, new JobThreads(clock));
  }

  @AfterEach
  void close() {
    one.close(Duration.ZERO);
    other.close(Duration.ZERO);
  }

  private static boolean runs(JobDriver driver, String id, Instant due) {
    return SingleFiring.run(driver, id, due, () -> {});
  }

  @Test
  void runsEachDueTimeOnceWithRisingTokens() {
    List<LeaderCall> calls = new ArrayList<>();
    Runnable task = () -> calls.add(LeaderCall.current());
    assertThat(SingleFiring.run(one, "job", DUE, task)).isTrue();
    assertThat(SingleFiring.run(other, "job", DUE, task)).isFalse();
    assertThat(SingleFiring.run(other, "job", DUE.minusSeconds(1), task)).isFalse();
    assertThat(SingleFiring.run(other, "job", DUE.plusSeconds(1), task)).isTrue();
    assertThat(calls).hasSize(2).noneMatch(LeaderCall::mayWork);
    assertThat(calls.get(1).previousDue()).contains(DUE);
    assertThat(calls.get(1).token()).isGreaterThan(calls.get(0).token());
    assertThat(LeaderCall.find()).isEmpty();
  }

  @Test
  void passesAFailureOnAndDoesNotRepeatIt() {
    RuntimeException thrown = new IllegalStateException("no stock");
    Runnable task =
        () -> {
          throw thrown;
        };
    assertThatThrownBy(() -> SingleFiring.run(one, "job", DUE, task)).isSameAs(thrown);
    assertThat(runs(other, "job", DUE)).isFalse();
  }

  /** Rule J5. */
  @Test
  void errorAtTheBeginningOfAClaimedRunIsItsFailure() throws Exception {
    JobDriver driver = driver(Duration.ofMinutes(1), System::nanoTime);
    try (ScheduledJob job = SingleFiring.open(driver, "job", event -> {}, "")) {
      job.timeRuns(
          lateness -> {
            throw new NoSuchMethodError("of the meter");
          },
          duration -> {});

      assertThat(job.fire(DUE, null).orElseThrow().claim("job").get(30, TimeUnit.SECONDS))
          .isEmpty();
      driver.awaitRecorded(job);
    } finally {
      driver.close(Duration.ZERO);
    }

    JobRecord.Result result =
        ((JobStore.Found) records.read(List.of("job")).get("job")).record().result();
    assertThat(result.outcome()).isEqualTo(JobRecord.Outcome.FAILED);
    assertThat(result.error()).startsWith("java.lang.NoSuchMethodError: of the meter");
    assertThat(runs(other, "job", DUE.plusSeconds(1))).isTrue();
  }

  @Test
  void waitsOutTheRunOfACrashedReplica() {
    JobRecord.Claim claim = new JobRecord.Claim(DUE, null, 1, "gone", 1, DUE);
    records.write(
        JobRecord.of("job", "runOnce")
            .withRun(claim, new JobRecord.Run("run", Duration.ofMillis(300))),
        JobStore.NO_VERSION);
    assertThat(runs(one, "job", DUE.plusSeconds(1))).isTrue();
  }

  @Test
  void damagedRecordCostsOnlyItsJob() {
    assertThat(runs(one, "damaged", DUE)).isFalse();
    assertThat(writes).hasValue(0);
    assertThat(runs(one, "job", DUE)).isTrue();
  }

  @Test
  void storeCountsAsMissingOnlyUntilARecordWasSeen() {
    LeaseException refused = LeaseException.permanent("create the table", null);
    failure = refused;
    assertThatThrownBy(() -> runs(one, "job", DUE))
        .hasMessage("runOnce needs a job store: create the table");
    failure = null;
    assertThat(runs(one, "job", DUE)).isTrue();
    failure = refused;
    assertThat(runs(one, "job", DUE.plusSeconds(1))).isFalse();
  }

  @Test
  void unreachableStoreIsNoMissingStore() {
    failure = new LeaseException("connection refused", null);
    assertThat(runs(one, "job", DUE)).isFalse();
  }

  @Test
  void endOfAnOutageIsLoggedOnce() {
    try (LogLines log = LogLines.open()) {
      failure = new LeaseException("connection refused", null);
      assertThat(runs(one, "job", DUE)).isFalse();
      assertThat(log.told()).noneMatch(line -> line.contains("works again"));

      failure = null;
      assertThat(runs(one, "job", DUE.plusSeconds(1))).isTrue();

      assertThat(log.told()).containsOnlyOnce("INFO the job store works again");
    }
  }

  @Test
  void readsIdleJobsTogetherAndWritesNone() throws InterruptedException {

    for (int index = 0; index < 500; index++) {
      records.write(JobRecord.of("job" + index, "runOnce"), JobStore.NO_VERSION);
      SingleFiring.open(one, "job" + index, event -> {}, "");
    }
    int size = 0;
    while (size < 500) {
      size = sizesOfReads.poll(1, TimeUnit.MINUTES);
    }
    assertThat(sizesOfReads.poll(1, TimeUnit.MINUTES)).isEqualTo(500);
    assertThat(writes).hasValue(0);
  }

  @Test
  void claimsNothingAfterAStopHasBegun() {
    one.beginStop();
    assertThat(runs(one, "job", DUE)).isFalse();
    assertThat(runs(other, "job", DUE)).isTrue();
  }

  @Test
  void laterCallRemembersAnOutageAndLeavesTheRunAlone() throws InterruptedException {
    JobRecord.Claim claim = new JobRecord.Claim(DUE, null, 1, "cut off", 1, DUE);
    records.write(
        JobRecord.of("job", "runOnce")
            .withRun(claim, new JobRecord.Run("run", Duration.ofMillis(1))),
        JobStore.NO_VERSION);
    failure = new LeaseException("connection refused", null);
    assertThat(runs(one, "job", DUE.plusSeconds(1))).isFalse();
    failure = null;
    CompletableFuture<Boolean> later =
        CompletableFuture.supplyAsync(() -> runs(one, "job", DUE.plusSeconds(2)));
    for (int reads = 0; reads < 4; reads++) {
      assertThat(sizesOfReads.poll(30, TimeUnit.SECONDS)).isEqualTo(1);
    }
    one.beginStop();
    assertThat(later.join()).isFalse();
    assertThat(writes).hasValue(0);
  }

  @Test
  void operatorInterruptsARunAndTheInterruptEndsWithIt() {
    SingleFiring.run(
        driver(Duration.ofSeconds(5), System::nanoTime),
        "job",
        DUE,
        () -> {
          JobStore.Found found;
          do {
            found = stored();
          } while (records
              .write(
                  JobActions.abandon(found.record(), found.record().run().id(), DUE),
                  found.version())
              .isEmpty());
          long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
          while (!Thread.currentThread().isInterrupted() && System.nanoTime() - end < 0) {
            LockSupport.parkNanos(1_000_000);
          }
          assertThat(Thread.currentThread().isInterrupted()).isTrue();
          assertThat(LeaderCall.current().mayWork()).isFalse();
        });
    assertThat(Thread.interrupted()).isFalse();
    assertThat(stored().record().lastSuccess()).isNull();
  }

  private JobStore.Found stored() {
    return (JobStore.Found) records.read(List.of("job")).get("job");
  }

  @Test
  void loopOutlivesErrorsAtAnyStep() {
    Thread test = Thread.currentThread();
    Random random = new Random(1);
    AtomicInteger errors = new AtomicInteger();
    JobDriver driver =
        driver(
            Duration.ofMinutes(1),
            () -> {
              if (!test.equals(Thread.currentThread()) && random.nextInt(60) == 0) {
                errors.incrementAndGet();
                throw new OutOfMemoryError("of the test");
              }
              return System.nanoTime();
            });
    try {
      for (int index = 0; errors.get() < 10; index++) {
        assertThat(runs(driver, "job" + index, DUE)).isTrue();
      }
    } finally {
      driver.close(Duration.ZERO);
    }
  }
}
