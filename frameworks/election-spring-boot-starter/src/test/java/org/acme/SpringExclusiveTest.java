package org.acme;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.Election;
import io.election.api.Elections;
import io.election.api.Exclusive;
import io.election.api.JobOptions;
import io.election.api.LeaderCall;
import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import io.election.api.LeaderScheduler;
import io.election.api.NotLeaderException;
import io.election.layers.ExclusiveContract;
import io.election.layers.ExclusiveWork;
import io.election.layers.JobBackend;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.support.TransactionTemplate;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** The contract of {@code @Exclusive}, with Spring's scheduler and transactions, and Reactor. */
class SpringExclusiveTest extends ExclusiveContract {

  private static ConfigurableApplicationContext application;

  @EnableScheduling
  static class Work extends ExclusiveWork {
    @Scheduled(cron = "0 0 0 29 2 *")
    @Exclusive(NAME)
    @JobOptions(id = "job")
    void job() {
      runJob();
    }

    @LeaderOnly(value = "left", onFollower = OnFollower.SKIP)
    void ofLeftName() {}

    @Exclusive(NAME)
    Mono<Long> token() {
      return Mono.just(LeaderCall.current().token());
    }
  }

  @BeforeAll
  static void start() {
    application =
        new Contexts()
            .start(
                List.of(Contexts.Real.class, JobBackend.class, Work.class),
                "election.engine=own-jobs");
  }

  @AfterAll
  static void stop() {
    application.close();
  }

  @Override
  protected <T> T bean(Class<T> type) {
    return application.getBean(type);
  }

  @Test
  void nameIsHeldUntilTheEnclosingTransactionEnds() {
    new TransactionTemplate(
            new DataSourceTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:")))
        .executeWithoutResult(
            transaction -> {
              work().failing(() -> {});
              work().failing(() -> {});
              assertThatThrownBy(CompletableFuture.runAsync(() -> work().impatient(() -> {}))::join)
                  .hasMessageEndingWith("runs on this replica");
            });
  }

  @Test
  void eventLoopWaitsOnlyWithoutBlocking() {
    Mono<Long> token = bean(Work.class).token();
    assertThat(token.then(token).subscribeOn(Schedulers.single()).block()).isPositive();
    assertThatThrownBy(
            Mono.fromRunnable(() -> work().skipping(() -> {})).subscribeOn(Schedulers.single())
                ::block)
        .hasMessageContaining("which an event loop must not do");
  }

  @Test
  void cancelledSubscriptionStopsAsking() {
    whileHeldElsewhere(() -> bean(Work.class).token().subscribe().dispose());

    assertThat(bean(Work.class).token().block()).isPositive();
  }

  @Test
  void innerCallOfAnElectionThatOthersLeadIsNeverSkipped() throws Exception {
    bean(Elections.class).election("left");
    bean(Elections.class).leave("left");
    Runnable inner = bean(Work.class)::ofLeftName;
    inner.run();

    assertThatThrownBy(() -> work().skipping(inner)).isInstanceOf(NotLeaderException.class);
    assertThatThrownBy(() -> runAsJob("inner", "", inner))
        .hasCauseInstanceOf(NotLeaderException.class);
  }

  private void runAsJob(String id, String name, Runnable work) throws Exception {
    FutureTask<Boolean> task = new FutureTask<>(work, true);
    LeaderScheduler.Builder job = bean(LeaderScheduler.class).job(id).cron("* * * * * *");
    (name.isEmpty() ? job : job.election(name)).schedule(task);
    try {
      task.get();
    } finally {
      bean(LeaderScheduler.class).cancel(id);
    }
  }

  @Test
  void newJobEntersANameThatWasLeft() throws Exception {
    runAsJob("bill", "tenant", () -> {});
    bean(Elections.class).leave("tenant");

    runAsJob(
        "bill", "tenant", () -> assertThat(LeaderCall.current().job()).hasValue("tenant/bill"));
  }

  @Test
  void stoppingReplicaReleasesANameWhenItsCallEnds() {
    try (var stopping =
        new Contexts()
            .start(
                List.of(Contexts.Real.class, JobBackend.class, Work.class),
                "election.engine=own-jobs",
                "election.drain-timeout=10m")) {
      CompletableFuture<Void> end = new CompletableFuture<>();
      stopping.getBean(Work.class).lasting(end);
      Election lasting = stopping.getBean(Election.class);
      Contexts.await("it leads", lasting::isLeader);
      // The first phase of a stop, while the server still waits for other requests.
      stopping.getBeanProvider(SmartLifecycle.class).stream()
          .filter(bean -> bean.getClass().getSimpleName().equals("CampaignLifecycle"))
          .forEach(SmartLifecycle::stop);
      Contexts.await("the stop begins", () -> !lasting.isLeader());

      end.complete(null);

      Contexts.await(
          "the name is free", () -> !stopping.getBean(JobBackend.class).isHeld(Work.NAME));
    }
  }
}
