package org.acme;

import static org.acme.Contexts.await;
import static org.acme.Contexts.logged;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.JobOptions;
import io.election.api.LeaderCall;
import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import io.election.api.LeaderScheduler;
import io.election.api.NotLeaderException;
import io.election.api.admin.ElectionAdmin;
import io.election.api.admin.Overview;
import io.election.api.lease.JobRecord;
import io.election.test.FakeElection;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.scheduling.support.PeriodicTrigger;

/** {@link LeaderScheduler} on a real table, and the warnings that lead to it. */
@ExtendWith(OutputCaptureExtension.class)
class JobsInCodeTest {

  private static final Duration DAY = Duration.ofDays(1);

  @RegisterExtension final Contexts contexts = new Contexts();

  private final String url = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";
  private final JdbcTemplate database = new JdbcTemplate(new DriverManagerDataSource(url));
  private final AtomicInteger runs = new AtomicInteger();

  @EnableScheduling
  @Import({Contexts.Real.class, LifecycleTest.Database.class, SimpleMeterRegistry.class})
  static class Shop {}

  private ConfigurableApplicationContext replica(Class<?> bean, String... keys) {
    return contexts.start(
        List.of(Shop.class, bean),
        Stream.concat(
                Stream.of(
                    "url=" + url,
                    "election.engine=jdbc",
                    "spring.application.name=shop",
                    "election.schedule.max-clock-skew=1ms"),
                Stream.of(keys))
            .toArray(String[]::new));
  }

  private static LeaderScheduler scheduler(ApplicationContext replica) {
    return replica.getBean(LeaderScheduler.class);
  }

  private static List<JobRecord> records(ApplicationContext replica) {
    return replica.getBean(ElectionAdmin.class).overview().jobs().stream()
        .map(Overview.Job::record)
        .filter(Objects::nonNull)
        .toList();
  }

  private static void awaitRecord(ApplicationContext replica, Predicate<JobRecord> condition) {
    await("a record fits", () -> records(replica).stream().anyMatch(condition));
  }

  private static Set<Thread> jobThreads() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getName().startsWith("election-job"))
        .collect(Collectors.toSet());
  }

  @Test
  void jobThatIsDueEachSecondOvertakesABurst() {
    LeaderScheduler scheduler = scheduler(replica(SchedulingTest.Pool.class));
    int tenants = 200;
    AtomicInteger inBurst = new AtomicInteger();
    for (int tenant = 0; tenant < tenants; tenant++) {
      scheduler
          .job("bill-" + tenant)
          .fixedRate(DAY)
          .schedule(
              () -> {
                // The burst is slow until it has been overtaken.
                LockSupport.parkNanos(inBurst.get() < 2 ? 500_000_000 : 0);
                runs.incrementAndGet();
              });
    }
    await("the burst begins", () -> runs.get() > 0);
    scheduler
        .job("often")
        .cron("* * * * * *")
        .schedule(() -> inBurst.addAndGet(runs.get() < tenants * 3 / 4 ? 1 : 0));

    await("it has run twice in the burst", () -> inBurst.get() >= 2);
    await("the burst ends", () -> runs.get() == tenants);
  }

  @Test
  void cancelledJobsLeaveNoThreadMeterTaskOrDueTime() throws Exception {
    Set<Thread> before = jobThreads();
    ApplicationContext replica = replica(SchedulingTest.Pool.class);
    List<WeakReference<Runnable>> tasks =
        IntStream.range(0, 20)
            .mapToObj(
                tenant -> {
                  Runnable task =
                      () -> {
                        runs.incrementAndGet();
                        assertThat(tenant).as("one job fails").isNotEqualTo(7);
                      };
                  scheduler(replica).job("bill-" + tenant).fixedDelay(DAY).schedule(task);
                  return new WeakReference<>(task);
                })
            .toList();
    Supplier<?> meters =
        () ->
            replica.getBean(MeterRegistry.class).getMeters().stream()
                .filter(meter -> meter.getId().getTag("method") != null)
                .count();
    await("all run", () -> runs.get() == 20);
    assertThat(meters.get()).isEqualTo(20 * 10L);

    scheduler(replica).ids().forEach(scheduler(replica)::cancel);

    assertThat(meters.get()).isEqualTo(0L);
    for (Thread thread : jobThreads()) {
      thread.join(before.contains(thread) ? 1 : Contexts.PATIENCE.toMillis());
    }
    await("the threads end", () -> before.containsAll(jobThreads()));
    await("none is listed, not even the failed one", () -> records(replica).isEmpty());
    ElectionAdmin admin = replica.getBean(ElectionAdmin.class);
    assertThat(admin.retiredJobs()).isEqualTo(20);
    assertThat(admin.job("shop/bill-0").orElseThrow().record())
        .matches(job -> job.nextDue() == null && job.lastSuccess() != null);
    await(
        "the history says so",
        () -> admin.history("shop/bill-7").events().toString().matches(".*FAILED.*FORGOTTEN.*"));
    await(
        "the tasks are freed",
        () -> {
          System.gc();
          return tasks.stream().allMatch(task -> task.refersTo(null));
        });

    scheduler(replica).job("bill-0").fixedDelay(DAY).schedule(runs::incrementAndGet);
    awaitRecord(replica, job -> job.nextDue() != null && job.schedule().startsWith("fixed delay"));
    assertThat(runs).as("the record remembers the last run").hasValue(20);
  }

  @Test
  void hugeIdReachesTheMetersInItsStoredForm() {
    ApplicationContext replica = replica(SchedulingTest.Pool.class);
    String id = "x".repeat(1 << 20);
    Supplier<List<Integer>> tagLengths =
        () ->
            replica.getBean(MeterRegistry.class).getMeters().stream()
                .flatMap(meter -> Stream.ofNullable(meter.getId().getTag("method")))
                .map(String::length)
                .toList();

    scheduler(replica).job(id).fixedDelay(DAY).schedule(() -> {});
    assertThat(tagLengths.get()).containsOnly(JobRecord.LONGEST_TEXT);

    scheduler(replica).cancel(id);
    assertThat(tagLengths.get()).isEmpty();
  }

  @Test
  void storedCronIsFollowedUnlessItIsWrong(CapturedOutput output) {
    ApplicationContext replica = replica(SchedulingTest.Pool.class);
    AtomicReference<String> cron = new AtomicReference<>("0 0 0 29 2 MON");
    scheduler(replica)
        .job("report")
        .cron(cron::get, Duration.ofMillis(20))
        .schedule(runs::incrementAndGet);
    awaitRecord(replica, job -> job.schedule().contains("MON"));

    cron.set("* * * * * *");
    await("it runs", () -> runs.getAndSet(0) > 0);
    cron.set("soon");
    await("it warns", () -> !logged(output, "keeps its schedule").isEmpty());
    await("it goes on", () -> runs.get() > 0);

    assertThat(logged(output, "keeps its schedule")).singleElement().asString().contains("'soon'");
  }

  /** The replica in the middle stands for a version that runs the task without a record. */
  @Test
  void firingUnderALeaderWithoutJobsInCodeIsNotCaughtUp(CapturedOutput output) {
    Instant due = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    Consumer<ApplicationContext> schedule =
        replica ->
            scheduler(replica)
                .job("bill")
                .trigger("once", after -> Optional.of(due).filter(after::isBefore))
                .schedule(runs::incrementAndGet);
    try (ConfigurableApplicationContext first = replica(SchedulingTest.Pool.class)) {
      schedule.accept(first);
      awaitRecord(first, job -> true);
    }
    ConfigurableApplicationContext earlier = replica(Login.class);
    await("the earlier version leads", () -> earlier.getBean(Login.class).logins() > 0);
    database.update(
        "update election_job set next_due = ?, version = version + 1 where name = 'shop/bill'",
        due.atOffset(ZoneOffset.UTC));
    ApplicationContext next =
        replica(SchedulingTest.Pool.class, "election.client.ttl=1s", "election.client.name=next");
    schedule.accept(next);
    await("a follower reports it", () -> !logged(output, "shop/bill is overdue").isEmpty());

    // With Logback, closing that context would end the logging of both.
    earlier.getBean(ElectionAdmin.class).transfer("shop", "next");

    await("it decides", () -> runs.get() > 0 || !logged(output, "does not catch up").isEmpty());
    assertThat(runs).hasValue(0);
  }

  @Test
  void jobDoesNotInheritFromAnotherTenant() {
    ApplicationContext replica = replica(SchedulingTest.Pool.class);
    scheduler(replica).job("bill/2").fixedRate(DAY).schedule(() -> {});
    awaitRecord(replica, job -> job.lastSuccess() != null);
    scheduler(replica).cancel("bill/2");
    replica.getBean(ElectionAdmin.class).pause("shop/bill/2");

    scheduler(replica).job("bill").fixedRate(DAY).schedule(() -> {});

    awaitRecord(replica, job -> job.id().equals("shop/bill") && !job.paused());
  }

  @ParameterizedTest
  @ValueSource(strings = {"auto", "none"})
  void jobWaitsForTheRunOfACancelledOne(String store) {
    LeaderScheduler scheduler =
        scheduler(
            replica(SchedulingTest.ThreadForEachRun.class, "election.schedule.store=" + store));
    CompletableFuture<Void> end = new CompletableFuture<>();
    Runnable task =
        () -> {
          runs.incrementAndGet();
          end.join();
        };
    Duration often = Duration.ofMillis(20);
    try {
      scheduler.job("slow").fixedRate(often).schedule(task);
      await("it runs", () -> runs.get() > 0);
      scheduler.cancel("slow");
      scheduler.job("slow").fixedRate(often).schedule(task);
      AtomicInteger ticks = new AtomicInteger();
      scheduler.job("tick").fixedDelay(often).schedule(ticks::incrementAndGet);
      await("time passes", () -> ticks.get() > 5);
      assertThat(runs).hasValue(1);
    } finally {
      end.complete(null);
    }
    await("it goes on", () -> runs.get() > 1);
  }

  @Import({SpringFenceTest.Transactions.class, SpringFenceTest.Ledger.class})
  static class Fences {}

  @Test
  void abandonedRunCannotCommitAndIsRetried() {
    database.execute("create table entry (attempt int)");
    ApplicationContext replica = replica(Fences.class);
    Runnable write =
        () -> {
          int attempt = LeaderCall.current().attempt();
          new JdbcTemplate(replica.getBean(DataSource.class))
              .update("insert into entry values (?)", attempt);
          if (attempt == 1) {
            replica
                .getBean(ElectionAdmin.class)
                .abandon("shop/bill", records(replica).get(0).run().id());
            Thread.interrupted();
          }
        };

    scheduler(replica)
        .job("bill")
        .fixedRate(DAY)
        .retries(1)
        .schedule(() -> replica.getBean(SpringFenceTest.Ledger.class).fenced(write));

    awaitRecord(replica, job -> job.lastSuccess() != null);
    assertThat(database.queryForList("select * from entry", Integer.class)).containsExactly(2);
  }

  static class Early {
    final CompletableFuture<Void> ran = new CompletableFuture<>();

    Early(LeaderScheduler scheduler) {
      scheduler.job("early").fixedRate(DAY).schedule(() -> ran.complete(null));
    }
  }

  @Test
  void jobOfAConstructorRunsAfterTheStartUnlessSchedulingIsOff(CapturedOutput output) {
    ApplicationContext off = contexts.start(List.of(Contexts.Fake.class, Early.class));
    off.getBean(FakeElection.class).grant();
    assertThat(logged(output, "add @EnableScheduling")).hasSize(1);

    await("it runs", replica(Early.class).getBean(Early.class).ran::isDone);
    assertThat(off.getBean(Early.class).ran).isNotDone();
  }

  static class Login {
    private final AtomicInteger logins = new AtomicInteger();

    @Scheduled(fixedRate = 3_600_000)
    @LeaderOnly
    @JobOptions(runOnLeadership = true)
    int logIn() {
      return logins.incrementAndGet();
    }

    int logins() {
      return logins.get();
    }
  }

  @Test
  void jobWithAResultRunsOnEachNewLeader(CapturedOutput output) {
    ConfigurableApplicationContext old = replica(Login.class);
    awaitRecord(old, job -> job.lastSuccess() != null);
    Login next = replica(Login.class).getBean(Login.class);
    assertThatThrownBy(next::logIn).isInstanceOf(NotLeaderException.class);
    assertThat(old.getBean(Login.class).logins()).isOne();

    old.close();

    await("the successor logs in", () -> next.logins() == 1);
    assertThat(logged(output, "LeaderScheduler")).isEmpty();
  }

  static class Guarded {
    @LeaderOnly(onFollower = OnFollower.SKIP)
    void called() {}

    @LeaderOnly(onFollower = OnFollower.SKIP)
    void triggered() {}

    @LeaderOnly(onFollower = OnFollower.SKIP)
    void forwarded() {}
  }

  @Import(Guarded.class)
  static class Callers implements SchedulingConfigurer {
    final AtomicInteger calls = new AtomicInteger();
    @Autowired Guarded work;

    @Scheduled(fixedDelay = 20)
    void unguarded() {
      work.called();
      calls.incrementAndGet();
    }

    void job() {
      work.forwarded();
    }

    void job(int overload) {
      calls.addAndGet(overload);
    }

    @Override
    public void configureTasks(ScheduledTaskRegistrar registrar) {
      registrar.addTriggerTask(work::triggered, new PeriodicTrigger(DAY));
      registrar.addFixedRateTask(this::job, DAY);
    }
  }

  @Test
  void callsThatAreNotCaughtUpWarnOnceAndAnOverloadCostsNoRecord(CapturedOutput output) {
    ApplicationContext replica = replica(Callers.class);

    awaitRecord(replica, job -> job.id().contains("#forwarded"));
    await("it is called again", () -> replica.getBean(Callers.class).calls.get() > 2);

    assertThat(logged(output, "schedule it with LeaderScheduler"))
        .hasSize(2)
        .anyMatch(line -> line.contains("called() is called by a scheduled method"))
        .anyMatch(line -> line.contains("triggered() has a custom trigger"));
  }

  static class Options {
    @Scheduled(fixedRate = 3_600_000)
    @LeaderOnly
    @JobOptions(id = "shop/bill", catchUp = "48h")
    void bill() {}

    @Scheduled(cron = "@yearly")
    @LeaderOnly
    @JobOptions(catchUp = "7D")
    void upperCase() {}

    @Scheduled(cron = "@yearly")
    @LeaderOnly
    @JobOptions(catchUp = "P7D")
    void iso() {}
  }

  @Test
  void longWindowsAreReadAndSurprisingInputIsReported(CapturedOutput output) {
    awaitRecord(
        replica(
            Options.class,
            "election.control=write",
            "election.await-scheduled-methods=all",
            "election.schedule.threads=1"),
        job -> job.id().equals("shop/shop/bill"));

    assertThat(logged(output, "write the id without 'shop/'")).hasSize(1);
    assertThat(logged(output, "has no effect on its schedule")).hasSize(1);
    assertThat(logged(output, "has no effect outside Quarkus")).hasSize(2);
    assertThat(logged(output, "Jakarta EE; set spring.task.scheduling.pool.size")).hasSize(1);
  }
}
