package org.acme;

import static io.election.api.Exclusive.OnBusy.SKIP;
import static org.acme.Contexts.await;
import static org.acme.Contexts.logged;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.Elections;
import io.election.api.Exclusive;
import io.election.api.LeaderCall;
import io.election.layers.JobBackend;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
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
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;
import reactor.core.publisher.Flux;

/** Asynchronous and cancelled calls of one lock leave the right data (rules O7, O11, O12). */
@Timeout(120)
@ExtendWith(OutputCaptureExtension.class)
class CallOrderTest {
  private static final String NAME = "stock";

  /** No wait of a ttl ends during a test. */
  private static final String LONG_TTL = "election.client.ttl=10m";

  private static final String SHORT_TTL = "election.client.ttl=3s";

  @RegisterExtension final Contexts contexts = new Contexts();
  private ConfigurableApplicationContext replica;
  private Shop shop;
  private Threads threads;
  private JdbcTemplate jdbc;
  private TransactionTemplate transaction;

  @EnableAsync
  static class Threads {
    final List<Thread> made = new CopyOnWriteArrayList<>();
    volatile Executor executor = this::start;

    @Bean
    Executor taskExecutor() {
      return task -> executor.execute(task);
    }

    Thread make(Runnable task) {
      Thread thread = new Thread(task);
      made.add(thread);
      return thread;
    }

    void start(Runnable task) {
      make(task).start();
    }

    /** Waits until each task has ended, or waits for its turn. */
    void awaitRest() {
      Set<Thread.State> resting = Set.of(Thread.State.TERMINATED, Thread.State.TIMED_WAITING);
      await("tasks rest", () -> made.stream().map(Thread::getState).allMatch(resting::contains));
    }

    void awaitEnd() {
      await("tasks end", () -> made.stream().noneMatch(Thread::isAlive));
    }
  }

  static class Shop {
    @Exclusive(value = NAME, onBusy = SKIP)
    void call(Runnable work) {
      work.run();
    }

    @Async
    @Exclusive(value = NAME, onBusy = SKIP)
    void callAsync(Runnable work) {
      work.run();
    }

    @Async
    @Exclusive(NAME)
    CompletableFuture<Void> callAsyncWithResult(Runnable work) {
      work.run();
      return CompletableFuture.completedFuture(null);
    }

    @Exclusive(value = NAME, onBusy = SKIP)
    CompletableFuture<Void> begin(Supplier<CompletableFuture<Void>> work) {
      return work.get();
    }

    @Exclusive(NAME)
    Flux<Integer> orders() {
      return Flux.range(1, 10);
    }
  }

  @EnableScheduling
  static class Job {
    final AtomicInteger runs = new AtomicInteger();
    private final Shop shop;

    Job(Shop shop) {
      this.shop = shop;
    }

    int runs() {
      return runs.get();
    }

    @Scheduled(cron = "* * * * * *")
    @Exclusive(NAME)
    void takeTwo() {
      shop.orders().take(2).blockLast();
      runs.incrementAndGet();
    }
  }

  private void start(List<Class<?>> more, String... keys) {
    Stream<Class<?>> beans =
        Stream.of(
            Contexts.Real.class,
            JobBackend.class,
            SpringFenceTest.Database.class,
            SpringFenceTest.Transactions.class,
            Threads.class,
            Shop.class);
    Stream<String> common = Stream.of("election.engine=own-jobs");
    replica =
        contexts.start(
            Stream.concat(beans, more.stream()).toList(),
            Stream.concat(common, Stream.of(keys)).toArray(String[]::new));
    shop = replica.getBean(Shop.class);
    threads = replica.getBean(Threads.class);
    transaction = new TransactionTemplate(replica.getBean(PlatformTransactionManager.class));
    jdbc = new JdbcTemplate(replica.getBean(DataSource.class));
    jdbc.execute("create table stock as select 100 as amount");
  }

  private void start(String... keys) {
    start(List.of(), keys);
  }

  private int stock() {
    return jdbc.queryForList("select amount from stock", Integer.class).get(0);
  }

  private void add(int amount, Runnable meanwhile) {
    int read = stock();
    meanwhile.run();
    jdbc.update("update stock set amount = ?", read + amount);
  }

  private void restock() {
    shop.callAsync(() -> add(10, () -> {}));
    threads.awaitRest();
  }

  @Test
  void asyncCallWaitsForItsCallerAndKeepsItsToken() {
    start(LONG_TTL);
    List<Long> tokens = new CopyOnWriteArrayList<>();
    Runnable noteToken = () -> tokens.add(LeaderCall.current().token());

    shop.call(
        () -> {
          noteToken.run();
          add(-1, this::restock);
          shop.callAsync(noteToken);
          threads.awaitRest();
        });

    threads.awaitEnd();
    assertThat(stock()).isEqualTo(109);
    assertThat(tokens).containsExactly(tokens.get(0), tokens.get(0));
  }

  @Test
  void asyncCallWaitsForTheTransactionAndItsLaterCalls() {
    start(LONG_TTL);

    transaction.executeWithoutResult(
        status -> {
          shop.call(() -> add(-1, this::restock));
          shop.call(() -> add(-1, this::restock));
          threads.awaitRest();
        });

    threads.awaitEnd();
    assertThat(stock()).isEqualTo(118);
  }

  @Test
  void asyncCallsThatBeginAfterTheirCallerWaitForEachOther() {
    start(LONG_TTL, "election.call-wait=0s");
    List<Runnable> queued = new CopyOnWriteArrayList<>();
    threads.executor = queued::add;
    CompletableFuture<Void> hasRead = new CompletableFuture<>();
    CompletableFuture<Void> mayWrite = new CompletableFuture<>();
    shop.call(
        () -> {
          shop.callAsync(
              () ->
                  add(
                      10,
                      () -> {
                        hasRead.complete(null);
                        mayWrite.join();
                      }));
          shop.callAsync(() -> add(10, () -> {}));
        });

    threads.start(queued.get(0));
    hasRead.join();
    threads.start(queued.get(1));
    Thread second = threads.made.get(1);
    await("it waits", () -> !second.isAlive() || second.getState() == Thread.State.TIMED_WAITING);
    mayWrite.complete(null);

    threads.awaitEnd();
    assertThat(stock()).isEqualTo(120);
  }

  private ThreadPoolExecutor usePool(int size, int queue) {
    ThreadPoolExecutor pool =
        new ThreadPoolExecutor(
            size, size, 0, TimeUnit.SECONDS, new ArrayBlockingQueue<>(queue), threads::make);
    threads.executor = pool;
    return pool;
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 4})
  void asyncCallsKeepTheirOrderAndTheNameWhileTheyLackAThread(int size) {
    start(LONG_TTL);
    ThreadPoolExecutor pool = usePool(size, 10);
    List<Integer> order = new CopyOnWriteArrayList<>();
    Set<Long> tokens = ConcurrentHashMap.newKeySet();

    shop.call(
        () -> {
          tokens.add(LeaderCall.current().token());
          for (int number : List.of(1, 2, 3, 4, 5, 6)) {
            shop.callAsync(
                () -> {
                  order.add(number);
                  tokens.add(LeaderCall.current().token());
                });
          }
          threads.awaitRest();
        });

    pool.shutdown();
    threads.awaitEnd();
    assertThat(order).containsExactly(1, 2, 3, 4, 5, 6);
    assertThat(tokens).as("no rival could enter").hasSize(1);
  }

  @Test
  void asyncCallThatItsExecutorDiscardsFreesTheName() {
    start(SHORT_TTL, "election.call-wait=1m");

    shop.call(
        () -> {
          restock();
          threads.executor = task -> {};
          shop.callAsync(() -> {});
        });

    shop.call(() -> add(-1, () -> {}));
    assertThat(stock()).isEqualTo(109);
  }

  @Test
  void fullExecutorRejectsACallAndStartsNoneBesideItsHolder() {
    start(LONG_TTL);
    ThreadPoolExecutor pool = usePool(1, 2);

    shop.call(
        () ->
            add(
                -1,
                () -> {
                  IntStream.range(0, 3).forEach(call -> restock());
                  assertThatThrownBy(this::restock).isInstanceOf(RejectedExecutionException.class);
                }));

    pool.shutdown();
    threads.awaitEnd();
    assertThat(stock()).isEqualTo(129);
  }

  @Test
  void asyncCallsOutwaitAHolderThatOutlastsItsTtl(CapturedOutput output) {
    start(SHORT_TTL);
    Runnable longWork =
        () -> {
          IntStream.range(0, 4).forEach(call -> restock());
          await("two ttls pass", () -> !logged(output, "must not await it").isEmpty());
        };

    shop.call(() -> add(-1, longWork));

    threads.awaitEnd();
    assertThat(stock()).isEqualTo(139);
  }

  @Test
  void asyncCallThatGetsItsThreadLateOutwaitsTheNextHolder() {
    start(LONG_TTL, "election.call-wait=0s");
    List<Runnable> queued = new CopyOnWriteArrayList<>();
    threads.executor = queued::add;
    shop.call(this::restock);
    Elections elections = replica.getBean(Elections.class);
    Runnable lateStart =
        () -> {
          threads.start(queued.get(0));
          threads.awaitRest();
          // This rival's refusal shows that the lock has judged the waiting calls.
          assertThat(
                  CompletableFuture.supplyAsync(
                          () -> elections.runExclusively(NAME, Duration.ofMillis(200), () -> {}),
                          threads::start)
                      .join())
              .isFalse();
        };

    shop.call(() -> add(-1, lateStart));

    threads.awaitEnd();
    assertThat(stock()).isEqualTo(109);
  }

  @Test
  void asyncCallWithAResultIsRefusedOnlyForAHolder() {
    start(LONG_TTL);
    Runnable sale = () -> add(-1, () -> {});

    assertThatThrownBy(() -> shop.call(() -> shop.callAsyncWithResult(sale).join()))
        .hasMessageContainingAll("callAsyncWithResult() does not run", "call a blocking method");
    shop.call(() -> shop.call(sale));
    shop.callAsyncWithResult(sale).join();

    assertThat(stock()).isEqualTo(98);
  }

  @Test
  void keyForParallelCallsIsRefused() {
    assertThatThrownBy(() -> start("election.parallel-async-calls=true"))
        .hasStackTraceContaining("unknown key election.parallel-async-calls");
  }

  @Test
  void asyncCallOnItsCallersThreadRunsAtOnce() {
    start(LONG_TTL);
    threads.executor = Runnable::run;

    shop.call(
        () -> {
          restock();
          assertThat(stock()).isEqualTo(110);
        });
  }

  private CompletableFuture<Void> sellUntil(CompletableFuture<Void> end) {
    return shop.begin(
        () -> {
          add(-1, () -> {});
          return end;
        });
  }

  @Test
  void secondFutureOfATransactionIsRolledBackWithIt() {
    start(LONG_TTL);
    Thread caller = Thread.currentThread();
    CompletableFuture<Void> first = new CompletableFuture<>();
    CompletableFuture<CompletableFuture<Void>> second = new CompletableFuture<>();

    transaction.executeWithoutResult(
        status -> {
          assertThat(sellUntil(first)).isNotDone();
          threads.start(
              () -> {
                await(
                    "it waits",
                    () -> second.isDone() || caller.getState() == Thread.State.TIMED_WAITING);
                first.complete(null);
              });
          second.complete(sellUntil(CompletableFuture.completedFuture(null)));
          status.setRollbackOnly();
        });

    second.join().join();
    assertThat(stock()).isEqualTo(100);
  }

  @Test
  void callBehindAFutureThatNeedsTheCommitIsRefused() {
    start(SHORT_TTL);
    CompletableFuture<Void> commit = new CompletableFuture<>();

    CompletableFuture<Void> first =
        transaction.execute(
            status -> {
              CompletableFuture<Void> sale = sellUntil(commit);
              assertThatIllegalStateException()
                  .isThrownBy(() -> sellUntil(commit).join())
                  .withMessageContaining(
                      "begin() is refused: the future of its transaction's earlier call");
              return sale;
            });
    commit.complete(null);

    first.join();
    shop.call(() -> add(10, () -> {}));
    assertThat(stock()).isEqualTo(109);
  }

  @Test
  void commitWaitsOnlyOnceForAServerThatIsAway() {
    // A wait for each lock would outlast the test's timeout.
    start("election.client.ttl=10s");
    JobBackend backend = replica.getBean(JobBackend.class);

    transaction.executeWithoutResult(
        status -> {
          for (int item = 0; item < 100; item++) {
            replica
                .getBean(Elections.class)
                .runExclusively("item-" + item, () -> add(-1, () -> {}));
          }
          backend.goAway(true);
        });

    assertThat(Thread.interrupted()).isFalse();
    assertThat(stock()).isZero();
    backend.goAway(false);
  }

  @Test
  void callWaitsOutACancelledOne() {
    // A call that can be skipped otherwise waits for a fifth of the ttl.
    start(SHORT_TTL, "election.cancelled-call-time=2s");
    long before = System.nanoTime();
    shop.orders().take(2).blockLast();

    shop.call(() -> add(-1, () -> {}));

    assertThat(Duration.ofNanos(System.nanoTime() - before)).isGreaterThan(Duration.ofSeconds(2));
    assertThat(stock()).isEqualTo(99);
  }

  @Test
  void subscriberThatLeavesDuringItsWaitLogsNoError(CapturedOutput output) {
    start(LONG_TTL);

    shop.call(
        () ->
            CompletableFuture.runAsync(() -> shop.orders().subscribe().dispose(), threads::start)
                .join());

    shop.call(() -> add(-1, () -> {}));
    assertThat(stock()).isEqualTo(99);
    assertThat(logged(output, "onErrorDropped")).isEmpty();
  }

  @Test
  void statedWaitIsRefusedByACancelledCallWithAWarning(CapturedOutput output) {
    start(SHORT_TTL, "election.cancelled-call-time=1h", "election.drain-timeout=1ms");
    shop.orders().take(2).blockLast();
    assertThat(logged(output, "was cancelled")).as("it delays nothing").isEmpty();

    Elections elections = replica.getBean(Elections.class);
    assertThat(elections.runExclusively(NAME, Duration.ZERO, () -> {})).isFalse();

    await("a warning", () -> logged(output, "election.cancelled-call-time=0s").size() == 1);
  }

  @Test
  void jobThatCancelsAnInnerCallIsWarnedOf(CapturedOutput output) {
    start(
        List.of(Job.class),
        SHORT_TTL,
        "election.cancelled-call-time=1h",
        "election.drain-timeout=1ms");

    await("a warning", () -> logged(output, "election.cancelled-call-time=0s").size() == 1);
  }

  @Test
  void timeOfZeroReleasesAtOnce(CapturedOutput output) {
    start(
        List.of(Job.class),
        LONG_TTL,
        "election.cancelled-call-time=0s",
        "election.drain-timeout=1h");

    await("three runs", () -> replica.getBean(Job.class).runs() >= 3);

    assertThat(logged(output, "was cancelled")).isEmpty();
  }
}
