package org.acme;

import static org.acme.Contexts.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Election;
import io.election.api.JobOptions;
import io.election.api.LeaderCall;
import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import io.election.api.log.LogQueue;
import java.lang.reflect.Method;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.support.NameMatchMethodPointcutAdvisor;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Role;
import org.springframework.context.annotation.Scope;
import org.springframework.context.annotation.ScopedProxyMode;
import org.springframework.context.support.SimpleThreadScope;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.scheduling.config.CronTask;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.scheduling.config.TaskExecutionOutcome;
import org.springframework.scheduling.support.PeriodicTrigger;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Spring's own ways to declare and call a job, with records in a real table. */
class RecordedJobsTest {
  private static final long DAY = 86_400_000;
  private static final String PREFIX = "orders/" + RecordedJobsTest.class.getName() + "$";

  @RegisterExtension final Contexts contexts = new Contexts();

  private final String url = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";
  private final JdbcTemplate database = new JdbcTemplate(new DriverManagerDataSource(url));

  /** Notes the job of each call, or "direct". */
  static class Calls {
    final List<String> jobs = new CopyOnWriteArrayList<>();
    final List<String> notes = new CopyOnWriteArrayList<>();
    final CompletableFuture<Void> end = new CompletableFuture<>();

    void add() {
      jobs.add(LeaderCall.current().job().orElse("direct").replace(PREFIX, ""));
    }

    void awaitExactly(String... expected) {
      await("the jobs run", () -> jobs.size() >= expected.length);
      assertThat(jobs).containsExactlyInAnyOrder(expected);
    }
  }

  abstract static class Work {
    @Autowired Calls calls;
  }

  private ConfigurableApplicationContext replica(List<Class<?>> beans, String... keys) {
    List<Class<?>> all = new ArrayList<>(beans);
    all.addAll(
        List.of(
            Contexts.Real.class,
            LifecycleTest.Database.class,
            SchedulingTest.Runs.class,
            Calls.class));
    return contexts.start(
        all,
        Stream.concat(
                Stream.of("url=" + url, "election.engine=jdbc", "spring.application.name=orders"),
                Stream.of(keys))
            .toArray(String[]::new));
  }

  private List<String> column(String name) {
    return database.queryForList(
        "select " + name + " from election_job where " + name + " is not null", String.class);
  }

  private static void awaitTicks(ConfigurableApplicationContext context) {
    context.getBean(SchedulingTest.Runs.class).awaitTicks();
  }

  private void requestRuns() {
    await("all runs have ended", () -> column("run_id").isEmpty());
    database.update("update election_job set run_requested = true, version = version + 1");
  }

  static class Daily extends Work {
    @Scheduled(fixedRate = DAY)
    @LeaderOnly
    void run() {
      calls.add();
    }
  }

  static class Inheriting extends Daily {}

  static class Prototype extends Daily {}

  static class Reactive extends Work {
    @Scheduled(fixedDelay = DAY)
    @LeaderOnly
    Flux<Void> run() {
      calls.add();
      return Flux.empty();
    }
  }

  static class Schedules extends Work {
    @Scheduled(fixedRate = DAY)
    @Scheduled(fixedDelay = DAY)
    @LeaderOnly
    void twice() {
      calls.add();
    }

    @LeaderOnly(onFollower = OnFollower.SKIP)
    void twice(int overload) {
      calls.add();
    }

    @Scheduled(cron = "0 0 0 29 2 MON", zone = "Asia/Tokyo")
    @Scheduled(cron = "0 0 0 29 2 MON", scheduler = "inLima")
    @LeaderOnly
    void zoned() {}

    @Scheduled(initialDelay = 0)
    @Scheduled(fixedDelay = Long.MAX_VALUE)
    @LeaderOnly
    void once() {
      calls.add();
    }

    @Scheduled(fixedRate = DAY, scheduler = "inLima")
    @LeaderOnly
    @JobOptions(id = "${job:named}")
    void named() {
      calls.notes.add(Thread.currentThread().getName());
      calls.add();
    }
  }

  static class SeveralBeans {
    @Bean
    Reactive eu() {
      return new Reactive();
    }

    @Bean
    @Lazy
    Reactive us() {
      return new Reactive();
    }

    @Bean
    @Scope("prototype")
    Prototype prototype() {
      return new Prototype();
    }

    @Bean
    ThreadPoolTaskScheduler inLima() {
      ThreadPoolTaskScheduler scheduler = new ThreadPoolTaskScheduler();
      scheduler.setClock(Clock.system(ZoneId.of("America/Lima")));
      return scheduler;
    }
  }

  @Test
  void eachScheduleOfEachBeanHasARecord() {
    ConfigurableApplicationContext context =
        replica(
            List.of(
                SchedulingTest.Pool.class,
                SeveralBeans.class,
                Schedules.class,
                Daily.class,
                Inheriting.class));
    List.of("us", "prototype", "prototype").forEach(context::getBean);
    try (AnnotationConfigApplicationContext child = new AnnotationConfigApplicationContext()) {
      child.setParent(context);
      child.register(Contexts.Real.class, SchedulingTest.Runs.class, Daily.class);
      child.refresh();

      context
          .getBean(Calls.class)
          .awaitExactly(
              "Daily#run",
              "Daily#run/2",
              "Inheriting#run",
              "Prototype#run",
              "Prototype#run/2",
              "Reactive#run/eu",
              "Reactive#run/us",
              "Schedules#twice",
              "Schedules#twice/2",
              "Schedules#once",
              "Schedules#once/2",
              "orders/named");
    }
    await("the cron jobs have records", () -> column("schedule").size() == 14);
    assertThat(Set.copyOf(column("schedule")))
        .containsExactlyInAnyOrder(
            "cron 0 0 0 29 2 MON Asia/Tokyo",
            "cron 0 0 0 29 2 MON America/Lima",
            "fixed rate PT24H",
            "fixed delay PT24H",
            "once after a start");
    assertThat(context.getBean(Calls.class).notes).containsExactly("inLima-1");
  }

  @Test
  void deploymentRepeatsNoDailyRunAndARestartedContextGoesOn() {
    try (ConfigurableApplicationContext old = replica(List.of(Daily.class))) {
      old.getBean(Calls.class).awaitExactly("Daily#run");
    }
    ConfigurableApplicationContext next = replica(List.of(SchedulingTest.Pool.class, Daily.class));
    await("it leads", next.getBean(Election.class)::isLeader);
    awaitTicks(next);
    next.getBean(Daily.class).run();

    next.getBean(Calls.class).awaitExactly("direct");
    assertThat(task(next, "Daily.run").getTask().getLastExecutionOutcome().status())
        .isEqualTo(TaskExecutionOutcome.Status.NONE);

    next.stop();
    requestRuns();
    next.start();

    next.getBean(Calls.class).awaitExactly("direct", "Daily#run");
  }

  private static ScheduledTask task(ConfigurableApplicationContext context, String name) {
    return context.getBean(ScheduledTaskHolder.class).getScheduledTasks().stream()
        .filter(task -> task.toString().endsWith(name))
        .findAny()
        .orElseThrow();
  }

  static class Hanging extends Work {
    @Scheduled(fixedRate = DAY)
    @Scheduled(fixedRate = 2 * DAY)
    @Scheduled(fixedRate = 3 * DAY)
    @LeaderOnly
    void run() {
      calls.add();
      calls.end.join();
    }
  }

  @Test
  void stopFinishesTheClaimedRunAndLeavesTheOthersToTheSuccessor() {
    ConfigurableApplicationContext old = replica(List.of(SchedulingTest.Pool.class, Hanging.class));
    Calls before = old.getBean(Calls.class);
    Election election = old.getBean(Election.class);
    await("a run begins", () -> !before.jobs.isEmpty());
    CompletableFuture<Void> stop = CompletableFuture.runAsync(old::close);
    await("the stop begins", () -> !election.isLeader());
    before.end.complete(null);
    stop.join();
    assertThat(column("outcome")).containsExactly("SUCCEEDED");

    Calls after = replica(List.of(Hanging.class)).getBean(Calls.class);
    after.end.complete(null);

    after.jobs.addAll(before.jobs);
    after.awaitExactly("Hanging#run", "Hanging#run/2", "Hanging#run/3");
  }

  @Test
  void schedulesOfOneMethodRunInTurn() {
    ConfigurableApplicationContext context =
        replica(List.of(SchedulingTest.ThreadForEachRun.class, Hanging.class));
    Calls calls = context.getBean(Calls.class);
    try {
      await(
          "all are planned, and one runs",
          () -> !calls.jobs.isEmpty() && column("next_due").size() == 3);
      awaitTicks(context);
      assertThat(calls.jobs).hasSize(1);
    } finally {
      calls.end.complete(null);
    }
    calls.awaitExactly("Hanging#run", "Hanging#run/2", "Hanging#run/3");
  }

  static class TwoDailyBeans {
    @Bean
    Daily eu() {
      return new Daily();
    }

    @Bean
    Daily us() {
      return new Daily();
    }
  }

  @Test
  void secondBeanCostsNeitherThePauseNorTheLastRun() {
    try (ConfigurableApplicationContext old = replica(List.of(Daily.class))) {
      old.getBean(Calls.class).awaitExactly("Daily#run");
    }
    database.update("update election_job set paused = true, version = version + 1");
    String due = column("due").get(0);

    replica(List.of(TwoDailyBeans.class));
    await("both beans have records", () -> column("name").size() == 3);
    assertThat(column("paused")).containsOnly("TRUE");
    assertThat(column("due")).containsExactly(due, due, due);
  }

  static class Stack extends Work {
    @Scheduled(fixedRate = DAY)
    @LeaderOnly
    void run() {
      Stream.of(Thread.currentThread().getStackTrace())
          .filter(frame -> frame.getClassName().startsWith("io.election."))
          .forEach(frame -> calls.notes.add(frame.toString()));
      calls.add();
    }
  }

  @Test
  void runPassesItsGuardOnce() {
    Calls calls = replica(List.of(Stack.class)).getBean(Calls.class);
    calls.awaitExactly("Stack#run");
    assertThat(calls.notes)
        .hasSizeLessThanOrEqualTo(12)
        .filteredOn(frame -> frame.contains("GuardedMethod.call"))
        .hasSize(1);
  }

  static class Blocker extends Work implements SchedulingConfigurer {
    @Autowired TaskScheduler scheduler;

    @Override
    public void configureTasks(ScheduledTaskRegistrar registrar) {
      ((ThreadPoolTaskScheduler) scheduler).execute(calls.end::join);
    }
  }

  @Test
  void jobBehindAHangingThreadIsOverdueUntilItIsCancelled() {
    ConfigurableApplicationContext context =
        replica(
            List.of(SchedulingTest.Pool.class, Blocker.class, Daily.class),
            "election.client.ttl=1s",
            "management.endpoints.web.exposure.include=election");
    // Reflection, since the two lines of Boot have different health classes.
    Supplier<String> health =
        () ->
            String.valueOf(
                ReflectionTestUtils.<Object>invokeMethod(
                    context.getBean("electionHealthIndicator"), "health"));
    try {
      await("it is overdue", () -> health.get().contains("overdueJobs=" + Daily.class.getName()));
      assertThat(health.get()).startsWith("UP");
      assertThat(
              ReflectionTestUtils.<Map<String, Object>>invokeMethod(
                  context.getBean("electionEndpoint"), "status"))
          .containsKey("overdueJobs");

      task(context, "Daily.run").cancel();

      assertThat(health.get()).doesNotContain("overdueJobs");
    } finally {
      context.getBean(Calls.class).end.complete(null);
    }
    awaitTicks(context);
    assertThat(context.getBean(Calls.class).jobs).isEmpty();
  }

  @EnableAsync
  static class Asynchronous extends Work {
    @Scheduled(fixedRate = 5)
    @Async
    @LeaderOnly
    void async() {
      calls.add();
      calls.end.join();
    }

    @Scheduled(fixedRate = 5)
    @LeaderOnly
    void plain() {
      calls.add();
      calls.end.join();
    }

    @Scheduled(fixedRate = 5)
    @LeaderOnly
    Mono<Void> mono() {
      calls.add();
      return Mono.fromFuture(calls.end);
    }

    @Scheduled(fixedRate = 5)
    @Async
    @LeaderOnly
    @JobOptions(overlap = true)
    void overlapping() {
      calls.notes.add("began");
      if (calls.notes.size() < 3) {
        calls.end.join();
      }
    }
  }

  @Test
  void runsOverlapOnlyIfTheJobAllowsIt() {
    ConfigurableApplicationContext context =
        replica(List.of(SchedulingTest.ThreadForEachRun.class, Asynchronous.class));
    Calls calls = context.getBean(Calls.class);
    try {
      await("all jobs run", () -> calls.jobs.size() >= 3 && calls.notes.size() >= 3);
      awaitTicks(context);
      calls.awaitExactly("Asynchronous#async", "Asynchronous#plain", "Asynchronous#mono");
    } finally {
      calls.end.complete(null);
    }
    await("it runs again", () -> Collections.frequency(calls.jobs, "Asynchronous#async") > 1);
  }

  static class Failing extends Work {
    @Scheduled(fixedRate = DAY)
    @Async
    @LeaderOnly
    void retried() {
      calls.add();
      throw new IllegalStateException("of each attempt");
    }

    @Scheduled(fixedRate = DAY)
    @LeaderOnly
    Mono<Void> retriedMono() {
      calls.add();
      return Mono.<Void>error(new IllegalStateException("of the publisher"))
          .publishOn(Schedulers.parallel());
    }

    @Scheduled(fixedRate = DAY)
    @LeaderOnly
    @Transactional
    void commit() {
      TransactionSynchronizationManager.registerSynchronization(
          new TransactionSynchronization() {
            @Override
            public void beforeCommit(boolean readOnly) {
              throw new IllegalStateException("of the commit");
            }
          });
    }

    @LeaderOnly(onFollower = OnFollower.SKIP)
    CompletableFuture<Void> future() {
      calls.add();
      return calls.end;
    }
  }

  @EnableAsync
  @EnableTransactionManagement
  static class Aspects {
    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static NameMatchMethodPointcutAdvisor retry() {
      MethodInterceptor twice =
          call -> {
            try {
              Object result = ((ProxyMethodInvocation) call).invocableClone().proceed();
              return result instanceof Mono<?> mono ? mono.retry(1) : result;
            } catch (IllegalStateException first) {
              return call.proceed();
            }
          };
      NameMatchMethodPointcutAdvisor advisor = new NameMatchMethodPointcutAdvisor(twice);
      advisor.setMappedName("retried*");
      advisor.setOrder(0);
      return advisor;
    }

    @Bean
    DataSourceTransactionManager transactions(DataSource source) {
      return new DataSourceTransactionManager(source);
    }

    @Bean
    @SuppressWarnings("FutureReturnValueIgnored") // The job follows it.
    SchedulingConfigurer tasks(Failing work) {
      return registrar -> registrar.addFixedRateTask(work::future, Duration.ofDays(1));
    }
  }

  @Test
  void runCoversRetriesCommitAndFutureAndRecordsTheirFailures() {
    Calls calls = replica(List.of(Aspects.class, Failing.class)).getBean(Calls.class);

    calls.awaitExactly(
        "Failing#retried",
        "Failing#retried",
        "Failing#retriedMono",
        "Failing#retriedMono",
        "Failing#future/fixed rate PT24H");
    calls.end.completeExceptionally(new IllegalStateException("of the future"));

    await("all runs are recorded", () -> column("outcome").size() == 4);
    assertThat(column("outcome")).containsOnly("FAILED");
  }

  static class Unscheduled extends Work {
    @LeaderOnly(onFollower = OnFollower.SKIP)
    void run() {
      calls.add();
    }

    @LeaderOnly(onFollower = OnFollower.SKIP)
    void cron() {
      calls.notes.add(LeaderCall.current().due().orElseThrow().toString());
    }
  }

  static class Registered extends Work implements SchedulingConfigurer {
    @Autowired Unscheduled work;
    @Autowired Election election;
    ScheduledTaskRegistrar tasks;

    @Override
    public void configureTasks(ScheduledTaskRegistrar registrar) {
      tasks = registrar;
      registrar.addFixedRateTask(work::run, Duration.ofDays(1));
      registrar.addFixedDelayTask(() -> work.run(), Duration.ofDays(1));
      registrar.addOneTimeTask(work::run, Duration.ZERO);
      await("it leads", election::isLeader);
      registrar.addTriggerTask(work::run, new PeriodicTrigger(Duration.ofDays(1)));
      registrar.addFixedRateTask(
          () -> {
            work.run();
            work.run();
          },
          Duration.ofDays(2));
    }
  }

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void registeredTaskIsAJobIfItOnlyCallsAGuardedMethod(CapturedOutput output) {
    Calls calls = replica(List.of(Unscheduled.class, Registered.class)).getBean(Calls.class);

    calls.awaitExactly(
        "Unscheduled#run/fixed rate PT24H",
        "Unscheduled#run/fixed delay PT24H",
        "Unscheduled#run/once after a start",
        "Unscheduled#run/custom trigger",
        "direct",
        "direct");
    LogQueue.shared().flush(Contexts.PATIENCE);
    assertThat(output).containsOnlyOnce("run() is called directly by a scheduled task");
  }

  @ParameterizedTest
  @ValueSource(strings = {"auto", "none"})
  void firstFiringOfARegisteredCronTaskRuns(String store) {
    ConfigurableApplicationContext context =
        replica(List.of(Unscheduled.class, Registered.class), "election.schedule.store=" + store);
    ScheduledTaskRegistrar tasks = context.getBean(Registered.class).tasks;
    Unscheduled work = context.getBean(Unscheduled.class);
    String cron = (Instant.now().getEpochSecond() + 1) % 60 + " * * * * *";
    Instant first =
        Objects.requireNonNullElseGet(
            tasks.scheduleCronTask(new CronTask(work::cron, cron)).nextExecution(), Instant::now);

    await("it is due", () -> Instant.now().isAfter(first));
    List<String> dueTimes = context.getBean(Calls.class).notes;
    await("it runs", () -> !dueTimes.isEmpty());

    assertThat(Instant.parse(dueTimes.get(0))).isBefore(first.plusSeconds(30));
  }

  static class Wrapping extends ScheduledAnnotationBeanPostProcessor {
    @Override
    @SuppressWarnings("UnnecessaryMethodReference") // It hides the name of the task.
    protected Runnable createRunnable(Object target, Method method, String qualifier) {
      Runnable task = super.createRunnable(target, method, qualifier);
      return task::run;
    }
  }

  @Test
  void taskWithAnotherNameIsStillAJob() {
    contexts
        .start(
            List.of(
                Contexts.Real.class,
                LifecycleTest.Database.class,
                Wrapping.class,
                Calls.class,
                Daily.class),
            "url=" + url,
            "election.engine=jdbc",
            "spring.application.name=orders")
        .getBean(Calls.class)
        .awaitExactly("Daily#run");
  }

  /**
   * Like Spring Cloud's refresh scope, it destroys the bare bean and makes another at the next use.
   */
  static class Refresh extends SimpleThreadScope implements BeanFactoryPostProcessor {
    Runnable refresh;

    @Override
    public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
      beans.registerScope("refresh", this);
    }

    @Override
    public void registerDestructionCallback(String name, Runnable destroy) {
      refresh =
          () -> {
            remove(name);
            destroy.run();
          };
    }
  }

  @Scope(scopeName = "refresh", proxyMode = ScopedProxyMode.TARGET_CLASS)
  static class Refreshed extends Work {
    private final String instance = UUID.randomUUID().toString();

    @Scheduled(fixedRate = DAY)
    @LeaderOnly
    void run() {
      calls.notes.add(instance);
      calls.add();
    }

    String instance() {
      return instance;
    }
  }

  @Test
  void refreshedBeanTakesOverTheJob() {
    ConfigurableApplicationContext context = replica(List.of(Refresh.class, Refreshed.class));
    Calls calls = context.getBean(Calls.class);
    String first = context.getBean(Refreshed.class).instance();
    calls.awaitExactly("Refreshed#run");

    context.getBean(Refresh.class).refresh.run();
    String second = context.getBean(Refreshed.class).instance();
    context.stop();
    requestRuns();
    context.start();

    calls.awaitExactly("Refreshed#run", "Refreshed#run");
    assertThat(calls.notes).containsExactly(first, second).doesNotHaveDuplicates();
    assertThat(column("name")).hasSize(1);
  }

  /** Spring Cloud publishes an event of this name after a refresh. */
  static class RefreshScopeRefreshedEvent extends ApplicationEvent {
    private static final long serialVersionUID = 1;

    RefreshScopeRefreshedEvent() {
      super("all");
    }
  }

  private static void refresh(ConfigurableApplicationContext context) {
    context.getBean(Refresh.class).refresh.run();
    context.publishEvent(new RefreshScopeRefreshedEvent());
  }

  @Test
  void refreshedBeanThatNobodyUsesTakesOverTheJob() {
    ConfigurableApplicationContext context = replica(List.of(Refresh.class, Refreshed.class));
    Calls calls = context.getBean(Calls.class);
    context.getBean(Refreshed.class).instance();
    calls.awaitExactly("Refreshed#run");

    refresh(context);
    context.stop();
    requestRuns();
    context.start();

    calls.awaitExactly("Refreshed#run", "Refreshed#run");
    assertThat(calls.notes).doesNotHaveDuplicates();
    assertThat(column("name")).hasSize(1);
  }

  @Scope(scopeName = "refresh", proxyMode = ScopedProxyMode.TARGET_CLASS)
  static class Configured {
    Configured(Calls calls, @Value("${size}") int size) {
      calls.notes.add("size " + size);
    }

    @Scheduled(cron = "0 0 5 1 1 *")
    @LeaderOnly
    void run() {}

    void use() {}
  }

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void refreshMakesOnlyTheBeansThatItHasDestroyedAndSurvivesAWrongValue(CapturedOutput output) {
    ConfigurableApplicationContext context =
        replica(List.of(Refresh.class, Configured.class), "size=1");
    List<String> made = context.getBean(Calls.class).notes;
    context.publishEvent(new RefreshScopeRefreshedEvent());
    assertThat(made).isEmpty();
    context.getBean(Configured.class).use();

    TestPropertyValues.of("size=many").applyTo(context);
    refresh(context);
    assertThat(Contexts.logged(output, "cannot be made after a refresh")).hasSize(1);

    TestPropertyValues.of("size=2").applyTo(context);
    context.publishEvent(new RefreshScopeRefreshedEvent());
    assertThat(made).containsExactly("size 1", "size 2");
  }

  static class Unguarded {
    @Scheduled(fixedRate = DAY)
    @JobOptions
    void run() {}
  }

  static class NoSchedule {
    @LeaderOnly
    @JobOptions
    void run() {}
  }

  @Lazy
  static class WrongWindow {
    @Scheduled(cron = "-")
    @LeaderOnly
    @JobOptions(catchUp = "soon")
    void run() {}
  }

  @EnableScheduling
  static class SameId {
    @Scheduled(cron = "@daily")
    @LeaderOnly
    @JobOptions(id = "same")
    void run() {}

    @Scheduled(cron = "@daily")
    @LeaderOnly
    @JobOptions(id = "same")
    void other() {}
  }

  @ParameterizedTest
  @ValueSource(classes = {Unguarded.class, NoSchedule.class, WrongWindow.class, SameId.class})
  void wrongOptionsFailTheStart(Class<?> bean) {
    assertThat(contexts.refusal(List.of(Contexts.Fake.class, bean)))
        .contains("@JobOptions", bean.getName() + "#run");
  }
}
