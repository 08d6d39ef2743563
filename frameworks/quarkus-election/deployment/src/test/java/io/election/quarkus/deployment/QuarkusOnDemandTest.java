package io.election.quarkus.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.election.api.Election;
import io.election.api.JobOptions;
import io.election.api.LeaderCall;
import io.election.api.LeaderOnly;
import io.election.api.WaitAtMost;
import io.election.api.admin.ElectionAdmin;
import io.election.fixtures.LogLines;
import io.election.layers.JobBackend;
import io.election.layers.LockContract;
import io.election.layers.LockWork;
import io.election.layers.OnDemandContract;
import io.election.layers.OnDemandWork;
import io.quarkus.arc.Arc;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.test.QuarkusUnitTest;
import io.smallrye.common.vertx.VertxContext;
import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.subscription.Cancellable;
import io.smallrye.mutiny.unchecked.Unchecked;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import jakarta.annotation.Priority;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import jakarta.inject.Singleton;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InterceptorBinding;
import jakarta.interceptor.InvocationContext;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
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
                      LockContract.class,
                      LockWork.class,
                      OnDemandContract.class,
                      JobBackend.class,
                      OnDemandWork.class,
                      Work.class,
                      Deferred.class,
                      Deferring.class))
          .overrideConfigKey("election.cancelled-call-time", "3s")
          .overrideConfigKey("quarkus.http.test-port", "0");

  static {
    KEYS.forEach((key, value) -> APPLICATION.overrideConfigKey("%test." + key, value));
  }

  /** Like {@code @WithTransaction}, it runs the body when a connection has come. */
  @InterceptorBinding
  @Retention(RetentionPolicy.RUNTIME)
  @interface Deferred {}

  @Deferred
  @Interceptor
  @Priority(Interceptor.Priority.PLATFORM_BEFORE + 200)
  static class Deferring {
    @Inject Vertx vertx;

    @AroundInvoke
    Object defer(InvocationContext context) {
      return Uni.createFrom()
          .<Long>emitter(connection -> vertx.setTimer(1, connection::complete))
          .chain(Unchecked.supplier(() -> (Uni<?>) context.proceed()));
    }
  }

  @Singleton
  static class Work extends OnDemandWork {
    static final CompletableFuture<LeaderCall> RUN = new CompletableFuture<>();
    static final CompletableFuture<Optional<LeaderCall>> DEFERRED_RUN = new CompletableFuture<>();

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

    @Scheduled(cron = "0 0 0 29 2 ?")
    @LeaderOnly("ledger")
    @JobOptions(id = "deferred")
    @Deferred
    Uni<Void> deferredJob() {
      DEFERRED_RUN.complete(LeaderCall.find());
      return Uni.createFrom().voidItem();
    }

    @LeaderOnly("debit")
    @Deferred
    Uni<Void> debit(Supplier<Uni<Void>> body) {
      return body.get();
    }

    @LeaderOnly("credit")
    @Deferred
    Uni<Void> credit(Supplier<Uni<Void>> body) {
      return body.get();
    }

    @LeaderOnly("debit")
    @WaitAtMost("1m")
    CompletionStage<Void> audit(Runnable body) {
      body.run();
      return CompletableFuture.completedFuture(null);
    }

    @LeaderOnly(value = "report", onFollower = LeaderOnly.OnFollower.THROW)
    Multi<Integer> lazyReport() {
      return Multi.createFrom().items(1, 2);
    }

    @LeaderOnly(value = "report", onFollower = LeaderOnly.OnFollower.THROW)
    Uni<List<Integer>> collectedReport() {
      return Multi.createFrom().items(1, 2).collect().asList();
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
  void jobFindsItsRunInABodyThatAnInterceptorDefers() throws Exception {
    String id = bean(JobBackend.class).record("ledger/deferred").id();
    bean(ElectionAdmin.class).runNow(id);

    assertThat(Work.DEFERRED_RUN.get().flatMap(LeaderCall::job)).hasValue(id);
  }

  @Test
  void deferredBodiesOfOneRequestFindTheirOwnCallsOnlyWhileTheyRun() {
    Work work = bean(Work.class);
    CompletableFuture<LeaderCall> debit = new CompletableFuture<>();
    CompletableFuture<LeaderCall> credit = new CompletableFuture<>();
    CompletableFuture<Void> mayEndDebit = new CompletableFuture<>();
    CompletableFuture<Void> mayEndCredit = new CompletableFuture<>();
    List<Optional<LeaderCall>> ofLaterSteps = new CopyOnWriteArrayList<>();
    BiFunction<CompletableFuture<LeaderCall>, CompletableFuture<Void>, Uni<Void>> body =
        (found, mayEnd) -> {
          found.complete(LeaderCall.find().orElse(null));
          return Uni.createFrom()
              .item(() -> ofLaterSteps.add(LeaderCall.find()))
              .chain(() -> Uni.createFrom().completionStage(mayEnd));
        };
    Context request = VertxContext.getOrCreateDuplicatedContext(bean(Vertx.class));

    CompletableFuture<?> answer =
        Uni.join()
            .all(
                work.debit(() -> body.apply(debit, mayEndDebit)),
                work.credit(() -> body.apply(credit, mayEndCredit)))
            .andFailFast()
            .runSubscriptionOn(task -> request.runOnContext(begun -> task.run()))
            .subscribeAsCompletionStage();
    try {
      assertThat(debit.join()).isNotNull().isNotSameAs(credit.join());
      mayEndDebit.complete(null);
      await().atMost(Duration.ofMinutes(1)).until(() -> !debit.join().mayWork());
      assertThat(credit.join().mayWork()).isTrue();
    } finally {
      mayEndDebit.complete(null);
      mayEndCredit.complete(null);
    }

    answer.join();
    assertThat(ofLaterSteps).containsExactly(Optional.empty(), Optional.empty());
  }

  @Test
  void callThatADeferredBodyDoesNotChainWaitsForTheLock() {
    Work work = bean(Work.class);
    List<String> order = new CopyOnWriteArrayList<>();
    CompletableFuture<CompletionStage<Void>> audit = new CompletableFuture<>();

    work.debit(
            () -> {
              audit.complete(work.audit(() -> order.add("audit")));
              return Uni.createFrom().item(() -> order.add("debit")).replaceWithVoid();
            })
        .await()
        .indefinitely();

    audit.thenCompose(stage -> stage).join();
    assertThat(order).containsExactly("debit", "audit");
  }

  @Test
  void lockedMethodWithALazyResultRunsAndIsWarnedOfOnce() {
    Work work = bean(Work.class);
    try (LogLines log = LogLines.open()) {
      for (int call = 0; call < 3; call++) {
        assertThat(work.lazyReport().subscribe().asIterable()).containsExactly(1, 2);
        assertThat(work.collectedReport().await().indefinitely()).containsExactly(1, 2);
      }

      assertThat(log.told())
          .filteredOn(line -> line.contains("without the lock"))
          .singleElement()
          .asString()
          .contains("WARN", "lazyReport() returns a Multi", "such as a List");
    }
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
