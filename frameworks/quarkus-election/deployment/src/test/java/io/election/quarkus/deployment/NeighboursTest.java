package io.election.quarkus.deployment;

import static io.election.layers.calls.NeighbourTable.KEY;
import static io.election.layers.calls.NeighbourTable.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.Elections;
import io.election.api.Exclusive;
import io.election.api.JobOptions;
import io.election.api.LeaderCall;
import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import io.election.api.LockKey;
import io.election.api.NotLeaderException;
import io.election.api.lease.JobRecord.Outcome;
import io.election.api.log.LogQueue;
import io.election.layers.JobBackend;
import io.election.layers.calls.Body;
import io.election.layers.calls.CallerKinds;
import io.election.layers.calls.NeighbourTable;
import io.quarkus.arc.Arc;
import io.quarkus.arc.InterceptionProxy;
import io.quarkus.arc.Lock;
import io.quarkus.builder.Version;
import io.quarkus.cache.CacheInvalidateAll;
import io.quarkus.cache.CacheResult;
import io.quarkus.maven.dependency.Dependency;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.test.Mock;
import io.quarkus.test.QuarkusUnitTest;
import io.quarkus.vertx.ConsumeEvent;
import io.restassured.RestAssured;
import io.smallrye.common.annotation.Identifier;
import io.smallrye.faulttolerance.api.AsynchronousNonBlocking;
import io.smallrye.faulttolerance.api.RateLimit;
import io.smallrye.mutiny.Uni;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.EventBus;
import jakarta.annotation.Priority;
import jakarta.decorator.Decorator;
import jakarta.decorator.Delegate;
import jakarta.enterprise.context.control.ActivateRequestContext;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.ObservesAsync;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InterceptorBinding;
import jakarta.interceptor.InvocationContext;
import jakarta.transaction.Transactional;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import org.awaitility.Awaitility;
import org.eclipse.microprofile.faulttolerance.Asynchronous;
import org.eclipse.microprofile.faulttolerance.Bulkhead;
import org.eclipse.microprofile.faulttolerance.CircuitBreaker;
import org.eclipse.microprofile.faulttolerance.Fallback;
import org.eclipse.microprofile.faulttolerance.Retry;
import org.eclipse.microprofile.faulttolerance.Timeout;
import org.eclipse.microprofile.faulttolerance.exceptions.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The table of a lock's neighbours in Quarkus. {@link QuarkusRefusedUseTest} has the refusals. */
class NeighboursTest {
  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final Map<String, Body> SENT = new ConcurrentHashMap<>();

  @RegisterExtension
  static final QuarkusUnitTest APPLICATION =
      new QuarkusUnitTest()
          .withApplicationRoot(classes -> classes.addClasses(JobBackend.class, Raced.class))
          .setForcedDependencies(
              List.of(Dependency.of("io.quarkus", "quarkus-narayana-jta", Version.getVersion())))
          .overrideConfigKey("%test.election.engine", "own-jobs")
          .overrideConfigKey("election.client.ttl", NeighbourTable.TTL)
          .overrideConfigKey("election.call-wait", "2m")
          .overrideConfigKey("election.cancelled-call-time", "2m")
          .overrideConfigKey("quarkus.arc.remove-unused-beans", "none")
          .overrideConfigKey("quarkus.http.test-port", "0")
          .setLogRecordPredicate(
              line ->
                  "io.election".equals(line.getLoggerName())
                      && line.getLevel().equals(Level.WARNING))
          .assertLogRecords(
              log -> table().assertWarnings(log.stream().map(LogRecord::getMessage).toList()));

  private static NeighbourTable table() {
    Class<TimeoutException> timeout = TimeoutException.class;
    return new NeighbourTable()
        .blocks("@Transactional", "transactional", body -> shop().transactional(body))
        .excludes("@Transactional, stage", body -> await(shop().transactionalStage(body)))
        .excludes("@ActivateRequestContext and @Lock", body -> shop().inRequest(body))
        .blocks("@Retry", "retried", body -> shop().retried(body))
        .excludes("@Retry, Uni", body -> join(shop().retriedUni(body)))
        .excludes("@Timeout", timeout, body -> shop().timed(body))
        .excludes("@Fallback", body -> shop().withFallback(body))
        .excludes("@Bulkhead, @CircuitBreaker, @RateLimit", body -> shop().limited(body))
        .excludes(
            "@Asynchronous and @Timeout on the caller",
            timeout,
            body -> await(bean(Customer.class).order(body)))
        .excludes(
            "@Timeout on the caller of a stage",
            timeout,
            body -> await(bean(Customer.class).orderLater(body)))
        .returnsLater(
            "@AsynchronousNonBlocking",
            "non-blocking",
            body -> shop().nonBlocking(body).toCompletableFuture())
        .returnsLater("a Uni", "plain-uni", body -> subscribe(shop().plainUni(body)))
        .racesOutsideItsLock(
            "@Asynchronous, stage", "stage", body -> shop().stage(body).toCompletableFuture())
        .races("@Asynchronous, Uni", "uni", body -> subscribe(shop().uni(body)))
        .excludes("a stage includes a call", body -> await(shop().stageWithInnerCall(body)))
        .excludes("@CacheResult", body -> shop().cached(body))
        .excludes("@CacheResult, Uni", body -> join(shop().cachedUni(body)))
        .excludes("@CacheInvalidateAll", body -> shop().invalidating(body))
        .excludes("@Observes", body -> events().fire(body))
        .excludes("@ObservesAsync", body -> await(events().fireAsync(body)))
        .excludes("@ConsumeEvent", NeighboursTest::sendOnBus)
        .excludes("an endpoint", body -> post("blocking", body))
        .excludes("an endpoint, Uni", body -> post("uni", body))
        .excludes("an endpoint, stage", body -> post("stage", body))
        .excludes("a call on this", body -> shop().callThis(body))
        .excludes("an inherited method", body -> bean(Heir.class).sell(body))
        .excludes("an annotated override", body -> bean(LockedOverride.class).sell(body))
        .excludes("an override in a locked class", body -> bean(LockedClass.class).sell(body))
        .excludes("a producer of an injected bean", body -> product("injected").sell(body))
        .excludes("a producer with a proxy", body -> product("intercepted").sell(body))
        .blocksKey(
            "@Transactional",
            "account-transaction",
            body -> bean(Accounts.class).transactional(KEY, body))
        .blocksKey("@Retry", "account-retry", body -> bean(Accounts.class).retried(KEY, body))
        .excludes("@Timeout, with a key", timeout, body -> bean(Accounts.class).timed(KEY, body))
        .blocksKey("@CacheResult", "account-cache", body -> bean(Accounts.class).cached(KEY, body))
        .blocksKey(
            "@Observes",
            "account-observer",
            body -> Arc.container().beanManager().getEvent().fire(new Paid(KEY, body)))
        .blocksKey("a call on this", "account-this", body -> bean(Accounts.class).callThis(body))
        .blocksKey("a decorator", "account-till", body -> bean(Till.class).charge(KEY, body))
        .blocksKey(
            "a producer with a proxy",
            "account-product",
            body -> product("intercepted").reserve(KEY, body));
  }

  record Paid(long account, Body body) {}

  public interface Till {
    void charge(@LockKey long account, Body body);
  }

  @Singleton
  static class Accounts implements Till {
    @Exclusive("account-transaction")
    @Transactional
    void transactional(@LockKey long id, Body body) {
      body.run();
    }

    @Exclusive("account-retry")
    @Retry(jitter = 0)
    @Transactional(Transactional.TxType.REQUIRES_NEW)
    void retried(@LockKey long id, Body body) {
      body.failOnce();
    }

    @Exclusive("account-timeout")
    @Timeout(50)
    void timed(@LockKey long id, Body body) {
      awaitInterrupt();
      body.run();
    }

    @Exclusive("account-cache")
    @CacheResult(cacheName = "balances")
    String cached(@LockKey long id, Runnable body) {
      body.run();
      return "balance";
    }

    @Exclusive("account-observer")
    void observe(@Observes @LockKey("account") Paid event) {
      event.body().run();
    }

    @Exclusive("account-this")
    void called(@LockKey long id, Body body) {
      body.run();
    }

    void callThis(Body body) {
      called(KEY, body);
    }

    @Override
    @Exclusive("account-till")
    public void charge(long account, Body body) {
      body.run();
    }
  }

  @Decorator
  @Priority(1)
  static class AuditedTill implements Till {
    @Inject @Delegate Till till;

    @Override
    public void charge(long account, Body body) {
      till.charge(account, body);
    }
  }

  /** Each method has a lock of its own, apart from those that call each other. */
  @Singleton
  static class Shop {
    @Transactional
    void inTransaction(Runnable work) {
      work.run();
    }

    @Exclusive("transactional")
    @Transactional
    void transactional(Body body) {
      body.run();
    }

    @Exclusive("transactional-stage")
    @Transactional
    @Asynchronous
    CompletionStage<Void> transactionalStage(Body body) {
      return done(body);
    }

    @Exclusive("in-request")
    @ActivateRequestContext
    @Lock(Lock.Type.READ)
    void inRequest(Body body) {
      body.run();
    }

    @Exclusive("retried")
    @Retry(jitter = 0)
    void retried(Body body) {
      body.failOnce();
    }

    @Exclusive("retried-uni")
    @Retry(jitter = 0)
    @Asynchronous
    Uni<Void> retriedUni(Body body) {
      return Uni.createFrom().voidItem().invoke(body::failOnce);
    }

    @Exclusive("timed")
    @Timeout(50)
    void timed(Body body) {
      awaitInterrupt();
      body.run();
    }

    @Exclusive("postponed")
    @Postponed
    CompletionStage<Boolean> postponedStage() {
      return CompletableFuture.completedFuture(LeaderCall.current().mayWork());
    }

    @Exclusive("postponed")
    @Postponed
    Uni<Boolean> postponedUni() {
      return Uni.createFrom().item(LeaderCall.current().mayWork());
    }

    @Exclusive("fallback")
    @Fallback(fallbackMethod = "instead")
    void withFallback(Body body) {
      body.failOnce();
    }

    void instead(Body body) {
      body.run();
    }

    @Exclusive("limited")
    @Bulkhead(1)
    @CircuitBreaker
    @RateLimit
    void limited(Body body) {
      body.run();
    }

    @Exclusive("slow")
    void slow(Body body) {
      body.outlastCaller();
    }

    @Exclusive("slow-stage")
    CompletionStage<Void> slowStage(Body body) {
      return body.startOutlastingCaller();
    }

    @Exclusive("non-blocking")
    @AsynchronousNonBlocking
    CompletionStage<Void> nonBlocking(Body body) {
      return body.start();
    }

    @Exclusive("plain-uni")
    Uni<Void> plainUni(Body body) {
      return Uni.createFrom().completionStage(body::start);
    }

    @Exclusive("stage")
    @Raced
    @Asynchronous
    CompletionStage<Void> stage(Body body) {
      return done(body);
    }

    @Exclusive("uni")
    @Raced
    @Asynchronous
    Uni<Void> uni(Body body) {
      return Uni.createFrom().completionStage(body::start);
    }

    @Exclusive("included")
    @Asynchronous
    CompletionStage<Void> stageWithInnerCall(Body body) {
      return done(() -> LeaderCall.current().run(() -> included(body)));
    }

    @Exclusive("included")
    void included(Body body) {
      body.run();
    }

    @Exclusive("cached")
    @CacheResult(cacheName = "prices")
    String cached(Runnable body) {
      body.run();
      return "price";
    }

    @Exclusive("cached-uni")
    @CacheResult(cacheName = "offers")
    Uni<String> cachedUni(Body body) {
      return Uni.createFrom().completionStage(body::start).replaceWith("offer");
    }

    @Exclusive("invalidating")
    @CacheInvalidateAll(cacheName = "orders")
    void invalidating(Body body) {
      body.run();
    }

    @Exclusive("observer")
    void observe(@Observes Body body) {
      body.run();
    }

    @Exclusive("asynchronous-observer")
    void observeLater(@ObservesAsync Body body) {
      body.run();
    }

    @Exclusive("consumer")
    @ConsumeEvent(value = "orders", blocking = true)
    String consume(String id) {
      SENT.get(id).run();
      return id;
    }

    void callThis(Body body) {
      this.called(body);
    }

    @Exclusive("called")
    void called(Body body) {
      body.run();
    }

    @Exclusive("aborted")
    @Asynchronous
    @Retry(abortOn = IOException.class)
    CompletionStage<Void> aborted(Body body) {
      body.run();
      return CompletableFuture.failedFuture(new IOException("no stock"));
    }

    @Exclusive("quota")
    @OverQuota
    Uni<Boolean> overQuota() {
      return Uni.createFrom().item(() -> true);
    }

    @LeaderOnly(value = "reports", onFollower = OnFollower.THROW)
    @Asynchronous
    Future<?> report(Callable<?> body) throws Exception {
      return CompletableFuture.completedFuture(body.call());
    }
  }

  /** The remedy for an annotation that can end a call early. */
  @Singleton
  static class Customer {
    @Inject Shop shop;

    @Asynchronous
    @Timeout(50)
    CompletionStage<Void> order(Body body) {
      shop.slow(body);
      return CompletableFuture.completedFuture(null);
    }

    @Asynchronous
    @Timeout(50)
    CompletionStage<Void> orderLater(Body body) {
      return shop.slowStage(body);
    }
  }

  /** Each job runs once, at the start. */
  @Singleton
  static class Jobs {
    private static final String LEAP_DAY = "0 0 0 29 2 ?";

    void requestRuns(@Observes @Priority(0) StartupEvent start, JobBackend backend) {
      List.of("blocking", "overlapping", "concurrent", "unlimited")
          .forEach(job -> backend.requestRun("reports/" + job));
    }

    @Scheduled(cron = LEAP_DAY)
    @JobOptions(id = "blocking")
    @LeaderOnly("reports")
    @Timeout(50)
    void blockingJob() throws InterruptedException {
      new CountDownLatch(1).await();
    }

    @Scheduled(cron = LEAP_DAY, concurrentExecution = Scheduled.ConcurrentExecution.PROCEED)
    @JobOptions(id = "concurrent")
    @LeaderOnly("reports")
    @Timeout(50)
    CompletionStage<Void> concurrentJob() {
      return new CompletableFuture<>();
    }

    @Scheduled(cron = LEAP_DAY)
    @JobOptions(id = "overlapping", overlap = true)
    @LeaderOnly("reports")
    @Timeout(50)
    CompletionStage<Void> overlappingJob() {
      return new CompletableFuture<>();
    }

    @Scheduled(cron = LEAP_DAY)
    @JobOptions(id = "unlimited")
    @LeaderOnly("reports")
    @Asynchronous
    Uni<Void> unlimitedJob() {
      return Uni.createFrom().voidItem().invoke(() -> {});
    }
  }

  @Path("/shop")
  public static class Endpoints {
    @POST
    @Path("blocking")
    @Exclusive("endpoint")
    public void blocking(String id) {
      SENT.get(id).run();
    }

    @POST
    @Path("uni")
    @Exclusive("endpoint-uni")
    public Uni<Void> uni(String id) {
      return Uni.createFrom().completionStage(SENT.get(id)::start);
    }

    @POST
    @Path("stage")
    @Exclusive("endpoint-stage")
    public CompletionStage<Void> stage(String id) {
      return SENT.get(id).start();
    }
  }

  abstract static class Seller {
    @Exclusive("inherited")
    void sell(Body body) {
      body.run();
    }
  }

  @Singleton
  static class Heir extends Seller {}

  /** A stand-in needs no lock, so the build accepts it. */
  @Mock
  @Singleton
  @Identifier("mock")
  static class MockSeller extends Seller {
    @Override
    void sell(Body body) {}

    @Produces
    @Identifier("mock")
    Stock stock() {
      return new Stock();
    }
  }

  @Singleton
  static class LockedOverride extends Seller {
    @Override
    @Exclusive("override")
    void sell(Body body) {
      super.sell(body);
    }
  }

  @Singleton
  @Exclusive("class")
  static class LockedClass extends Seller {
    @Override
    void sell(Body body) {
      super.sell(body);
    }
  }

  @Singleton
  static class Stock {
    @Exclusive("product")
    void sell(Body body) {
      body.run();
    }

    @Exclusive("account-product")
    boolean reserve(@LockKey long id, Body body) {
      body.run();
      return true;
    }
  }

  @Singleton
  static class Producers {
    @Produces
    @Identifier("injected")
    Stock injected(Stock bean) {
      return bean;
    }

    @Produces
    @Identifier("intercepted")
    Stock intercepted(InterceptionProxy<Stock> proxy) {
      return proxy.create(new Stock());
    }
  }

  @InterceptorBinding
  @Retention(RetentionPolicy.RUNTIME)
  @interface OverQuota {}

  /** Calls the method, but answers without a subscription to its result. */
  @OverQuota
  @Interceptor
  @Priority(Interceptor.Priority.APPLICATION)
  static class Quota {
    static final CompletableFuture<Uni<?>> UNUSED = new CompletableFuture<>();

    @AroundInvoke
    Object refuse(InvocationContext context) throws Exception {
      UNUSED.complete((Uni<?>) context.proceed());
      return Uni.createFrom().failure(new IllegalStateException("over quota"));
    }
  }

  @InterceptorBinding
  @Retention(RetentionPolicy.RUNTIME)
  @interface Postponed {}

  /** Answers at once, and leaves the body to the test. */
  @Postponed
  @Interceptor
  @Priority(Interceptor.Priority.APPLICATION)
  static class Postponing {
    static final BlockingQueue<InvocationContext> REST = new LinkedBlockingQueue<>();

    @AroundInvoke
    @SuppressWarnings("FutureReturnValueIgnored") // The caller gets the future.
    Object postpone(InvocationContext context) {
      REST.add(context);
      return context.getMethod().getReturnType() == Uni.class
          ? Uni.createFrom().nullItem()
          : CompletableFuture.completedFuture(null);
    }
  }

  @AfterEach
  void flushLog() {
    assertThat(LogQueue.shared().flush(PATIENCE)).isTrue();
  }

  @Test
  void bodiesNeverOverlap() {
    table().assertBodiesNeverOverlap(new CallerKinds(bean(Elections.class), shop()::inTransaction));
  }

  @Test
  void retrySeesTheFailureOfAStageUnwrapped() {
    new NeighbourTable()
        .excludes(
            "abortOn",
            body -> {
              assertThatThrownBy(() -> await(shop().aborted(body)))
                  .hasCauseInstanceOf(IOException.class);
              assertThat(body.attempts()).isOne();
            })
        .assertBodiesNeverOverlap();
  }

  @Test
  void uniWithoutASubscriberKeepsNoLock() {
    assertThatThrownBy(() -> join(shop().overQuota())).hasMessage("over quota");

    assertFree("quota");
    assertThat(Quota.UNUSED.join().await().atMost(PATIENCE)).isEqualTo(true);
  }

  @Test
  void bodyThatBeginsAfterItsCallIsRefused() throws Exception {
    await(shop().postponedStage());
    join(shop().postponedUni());

    assertThatThrownBy(() -> await(Postponing.REST.remove().proceed()))
        .hasCauseInstanceOf(NotLeaderException.class)
        .hasMessageContaining("its call has ended before its body began");
    assertThatThrownBy(() -> join((Uni<?>) Postponing.REST.remove().proceed()))
        .isInstanceOf(NotLeaderException.class);
    assertFree("postponed");
  }

  /** The wait is shorter than {@code election.cancelled-call-time}. */
  private static void assertFree(String lock) {
    assertThat(bean(Elections.class).runExclusively(lock, Duration.ofSeconds(20), () -> {}))
        .as("the lock %s is free", lock)
        .isTrue();
  }

  @Test
  void runOfALastingLeaderEndsAtItsTimeout() {
    assertThat(outcomeOf("blocking")).isEqualTo(Outcome.FAILED);
    assertThat(outcomeOf("overlapping")).isEqualTo(Outcome.FAILED);
    assertThat(outcomeOf("concurrent")).isEqualTo(Outcome.FAILED);
    assertThat(outcomeOf("unlimited")).isEqualTo(Outcome.SUCCEEDED);
  }

  private static Outcome outcomeOf(String job) {
    JobBackend backend = bean(JobBackend.class);
    return Awaitility.await()
        .pollDelay(Duration.ZERO)
        .atMost(PATIENCE)
        .until(() -> backend.record("reports/" + job).result(), Objects::nonNull)
        .outcome();
  }

  @Test
  void cacheHitTakesNoLock() {
    Runnable key = () -> {};
    shop().cached(key);

    bean(Elections.class)
        .runExclusively(
            "cached",
            PATIENCE,
            () ->
                assertThat(CompletableFuture.supplyAsync(() -> shop().cached(key)))
                    .succeedsWithin(PATIENCE));
  }

  @Test
  void asynchronousCallsOfALastingLeaderRunAtOnce() throws Exception {
    assertThat(bean(Elections.class).election("reports").awaitLeadership(PATIENCE)).isPresent();
    CyclicBarrier both = new CyclicBarrier(2);

    Future<?> first = shop().report(() -> both.await(1, TimeUnit.MINUTES));
    await(shop().report(() -> both.await(1, TimeUnit.MINUTES)));

    assertThat(first).succeedsWithin(PATIENCE);
  }

  private static CompletableFuture<Void> done(Runnable work) {
    work.run();
    return CompletableFuture.completedFuture(null);
  }

  private static void awaitInterrupt() {
    while (!Thread.currentThread().isInterrupted()) {
      LockSupport.park();
    }
  }

  private static void join(Uni<?> result) {
    result.await().atMost(PATIENCE);
  }

  private static CompletableFuture<?> subscribe(Uni<?> result) {
    return result.subscribeAsCompletionStage();
  }

  private static String send(Body body) {
    String id = UUID.randomUUID().toString();
    SENT.put(id, body);
    return id;
  }

  private static void post(String path, Body body) {
    RestAssured.given().body(send(body)).post("/shop/" + path).then().statusCode(204);
  }

  private static void sendOnBus(Body body) throws Exception {
    DeliveryOptions patient = new DeliveryOptions().setSendTimeout(PATIENCE.toMillis());
    await(bean(EventBus.class).request("orders", send(body), patient).toCompletionStage());
  }

  private static Event<Object> events() {
    return Arc.container().beanManager().getEvent();
  }

  private static Stock product(String name) {
    return Arc.container().select(Stock.class, Identifier.Literal.of(name)).get();
  }

  private static Shop shop() {
    return bean(Shop.class);
  }

  private static <T> T bean(Class<T> type) {
    return Arc.container().select(type).get();
  }
}
