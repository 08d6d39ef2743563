package org.acme;

import io.election.api.Election;
import io.election.api.ElectionEvent;
import io.election.api.Elections;
import io.election.api.LeaderOnly;
import io.election.layers.ContractWork;
import io.election.layers.DrainContract;
import io.election.layers.IntervalJobContract;
import io.election.layers.OwnBackends;
import io.election.layers.PartitionsContract;
import io.election.layers.ReentryContract;
import io.election.layers.RefusedUse;
import io.election.layers.WholeClassWork;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/** The contract of all frameworks, with the real scheduler. */
class SpringContractTest extends IntervalJobContract {

  private static final Contexts SHARED = new Contexts();

  private static ConfigurableApplicationContext application;

  @RegisterExtension final Contexts contexts = new Contexts();

  @EnableScheduling
  static class SetUp {
    @Bean
    ThreadPoolTaskScheduler taskScheduler() {
      return new ThreadPoolTaskScheduler();
    }

    @Bean
    MeterRegistry registry() {
      return new SimpleMeterRegistry();
    }
  }

  static class Work extends ContractWork {

    @EventListener
    void hear(ElectionEvent event) {
      onEvent(event);
    }

    @EventListener
    @LeaderOnly
    void book(Sale sale) {
      onSale();
    }

    @Scheduled(cron = "* * * * * *")
    @LeaderOnly(CRON)
    void cron() {
      onCron();
    }

    @Scheduled(cron = "* * * * * *")
    void tick() {
      onTick();
    }

    @Scheduled(fixedRate = 24, timeUnit = TimeUnit.HOURS)
    @LeaderOnly(DAILY)
    void daily() {
      onDaily();
    }
  }

  @BeforeAll
  static void start() {
    application =
        SHARED.start(
            List.of(Contexts.Fake.class, SetUp.class, Work.class, WholeClassWork.class),
            "region=us");
  }

  @AfterAll
  static void stop() {
    application.close();
  }

  @Override
  protected <T> T bean(Class<T> type) {
    return application.getBean(type);
  }

  @Override
  protected void publish(ContractWork.Sale sale) {
    application.publishEvent(sale);
  }

  @Override
  protected boolean isHealthy() {
    HealthIndicator check = application.getBean("electionHealthIndicator", HealthIndicator.class);
    return check.health().getStatus().equals(Status.UP);
  }

  @Override
  protected long missedFirings() {
    return (long)
        bean(MeterRegistry.class)
            .get("election.schedule.missed")
            .tag("method", Work.class.getName() + "#cron")
            .functionCounter()
            .count();
  }

  @ParameterizedTest
  @EnumSource
  void useIsRefused(RefusedUse use) {
    use.check(contexts.refusal(List.of(Contexts.Fake.class, use.bean())));
  }

  @Test
  void stopDrainsACall() throws Exception {
    ConfigurableApplicationContext real =
        contexts.start(
            List.of(Contexts.Real.class, LifecycleTest.Database.class, DrainContract.class),
            "url=jdbc:h2:mem:drain;DB_CLOSE_DELAY=-1",
            "election.engine=jdbc",
            "election.drain-timeout=" + DrainContract.DRAIN_TIMEOUT);
    DrainContract.begin(real.getBean(DrainContract.class), real.getBean(Election.class));

    real.close();

    DrainContract.check();
  }

  @ParameterizedTest
  @ValueSource(strings = {"own-factory", "own-provider"})
  void nameThatIsEnteredAgainLeadsAgain(String engine) throws Exception {
    ConfigurableApplicationContext real =
        contexts.start(
            List.of(
                Contexts.Real.class,
                OwnBackends.Factory.class,
                OwnBackends.Provider.class,
                ReentryContract.class),
            "election.engine=" + engine);

    ReentryContract.check(real.getBean(ReentryContract.class), real.getBean(Elections.class));
  }

  @Test
  void partitionsRunAndAStopWaitsForTheirCheckpoints() {
    ConfigurableApplicationContext real =
        contexts.start(
            List.of(Contexts.Real.class, LifecycleTest.Database.class, PartitionsContract.class),
            "url=jdbc:h2:mem:partitions;DB_CLOSE_DELAY=-1",
            "election.engine=jdbc",
            "election.client.ttl=" + PartitionsContract.TTL,
            "election.drain-timeout=" + PartitionsContract.DRAIN_TIMEOUT);
    real.getBean(PartitionsContract.class).begin();

    real.close();

    PartitionsContract.check();
  }
}
