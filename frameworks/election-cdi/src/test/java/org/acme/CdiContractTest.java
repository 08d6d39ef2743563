package org.acme;

import static io.election.fixtures.servers.LocalHost.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Election;
import io.election.api.ElectionEvent;
import io.election.api.Elections;
import io.election.api.LeaderCall;
import io.election.api.LeaderOnly;
import io.election.api.LeadershipAcquired;
import io.election.layers.ContractWork;
import io.election.layers.DrainContract;
import io.election.layers.FrameworkContract;
import io.election.layers.OwnBackends;
import io.election.layers.PartitionsContract;
import io.election.layers.ReentryContract;
import io.election.layers.RefusedUse;
import io.election.layers.WholeClassWork;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import jakarta.enterprise.concurrent.Asynchronous;
import jakarta.enterprise.concurrent.Schedule;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.inject.Named;
import jakarta.inject.Singleton;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.Readiness;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The contract of all frameworks. Weld SE has no scheduler, so the test fires the jobs. */
class CdiContractTest extends FrameworkContract {

  private static final Deployments SHARED = new Deployments();
  private static final ScheduledExecutorService SCHEDULER = Executors.newScheduledThreadPool(1);

  private static SeContainer application;
  private static ScheduledFuture<?> firing;

  @RegisterExtension final Deployments deployments = new Deployments();

  @ApplicationScoped
  static class Work extends ContractWork {

    void hear(@Observes ElectionEvent event) {
      onEvent(event);
    }

    @LeaderOnly
    void book(@Observes Sale sale) {
      onSale();
    }

    @Asynchronous(runAt = @Schedule(cron = "* * * * * *"))
    @LeaderOnly(CRON)
    void cron() {
      // A firing just before a full second counts as an early one of that second.
      Instant due = LeaderCall.current().due().orElseThrow();
      await(() -> !Instant.now().isBefore(due));
      onCron();
    }

    void tick() {
      onTick();
    }
  }

  @Singleton
  static class Registry extends SimpleMeterRegistry {}

  @BeforeAll
  static void start() {
    application =
        SHARED.startWithFakes(
            List.of(Work.class, WholeClassWork.class, Registry.class), "region=us");
    Work work = application.select(Work.class).get();
    // More often than the schedule says, so that firings come late for a new leader.
    firing =
        SCHEDULER.scheduleWithFixedDelay(
            () -> {
              work.cron();
              work.tick();
            },
            0,
            20,
            TimeUnit.MILLISECONDS);
  }

  @AfterAll
  static void stop() throws Exception {
    boolean hasFailed = !firing.cancel(false);
    SCHEDULER.shutdown();
    SHARED.stopAll();
    if (hasFailed) {
      firing.get();
    }
  }

  @Override
  protected <T> T bean(Class<T> type) {
    return application.select(type).get();
  }

  @Override
  protected void publish(ContractWork.Sale sale) {
    application.getBeanManager().getEvent().fire(sale);
  }

  @Override
  protected boolean isHealthy() {
    HealthCheckResponse response =
        application.select(HealthCheck.class, Readiness.Literal.INSTANCE).get().call();
    assertThat(response.getName()).isEqualTo("election");
    assertThat(response.getData().orElseThrow())
        .containsEntry("isLeader", bean(Election.class).isLeader());
    return response.getStatus() == HealthCheckResponse.Status.UP;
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
    use.check(deployments.refusal(List.of(use.bean())));
  }

  @Test
  void stopDrainsACall() throws Exception {
    SeContainer real =
        deployments.start(
            List.of(DrainContract.class, ReplicasTest.Database.class),
            "election.engine=jdbc",
            "election.drain-timeout=" + DrainContract.DRAIN_TIMEOUT);
    DrainContract.begin(real.select(DrainContract.class).get(), real.select(Election.class).get());

    real.close();

    DrainContract.check();
  }

  @Singleton
  static class Billing {
    final BlockingQueue<Long> tokens = new LinkedBlockingQueue<>();

    void acquired(@Observes @Named(ReentryContract.NAME) LeadershipAcquired event) {
      tokens.add(event.term());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"own-factory", "own-provider"})
  void nameThatIsEnteredAgainLeadsAgain(String engine) throws Exception {
    SeContainer real =
        deployments.start(
            List.of(
                ReentryContract.class,
                Billing.class,
                OwnBackends.Factory.class,
                OwnBackends.Provider.class),
            "election.engine=" + engine);

    ReentryContract.check(
        real.select(ReentryContract.class).get(), real.select(Elections.class).get());

    BlockingQueue<Long> heard = real.select(Billing.class).get().tokens;
    assertThat(heard.take()).isLessThan(heard.take());
  }

  @Test
  void partitionsRunAndAStopWaitsForTheirCheckpoints() {
    SeContainer real =
        deployments.start(
            List.of(PartitionsContract.class, ReplicasTest.Database.class),
            "election.engine=jdbc",
            "election.client.ttl=" + PartitionsContract.TTL,
            "election.drain-timeout=" + PartitionsContract.DRAIN_TIMEOUT);
    real.select(PartitionsContract.class).get().begin();

    real.close();

    PartitionsContract.check();
  }
}
