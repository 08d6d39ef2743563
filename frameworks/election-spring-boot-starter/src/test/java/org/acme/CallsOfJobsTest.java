package org.acme;

import static org.acme.Contexts.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.Election;
import io.election.api.Exclusive;
import io.election.api.JobOptions;
import io.election.api.LeaderCall;
import io.election.api.LeaderOnly;
import io.election.api.NotLeaderException;
import io.election.api.admin.ElectionAdmin;
import io.election.spring.test.AutoConfigureFakeElection;
import io.election.spring.test.AutoConfigureFakeScheduler;
import io.election.test.FakeElection;
import io.election.test.FakeScheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.task.TaskSchedulingAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.transaction.support.TransactionTemplate;
import reactor.core.publisher.Mono;

/** The calls of a job's method beside its runs (rules J23 and J24). */
@ExtendWith(OutputCaptureExtension.class)
class CallsOfJobsTest {

  @RegisterExtension final Contexts contexts = new Contexts();

  private final String url = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";

  @EnableAsync
  @EnableScheduling
  @Import({Contexts.Real.class, LifecycleTest.Database.class})
  static class Shop {}

  private ApplicationContext replica(Class<?> bean, String wait) {
    ApplicationContext replica =
        contexts.start(
            List.of(Shop.class, bean),
            "url=" + url,
            "election.engine=jdbc",
            "election.client.ttl=1m",
            "election.call-wait=" + wait,
            "spring.application.name=shop",
            "election.schedule.max-clock-skew=1ms");
    await("it leads", replica.getBean(Election.class)::isLeader);
    return replica;
  }

  static class Kinds {
    private final CompletableFuture<Void> end = new CompletableFuture<>();
    private final List<String> begun = new CopyOnWriteArrayList<>();

    CompletableFuture<Void> end() {
      return end;
    }

    List<String> begun() {
      return begun;
    }

    private CompletableFuture<Void> work(String kind) {
      begun.add(kind);
      return LeaderCall.current().job().isPresent()
          ? end.copy()
          : CompletableFuture.completedFuture(null);
    }

    @Async
    @Scheduled(fixedRate = 3_600_000)
    @LeaderOnly
    Future<Void> async() {
      work("async").join();
      return CompletableFuture.completedFuture(null);
    }

    @Scheduled(fixedRate = 3_600_000)
    @LeaderOnly
    Mono<Void> reactive() {
      return Mono.fromFuture(work("reactive"));
    }

    @Scheduled(fixedRate = 3_600_000)
    @LeaderOnly
    @JobOptions(overlap = true)
    Mono<Void> overlapping() {
      return Mono.fromFuture(work("overlapping"));
    }

    @Scheduled(cron = "@yearly")
    @LeaderOnly
    void idle() {
      begun.add("idle");
    }
  }

  private static Kinds running(ApplicationContext replica) {
    Kinds jobs = replica.getBean(Kinds.class);
    await("all jobs run", () -> jobs.begun().size() == 3);
    jobs.begun().clear();
    return jobs;
  }

  @Test
  void callOfEachKindIsRefusedDuringItsRunUnlessTheJobMayOverlap() {
    Kinds jobs = running(replica(Kinds.class, "0s"));
    try {
      assertThatThrownBy(jobs.async()::get).hasCauseInstanceOf(NotLeaderException.class);
      assertThatThrownBy(jobs.reactive()::block).isInstanceOf(NotLeaderException.class);
      jobs.overlapping().block();
    } finally {
      jobs.end().complete(null);
    }

    assertThat(jobs.begun()).containsExactly("overlapping");
  }

  /** Holds a scheduler thread while it waits, so the other job needs a second one. */
  @ImportAutoConfiguration(TaskSchedulingAutoConfiguration.class)
  static class Nightly {
    private final CompletableFuture<Void> called = new CompletableFuture<>();
    @Autowired Kinds other;

    CompletableFuture<Void> called() {
      return called;
    }

    @Scheduled(fixedRate = 3_600_000)
    @LeaderOnly
    void close() {
      await("the other job runs", () -> other.begun().contains("reactive"));
      CompletableFuture.delayedExecutor(3, TimeUnit.SECONDS)
          .execute(() -> other.end().complete(null));
      other.reactive().doOnError(called::completeExceptionally).block();
      called.complete(null);
    }
  }

  @Test
  void jobOutwaitsTheRunOfAJobThatItCalls() {
    ApplicationContext replica =
        contexts.start(
            List.of(Shop.class, Kinds.class, Nightly.class),
            "url=" + url,
            "election.engine=jdbc",
            "spring.application.name=shop",
            "spring.task.scheduling.pool.size=4");

    assertThat(replica.getBean(ThreadPoolTaskScheduler.class).getPoolSize()).isGreaterThan(1);
    assertThat(replica.getBean(Nightly.class).called()).succeedsWithin(Contexts.PATIENCE);
  }

  /** Starts a context with the mark that Spring's test framework gives it. */
  private ConfigurableApplicationContext test(Class<?> bean, Map<String, Object> keysOfTest) {
    var test = new StandardEnvironment();
    MutablePropertySources sources = test.getPropertySources();
    sources.addFirst(new MapPropertySource("election: context of a test", Map.of()));
    sources.addFirst(new MapPropertySource("Inlined Test Properties", keysOfTest));
    return new SpringApplicationBuilder(Shop.class, bean)
        .environment(test)
        .web(WebApplicationType.NONE)
        .registerShutdownHook(false)
        .run("--url=" + url, "--election.call-wait=10ms");
  }

  @Test
  void callOfAnOrdinaryTestRunsBesideTheRunAndTheLogSaysSoOnce(CapturedOutput output) {
    try (ConfigurableApplicationContext test = test(Kinds.class, Map.of())) {
      Kinds jobs = running(test);
      try {
        jobs.reactive().block();
        jobs.reactive().block();
        assertThat(jobs.async()).succeedsWithin(Contexts.PATIENCE);
        jobs.idle();
      } finally {
        jobs.end().complete(null);
      }

      assertThat(jobs.begun()).containsExactly("reactive", "reactive", "async", "idle");
      assertThat(Contexts.logged(output, "production would throw"))
          .satisfiesExactly(
              line -> assertThat(line).contains("Kinds.reactive()"),
              line -> assertThat(line).contains("Kinds.async()"));
    }
  }

  @Test
  void callOfATestThatNamesItsEngineIsRefused() {
    try (var test = test(Kinds.class, Map.of("election.engine", "jdbc"))) {
      Kinds jobs = running(test);
      try {
        assertThatThrownBy(jobs.reactive()::block).isInstanceOf(NotLeaderException.class);
      } finally {
        jobs.end().complete(null);
      }
    }
  }

  @AutoConfigureFakeElection
  @AutoConfigureFakeScheduler
  static class KindsWithFakes extends Kinds {}

  @Test
  void callOfATestWithFakesIsRefused() {
    try (var test = test(KindsWithFakes.class, Map.of())) {
      test.getBean(FakeElection.class).grant();
      Kinds jobs = test.getBean(Kinds.class);
      FakeScheduler scheduler = test.getBean(FakeScheduler.class);
      CompletableFuture<Boolean> run =
          CompletableFuture.supplyAsync(
              () -> scheduler.fire("KindsWithFakes#reactive", Instant.now()));
      try {
        await("the job runs", () -> !jobs.begun().isEmpty() || run.isDone());
        assertThat(run).isNotDone();
        assertThatThrownBy(jobs.reactive()::block).isInstanceOf(NotLeaderException.class);
      } finally {
        jobs.end().complete(null);
      }
      assertThat(run.join()).isTrue();
    }
  }

  @Test
  void subscriptionWaitsWithoutAThreadAndACancelledOneFreesItsPlace() {
    Kinds jobs = running(replica(Kinds.class, "1m"));
    jobs.reactive().subscribe().dispose();
    CompletableFuture<Void> call = jobs.reactive().toFuture();
    List<String> early = List.copyOf(jobs.begun());

    jobs.end().complete(null);
    call.join();

    assertThat(early).isEmpty();
    assertThat(jobs.begun()).containsExactly("reactive");
  }

  @Test
  void transactionKeepsTheTurnAndMayCallAgain() {
    ApplicationContext replica = replica(Kinds.class, "0s");
    Kinds jobs = running(replica);
    jobs.end().complete(null);

    new TransactionTemplate(new DataSourceTransactionManager(replica.getBean(DataSource.class)))
        .executeWithoutResult(
            transaction -> {
              jobs.idle();
              jobs.idle();
              assertThatThrownBy(CompletableFuture.runAsync(jobs::idle)::join)
                  .hasCauseInstanceOf(NotLeaderException.class);
            });
    CompletableFuture.runAsync(jobs::idle).join();

    assertThat(jobs.begun()).containsExactly("idle", "idle", "idle");
  }

  /** Its scheduler repeats the tasks of timers, and no single ones. */
  static class ForEachTenant {
    static final List<String> TENANTS = List.of("a", "b", "c");
    private static final ThreadLocal<String> TENANT = ThreadLocal.withInitial(() -> "nobody");

    private final Map<String, List<String>> billed = new ConcurrentHashMap<>();

    @Bean
    static TaskScheduler taskScheduler() {
      return new ThreadPoolTaskScheduler() {
        @Override
        public ScheduledFuture<?> schedule(Runnable task, Trigger trigger) {
          return super.schedule(forEach(task), trigger);
        }

        @Override
        public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Duration period) {
          return super.scheduleAtFixedRate(forEach(task), period);
        }

        @Override
        public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, Duration delay) {
          return super.scheduleWithFixedDelay(forEach(task), delay);
        }

        @Override
        public ScheduledFuture<?> scheduleWithFixedDelay(
            Runnable task, Instant start, Duration delay) {
          return super.scheduleWithFixedDelay(forEach(task), start, delay);
        }
      };
    }

    private static Runnable forEach(Runnable task) {
      return () -> {
        for (String tenant : TENANTS) {
          TENANT.set(tenant);
          task.run();
        }
        TENANT.remove();
      };
    }

    List<String> billed(String job) {
      return billed.computeIfAbsent(job, _ -> new CopyOnWriteArrayList<>());
    }

    @Scheduled(cron = "* * * * * *")
    @LeaderOnly
    void cron() {
      billed("cron").add(TENANT.get());
    }

    @Scheduled(fixedRate = 3_600_000)
    @LeaderOnly
    void rate() {
      billed("rate").add(TENANT.get());
    }

    @Scheduled(fixedDelay = 3_600_000)
    @LeaderOnly
    Mono<Void> reactive() {
      billed("reactive").add(TENANT.get());
      return Mono.empty();
    }

    @Scheduled(fixedDelay = 3_600_000)
    @Exclusive("bills")
    void locked() {
      billed("locked").add(TENANT.get());
    }

    @Async
    @Scheduled(fixedRate = 3_600_000)
    @LeaderOnly
    void async() {
      billed("async").add(TENANT.get());
    }

    @Scheduled(cron = "@yearly")
    @LeaderOnly
    @JobOptions(id = "requested")
    void requested() {
      billed("requested").add(TENANT.get());
    }
  }

  @Test
  void schedulerThatRepeatsEachTaskServesEachTenant() {
    ApplicationContext leader = replica(ForEachTenant.class, "1m");
    ForEachTenant jobs = leader.getBean(ForEachTenant.class);
    await("the job is fired", () -> jobs.billed("cron").size() >= 6);
    leader.getBean(ElectionAdmin.class).runNow("shop/requested");

    for (String job : List.of("rate", "reactive", "locked", "requested")) {
      await(job + " serves all", () -> jobs.billed(job).size() >= 3);
      assertThat(jobs.billed(job)).as(job).isEqualTo(ForEachTenant.TENANTS);
    }
    await("the executor gets all calls", () -> jobs.billed("async").size() == 3);
    assertThat(jobs.billed("cron")).startsWith("a", "b", "c", "a", "b", "c");
  }
}
