package io.election.quarkus.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.election.api.JobOptions;
import io.election.api.LeaderCall;
import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import io.election.api.admin.ElectionAdmin;
import io.election.api.lease.JobRecord;
import io.election.api.lease.JobStore;
import io.election.api.lease.LeaseBackend;
import io.election.api.lease.LeaseBackendFactory;
import io.election.layers.OwnBackends;
import io.election.tasks.internal.MemoryJobStore;
import io.quarkus.arc.Arc;
import io.quarkus.builder.Version;
import io.quarkus.maven.dependency.Dependency;
import io.quarkus.runtime.BlockingOperationControl;
import io.quarkus.scheduler.DelayedExecution;
import io.quarkus.scheduler.FailedExecution;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.Scheduled.ConcurrentExecution;
import io.quarkus.scheduler.ScheduledExecution;
import io.quarkus.scheduler.Scheduler;
import io.quarkus.scheduler.SkippedExecution;
import io.quarkus.scheduler.SuccessfulExecution;
import io.quarkus.test.QuarkusUnitTest;
import io.restassured.RestAssured;
import io.smallrye.common.annotation.NonBlocking;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.time.Year;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Job records with the features of Quarkus' scheduler, or of Quartz with {@code -Dquartz=true}. */
class RecordedJobsTest {

  private static final String EACH_SECOND = "* * * * * ?";
  private static final String NEW_YEAR = "0 0 0 1 1 ?";
  private static final String ZONE = "Asia/Tokyo";

  @RegisterExtension
  static final QuarkusUnitTest APPLICATION =
      new QuarkusUnitTest()
          .withApplicationRoot(
              classes -> classes.addClasses(Backend.class, Jobs.class, Always.class))
          .setForcedDependencies(
              Boolean.getBoolean("quartz")
                  ? List.of(Dependency.of("io.quarkus", "quarkus-quartz", Version.getVersion()))
                  : List.of())
          .overrideConfigKey("quarkus.http.test-port", "0")
          .overrideConfigKey("quarkus.application.name", "orders")
          .overrideConfigKey("quarkus.scheduler.start-mode", "halted")
          .overrideConfigKey("%test.election.engine", "recording")
          .overrideConfigKey("election.schedule.max-clock-skew", "1ms")
          .overrideConfigKey("election.client.ttl", "30s")
          .overrideConfigKey("yearly.cron", NEW_YEAR)
          .setAfterUndeployListener(
              () ->
                  eventually(
                      () ->
                          Thread.getAllStackTraces().keySet().stream()
                              .noneMatch(thread -> thread.getName().startsWith("election-job"))));

  @Inject Backend backend;
  @Inject Jobs jobs;
  @Inject ElectionAdmin admin;
  @Inject Scheduler scheduler;

  /** Its store says that the yearly jobs have missed their last firing. */
  @Singleton
  static class Backend implements LeaseBackendFactory {
    final MemoryJobStore store = new MemoryJobStore();
    final Instant missed =
        Year.now(ZoneId.of(ZONE)).atDay(1).atStartOfDay(ZoneId.of(ZONE)).toInstant();

    Backend() {
      for (String id : List.of("yearly", "yearly/2", "yearly/3", "yearly/4", "yearly/5")) {
        store.write(
            JobRecord.of("orders/" + id, "").withPlan(NEW_YEAR + " " + ZONE, missed),
            JobStore.NO_VERSION);
      }
      store.edit(all -> all.put("orders/damaged", new JobStore.Damaged("a test damaged it")));
    }

    @Override
    public String name() {
      return "recording";
    }

    @Override
    public LeaseBackend open(LongSupplier clock, Duration ttl) {
      LeaseBackend leases = new OwnBackends.Factory().open(clock, ttl);
      return (LeaseBackend)
          Proxy.newProxyInstance(
              getClass().getClassLoader(),
              new Class<?>[] {LeaseBackend.class},
              (proxy, method, arguments) ->
                  method.getName().equals("jobStore")
                      ? Optional.of(store)
                      : method.invoke(leases, arguments));
    }

    JobRecord record(String id) {
      return store.edit(all -> all.get("orders/" + id)) instanceof JobStore.Found found
          ? found.record()
          : JobRecord.of(id, "");
    }
  }

  @Singleton
  static class Always implements Scheduled.SkipPredicate {
    @Override
    public boolean test(ScheduledExecution execution) {
      return true;
    }
  }

  record Run(String id, Instant scheduled, LeaderCall call, boolean mayBlock, boolean hasRequest) {}

  @Singleton
  static class Jobs {
    final List<Run> runs = new CopyOnWriteArrayList<>();
    final List<String> events = new CopyOnWriteArrayList<>();
    final AtomicBoolean hangsOnce = new AtomicBoolean();
    final CompletableFuture<Void> hang = new CompletableFuture<>();
    final CompletableFuture<Void> end = new CompletableFuture<>();

    @Scheduled(identity = "yearly", cron = "${yearly.cron}", timeZone = ZONE)
    @Scheduled(
        identity = "unwanted",
        cron = NEW_YEAR,
        timeZone = ZONE,
        skipExecutionIf = Always.class)
    @Scheduled(identity = "paused", cron = NEW_YEAR, timeZone = ZONE)
    @Scheduled(identity = "jittered", cron = NEW_YEAR, timeZone = ZONE, executionMaxDelay = "50ms")
    @Scheduled(identity = "warming", cron = NEW_YEAR, timeZone = ZONE, delayed = "1h")
    @Scheduled(identity = "later", every = "24h", delay = 60)
    @Scheduled(cron = "${unset.cron:off}")
    @JobOptions(id = "yearly", catchUp = "${unset.window:always}")
    @LeaderOnly
    void yearly(ScheduledExecution execution) {
      note(execution);
    }

    @Scheduled(identity = "failing", every = "24h")
    @JobOptions(id = "failing")
    @LeaderOnly
    Uni<Void> failing(ScheduledExecution execution) {
      note(execution);
      return Uni.createFrom().failure(new IllegalStateException("no paper"));
    }

    @Scheduled(identity = "resumed", every = "24h")
    @JobOptions(id = "resumed")
    @LeaderOnly
    void resumed(ScheduledExecution execution) {
      note(execution);
    }

    @Scheduled(identity = "steps", every = "24h")
    @JobOptions(id = "steps")
    @LeaderOnly
    Uni<Void> steps() {
      return Uni.createFrom()
          .voidItem()
          .onItem()
          .delayIt()
          .by(Duration.ofMillis(50))
          .chain(this::step);
    }

    @LeaderOnly(onFollower = OnFollower.SKIP)
    Uni<Void> step() {
      events.add("step in " + LeaderCall.current().job());
      return Uni.createFrom().voidItem();
    }

    @Scheduled(identity = "loop", cron = EACH_SECOND)
    @NonBlocking
    @LeaderOnly("billing")
    void loop(ScheduledExecution execution) {
      note(execution);
    }

    @Scheduled(identity = "alone", cron = EACH_SECOND)
    @Scheduled(
        identity = "overlapping",
        cron = EACH_SECOND,
        concurrentExecution = ConcurrentExecution.PROCEED)
    @LeaderOnly
    CompletionStage<Void> slow(ScheduledExecution execution) {
      note(execution);
      return end;
    }

    @Scheduled(every = "24h")
    @JobOptions(id = "damaged")
    @LeaderOnly
    void damaged() {
      events.add("direct call in " + LeaderCall.current().job());
    }

    @Scheduled(
        identity = "hanging",
        cron = EACH_SECOND,
        concurrentExecution = ConcurrentExecution.SKIP)
    @JobOptions(id = "hanging")
    @LeaderOnly
    void hanging(ScheduledExecution execution) {
      note(execution);
      if (hangsOnce.getAndSet(false)) {
        hang.join();
      }
    }

    private void note(ScheduledExecution execution) {
      runs.add(
          new Run(
              execution.getTrigger().getId(),
              execution.getScheduledFireTime(),
              LeaderCall.current(),
              BlockingOperationControl.isBlockingAllowed(),
              Arc.container().requestContext().isActive()));
    }

    List<Run> runs(String id) {
      return runs.stream().filter(run -> run.id().equals(id)).toList();
    }

    void skipped(@Observes SkippedExecution event) {
      events.add(event.getExecution().getTrigger().getId() + " skipped");
    }

    void done(@Observes SuccessfulExecution event) {
      events.add(event.getExecution().getTrigger().getId() + " done");
    }

    void failed(@Observes FailedExecution event) {
      events.add(event.getExecution().getTrigger().getId() + " failed");
    }

    void delayed(@Observes DelayedExecution event) {
      events.add(event.getExecution().getTrigger().getId() + " delayed");
    }
  }

  private static void eventually(Callable<Boolean> condition) {
    await().atMost(Duration.ofSeconds(60)).until(condition);
  }

  @BeforeEach
  void haltedSchedulerRunsNothing() {
    if (!scheduler.isRunning()) {
      eventually(() -> backend.record("failing").nextDue() != null);
      await()
          .during(Duration.ofMillis(500))
          .atMost(Duration.ofSeconds(60))
          .until(jobs.runs::isEmpty);
      scheduler.pause("paused");
      scheduler.pause("resumed");
      scheduler.resume();
    }
  }

  @Test
  void catchUpIsAnOrdinaryExecutionWithTheMissedTime() {
    eventually(() -> jobs.events.containsAll(List.of("yearly done", "jittered done")));

    assertThat(jobs.runs("yearly"))
        .singleElement()
        .satisfies(
            run -> {
              assertThat(run).isEqualTo(new Run("yearly", backend.missed, run.call(), true, true));
              assertThat(run.call().job()).hasValue("orders/yearly");
            });
    assertThat(jobs.events).containsSubsequence("jittered delayed", "jittered done");
    assertThat(jobs.runs).extracting(Run::id).doesNotContain("warming", "later");
    assertThat(backend.record("yearly/5").nextDue()).isEqualTo(backend.missed);
  }

  @Test
  void skippedAndPausedFiringsAreNotOwed() {
    eventually(() -> backend.record("yearly/2").nextDue().isAfter(backend.missed));
    eventually(() -> backend.record("yearly/3").nextDue().isAfter(backend.missed));
    eventually(() -> jobs.events.contains("unwanted skipped"));

    assertThat(jobs.runs).extracting(Run::id).doesNotContain("unwanted", "paused");
  }

  @Test
  void pausedIntervalRunsWhenItIsResumed() {
    eventually(() -> backend.record("yearly/3").nextDue().isAfter(backend.missed));
    await()
        .during(Duration.ofSeconds(1))
        .atMost(Duration.ofSeconds(60))
        .until(() -> jobs.runs("resumed").isEmpty());

    scheduler.resume("resumed");

    eventually(() -> jobs.runs("resumed").size() == 1);
  }

  @Test
  void guardedUniAfterAnAsynchronousStepBelongsToTheRun() {
    eventually(() -> jobs.events.contains("steps done"));

    assertThat(jobs.events).contains("step in Optional[orders/steps]");
  }

  @Test
  void failedUniIsRecorded() {
    eventually(
        () -> backend.record("failing").result() != null && jobs.events.contains("failing failed"));

    assertThat(backend.record("failing").result().error()).contains("no paper");
    assertThat(jobs.runs("failing")).extracting(Run::mayBlock).containsExactly(false);
  }

  @Test
  void voidMethodOnAnEventLoopRunsThereAfterItsClaim() {
    eventually(() -> jobs.runs("loop").size() > 1);

    assertThat(jobs.runs("loop"))
        .allMatch(
            run ->
                !run.mayBlock() && run.hasRequest() && run.scheduled().toEpochMilli() % 1000 == 0)
        .allMatch(run -> run.call().job().orElseThrow().startsWith("billing/"))
        .extracting(Run::scheduled)
        .doesNotHaveDuplicates();
  }

  @Test
  void onlyAStatedProceedAllowsOverlap() {
    try {
      eventually(() -> jobs.runs("overlapping").size() > 2 && !jobs.runs("alone").isEmpty());
      assertThat(jobs.runs("alone")).hasSize(1);
    } finally {
      jobs.end.complete(null);
    }
    eventually(() -> jobs.runs("alone").size() > 1);
  }

  @Test
  void healthNamesAJobThatCannotRunAndADirectCallIgnoresTheRecord() {
    eventually(
        () ->
            RestAssured.get("/q/health/ready")
                .then()
                .statusCode(200)
                .extract()
                .asString()
                .contains("Jobs#damaged"));

    jobs.damaged();
    assertThat(jobs.events).containsOnlyOnce("direct call in Optional.empty");
  }

  @Test
  void jobWithSkipGoesOnBesideAnAbandonedRunThatHangs() {
    // The first run may be a catch-up, which SKIP does not see.
    eventually(() -> jobs.runs("hanging").size() > 1);
    jobs.hangsOnce.set(true);
    try {
      eventually(() -> !jobs.hangsOnce.get());
      int before = jobs.runs("hanging").size();
      admin.abandon("orders/hanging", backend.record("hanging").run().id());
      eventually(() -> jobs.runs("hanging").size() > before + 3);
    } finally {
      jobs.hang.complete(null);
    }
  }
}
