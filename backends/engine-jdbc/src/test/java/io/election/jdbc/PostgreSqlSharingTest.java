package io.election.jdbc;

import static io.election.api.lease.JobStore.NO_VERSION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.LockNames;
import io.election.api.lease.JobRecord;
import io.election.api.lease.JobStore;
import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Rule G28. A first write is held up, so that the others share the next statement. */
class PostgreSqlSharingTest extends DatabaseTestBase {

  private final List<String> statements = new CopyOnWriteArrayList<>();
  private final List<Thread> callers = new ArrayList<>();
  private final Map<String, String> versions = new HashMap<>();
  private final CountDownLatch gate = new CountDownLatch(1);
  private String url;
  private Spy spy;
  private LeaseTable table;
  private JobStore jobs;

  @BeforeEach
  void open() throws Exception {
    url = Servers.newPostgreSqlDatabase("");
    spy = new Spy(pool(url));
    table = table(spy.source(), PATIENT);
    table.firstLook.get();
    jobs = table.jobStore().orElseThrow();
    for (String id : List.of("first", "a", "b", "c")) {
      versions.put(id, jobs.write(JobRecord.of(id, "old"), NO_VERSION).orElseThrow());
    }
    closedLater(gate::countDown);
  }

  private <T> Future<T> start(Callable<T> write) {
    FutureTask<T> task = new FutureTask<>(write);
    Thread caller = new Thread(task);
    callers.add(caller);
    caller.start();
    return task;
  }

  private void holdUp(Callable<?> first) {
    spy.listen(
        sql -> {
          statements.add(sql);
          gate.await();
        });
    var _ = start(first);
    eventually(() -> statements.size() == 1);
  }

  private <T> Future<T> queue(Callable<T> write) {
    Future<T> result = start(write);
    Thread caller = callers.get(callers.size() - 1);
    eventually(
        () ->
            Arrays.stream(caller.getStackTrace())
                .anyMatch(frame -> frame.getMethodName().equals("await")));
    return result;
  }

  private Callable<Optional<String>> update(String id) {
    return () -> jobs.write(JobRecord.of(id, "new"), Objects.requireNonNull(versions.get(id)));
  }

  @Test
  void concurrentUpdatesOfJobsAreOneStatement() throws Exception {
    holdUp(update("first"));
    Future<Optional<String>> a = queue(update("a"));
    Future<Optional<String>> b = queue(update("b"));

    gate.countDown();

    List<String> written = List.of(a.get().orElseThrow(), b.get().orElseThrow());
    assertThat(statements).hasSize(2);
    assertThat(column(url, "SELECT version FROM election_job WHERE name < 'c' ORDER BY name"))
        .isEqualTo(written);
    assertThat(jobs.concurrency()).isGreaterThan(DatabaseThreads.MOST_CALLS);
  }

  @Test
  void sharedInsertStoresEachValue() throws Exception {
    var failed = new JobRecord.Result(JobRecord.Outcome.FAILED, Duration.ofDays(99), "\"{5 €,\\}'");
    Map<String, JobRecord> records = new HashMap<>();
    records.put("billing", JobTableContract.RUNNING.withResult(failed, JobTableContract.DUE));
    records.put("NULL", JobRecord.of("NULL", "NULL"));
    holdUp(() -> jobs.write(JobRecord.of("new", ""), NO_VERSION));
    List<Future<?>> writes = new ArrayList<>();
    records.values().forEach(job -> writes.add(queue(() -> jobs.write(job, NO_VERSION))));

    gate.countDown();

    for (Future<?> write : writes) {
      write.get();
    }
    assertThat(statements).hasSize(2);
    assertThat(jobs.read(records.keySet()).values())
        .map(entry -> ((JobStore.Found) entry).record())
        .containsExactlyInAnyOrderElementsOf(records.values());
  }

  @Test
  void oneOfTwoWritesOfAVersionSucceeds() throws Exception {
    holdUp(update("first"));
    Future<Optional<String>> one = queue(update("a"));
    Future<Optional<String>> other = queue(update("a"));

    gate.countDown();

    assertThat(one.get()).isPresent();
    assertThat(other.get()).isEmpty();
  }

  @Test
  void refusedRowFailsAlone() throws Exception {
    Servers.execute(url, "ALTER TABLE election_job ADD CHECK (name <> 'a' OR schedule = 'old')");
    holdUp(update("first"));
    Future<Optional<String>> a = queue(update("a"));
    Future<Optional<String>> b = queue(update("b"));

    gate.countDown();

    assertThat(b.get()).isPresent();
    assertThatThrownBy(a::get).hasMessageContaining("violates check constraint");
  }

  @Test
  void jobWhoseWriteHasFailedLeavesTheSharedStatementToOthers() throws Exception {
    Servers.execute(url, "ALTER TABLE election_job ADD CHECK (name <> 'a' OR schedule = 'old')");
    failure(update("a")::call);
    holdUp(update("a"));
    spy.listen(sql -> {});

    assertThat(update("b").call()).isPresent();
  }

  @Test
  void interruptedCallerFailsAlone() throws Exception {
    holdUp(update("first"));
    Future<Optional<String>> a = queue(update("a"));
    Future<Optional<String>> b = queue(update("b"));

    callers.get(0).interrupt();
    eventually(() -> statements.size() == 2);
    callers.get(1).interrupt();
    assertThatThrownBy(a::get).hasMessageContaining("interrupted");
    gate.countDown();

    assertThat(b.get()).isPresent();
  }

  @Test
  void jobsLeaveAConnectionToTheLeases() throws Exception {
    assertLeads(table);
    AtomicInteger reads = new AtomicInteger();
    spy.listen(
        sql -> {
          if (sql.contains("election_job")) {
            reads.incrementAndGet();
            gate.await();
          }
        });
    for (int call = 0; call < jobs.concurrency(); call++) {
      var _ = start(() -> jobs.read(BILLING));
    }
    eventually(
        () ->
            reads.get() >= DatabaseThreads.MOST_CALLS - 1
                && callers.stream()
                    .allMatch(each -> each.getState() == Thread.State.TIMED_WAITING));

    assertThat(renew(table)).isTrue();
    assertThat(reads).hasValue(DatabaseThreads.MOST_CALLS - 1);
  }

  @Test
  void lockedFenceHoldsUpNoOtherOfItsStatement() throws Exception {
    FenceTable fences =
        new FenceTable(
            spy.source(),
            JdbcOptions.defaults(),
            MigrationWait.byClassPath(),
            JdbcTimeouts.of(PATIENT));
    closedLater(fences::close);
    Connection frozen = uncommitted(url);
    fences.raise(key("a"), 1, () -> true).check(frozen);
    fences.raise(key("b"), 1, () -> true);
    holdUp(() -> fences.raise(key("first"), 2, () -> true));
    List<Future<?>> raises = new ArrayList<>();
    for (String part : List.of("a", "b", "c")) {
      raises.add(queue(() -> fences.raise(key(part), 2, () -> true)));
    }

    gate.countDown();

    raises.get(1).get();
    raises.get(2).get();
    String others = " FROM election_fence WHERE name IN ('" + key("b") + "', '" + key("c") + "')";
    assertThat(column(url, "SELECT DISTINCT xmin::text" + others)).hasSize(1);
    assertThat(raises.get(0)).isNotDone();
    frozen.commit();
    raises.get(0).get();
    assertThat(column(url, "SELECT token FROM election_fence")).hasSize(4).containsOnly("2");
  }

  private static String key(String part) {
    return LockNames.of("account", part);
  }
}
