package org.acme;

import static org.acme.Contexts.await;
import static org.acme.Contexts.logged;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.Exclusive;
import io.election.api.JobOptions;
import io.election.api.LeaderOnly;
import io.election.api.LeaderScheduler;
import io.election.api.admin.ElectionAdmin;
import io.election.api.lease.JobHistoryEvent;
import io.micrometer.common.KeyValue;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** A run has the same job, due time and attempt in its observation, its log and its history. */
@ExtendWith(OutputCaptureExtension.class)
class ObservedRunsTest {

  @RegisterExtension final Contexts contexts = new Contexts();

  /** Gives the scheduler a registry, as Actuator does. */
  static class Spans implements SchedulingConfigurer, ObservationHandler<Observation.Context> {
    final Map<String, Observation.Context> byJob = new ConcurrentHashMap<>();

    @Override
    public void configureTasks(ScheduledTaskRegistrar registrar) {
      ObservationRegistry registry = ObservationRegistry.create();
      registry.observationConfig().observationHandler(this);
      registrar.setObservationRegistry(registry);
    }

    @Override
    public boolean supportsContext(Observation.Context context) {
      return true;
    }

    @Override
    public void onStop(Observation.Context context) {
      KeyValue job = context.getHighCardinalityKeyValue("election.job");
      if (job != null) {
        byJob.put(job.getValue(), context);
      }
    }
  }

  static class Annotated {
    @Scheduled(fixedDelay = 86_400_000)
    @LeaderOnly
    @JobOptions(id = "plain")
    public void plain() {
      throw new IllegalStateException("plain");
    }

    @Scheduled(fixedRate = 86_400_000)
    @LeaderOnly
    @JobOptions(id = "reactive")
    public Mono<Void> reactive() {
      return Mono.empty();
    }
  }

  /** The thread of its job has an observation that does not fit this version of Micrometer. */
  @EnableAsync
  static class Mismatched {
    @Bean
    static SimpleAsyncTaskExecutor mismatched() {
      Observation observation =
          proxy(
              Observation.class,
              (self, method, arguments) -> {
                throw new NoSuchMethodError("of the tracer");
              });
      Observation.Scope scope =
          proxy(Observation.Scope.class, (self, method, arguments) -> observation);
      SimpleAsyncTaskExecutor executor = new SimpleAsyncTaskExecutor();
      executor.setTaskDecorator(
          task ->
              () -> {
                ObservationRegistry.create().setCurrentObservationScope(scope);
                task.run();
              });
      return executor;
    }

    private static <T> T proxy(Class<T> type, InvocationHandler calls) {
      return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, calls));
    }

    @Async("mismatched")
    @Scheduled(fixedRate = 86_400_000)
    @LeaderOnly
    @JobOptions(id = "async")
    public void async() {}
  }

  /** Reactor throws such an error on, where it would signal any other. */
  static class Unlinked {
    final Map<String, Integer> runs = new ConcurrentHashMap<>();

    int runs(String job) {
      return runs.getOrDefault(job, 0);
    }

    private Mono<Void> fail(String job) {
      runs.merge(job, 1, Integer::sum);
      throw new NoClassDefFoundError(job);
    }

    @Scheduled(fixedDelay = 1_000)
    @LeaderOnly
    @JobOptions(id = "mono")
    public Mono<Void> mono() {
      return Mono.fromRunnable(() -> fail("mono"));
    }

    @Scheduled(fixedDelay = 1_000)
    @LeaderOnly
    @JobOptions(id = "flux")
    public Flux<Void> flux() {
      return Flux.just("flux", "never").flatMap(this::fail);
    }

    @Scheduled(fixedDelay = 1_000)
    @LeaderOnly
    @JobOptions(id = "future")
    public Mono<Void> future() {
      return Mono.fromFuture(() -> CompletableFuture.runAsync(() -> fail("future")));
    }

    @Scheduled(fixedDelay = 1_000)
    @Exclusive("unlinked")
    @JobOptions(id = "body")
    public Mono<Void> body() {
      return fail("body");
    }

    @Scheduled(fixedDelay = 1_000)
    @Exclusive("elastic")
    @JobOptions(id = "elastic")
    public Mono<Void> elastic() {
      return Mono.fromCallable(() -> fail("elastic"))
          .subscribeOn(Schedulers.boundedElastic())
          .then();
    }

    @Exclusive("direct")
    public Mono<Void> direct(Mono<?> before) {
      return before.flatMap(_ -> fail("direct"));
    }
  }

  static class OwnHandler {
    final List<Throwable> heard = new CopyOnWriteArrayList<>();

    @Bean
    ThreadPoolTaskScheduler taskScheduler() {
      ThreadPoolTaskScheduler scheduler = new ThreadPoolTaskScheduler();
      scheduler.setErrorHandler(heard::add);
      return scheduler;
    }
  }

  private ApplicationContext replica(Class<?> bean) {
    return contexts.start(
        List.of(JobsInCodeTest.Shop.class, Spans.class, bean),
        "url=jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1",
        "election.engine=jdbc",
        "spring.application.name=shop",
        "election.schedule.max-clock-skew=1ms");
  }

  private static void schedule(ApplicationContext replica, String id, Runnable task) {
    replica.getBean(LeaderScheduler.class).job(id).fixedDelay(Duration.ofDays(1)).schedule(task);
  }

  private static void bill() {
    throw new ArithmeticException("no rate");
  }

  private static JobHistoryEvent awaitRun(ApplicationContext replica, String id) {
    ElectionAdmin admin = replica.getBean(ElectionAdmin.class);
    await("it is observed", () -> replica.getBean(Spans.class).byJob.containsKey(id));
    await("it has a history", () -> !admin.histories(Set.of(id)).get(id).events().isEmpty());
    return admin.history(id).events().get(0);
  }

  @Test
  void annotatedJobsAndJobsInCodeAreObservedAlike() {
    ApplicationContext replica = replica(Annotated.class);
    schedule(replica, "bill", ObservedRunsTest::bill);
    schedule(replica, "mail", () -> {});

    Map.of("plain", "ERROR", "reactive", "SUCCESS", "bill", "ERROR", "mail", "SUCCESS")
        .forEach(
            (job, outcome) -> {
              JobHistoryEvent run = awaitRun(replica, "shop/" + job);
              Observation.Context span = replica.getBean(Spans.class).byJob.get("shop/" + job);
              assertThat(span.getName()).isEqualTo("tasks.scheduled.execution");
              assertThat(span.getHighCardinalityKeyValues())
                  .contains(
                      KeyValue.of("election.due", String.valueOf(run.due())),
                      KeyValue.of("election.attempt", "1"));
              assertThat(span.getLowCardinalityKeyValues())
                  .contains(KeyValue.of("outcome", outcome))
                  .noneMatch(tag -> tag.getKey().startsWith("election."));
            });
    assertThat(awaitRun(replica, "shop/plain").detail())
        .startsWith("java.lang.IllegalStateException: plain; at ObservedRunsTest$Annotated.plain(");
    assertThat(awaitRun(replica, "shop/bill").detail())
        .matches(".*: no rate; at ObservedRunsTest.bill\\(ObservedRunsTest.java:\\d+\\)");
    MeterRegistry meters = replica.getBean(MeterRegistry.class);
    for (String method : List.of("bill", "mail", Annotated.class.getName() + "#plain")) {
      for (String name : List.of("election.schedule.duration", "election.schedule.lateness")) {
        await(name, () -> meters.get(name).tag("method", method).timer().count() == 1);
      }
    }
  }

  /** Rule J5. */
  @Test
  void errorBetweenTheClaimAndTheMethodFailsTheRun() {
    ElectionAdmin admin = replica(Mismatched.class).getBean(ElectionAdmin.class);
    String id = "shop/async";

    await(
        "the run has failed",
        () ->
            admin.histories(Set.of(id)).values().stream()
                .flatMap(history -> history.events().stream())
                .anyMatch(run -> run.detail().contains("NoSuchMethodError: of the tracer")));
  }

  @Test
  void linkageErrorOfAPublisherFailsTheRunAndTheJobGoesOn() {
    ApplicationContext replica = replica(Unlinked.class);
    ElectionAdmin admin = replica.getBean(ElectionAdmin.class);

    for (String id :
        List.of("shop/mono", "shop/flux", "shop/future", "unlinked/body", "elastic/elastic")) {
      String job = id.substring(id.indexOf('/') + 1);
      await(job + " runs again", () -> replica.getBean(Unlinked.class).runs(job) > 1);
      await(
          job + " has failed",
          () ->
              admin.histories(Set.of(id)).values().stream()
                  .flatMap(history -> history.events().stream())
                  .anyMatch(
                      run -> run.detail().startsWith("java.lang.NoClassDefFoundError: " + job)));
    }
  }

  /** Each call gets the lock only if the one before has given it up. */
  @Test
  void linkageErrorOnAThreadOfReactorReachesTheSubscriberAndFreesTheLock() {
    Unlinked bean = replica(Unlinked.class).getBean(Unlinked.class);

    for (Mono<?> before :
        List.of(
            Mono.just(1).publishOn(Schedulers.parallel()),
            Mono.just(1).hide().publishOn(Schedulers.parallel()),
            Flux.range(1, 1).publishOn(Schedulers.single()).next(),
            Mono.just(1).hide().subscribeOn(Schedulers.boundedElastic()),
            Mono.delay(Duration.ofMillis(1)),
            Mono.just(1))) {
      assertThatThrownBy(() -> bean.direct(before).toFuture().get(1, TimeUnit.MINUTES))
          .hasRootCauseInstanceOf(NoClassDefFoundError.class);
    }
  }

  @ParameterizedTest
  @ValueSource(classes = {SchedulingTest.Pool.class, SchedulingTest.ThreadForEachRun.class})
  void failedJobInCodeIsLoggedOnceWithItsName(Class<?> scheduler, CapturedOutput output) {
    ApplicationContext replica = replica(scheduler);
    schedule(replica, "bill", ObservedRunsTest::bill);

    JobHistoryEvent run = awaitRun(replica, "shop/bill");

    assertThat(logged(output, "a run of job"))
        .singleElement()
        .asString()
        .endsWith("a run of job shop/bill failed (due " + run.due() + ", attempt 1)");
    assertThat(logged(output, "at org.acme.ObservedRunsTest.bill")).hasSize(1);
    assertThat(logged(output, "Unexpected error")).isEmpty();
  }

  @Test
  void errorHandlerOfTheApplicationStillGetsTheException(CapturedOutput output) {
    ApplicationContext replica = replica(OwnHandler.class);
    schedule(replica, "bill", ObservedRunsTest::bill);

    List<Throwable> heard = replica.getBean(OwnHandler.class).heard;
    await("the handler hears", () -> !heard.isEmpty());

    assertThat(heard).singleElement().isInstanceOf(ArithmeticException.class);
    assertThat(logged(output, "a run of job shop/bill failed")).hasSize(1);
    assertThat(logged(output, "at org.acme.ObservedRunsTest.bill")).isEmpty();
  }
}
