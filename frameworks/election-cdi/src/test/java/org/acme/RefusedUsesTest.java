package org.acme;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.election.api.JobOptions;
import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import io.election.api.LeaderScheduler;
import io.election.fixtures.LogLines;
import io.election.fixtures.servers.Ports;
import io.election.layers.JobBackend;
import jakarta.annotation.PostConstruct;
import jakarta.ejb.Schedule;
import jakarta.ejb.ScheduleExpression;
import jakarta.ejb.Timeout;
import jakarta.ejb.TimerConfig;
import jakarta.ejb.TimerService;
import jakarta.enterprise.concurrent.Asynchronous;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Startup;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.concurrent.Flow;
import java.util.stream.Stream;
import org.jboss.weld.environment.se.Weld;
import org.jboss.weld.manager.api.WeldManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each use that would run on every replica, or on none, fails the start and names the method. */
@SuppressWarnings({"UnusedMethod", "UnusedVariable"})
class RefusedUsesTest {

  @RegisterExtension final Deployments deployments = new Deployments();

  static class Private {
    @LeaderOnly
    private void work() {}
  }

  @LeaderOnly
  static class PrivateTimer {
    @Schedule(persistent = false)
    private void work() {}
  }

  static class PersistentTimer {
    @Schedule(persistent = false)
    @Schedule(hour = "3")
    @LeaderOnly
    void work() {}
  }

  static class Timeouts {
    TimerService timers;

    @Timeout
    @LeaderOnly
    void work() {}
  }

  static class PlainTimer extends Timeouts {
    void begin() {
      timers.createTimer(1000, 1000, "job");
    }
  }

  static class DefaultConfig extends Timeouts {
    void begin() {
      timers.createIntervalTimer(1000, 1000, new TimerConfig());
    }
  }

  static class PersistentConfig extends Timeouts {
    void begin() {
      timers.createCalendarTimer(new ScheduleExpression(), new TimerConfig("job", true));
    }
  }

  static class TransientTimers extends Timeouts {
    void begin() {
      TimerConfig config = new TimerConfig();
      config.setPersistent(false);
      timers.createIntervalTimer(1000, 1000, config);
      timers.createCalendarTimer(new ScheduleExpression(), new TimerConfig("job", false));
    }
  }

  /** Creates the timers of several EJBs. */
  static class TimerHelper {
    void stored(TimerService timers) {
      timers.createIntervalTimer(1000, 1000, config());
    }

    void local(TimerService timers) {
      TimerConfig config = config();
      keepInMemory(config);
      timers.createIntervalTimer(1000, 1000, config);
    }

    void once(TimerService timers, int times) {
      timers.createTimer(1000, "job");
      if (times > 1) {
        once(timers, times - 1);
      }
    }

    private static TimerConfig config() {
      return new TimerConfig();
    }

    private static void keepInMemory(TimerConfig config) {
      config.setPersistent(false);
    }
  }

  static class StoredByHelper extends Timeouts {
    void begin() {
      new TimerHelper().stored(timers);
    }
  }

  static class OnceByHelper extends Timeouts {
    void begin() {
      new TimerHelper().once(timers, 2);
    }
  }

  static class LocalByHelper extends Timeouts {
    void begin() {
      new TimerHelper().local(timers);
    }
  }

  static class ConfiguredByHelper extends Timeouts {
    void begin() {
      TimerConfig config = new TimerConfig();
      TimerHelper.keepInMemory(config);
      timers.createIntervalTimer(1000, 1000, config);
    }
  }

  @ParameterizedTest
  @ValueSource(classes = {LocalByHelper.class, ConfiguredByHelper.class})
  void timerThatAHelperKeepsInMemoryIsAccepted(Class<?> bean) {
    assertThat(deployments.startWithFakes(List.of(bean)).isRunning()).isTrue();
  }

  static class UnguardedTimer {
    TimerService timers;

    void begin() {
      timers.createTimer(1000, "job");
    }

    @Timeout
    void work() {}
  }

  @Test
  void timerThatLosesNoFiringIsAccepted() {
    List<Class<?>> beans = List.of(TransientTimers.class, UnguardedTimer.class);

    assertThat(deployments.startWithFakes(beans).isRunning()).isTrue();
  }

  static class Nightly {
    @Schedule(hour = "5", persistent = false)
    @LeaderOnly
    public void work() {}
  }

  static class InCode {
    @Inject LeaderScheduler scheduler;
  }

  @Test
  void raftNeedsTheChoiceOfAStore() {
    List<Class<?>> beans = List.of(Nightly.class, InCode.class);
    String raft = "election.client.urls=http://127.0.0.1:" + Ports.free();

    assertThat(deployments.refusal(beans, raft))
        .contains("Nightly#work", "injects LeaderScheduler", "election.schedule.store=none");
    assertThat(deployments.start(beans, raft, "election.schedule.store=none").isRunning()).isTrue();
  }

  @Singleton
  static class BackendWithoutTable extends JobBackend {
    BackendWithoutTable() {
      refuseStore(true);
    }
  }

  @Test
  void storeThatRefusesTheJobsIsRefused() {
    List<Class<?>> beans = List.of(Nightly.class, BackendWithoutTable.class);

    assertThat(deployments.refusal(beans, "election.engine=own-jobs"))
        .contains("the jobs cannot use their store: the table is missing");
  }

  static class Migration {
    void migrate(@Observes Startup event, BackendWithoutTable backend) {
      backend.refuseStore(false);
    }
  }

  @Test
  void observerOfTheStartMayCreateTheJobTable() {
    List<Class<?>> beans = List.of(Nightly.class, BackendWithoutTable.class, Migration.class);

    assertThat(deployments.start(beans, "election.engine=own-jobs").isRunning()).isTrue();
  }

  static class Callback {
    @PostConstruct
    @LeaderOnly
    void work() {}
  }

  static class AtStart {
    @LeaderOnly
    void work(@Observes Startup event) {}
  }

  static class AtInitialization {
    @LeaderOnly
    void work(@Observes @Initialized(ApplicationScoped.class) Object event) {}
  }

  interface Sweeper {
    @LeaderOnly
    void work();
  }

  static class Sweeping implements Sweeper {
    @Override
    public void work() {}
  }

  static class Lazy {
    @LeaderOnly(onFollower = OnFollower.THROW)
    Flow.Publisher<String> work() {
      return subscriber -> {};
    }
  }

  static class ThrowingSchedule {
    @Asynchronous(runAt = @jakarta.enterprise.concurrent.Schedule(cron = "* * * * *"))
    @LeaderOnly(onFollower = OnFollower.THROW)
    void work() {}
  }

  static class MisplacedOptions {
    @LeaderOnly
    @JobOptions
    void work() {}
  }

  static class Product {
    @LeaderOnly(onFollower = OnFollower.THROW)
    void work() {}
  }

  static class Factory {
    @Produces
    Product make() {
      return new Product();
    }
  }

  static class Keeper {
    @Produces final Product kept = new Product();
  }

  static class PlainOverride extends Product {
    @Override
    void work() {}
  }

  static class GuardedOverride extends Product {
    @Override
    @LeaderOnly(onFollower = OnFollower.SKIP)
    void work() {}
  }

  @LeaderOnly(onFollower = OnFollower.THROW)
  static class GuardedClass extends Product {
    @Override
    void work() {}
  }

  static class Heir extends Product {
    void work(int overloaded) {}
  }

  @Test
  void subclassThatKeepsItsGuardIsAccepted() {
    List<Class<?>> beans = List.of(GuardedOverride.class, GuardedClass.class, Heir.class);

    assertThat(deployments.startWithFakes(beans).isRunning()).isTrue();
  }

  static class MissingKey {
    @LeaderOnly(value = "report-${region}", onFollower = OnFollower.SKIP)
    void work() {}
  }

  static class Final {
    @LeaderOnly
    final void work() {}
  }

  static class SelfCall extends Product {
    void tick() {
      work();
    }
  }

  static class SelfCallOfPrivateTimer extends Product {
    @Schedule(persistent = false)
    private void tick() {
      work();
    }
  }

  static class SelfCallOfPrivateObserver extends Product {
    private void hear(@Observes String event) {
      work();
    }
  }

  static class SelfCallOfPrivateCallback extends Product {
    @PostConstruct
    private void prepare() {
      work();
    }
  }

  static class GuardedCaller extends Product {
    @Schedule(persistent = false)
    @LeaderOnly
    void tick() {
      helper();
    }

    private void helper() {
      work();
    }
  }

  @Test
  void selfCallOfAGuardedMethodIsAccepted() {
    assertThat(deployments.startWithFakes(List.of(GuardedCaller.class)).isRunning()).isTrue();
  }

  static class WrongOptions {
    @Schedule(persistent = false)
    @LeaderOnly
    @JobOptions(catchUp = "soon")
    void work() {}
  }

  static class Servlet {
    @LeaderOnly
    void doPost() {}
  }

  /** Reports a component that is no bean, as a server does. */
  public static class Server implements Extension {
    void deploy(@Observes AfterBeanDiscovery event, BeanManager beans) {
      ((WeldManager) beans).fireProcessInjectionTarget(beans.createAnnotatedType(Servlet.class));
    }
  }

  @Test
  void servletMustStateItsAnswer() {
    assertThatThrownBy(
            () -> deployments.start(new Weld().addExtension(new Server()), List.of(Heir.class)))
        .hasMessageContainingAll("Servlet.doPost() cannot be @LeaderOnly", "onFollower = THROW");
  }

  static class TwoSelfCalls extends SelfCall {
    @LeaderOnly(onFollower = OnFollower.SKIP)
    void more() {}

    void tock() {
      more();
    }
  }

  @Test
  void failedStartListsEachRefusedMethodInALineOfItsOwn() {
    String message =
        deployments.refusal(List.of(Callback.class, WrongOptions.class, TwoSelfCalls.class));

    assertThat(message.lines().filter(line -> line.contains("RefusedUsesTest")))
        .satisfiesExactlyInAnyOrder(
            line -> assertThat(line).contains("Callback.work()", "observe LeadershipAcquired"),
            line -> assertThat(line).contains("WrongOptions#work", "write none"),
            line -> assertThat(line).contains("TwoSelfCalls.work()", "annotate the caller"),
            line -> assertThat(line).contains("TwoSelfCalls.more()", "annotate the caller"));
  }

  static class Calendars {
    @Schedule(dayOfMonth = "25-Last", persistent = false)
    @Schedule(dayOfMonth = "2,Last", persistent = false)
    @Schedule(timezone = "GMT+05:30", persistent = false)
    @Schedule(dayOfMonth = "Last", timezone = "Asia/Kolkata", persistent = false)
    @LeaderOnly
    public void work() {}
  }

  @Test
  void calendarWithoutComputedTimesIsAcceptedWithAWarning() {
    try (LogLines log = LogLines.open()) {
      deployments.startWithFakes(List.of(Calendars.class));

      assertThat(log.told().stream().filter(line -> line.contains("Calendars.work() has")))
          .satisfiesExactly(
              line -> assertThat(line).contains("25-Last", "once the job has run"),
              line -> assertThat(line).contains("2,Last", "once the job has run"),
              line -> assertThat(line).contains("GMT+05:30", "has no record"));
    }
  }

  static Stream<Arguments> uses() {
    return Stream.of(
        arguments(Private.class, "Private.work()", "remove private"),
        // The container refuses this one first.
        arguments(Final.class, "Final.work()", "final"),
        arguments(PrivateTimer.class, "PrivateTimer.work()", "remove private"),
        arguments(PersistentTimer.class, "PersistentTimer.work()", "persistent = false"),
        arguments(PlainTimer.class, "PlainTimer.work()", "new TimerConfig(info, false)"),
        arguments(DefaultConfig.class, "DefaultConfig.work()", "persistent timer"),
        arguments(PersistentConfig.class, "PersistentConfig.work()", "persistent timer"),
        arguments(StoredByHelper.class, "StoredByHelper.work()", "persistent timer"),
        arguments(OnceByHelper.class, "OnceByHelper.work()", "persistent timer"),
        arguments(Callback.class, "Callback.work()", "past all interceptors"),
        arguments(AtStart.class, "AtStart.work()", "when no replica leads"),
        arguments(AtInitialization.class, "AtInitialization.work()", "when no replica leads"),
        arguments(Sweeping.class, "Sweeper.work()", "does not inherit"),
        arguments(Lazy.class, "Lazy.work()", "return a CompletionStage"),
        arguments(ThrowingSchedule.class, "ThrowingSchedule.work()", "end its runAt schedule"),
        arguments(MisplacedOptions.class, "MisplacedOptions#work", "must be scheduled"),
        arguments(Factory.class, "Product.work()", "Factory.make() produces its object"),
        arguments(Keeper.class, "Product.work()", "Keeper.kept produces its object"),
        arguments(PlainOverride.class, "PlainOverride.work()", "repeat @LeaderOnly"),
        arguments(SelfCall.class, "SelfCall.work()", "tick() calls it"),
        arguments(SelfCallOfPrivateTimer.class, "PrivateTimer.work()", "tick() calls it"),
        arguments(SelfCallOfPrivateObserver.class, "PrivateObserver.work()", "hear() calls it"),
        arguments(SelfCallOfPrivateCallback.class, "PrivateCallback.work()", "prepare() calls it"),
        arguments(MissingKey.class, "MissingKey.work()", "region is not set"));
  }

  @ParameterizedTest
  @MethodSource("uses")
  void useIsRefused(Class<?> bean, String method, String reason) {
    assertThat(deployments.refusal(List.of(bean)).lines())
        .anySatisfy(line -> assertThat(line).contains(method + " ", reason));
  }
}
