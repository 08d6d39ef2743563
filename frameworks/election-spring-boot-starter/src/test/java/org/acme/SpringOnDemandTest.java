package org.acme;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.JobOptions;
import io.election.api.LeaderCall;
import io.election.api.LeaderOnly;
import io.election.api.admin.ElectionAdmin;
import io.election.layers.JobBackend;
import io.election.layers.OnDemandContract;
import io.election.layers.OnDemandWork;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.support.TransactionTemplate;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** The contract of calls on demand, with Spring's transactions and Reactor's threads. */
class SpringOnDemandTest extends OnDemandContract {
  private static ConfigurableApplicationContext application;

  @EnableScheduling
  static class Work extends OnDemandWork {
    static final CompletableFuture<LeaderCall> RUN = new CompletableFuture<>();

    @Scheduled(cron = "0 0 0 29 2 *")
    @LeaderOnly(NAME)
    @JobOptions(id = "job")
    void job() {
      RUN.complete(LeaderCall.current());
    }

    @LeaderOnly(value = NAME, onFollower = LeaderOnly.OnFollower.THROW)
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
                KEYS.entrySet().stream()
                    .map(key -> key.getKey() + "=" + key.getValue())
                    .toArray(String[]::new));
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
  void requestedRunTakesTheName() throws Exception {
    String id = bean(JobBackend.class).record("billing/job").id();
    bean(ElectionAdmin.class).runNow(id);

    assertThat(Work.RUN.get().job()).hasValue(id);
  }

  @Test
  void nameIsHeldUntilTheEnclosingTransactionEnds() {
    new TransactionTemplate(
            new DataSourceTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:")))
        .executeWithoutResult(
            transaction -> {
              work().failing(() -> {});
              work().failing(() -> {});
              assertThatThrownBy(CompletableFuture.runAsync(() -> work().failing(() -> {}))::join)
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
}
