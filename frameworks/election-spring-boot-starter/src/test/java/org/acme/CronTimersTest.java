package org.acme;

import static org.acme.Contexts.await;
import static org.acme.Contexts.logged;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.election.api.Election;
import io.election.api.Exclusive;
import io.election.api.Exclusive.OnBusy;
import io.election.api.LockKey;
import io.election.api.NotLeaderException;
import io.election.api.WaitAtMost;
import io.election.fixtures.LogLines;
import io.election.framework.jobs.CronTimer;
import io.election.layers.JobBackend;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.TimeZone;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Scope;
import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.scheduling.support.ScheduledMethodRunnable;
import org.springframework.scheduling.support.SimpleTriggerContext;

/** Scheduled methods that are no jobs call locked methods, on two replicas (rule J27). */
@Timeout(120)
@ExtendWith(OutputCaptureExtension.class)
class CronTimersTest {

  private static final String HOURLY = "0 0 * * * *";
  private static final String WARNING = "under a lock each replica runs it";

  private static final JobBackend BACKEND = new JobBackend();
  private static final Queue<String> SENT = new ConcurrentLinkedQueue<>();
  private static final Queue<Runnable> SUBMITTED = new ConcurrentLinkedQueue<>();

  private static ConfigurableApplicationContext early;
  private static ConfigurableApplicationContext late;
  private static Instant due = Instant.parse("2026-03-01T00:00:00Z");

  @RegisterExtension final Contexts contexts = new Contexts();

  private final LogLines log = LogLines.open();
  private int earlierWarnings;

  /** Leaves the firings to the test. */
  static class Manual extends ThreadPoolTaskScheduler {
    private static final long serialVersionUID = 1;

    private record Task(Runnable task, Trigger trigger) {}

    private final transient List<Task> tasks = new CopyOnWriteArrayList<>();
    private transient Instant now = Instant.EPOCH;

    @Override
    public @Nullable ScheduledFuture<?> schedule(Runnable task, Trigger trigger) {
      tasks.add(new Task(task, trigger));
      return null;
    }

    @Override
    public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Duration period) {
      tasks.add(new Task(task, _ -> null));
      return super.schedule(() -> {}, Instant.now());
    }

    /** Plans the present due time for each task of this method, and returns the tasks. */
    List<Runnable> plan(String method) {
      List<Runnable> planned = new ArrayList<>();
      for (Task each : tasks) {
        if (each.task() instanceof ScheduledMethodRunnable shown
            && shown.getMethod().getName().equals(method)) {
          now = due.minusMillis(1);
          each.trigger().nextExecution(new SimpleTriggerContext(clock()));
          planned.add(each.task());
        }
      }
      now = due;
      return planned;
    }

    private Clock clock() {
      return ((InstantSource) () -> now).withZone(ZoneOffset.UTC);
    }
  }

  static class Mail {
    @Exclusive(value = "mail", onBusy = OnBusy.SKIP)
    @WaitAtMost("0s")
    void send(String text, Runnable afterwards) {
      SENT.add(text);
      afterwards.run();
    }

    @Exclusive(value = "mail", onBusy = OnBusy.SKIP)
    CompletableFuture<Void> sendLater() {
      SENT.add("later");
      return CompletableFuture.completedFuture(null);
    }

    @Async("taskExecutor")
    @Exclusive(value = "mail", onBusy = OnBusy.SKIP)
    void sendOnExecutor() {
      SENT.add("on the executor");
    }

    @Exclusive(value = "mail-${region}", onBusy = OnBusy.SKIP)
    void sendInRegion() {
      SENT.add("in the region");
    }

    @Exclusive(value = "account", onBusy = OnBusy.SKIP)
    void settle(@LockKey long account) {
      SENT.add("account " + account);
    }

    @Exclusive("mail")
    void request(Runnable afterwards) {
      SENT.add("request");
      afterwards.run();
    }

    @Exclusive("mail")
    void flush() {
      SENT.add("buffer");
    }
  }

  static class Timers {
    static volatile Runnable body = () -> {};

    private final Mail mail;

    Timers(Mail mail) {
      this.mail = mail;
    }

    @Scheduled(cron = HOURLY)
    void once() {
      mail.send("invoice", () -> {});
    }

    @Scheduled(cron = HOURLY)
    @ShownMethodsTest.OtherLock
    void annotated() {
      once();
    }

    @Scheduled(cron = HOURLY)
    void twice() {
      once();
      body.run();
      once();
    }

    @Scheduled(cron = HOURLY)
    void afterPreparing() {
      body.run();
      once();
    }

    @Scheduled(cron = HOURLY)
    @Scheduled(cron = "0 0,30 * * * *")
    @Scheduled(cron = HOURLY, zone = "Europe/Paris")
    void several() {
      once();
    }

    @Scheduled(cron = "${cron:" + HOURLY + "}")
    @Scheduled(fixedRate = 3_600_000)
    void configured() {
      once();
    }

    @Scheduled(cron = HOURLY)
    void slow() {
      mail.send("invoice", body);
    }

    @Async("taskExecutor")
    @Scheduled(cron = HOURLY)
    void onExecutor() {
      once();
    }

    @Scheduled(cron = HOURLY)
    void future() {
      mail.sendLater().join();
    }

    @Scheduled(cron = HOURLY)
    void async() {
      mail.sendOnExecutor();
    }

    @Scheduled(cron = HOURLY)
    void region() {
      mail.sendInRegion();
    }

    @Scheduled(cron = HOURLY)
    void keys() {
      mail.settle(42);
    }

    @Scheduled(cron = HOURLY)
    void buffer() {
      mail.flush();
    }

    @Scheduled(fixedRate = 3_600_000)
    void interval() {
      once();
    }
  }

  record Tenant(String name, Mail mail) {
    @Scheduled(cron = HOURLY)
    void tenant() {
      mail.send(name, () -> {});
    }
  }

  @EnableAsync
  @EnableScheduling
  @Import({Contexts.Real.class, Mail.class})
  static class Shop {
    @Bean
    JobBackend backend() {
      return BACKEND;
    }

    @Bean
    Executor taskExecutor() {
      return SUBMITTED::add;
    }
  }

  @Import({Shop.class, Timers.class})
  static class Steered {
    @Bean
    Manual taskScheduler() {
      return new Manual();
    }

    @Bean
    Tenant europe(Mail mail) {
      return new Tenant("europe", mail);
    }

    @Bean
    Tenant asia(Mail mail) {
      return new Tenant("asia", mail);
    }

    @Bean
    @Scope(BeanDefinition.SCOPE_PROTOTYPE)
    Tenant guest(Mail mail) {
      return new Tenant("guest", mail);
    }
  }

  private static ConfigurableApplicationContext start(
      Contexts contexts, Class<?> beans, String application, String... keys) {
    return contexts.start(
        List.of(beans),
        Stream.concat(
                Stream.of(
                    "election.engine=own-jobs",
                    "election.client.ttl=2s",
                    "spring.application.name=" + application),
                Stream.of(keys))
            .toArray(String[]::new));
  }

  @BeforeAll
  static void startTwoReplicas() {
    early = start(new Contexts(), Steered.class, "shop", "region=north");
    late = start(new Contexts(), Steered.class, "shop", "region=south");
    assertThat(List.of(early.getBean("guest"), late.getBean("guest"))).hasSize(2);
  }

  @AfterAll
  static void stop() {
    early.close();
    late.close();
  }

  @BeforeEach
  void nextHour(CapturedOutput output) {
    earlierWarnings = logged(output, "each replica").size();
    due = due.plusSeconds(3600);
    SENT.clear();
    Timers.body = () -> {};
  }

  @AfterEach
  void closeLog() {
    log.close();
  }

  private List<String> skips() {
    return log.told().stream().filter(line -> line.contains("send() does not run")).toList();
  }

  /** The shared replicas write to one output for all tests. */
  private List<String> warnings(CapturedOutput output) {
    return logged(output, "each replica").stream().skip(earlierWarnings).toList();
  }

  private static void fire(String method, ApplicationContext... replicas) {
    for (ApplicationContext replica : replicas) {
      replica.getBean(Manual.class).plan(method).forEach(Runnable::run);
      Stream.generate(SUBMITTED::poll).takeWhile(task -> task != null).forEach(Runnable::run);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"once", "annotated", "future", "async", "onExecutor"})
  void lateTimerRepeatsNoFiring(String method) {
    for (int firing = 0; firing < 5; firing++) {
      due = due.plusSeconds(3600);
      fire(method, early, late);
    }

    assertThat(SENT).hasSize(5);
    assertThat(log.told()).noneMatch(line -> line.contains("each replica"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"keys", "buffer", "interval", "region"})
  void workThatEachReplicaMayHaveRunsOnEach(String method) {
    fire(method, early, late);

    assertThat(SENT).hasSize(2);
  }

  @Test
  void warningAllowsForABufferOnEachReplica(CapturedOutput output) {
    fire("buffer", start(contexts, Steered.class, "shop", "region=north"));

    assertThat(warnings(output))
        .singleElement()
        .asString()
        .contains("that is right if each replica has its own work");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void firingThatTheNextOneOvertakesRunsOnce(boolean runsElsewhere) {
    Timers.body =
        () -> {
          Timers.body = () -> {};
          if (runsElsewhere) {
            fire("afterPreparing", late);
          }
          due = due.plusSeconds(3600);
          fire("afterPreparing", early, late);
        };

    fire("afterPreparing", early);

    assertThat(SENT).hasSize(2);
  }

  @Test
  void eachScheduleOfAMethodHasItsOwnFiringsInAnyDefaultZone() {
    TimeZone usual = TimeZone.getDefault();
    TimeZone.setDefault(TimeZone.getTimeZone("Asia/Tokyo"));
    try {
      fire("several", early, start(contexts, Steered.class, "shop", "region=north"));
    } finally {
      TimeZone.setDefault(usual);
    }

    assertThat(SENT).hasSize(3);
  }

  @Test
  void firingThatAnotherScheduleOvertakesRuns() {
    Runnable hourly = early.getBean(Manual.class).plan("several").getFirst();
    due = due.plusSeconds(1800);
    late.getBean(Manual.class).plan("several").get(1).run();
    due = due.minusSeconds(1800);

    hourly.run();

    assertThat(SENT).hasSize(2);
  }

  @Test
  void changeOfTheOnlyCronScheduleRepeatsNoFiring() {
    ApplicationContext updated =
        start(contexts, Steered.class, "shop", "region=north", "cron=0 0,30 * * * *");

    for (ApplicationContext replica : List.of(early, updated)) {
      replica.getBean(Manual.class).plan("configured").getFirst().run();
    }

    assertThat(SENT).hasSize(1);
  }

  @Test
  void replicaWithTheFiringMakesAllItsCalls() {
    Timers.body =
        () -> {
          Timers.body = () -> {};
          fire("twice", late);
          assertThat(SENT).hasSize(1);
        };

    fire("twice", early);

    assertThat(SENT).hasSize(2);
  }

  /** A late replica holds the lock while it learns that the firing is taken, however slow it is. */
  @Test
  void laterCallOutwaitsAHolderAlthoughItStatesNoWait() {
    CompletableFuture<Void> mayEnd = new CompletableFuture<>();
    Timers.body =
        () -> {
          hold(late, mayEnd);
          // Longer than a skippable call waits.
          var _ = mayEnd.completeOnTimeout(null, 1200, TimeUnit.MILLISECONDS);
        };

    fire("twice", early);

    assertThat(SENT).containsExactly("invoice", "request", "invoice");
    assertThat(skips()).isEmpty();
  }

  @Test
  void longHolderEndsTheFurtherWaitsUntilACallGetsTheLock() {
    CompletableFuture<Void> mayEnd = new CompletableFuture<>();
    List<Boolean> waitsFurther = new ArrayList<>();
    Timers.body =
        () -> {
          var claim = CronTimer.claimOf(Mail.class.getName() + "#send", "mail").orElseThrow();
          Thread holder = hold(late, mayEnd);
          early.getBean(Mail.class).send("lost", () -> {});
          waitsFurther.add(claim.mayWaitFurther());
          mayEnd.complete(null);
          await("the lock is free", () -> !holder.isAlive() && !BACKEND.isHeld("mail"));
          early.getBean(Mail.class).send("further", () -> {});
          waitsFurther.add(claim.mayWaitFurther());
        };

    fire("twice", early);

    assertThat(SENT).containsExactly("invoice", "request", "further", "invoice");
    assertThat(skips()).hasSize(1);
    assertThat(waitsFurther).containsExactly(false, true);
  }

  @Test
  void punctualReplicaSkipsAClaimedFiringWithoutAWarning() {
    Timers.body = () -> CompletableFuture.runAsync(() -> fire("slow", late)).join();

    fire("slow", early);

    assertThat(SENT).hasSize(1);
    assertThat(skips()).isEmpty();
  }

  @Test
  void firingThatFindsTheCallOfAnEarlierOneWarns() {
    Timers.body =
        () -> {
          due = due.plusSeconds(3600);
          CompletableFuture.runAsync(() -> fire("slow", late)).join();
        };

    fire("slow", early);

    assertThat(SENT).hasSize(1);
    assertThat(skips()).hasSize(1);
  }

  /** Returns once a call outside any firing has the lock. */
  private static Thread hold(ApplicationContext replica, CompletableFuture<Void> mayEnd) {
    CompletableFuture<Void> isHeld = new CompletableFuture<>();
    Runnable hold =
        () -> {
          isHeld.complete(null);
          mayEnd.join();
        };
    Thread holder = Thread.ofVirtual().start(() -> replica.getBean(Mail.class).request(hold));
    isHeld.join();
    return holder;
  }

  @Test
  void schedulerMayRepeatATaskForEachTenant() {
    for (ApplicationContext replica : List.of(early, late)) {
      Manual scheduler = replica.getBean(Manual.class);
      Runnable task = scheduler.plan("once").getFirst();
      task.run();
      task.run();
    }

    assertThat(SENT).hasSize(2);
  }

  @Test
  void eachSingletonHasItsOwnFiringsAndAPrototypeRunsEverywhere() {
    fire("tenant", early, late);

    assertThat(SENT).containsExactlyInAnyOrder("europe", "asia", "guest", "guest");
  }

  @Test
  void eachTimerAndEachApplicationHasItsOwnFirings() {
    fire("once", early, start(contexts, Steered.class, "other", "region=north"));
    fire("annotated", late);

    assertThat(SENT).hasSize(3);
  }

  @Test
  void callThatFindsTheLockBusyLeavesTheFiringToALaterReplica() {
    late.getBean(Mail.class)
        .send("request", () -> CompletableFuture.runAsync(() -> fire("once", early)).join());
    fire("once", late);

    assertThat(SENT).containsExactly("request", "invoice");
  }

  @Test
  void outageOfTheJobStoreThrowsAndLeavesTheFiringToOthers() {
    BACKEND.cut(true);
    try {
      assertThatExceptionOfType(NotLeaderException.class)
          .isThrownBy(() -> fire("once", early))
          .withMessageContaining("could not claim the firing of " + due)
          .matches(failure -> failure.reason() == NotLeaderException.Reason.OUTAGE);
    } finally {
      BACKEND.cut(false);
    }
    fire("once", late);

    assertThat(SENT).hasSize(1);
  }

  @Test
  void withoutAJobStoreEachReplicaRunsItAndWarns(CapturedOutput output) {
    fire("once", early);
    fire(
        "once",
        start(contexts, Steered.class, "shop", "region=north", "election.schedule.store=none"));

    assertThat(SENT).hasSize(2);
    assertThat(warnings(output)).singleElement().asString().contains(WARNING);
  }

  @Test
  void memberOfRaftHasNoJobStoreAndRunsIt(@TempDir Path data) throws IOException {
    ApplicationContext member =
        contexts.start(
            List.of(Steered.class),
            "region=north",
            "node.id=1",
            "election.data-dir=" + data,
            MembersTest.addressKeys().getFirst());
    await("it leads", member.getBean(Election.class)::isLeader);

    fire("once", member);

    assertThat(SENT).hasSize(1);
  }

  @Test
  void withoutTheTableOfJobsEachReplicaRunsItAndWarnsOnce(CapturedOutput output) {
    ApplicationContext replica = start(contexts, Steered.class, "shop", "region=north");
    BACKEND.refuseStore(true);
    try {
      fire("once", replica);
      due = due.plusSeconds(3600);
      fire("once", replica);
    } finally {
      BACKEND.refuseStore(false);
    }

    assertThat(SENT).hasSize(2);
    assertThat(warnings(output)).singleElement().asString().contains("the table is missing");
  }

  record EachSecond(Mail mail) {
    static final AtomicInteger FIRINGS = new AtomicInteger();

    @Scheduled(cron = "* * * * * *")
    void tick() {
      // One replica follows the other, so that neither finds the lock busy.
      synchronized (FIRINGS) {
        mail.send("invoice", () -> {});
        FIRINGS.incrementAndGet();
      }
    }
  }

  @Import({Shop.class, EachSecond.class})
  static class Ticking {}

  @Test
  void realTimersRunItAtMostOnceASecond() {
    long began = Instant.now().getEpochSecond();
    start(contexts, Ticking.class, "ticking", "region=north");
    start(contexts, Ticking.class, "ticking", "region=north");

    await("the timers fire", () -> EachSecond.FIRINGS.get() >= 8 && SENT.size() >= 2);

    assertThat(SENT.size()).isLessThanOrEqualTo((int) (Instant.now().getEpochSecond() - began + 1));
  }
}
