package org.acme;

import static org.acme.Contexts.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.LeaderOnly;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.core.task.support.TaskExecutorAdapter;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/**
 * Pins the words by which {@code AsyncCall} tells a closed executor from a full one (rule O11). It
 * also runs on the oldest and the newest Spring Boot, so it needs no other test class but {@link
 * Contexts}.
 */
class ClosedExecutorTest {
  @RegisterExtension final Contexts contexts = new Contexts();
  private final Semaphore lastTask = new Semaphore(0);

  static class Database extends DriverManagerDataSource {
    Database() {
      super("jdbc:h2:mem:closed-executor;DB_CLOSE_DELAY=-1");
    }
  }

  @EnableAsync
  static class Threads {
    volatile Executor executor = Runnable::run;

    @Bean
    Executor taskExecutor() {
      return task -> executor.execute(task);
    }
  }

  static class Stock {
    @LeaderOnly("stock")
    void sell(Runnable work) {
      work.run();
    }

    @Async
    @LeaderOnly("stock")
    void refill(Runnable work) {
      work.run();
    }
  }

  @Test
  void rejectionLetsNoWaitingCallOverlapItsCaller() {
    ConfigurableApplicationContext replica =
        contexts.start(
            List.of(Contexts.Real.class, Database.class, Threads.class, Stock.class),
            "election.engine=jdbc",
            "election.campaign=on-demand",
            "election.client.ttl=10m",
            "election.call-wait=1m");
    Stock stock = replica.getBean(Stock.class);
    Threads threads = replica.getBean(Threads.class);

    try {
      closedExecutors()
          .forEach(
              (kind, closed) ->
                  assertThat(order(stock, threads, closed))
                      .as(kind)
                      .containsExactly("caller", "waiting"));
    } finally {
      lastTask.release();
    }
  }

  private static List<String> order(Stock stock, Threads threads, Executor closed) {
    List<String> order = new CopyOnWriteArrayList<>();
    stock.sell(
        () -> {
          threads.executor = new SimpleAsyncTaskExecutor();
          stock.refill(() -> order.add("waiting"));
          threads.executor = closed;
          assertThatThrownBy(() -> stock.refill(() -> order.add("rejected")))
              .isInstanceOf(RejectedExecutionException.class);
          order.add("caller");
        });
    await("the waiting call runs", () -> order.contains("waiting"));
    return order;
  }

  private Map<String, Executor> closedExecutors() {
    ThreadPoolTaskExecutor pool = new ThreadPoolTaskExecutor();
    pool.initialize();
    pool.shutdown();
    ThreadPoolTaskScheduler scheduler = new ThreadPoolTaskScheduler();
    scheduler.initialize();
    scheduler.shutdown();
    SimpleAsyncTaskExecutor simple = new SimpleAsyncTaskExecutor();
    simple.close();
    ExecutorService busy = Executors.newFixedThreadPool(1);
    busy.execute(lastTask::acquireUninterruptibly);
    return Map.of(
        "Spring's pool",
        pool,
        "Spring's scheduler",
        scheduler,
        "Spring's executor without a pool",
        simple,
        "a pool that has ended",
        shutDown(Executors.newFixedThreadPool(1)),
        "a pool with a last task",
        shutDown(busy),
        "a pool that gives no reason, as Spring wraps its bean",
        new TaskExecutorAdapter(shutDown(new ForkJoinPool(1))));
  }

  private static Executor shutDown(ExecutorService executor) {
    executor.shutdown();
    return executor;
  }
}
