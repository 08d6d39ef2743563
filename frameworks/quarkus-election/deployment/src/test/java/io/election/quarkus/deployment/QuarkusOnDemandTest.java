package io.election.quarkus.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.Election;
import io.election.api.JobOptions;
import io.election.api.LeaderCall;
import io.election.api.LeaderOnly;
import io.election.api.admin.ElectionAdmin;
import io.election.layers.JobBackend;
import io.election.layers.OnDemandContract;
import io.election.layers.OnDemandWork;
import io.quarkus.arc.Arc;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.test.QuarkusUnitTest;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.subscription.Cancellable;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The contract of calls on demand, with the real scheduler and event loops. */
class QuarkusOnDemandTest extends OnDemandContract {
  @RegisterExtension
  static final QuarkusUnitTest APPLICATION =
      new QuarkusUnitTest()
          .withApplicationRoot(
              classes ->
                  classes.addClasses(
                      OnDemandContract.class, JobBackend.class, OnDemandWork.class, Work.class))
          .overrideConfigKey("election.cancelled-call-time", "3s")
          .overrideConfigKey("quarkus.http.test-port", "0");

  static {
    KEYS.forEach((key, value) -> APPLICATION.overrideConfigKey("%test." + key, value));
  }

  @Singleton
  static class Work extends OnDemandWork {
    static final CompletableFuture<LeaderCall> RUN = new CompletableFuture<>();

    @Inject
    @Named("injected")
    Election injected;

    @Scheduled(cron = "0 0 0 29 2 ?")
    @LeaderOnly(NAME)
    @JobOptions(id = "job")
    void job() {
      RUN.complete(LeaderCall.current());
    }

    @LeaderOnly(value = NAME, onFollower = LeaderOnly.OnFollower.THROW)
    Uni<Boolean> isOnEventLoop() {
      return Uni.createFrom().item(Context.isOnEventLoopThread());
    }

    @LeaderOnly(NAME)
    Uni<Void> serve(Supplier<Uni<Void>> request) {
      return request.get();
    }
  }

  @Override
  protected <T> T bean(Class<T> type) {
    return Arc.container().select(type).get();
  }

  @Test
  void requestedRunTakesTheName() throws Exception {
    String id = bean(JobBackend.class).record("billing/job").id();
    bean(ElectionAdmin.class).runNow(id);

    assertThat(Work.RUN.get().job()).hasValue(id);
  }

  @Test
  void injectedElectionHasALastingLeader() throws InterruptedException {
    assertThat(bean(Work.class).injected.awaitLeadership(Duration.ofMinutes(1))).isPresent();
  }

  @Test
  void callsAfterACancelledOneAreNotSkipped() {
    CompletableFuture<Void> subscribed = new CompletableFuture<>();
    Uni<Void> endless = Uni.createFrom().emitter(result -> subscribed.complete(null));
    Cancellable client = bean(Work.class).serve(() -> endless).subscribe().with(nothing -> {});
    subscribed.join();
    client.cancel();
    AtomicInteger served = new AtomicInteger();
    Uni<Void> counting = Uni.createFrom().item(served::incrementAndGet).replaceWithVoid();

    for (int request = 0; request < 10; request++) {
      bean(Work.class).serve(() -> counting).await().indefinitely();
    }

    assertThat(served).hasValue(10);
  }

  @Test
  void eventLoopWaitsOnlyWithoutBlocking() throws Exception {
    Executor loop = task -> bean(Vertx.class).runOnContext(begun -> task.run());

    assertThat(bean(Work.class).isOnEventLoop().runSubscriptionOn(loop).await().indefinitely())
        .isTrue();
    CompletableFuture<Void> failed =
        CompletableFuture.failedFuture(new IllegalStateException("no stock"));
    assertThatThrownBy(
            CompletableFuture.completedFuture(work())
                    .thenComposeAsync(bean -> bean.lasting(failed), loop)
                ::get)
        .hasRootCauseMessage("no stock");
    assertThatThrownBy(CompletableFuture.runAsync(() -> work().skipping(() -> {}), loop)::get)
        .hasMessageContaining("which an event loop must not do");
  }
}
