package org.acme;

import static org.acme.Contexts.await;
import static org.acme.Contexts.logged;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.Elections;
import io.election.api.Exclusive;
import io.election.api.JobOptions;
import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import io.election.api.LeaderScheduler;
import io.election.api.NotLeaderException;
import io.election.api.admin.ElectionAdmin;
import io.election.fixtures.servers.Ports;
import io.election.layers.ExclusiveContract;
import io.election.layers.JobBackend;
import io.election.layers.RefusedLock;
import io.election.test.FakeElections;
import jakarta.jms.Message;
import jakarta.jms.MessageListener;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jms.annotation.EnableJms;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.config.DefaultJmsListenerContainerFactory;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;

/** Each use that would give a lock a lasting leader is refused or reported (rule O13). */
@ExtendWith(OutputCaptureExtension.class)
@Timeout(120)
class LastingUsesTest {

  private static final AtomicInteger RUNS = new AtomicInteger();

  @RegisterExtension final Contexts contexts = new Contexts();

  static class Stock {
    @Exclusive("stock")
    void sell(Runnable work) {
      work.run();
    }

    @Exclusive(value = "stock", onBusy = Exclusive.OnBusy.SKIP)
    void count() {
      RUNS.incrementAndGet();
    }
  }

  @EnableScheduling
  static class Restocking {
    @Scheduled(fixedRate = 1000)
    @Exclusive("stock")
    void restock() {
      RUNS.incrementAndGet();
    }
  }

  @EnableScheduling
  static class UnfitJobs {
    UnfitJobs(LeaderScheduler scheduler) {
      scheduler.job("inCode").election("stock").fixedRate(Duration.ofMillis(9)).schedule(() -> {});
    }

    @Scheduled(fixedRate = 500)
    @Exclusive("stock")
    void frequent() {}

    @Scheduled(fixedDelayString = "${pause:PT0.2S}")
    @Exclusive("stock")
    void configured() {}

    @Scheduled(initialDelay = 1000)
    @Exclusive("stock")
    void once() {}

    @Scheduled(cron = "0 0 6 * * *")
    @Exclusive("stock")
    @JobOptions(overlap = true)
    void overlapping() {}

    @Scheduled(cron = "0 0 6 * * *")
    @Exclusive("stock")
    @JobOptions(runOnLeadership = true)
    void onLeadership() {}
  }

  static class Entering {
    Entering(Elections elections) {
      elections.election("mail").runAsLeader(leadership -> {});
    }

    @Exclusive("mail")
    void send() {}

    @Exclusive("shop")
    void ofApplication() {}
  }

  static class OfTheLeader {
    @LeaderOnly(value = "stock", onFollower = OnFollower.SKIP)
    void audit() {}
  }

  @EnableScheduling
  record FrequentLambda(Stock stock) implements SchedulingConfigurer {
    @Override
    public void configureTasks(ScheduledTaskRegistrar tasks) {
      tasks.addFixedRateTask(stock::count, Duration.ofMillis(20));
    }
  }

  @EnableScheduling
  record CustomTrigger(Stock stock) implements SchedulingConfigurer {
    @Override
    public void configureTasks(ScheduledTaskRegistrar tasks) {
      tasks.addTriggerTask(stock::count, context -> Instant.now().plusMillis(20));
    }
  }

  static class PlainListener implements MessageListener {
    @Override
    @Exclusive("orders")
    public void onMessage(Message message) {}
  }

  @EnableJms
  static class ContainerListener {
    @Bean
    static DefaultJmsListenerContainerFactory jmsListenerContainerFactory() {
      var factory = new DefaultJmsListenerContainerFactory();
      factory.setConnectionFactory(new ActiveMQConnectionFactory("vm://never?create=false"));
      return factory;
    }

    @JmsListener(destination = "orders")
    @Exclusive("orders")
    void receive(String order) {}
  }

  static class ForeignElections {
    @Bean
    Elections own() {
      return (Elections)
          Proxy.newProxyInstance(
              Elections.class.getClassLoader(),
              new Class<?>[] {Elections.class},
              (proxy, method, arguments) -> method.invoke(this, arguments));
    }
  }

  static class BackendWithoutTable extends JobBackend {
    BackendWithoutTable() {
      refuseStore(true);
    }
  }

  @BeforeEach
  void forgetRuns() {
    RUNS.set(0);
  }

  private static List<Class<?>> with(Class<?>... beans) {
    List<Class<?>> all = new ArrayList<>(List.of(Contexts.Real.class, JobBackend.class));
    all.addAll(List.of(beans));
    return all;
  }

  private static String[] keys(String... more) {
    List<String> all =
        new ArrayList<>(List.of("election.engine=own-jobs", "spring.application.name=shop"));
    all.addAll(List.of(more));
    return all.toArray(String[]::new);
  }

  private static boolean isFree(ConfigurableApplicationContext application) {
    Elections elections = application.getBean(Elections.class);
    return CompletableFuture.supplyAsync(
            () -> elections.runExclusively("stock", Duration.ZERO, () -> {}),
            task -> new Thread(task).start())
        .join();
  }

  @Test
  void methodsThatCannotBeLocksAreRefusedInOneMessage() {
    List<Class<?>> beans = new ArrayList<>(RefusedLock.beans());
    beans.add(Contexts.Fake.class);

    RefusedLock.check(contexts.refusal(beans));
  }

  @Test
  void usesThatNeedALastingLeaderAreRefusedInOneMessage() {
    String refusal =
        contexts.refusal(with(UnfitJobs.class, Entering.class, OfTheLeader.class), keys());

    assertThat(refusal)
        .contains(
            "inCode cannot run under the lock stock: it fires more than once a second",
            "#frequent cannot run under the lock stock: it fires more than once a second",
            "#configured cannot run under the lock stock: it fires more than once a second",
            "#once cannot run under the lock stock: it follows the timer of its replica",
            "#overlapping cannot run under the lock stock: it may overlap itself",
            "#onLeadership cannot run under the lock stock: it runs whenever its replica",
            "send() cannot be @Exclusive: the application has already entered mail",
            "ofApplication() cannot be @Exclusive: shop is the name of the application",
            "OfTheLeader.audit() is @LeaderOnly with the same name")
        .hasLineCount(9);
  }

  @Test
  void campaignOnDemandIsRefused() {
    ExclusiveContract.checkOnDemand(
        contexts.refusal(with(OfTheLeader.class), keys("election.campaign=on-demand")));
  }

  @Test
  void jobWithoutAStoreIsRefused() {
    String reason = "#restock cannot run under the lock stock: it has no job store";

    assertThat(contexts.refusal(with(Restocking.class), keys("election.schedule.store=none")))
        .contains(reason);
    // The refusal comes before the client asks any node.
    assertThat(
            contexts.refusal(
                List.of(Contexts.Real.class, Restocking.class),
                "election.client.urls=http://127.0.0.1:" + Ports.free()))
        .contains(reason);
  }

  @ParameterizedTest
  @ValueSource(classes = {PlainListener.class, ContainerListener.class})
  void messageListenerIsRefused(Class<?> listener) {
    assertThat(contexts.refusal(with(listener), keys()))
        .contains("cannot be @Exclusive: a message listener needs a lasting leader");
  }

  @Test
  void foreignElectionsAreRefused() {
    assertThat(contexts.refusal(with(Stock.class, ForeignElections.class), keys()))
        .contains("cannot be @Exclusive: the application has an Elections bean of its own");
  }

  @ParameterizedTest
  @ValueSource(classes = {FrequentLambda.class, CustomTrigger.class})
  void jobThatShowsAtItsFirstFiringNeverRunsAndIsReported(Class<?> job, CapturedOutput output) {
    var application = contexts.start(with(Stock.class, job), keys());

    await("the report", () -> !logged(output, "cannot run under the lock stock").isEmpty());
    // The job fires while this replica holds the name, and would count as its leader.
    application.getBean(Stock.class).sell(LastingUsesTest::letJobsFire);

    assertThat(RUNS).hasValue(0);
    assertThat(logged(output, "cannot run under the lock stock")).hasSize(1);
    assertThat(application.getBean(ElectionAdmin.class).isOnDemand("stock")).isTrue();
    assertThat(application.getBean(ElectionAdmin.class).overview().jobs())
        .singleElement()
        .asString()
        .contains("cannot run under the lock stock");
    await("the name is free", () -> !application.getBean(JobBackend.class).isHeld("stock"));
  }

  /** Nothing is to happen meanwhile, so there is no condition to wait for. */
  private static void letJobsFire() {
    new CompletableFuture<Void>().completeOnTimeout(null, 1500, TimeUnit.MILLISECONDS).join();
  }

  @Test
  void jobWhoseStoreRefusesItLaterDoesNotRunAndIsReported(CapturedOutput output) {
    var application =
        contexts.start(
            List.of(
                Contexts.Real.class,
                BackendWithoutTable.class,
                Stock.class,
                JobStartTest.Scheduling.class),
            keys());
    application
        .getBean(LeaderScheduler.class)
        .job("restock")
        .election("stock")
        .cron("* * * * * *")
        .schedule(RUNS::incrementAndGet);

    await("the report", () -> !logged(output, "since it has no job store").isEmpty());
    application.getBean(Stock.class).sell(LastingUsesTest::letJobsFire);

    assertThat(RUNS).hasValue(0);
    assertThat(application.getBean(ElectionAdmin.class).isOnDemand("stock")).isTrue();
    await("the name is free", () -> !application.getBean(JobBackend.class).isHeld("stock"));
  }

  @Test
  void replicaThatNeverCampaignsTakesNoLockAndSkipsNothing() {
    var application = contexts.start(with(Stock.class), keys("election.campaign=never"));

    assertThatThrownBy(application.getBean(Stock.class)::count)
        .isInstanceOf(NotLeaderException.class)
        .hasMessageEndingWith("does not run: election.campaign=never");
    assertThat(application.getBean(JobBackend.class).hasLease("stock")).isFalse();
  }

  @Test
  void fakeNameIsAFreeLockAtFirstAndItsJobRuns() {
    var application = contexts.start(List.of(Contexts.Fake.class, Stock.class, Restocking.class));
    FakeElections fakes = application.getBean(FakeElections.class);
    Stock stock = application.getBean(Stock.class);

    await("the job runs", () -> RUNS.get() > 0);
    stock.sell(() -> assertThat(isFree(application)).isFalse());

    assertThat(fakes.election("stock")).isNotNull();
    fakes.occupyLock("stock");
    stock.count();
    assertThatThrownBy(() -> stock.sell(Assertions::fail)).isInstanceOf(NotLeaderException.class);
  }
}
