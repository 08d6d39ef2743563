package io.election.tasks.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.internal.LeaderMarks;
import io.election.api.lease.JobHistory;
import io.election.api.lease.JobHistoryEvent;
import io.election.api.lease.JobHistoryEvent.Kind;
import io.election.api.lease.JobHistoryStore;
import io.election.api.lease.JobRecord;
import io.election.api.lease.JobRecord.Claim;
import io.election.api.lease.JobRecord.Outcome;
import io.election.api.lease.JobStore;
import io.election.api.lease.LeaseException;
import io.election.tasks.schedule.JobEvent;
import io.election.tasks.schedule.JobRunner;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The way of an event from a job to the store, in virtual time unless it has a driver. */
@Timeout(120)
class StoredHistoriesTest {

  private static final Duration TTL = Duration.ofSeconds(10);
  private static final Instant DUE = Instant.parse("2026-03-01T00:00:00Z");

  private final Time time = new Time();
  private final Store store = new Store();
  private StoredHistories histories = StoredHistories.open(store, TTL, time);

  private static final class Time implements JobPlatform {
    final List<String> log = new ArrayList<>();
    LongSupplier step;
    long nanos;

    @Override
    public long nanos() {
      return nanos;
    }

    @Override
    public Instant wall() {
      return DUE.plusNanos(nanos);
    }

    @Override
    public Runnable loop(String name, LongSupplier turn) {
      step = turn;
      return () -> {};
    }

    @Override
    public <T> Future<T> call(Callable<T> work, Runnable whenDone) {
      throw new AssertionError("the history uses a thread of the driver");
    }

    @Override
    public void log(Level level, String text, Throwable cause) {
      log.add(level + " " + text);
    }

    /** Returns whether the thread has ended. */
    boolean pass(Duration span) {
      nanos += span.toNanos();
      long pause;
      do {
        pause = step.getAsLong();
      } while (pause == 0);
      return pause == UNTIL_WOKEN;
    }
  }

  private static final class Store implements JobHistoryStore {
    final Map<String, JobHistory> data = new ConcurrentHashMap<>();
    final Map<String, LeaseException> failures = new HashMap<>();
    final AtomicInteger writes = new AtomicInteger();
    CompletableFuture<Boolean> answer = CompletableFuture.completedFuture(true);
    boolean isInRecords;
    boolean takesBatches;

    @Override
    public Map<String, JobHistory> read(Collection<String> ids) {
      return data;
    }

    @Override
    public void append(String id, List<JobHistoryEvent> events) throws LeaseException {
      writes.incrementAndGet();
      answer.join();
      if (failures.containsKey(id)) {
        throw failures.get(id);
      }
      data.put(id, data.getOrDefault(id, JobHistory.EMPTY).plus(events));
    }

    @Override
    public Set<String> appendAll(Map<String, List<JobHistoryEvent>> events) throws LeaseException {
      if (!takesBatches) {
        return JobHistoryStore.super.appendAll(events);
      }
      writes.incrementAndGet();
      if (!Collections.disjoint(failures.keySet(), events.keySet())) {
        throw new LeaseException("a row of the batch is refused", null);
      }
      events.forEach(
          (id, added) -> data.put(id, data.getOrDefault(id, JobHistory.EMPTY).plus(added)));
      return events.keySet();
    }

    @Override
    public boolean writeWithRecords(Backlog backlog) {
      return isInRecords;
    }

    List<JobHistoryEvent> events() {
      return data.getOrDefault("job", JobHistory.EMPTY).events();
    }
  }

  private record Records(JobStore own, Optional<JobHistoryStore> history) implements JobStore {
    @Override
    public Map<String, JobStore.Entry> read(Collection<String> ids) throws LeaseException {
      return own.read(ids);
    }

    @Override
    public Optional<String> write(JobRecord record, String version) throws LeaseException {
      return own.write(record, version);
    }
  }

  private HistoryRecorder recorder(String id, boolean isFrequent) {
    return new HistoryRecorder(
        time,
        isFrequent,
        (event, delay) -> histories.add(id, event, delay),
        new RunEvents(() -> id, time, _ -> {}));
  }

  private Claim begin(HistoryRecorder job) {
    Claim claim = new Claim(time.wall(), null, 1, "ada", 1, time.wall());
    job.hear(new JobEvent.Started(null, claim, null, time.nanos));
    return claim;
  }

  private void run(HistoryRecorder job, Outcome outcome, int millis) {
    begin(job);
    time.pass(Duration.ofMillis(millis));
    job.ended(null, outcome, "", null, false);
    time.pass(Duration.ZERO);
  }

  @Test
  void runCostsOneWriteAndAnIdleJobNone() {
    HistoryRecorder job = recorder("job", false);
    job.hear(new JobEvent.CaughtUp(DUE.minusSeconds(60), DUE));
    run(job, Outcome.SUCCEEDED, 5);
    run(job, Outcome.SUCCEEDED, 5);
    assertThat(time.pass(Duration.ofDays(1))).isTrue();
    assertThat(store.writes).hasValue(2);
    assertThat(store.events())
        .map(JobHistoryEvent::firstDue)
        .containsExactly(DUE.minusSeconds(60), DUE.plusMillis(5));
  }

  @Test
  void successesOfAFrequentJobAreSummedUpAroundAFailure() throws LeaseException {
    HistoryRecorder job = recorder("job", true);
    for (int number = 0; number <= 1000; number++) {
      run(job, number == 600 ? Outcome.FAILED : Outcome.SUCCEEDED, number % 2 == 0 ? 50 : 150);
    }
    List<JobHistoryEvent> shown = histories.read(List.of("job")).get("job").events();
    assertThat(shown)
        .map(event -> event.count() + " " + event.kind() + " " + event.duration().toMillis())
        .containsExactly("600 SUCCEEDED 100", "1 FAILED 50", "400 SUCCEEDED 100");
    time.pass(Duration.ofMinutes(1));
    assertThat(store.events()).isEqualTo(shown);
    assertThat(store.writes).hasValue(3);
  }

  @Test
  void runThatTwoReplicasAbandonIsOneEvent() {
    HistoryRecorder runner = recorder("job", false);
    Claim claim = begin(runner);
    recorder("job", false).hear(new JobEvent.Abandoned(claim, false, false));
    time.pass(TTL);
    assertThat(store.events()).map(JobHistoryEvent::kind).containsExactly(Kind.ABANDONED);
    runner.hear(new JobEvent.Lost(claim, null, false));
    runner.ended(null, Outcome.ABANDONED, "", null, false);
    time.pass(TTL);
    assertThat(store.events()).map(JobHistoryEvent::duration).containsExactly(TTL);
  }

  @Test
  void failedWriteIsRepeatedAndStarvesNoOtherJob() {
    store.failures.put("job", new LeaseException("locked", null));
    run(recorder("job", false), Outcome.FAILED, 5);
    run(recorder("other", false), Outcome.FAILED, 5);
    assertThat(store.writes).hasValue(1);
    time.pass(TTL);
    time.pass(TTL);
    assertThat(store.data).containsOnlyKeys("other");
    store.failures.clear();
    assertThat(time.pass(TTL)).isTrue();
    assertThat(store.events()).hasSize(1);
    assertThat(time.log).singleElement().asString().startsWith("WARNING").endsWith("locked");
  }

  @Test
  void refusalCostsAnIdleJobNothingAndLosesNoEvent() {
    store.failures.put("job", LeaseException.permanent("no table", null));
    HistoryRecorder job = recorder("job", false);
    for (int number = 0; number < 10; number++) {
      run(job, Outcome.FAILED, 10_000);
    }
    assertThat(time.pass(Duration.ofDays(1))).isTrue();
    assertThat(store.writes).hasValue(2);
    assertThat(job.seen("ada")).hasSize(10);
    assertThat(time.log).singleElement().asString().startsWith("INFO").endsWith("no table");
    store.failures.clear();
    run(job, Outcome.FAILED, 5);
    assertThat(store.events()).hasSize(11);
    assertThat(histories.writeFailure()).isEmpty();
  }

  @Test
  void eventWaitsForItsRecordIfTheStoreAsksForThat() {
    store.isInRecords = true;
    histories = StoredHistories.open(store, TTL, time);
    HistoryRecorder job = recorder("job", false);
    run(job, Outcome.FAILED, 5);
    histories.stored("job", histories.unstored("job"));
    time.pass(TTL);
    assertThat(store.writes).hasValue(0);
    run(job, Outcome.ABANDONED, 5);
    time.pass(TTL);
    assertThat(store.writes).hasValue(1);
  }

  private JobDriver driver() {
    JobRunner runner =
        new JobRunner("ada", Duration.ofMinutes(10), 0.05, () -> UUID.randomUUID().toString());
    JobDriver driver =
        new JobDriver(
            new Records(new MemoryJobStore(), Optional.of(store)),
            LeaderMarks.NONE,
            runner,
            new JobThreads(System::nanoTime));
    driver.keepHistory();
    return driver;
  }

  private static void addEvents(StoredHistories histories, int from, int to, Duration delay) {
    for (int number = from; number < to; number++) {
      histories.add("job" + number, JobHistoryEvent.ofAction(Kind.PAUSED, DUE, "ada", ""), delay);
    }
  }

  @Test
  void eventsOfABurstShareTheirWrites() {
    store.takesBatches = true;
    for (int number = 0; number < 1_000; number += 2) {
      addEvents(histories, number, number + 2, Duration.ZERO);
      time.pass(Duration.ofMillis(2));
    }
    time.pass(Duration.ofMillis(100));
    assertThat(store.data).hasSize(1_000);
    assertThat(store.writes).hasValueLessThanOrEqualTo(1_000 / 50);
    assertThat(time.pass(Duration.ofMillis(100))).isTrue();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void badEntryLosesNoOther(boolean takesBatches) {
    store.takesBatches = takesBatches;
    store.failures.put("job42", new LeaseException("too long", null));
    addEvents(histories, 0, 250, Duration.ZERO);
    time.pass(Duration.ZERO);
    time.pass(TTL);
    assertThat(store.data)
        .hasSize(249)
        .allSatisfy((id, own) -> assertThat(own.events()).hasSize(1));
    assertThat(time.log).singleElement().asString().endsWith("too long");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void stopStoresAllBesideARefusedEntry(boolean takesBatches) {
    store.takesBatches = takesBatches;
    store.failures.put("job42", LeaseException.permanent("a policy refuses the row", null));
    // The clock stands still, so the stop does not give up on a busy machine.
    StoredHistories stopping = StoredHistories.open(store, TTL, new JobThreads(() -> 0));
    addEvents(stopping, 0, 250, Duration.ofDays(1));
    stopping.close();
    assertThat(store.data).hasSize(249);
  }

  @Test
  void hangingWriteDelaysNoRunAndAStopWritesTheRest() {
    store.answer = new CompletableFuture<>();
    JobDriver driver = driver();
    for (int number = 0; number < 5; number++) {
      assertThat(SingleFiring.run(driver, "job", DUE.plusSeconds(number), () -> {})).isTrue();
    }
    JobHistoryEvent pause = JobHistoryEvent.ofAction(Kind.PAUSED, DUE, "ada", "");
    driver.histories().orElseThrow().add("other", pause, Duration.ofDays(1));
    store.answer.complete(true);
    driver.close(Duration.ZERO);
    assertThat(store.events()).hasSize(5);
    assertThat(store.data).containsKey("other");
  }

  @Test
  void errorKeepsItsRootCause() {
    RuntimeException root = new ArithmeticException("by\nzero");
    RuntimeException cycle = new RuntimeException("loop");
    cycle.initCause(new RuntimeException("loop", cycle));
    JobDriver driver = driver();
    int number = 0;
    for (RuntimeException thrown :
        List.of(
            new RuntimeException("outer", new RuntimeException("middle", root)),
            new RuntimeException("x".repeat(1000), root),
            new RuntimeException(root),
            cycle)) {
      Instant due = DUE.plusSeconds(++number);
      Runnable task =
          () -> {
            throw thrown;
          };
      assertThatThrownBy(() -> SingleFiring.run(driver, "job", due, task)).isSameAs(thrown);
    }
    driver.close(Duration.ZERO);
    assertThat(store.events())
        .map(event -> event.detail().replaceFirst("; at .*", ""))
        .map(error -> error.replace("java.lang.", "").replaceAll("x{50,}", "x"))
        .containsExactly(
            "RuntimeException: outer; root cause: ArithmeticException: by zero",
            "RuntimeException: x...; root cause: ArithmeticException: by zero",
            "RuntimeException: ArithmeticException: by zero",
            "RuntimeException: loop");
  }
}
