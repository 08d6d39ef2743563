package io.election.contracts.lease;

import static io.election.api.lease.JobStore.NO_VERSION;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.lease.JobRecord;
import io.election.api.lease.JobRecord.Outcome;
import io.election.api.lease.JobStore;
import io.election.api.lease.LeaseException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The tests that every {@link JobStore} must pass. Each needs a server without job records. */
public abstract class JobStoreContract {

  private static final JobRecord NEW = JobRecord.of("billing", "0 0 3 * * * UTC");
  private static final Instant TIME = Instant.parse("2030-01-02T03:04:05.678Z");

  /** Returns the store of a further replica. The subclass closes it after the test. */
  protected abstract JobStore newStore() throws Exception;

  /** Deletes a record as an operator does. */
  protected abstract void delete(String id) throws Exception;

  /** Changes a stored record into data that is no valid record. */
  protected abstract void damage(String id) throws Exception;

  /** Returns whether the server has a table, a key or an object for jobs. */
  protected abstract boolean hasJobData() throws Exception;

  @Test
  public void createsNothingBeforeTheFirstCall() throws Exception {
    JobStore store = newStore();
    assertThat(hasJobData()).isFalse();
    assertThat(store.read(List.of())).isEmpty();
    assertThat(store.read(List.of(NEW.id()))).isEmpty();
    write(store, NEW, NO_VERSION);
    assertThat(hasJobData()).isTrue();
  }

  @Test
  public void listsTheIdsOfOtherReplicasAndCreatesNothingForThat() throws Exception {
    JobStore store = newStore();
    Map<String, JobStore.Entry> scanned = new HashMap<>();
    store.scan(id -> true, scanned::put);
    assertThat(store.ids()).isEmpty();
    assertThat(hasJobData()).isFalse();
    JobStore other = newStore();
    write(other, NEW, NO_VERSION);
    write(other, JobRecord.of("shop/a.B#ç", ""), NO_VERSION);
    assertThat(store.ids()).containsExactlyInAnyOrder(NEW.id(), "shop/a.B#ç");
    store.scan(NEW.id()::equals, scanned::put);
    assertThat(scanned).isEqualTo(store.read(List.of(NEW.id())));
  }

  @Test
  public void keepsEveryFieldExactly() throws Exception {
    List<JobRecord> records = new ArrayList<>();
    for (String text : List.of("x", "", " ", "null", "'\"\\%_?;=,{} á😀 ", "€".repeat(255))) {
      records.add(full(text, TIME));
    }
    // Clocks in Berlin or New York skip or repeat the times in 2030.
    for (String time :
        List.of(
            "1970-01-01T00:00:00Z",
            "2030-03-10T02:30:00Z",
            "2030-03-31T02:30:00Z",
            "2030-10-27T00:30:00Z",
            "2030-10-27T01:30:00Z",
            "9999-12-31T23:59:59.995Z")) {
      records.add(full("x", Instant.parse(time)));
    }
    for (Outcome outcome : Outcome.values()) {
      records.add(NEW.withResult(new JobRecord.Result(outcome, Duration.ZERO, ""), TIME));
    }
    records.add(NEW.withRun(new JobRecord.Claim(TIME, null, 1, "ada", 0, TIME), null));
    records.addAll(List.of(NEW.withFlags(true, false), NEW.withFlags(false, true), NEW));
    JobStore writer = newStore();
    JobStore reader = newStore();
    String version = NO_VERSION;
    for (JobRecord record : records) {
      version = write(writer, record, version);
      assertThat(read(reader)).isEqualTo(new JobStore.Found(record, version));
    }
  }

  private static JobRecord full(String text, Instant time) {
    return new JobRecord(
        NEW.id(),
        text,
        time.plusMillis(4),
        new JobRecord.Claim(time.plusMillis(1), time, 3, text, Long.MAX_VALUE, time.plusMillis(2)),
        new JobRecord.Run("run-1", Duration.ofMillis(59_999)),
        new JobRecord.Result(Outcome.FAILED, Duration.ofDays(400).plusMillis(1), text),
        time.plusMillis(3),
        true,
        true);
  }

  @Test
  public void tellsSimilarIdsApart() throws Exception {
    List<String> ids = new ArrayList<>(List.of("a", "A", "á", "a\u0301", "a ", "😀", "😁"));
    ids.addAll(
        List.of("a'", "a\"", "a\\", "a%", "a_", "a/b", "a.b", "a-b", "a#b", "{a,b}", "NULL"));
    ids.addAll(List.of("€".repeat(254) + "a", "€".repeat(254) + "b", "😀".repeat(127) + "a"));
    JobStore store = newStore();
    Map<String, JobStore.Entry> written = create(store, ids);
    assertThat(newStore().read(ids)).isEqualTo(written);
    for (String id : ids) {
      assertThat(store.read(List.of(id))).containsOnlyKeys(id);
    }
  }

  @Test
  public void readsFiveHundredIds() throws Exception {
    List<String> ids = IntStream.rangeClosed(0, 500).mapToObj(number -> "job-" + number).toList();
    Map<String, JobStore.Entry> written = create(newStore(), ids.subList(0, 500));
    written.remove("job-0");
    assertThat(newStore().read(ids.subList(1, 501))).isEqualTo(written);
  }

  @Test
  public void anEqualRecordGetsANewVersion() throws Exception {
    JobStore store = newStore();
    List<String> versions = writeThreeTimes(store);
    assertThat(versions).doesNotHaveDuplicates().doesNotContain(NO_VERSION);
    assertRefused(store, List.of(NO_VERSION, versions.get(0), versions.get(1)));
    assertThat(read(store)).isEqualTo(new JobStore.Found(NEW, versions.get(2)));
  }

  @Test
  public void noVersionReturnsAfterADeletion() throws Exception {
    JobStore store = newStore();
    List<String> old = writeThreeTimes(store);
    delete(NEW.id());
    assertRefused(store, old);
    assertThat(store.read(List.of(NEW.id()))).isEmpty();
    assertThat(writeThreeTimes(newStore())).doesNotContainAnyElementsOf(old);
    assertRefused(store, old);
  }

  @Test
  public void oneWriterWinsEachRace() throws Exception {
    JobStore shared = newStore();
    List<JobStore> stores = List.of(shared, shared, newStore(), newStore());
    CyclicBarrier start = new CyclicBarrier(stores.size());
    ExecutorService threads = Executors.newFixedThreadPool(stores.size());
    try {
      String latest = NO_VERSION;
      for (int round = 0; round < 10; round++) {
        String version = latest;
        List<Callable<Optional<JobStore.Found>>> writes = new ArrayList<>();
        for (JobStore store : stores) {
          JobRecord record = NEW.withPlan("writer " + writes.size(), null);
          writes.add(
              () -> {
                start.await();
                return store.write(record, version).map(next -> new JobStore.Found(record, next));
              });
        }
        List<JobStore.Found> winners = new ArrayList<>();
        for (Future<Optional<JobStore.Found>> result : threads.invokeAll(writes)) {
          result.get().ifPresent(winners::add);
        }
        assertThat(winners).isEqualTo(List.of(read(shared)));
        latest = winners.get(0).version();
      }
    } finally {
      threads.shutdownNow();
    }
  }

  @Test
  public void aDamagedRecordCostsOnlyItsJob() throws Exception {
    JobStore store = newStore();
    JobRecord other = JobRecord.of("other", "hourly");
    write(store, full("x", TIME), NO_VERSION);
    damage(NEW.id());
    String version = write(store, other, NO_VERSION);
    assertRefused(store, List.of(NO_VERSION));
    Map<String, JobStore.Entry> found = store.read(List.of(NEW.id(), other.id()));
    assertThat(found).containsEntry(other.id(), new JobStore.Found(other, version));
    assertThat(found.get(NEW.id()))
        .isInstanceOfSatisfying(
            JobStore.Damaged.class, damaged -> assertThat(damaged.cause()).hasLineCount(1));
    delete(NEW.id());
    String repaired = write(store, NEW, NO_VERSION);
    assertThat(read(store)).isEqualTo(new JobStore.Found(NEW, repaired));
  }

  private static void assertRefused(JobStore store, List<String> versions) throws LeaseException {
    for (String version : versions) {
      assertThat(store.write(NEW.withPlan("stale", null), version)).isEmpty();
    }
  }

  private static List<String> writeThreeTimes(JobStore store) throws LeaseException {
    String first = write(store, NEW, NO_VERSION);
    String second = write(store, NEW, first);
    return List.of(first, second, write(store, NEW, second));
  }

  private static Map<String, JobStore.Entry> create(JobStore store, List<String> ids)
      throws LeaseException {
    Map<String, JobStore.Entry> written = new HashMap<>();
    for (String id : ids) {
      JobRecord record = JobRecord.of(id, "schedule " + written.size());
      written.put(id, new JobStore.Found(record, write(store, record, NO_VERSION)));
    }
    return written;
  }

  private static String write(JobStore store, JobRecord record, String version)
      throws LeaseException {
    return store.write(record, version).orElseThrow(() -> new AssertionError("refused " + record));
  }

  private static JobStore.Entry read(JobStore store) throws LeaseException {
    return Objects.requireNonNull(store.read(List.of(NEW.id())).get(NEW.id()), "no record");
  }
}
