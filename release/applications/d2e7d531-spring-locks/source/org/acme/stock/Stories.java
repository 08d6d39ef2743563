package org.acme.stock;

import io.election.api.Elections;
import io.election.api.LeaderCall;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BinaryOperator;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import org.springframework.transaction.support.TransactionTemplate;

/** Ordinary uses of locks. It takes a part and a database, and says what it saw. */
public class Stories implements BinaryOperator<String> {

  private static final Duration PATIENCE = Duration.ofSeconds(45);

  private final AtomicInteger stock = new AtomicInteger();
  private final AtomicInteger ended = new AtomicInteger();

  public static void main(String[] arguments) {
    System.out.println(new Stories().apply(arguments[0], arguments[1]));
  }

  @Override
  public String apply(String part, String database) {
    return switch (part) {
      case "unawaited" -> unawaited(database);
      case "awaited" -> awaited(database, "3s", 16, 0);
      case "full" -> awaited(database, "10m", 4, 11);
      case "closed" -> closed(database);
      case "commit" -> commit(database);
      case "stall" -> stall(database);
      default -> throw new IllegalArgumentException(part);
    };
  }

  private static ConfigurableApplicationContext replica(
      String name, String database, String ttl, String... keys) {
    List<String> arguments = new ArrayList<>(List.of(keys));
    arguments.addAll(
        List.of(
            "--spring.application.name=warehouse",
            "--spring.main.banner-mode=off",
            "--spring.main.web-application-type=none",
            "--warehouse.database=" + database,
            "--election.engine=jdbc",
            "--election.campaign=on-demand",
            "--election.client.name=" + name,
            "--election.client.ttl=" + ttl));
    return SpringApplication.run(Warehouse.class, arguments.toArray(String[]::new));
  }

  private void increment() {
    int read = stock.get();
    pause(50);
    stock.set(read + 1);
    ended.incrementAndGet();
  }

  /** The holder outlasts a ttl, and waits for none of its calls. */
  private String unawaited(String database) {
    try (ConfigurableApplicationContext ada = replica("ada", database, "5s")) {
      Stock bean = ada.getBean(Stock.class);
      bean.change(
          () -> {
            for (int call = 0; call < 16; call++) {
              bean.changeLater(this::increment);
              pause(500);
            }
          });
      await(() -> ended.get() == 16);
      return "stock=" + stock;
    }
  }

  /** The holder waits for 16 calls, of which as many as there are threads wait for each other. */
  private String awaited(String database, String ttl, int threads, int queue) {
    try (ConfigurableApplicationContext ada =
        replica(
            "ada", database, ttl, "--warehouse.threads=" + threads, "--warehouse.queue=" + queue)) {
      Stock bean = ada.getBean(Stock.class);
      AtomicInteger begun = new AtomicInteger();
      Runnable work =
          () -> {
            begun.incrementAndGet();
            if (await(() -> begun.get() >= threads)) {
              ended.incrementAndGet();
            }
          };
      bean.change(
          () -> {
            for (int call = 0; call < 16; call++) {
              bean.changeLater(work);
            }
            await(() -> ended.get() == 16);
          });
      return "ended=" + ended;
    }
  }

  /** The executor is shut down while four calls wait for their holder. */
  private String closed(String database) {
    try (ConfigurableApplicationContext ada = replica("ada", database, "10m")) {
      Stock bean = ada.getBean(Stock.class);
      AtomicInteger rejected = new AtomicInteger();
      bean.change(
          () -> {
            for (int call = 0; call < 4; call++) {
              bean.changeLater(this::increment);
            }
            ada.getBean(ThreadPoolTaskExecutor.class).getThreadPoolExecutor().shutdown();
            try {
              bean.changeLater(this::increment);
            } catch (RejectedExecutionException closed) {
              rejected.incrementAndGet();
            }
          });
      await(() -> ended.get() == 4);
      return "stock=" + stock + " rejected=" + rejected;
    }
  }

  /** One transaction takes 200 locks, and another replica wants them right after the commit. */
  private static String commit(String database) {
    try (ConfigurableApplicationContext ada = replica("ada", database, "1m");
        ConfigurableApplicationContext bob = replica("bob", database, "1m")) {
      List<LeaderCall> calls = transaction(ada).execute(status -> lock(ada, 200));
      return "locks=" + calls.size() + " free=" + free(bob, 200);
    }
  }

  /** The table of leases stalls from before the commit of 20 locks until their holds have ended. */
  private static String stall(String database) {
    try (ConfigurableApplicationContext ada = replica("ada", database, "10m");
        Connection other = DriverManager.getConnection(database);
        Statement stall = other.createStatement()) {
      other.setAutoCommit(false);
      CompletableFuture<Long> ended =
          transaction(ada)
              .execute(
                  status -> {
                    List<LeaderCall> calls = lock(ada, 20);
                    execute(stall, "select * from election_lease for update");
                    return CompletableFuture.supplyAsync(
                        () -> {
                          await(() -> calls.stream().noneMatch(LeaderCall::mayWork));
                          long count = calls.stream().filter(call -> !call.mayWork()).count();
                          execute(stall, "rollback");
                          return count;
                        },
                        task -> new Thread(task).start());
                  });
      return "ended=" + ended.join();
    } catch (SQLException failure) {
      throw new IllegalStateException(failure);
    }
  }

  private static void execute(Statement statement, String sql) {
    try {
      statement.execute(sql);
    } catch (SQLException failure) {
      throw new IllegalStateException(failure);
    }
  }

  private static TransactionTemplate transaction(ConfigurableApplicationContext replica) {
    return new TransactionTemplate(
        new DataSourceTransactionManager(replica.getBean(DataSource.class)));
  }

  private static List<LeaderCall> lock(ConfigurableApplicationContext replica, int items) {
    List<LeaderCall> calls = new ArrayList<>();
    for (int item = 0; item < items; item++) {
      replica
          .getBean(Elections.class)
          .runExclusively("item-" + item, () -> calls.add(LeaderCall.current()));
    }
    return calls;
  }

  /** Begins with the last lock, which is the most likely to be busy. */
  private static long free(ConfigurableApplicationContext replica, int items) {
    Elections elections = replica.getBean(Elections.class);
    return IntStream.range(0, items)
        .mapToObj(item -> "item-" + (items - 1 - item))
        .filter(name -> elections.runExclusively(name, Duration.ZERO, () -> {}))
        .count();
  }

  private static void pause(long millis) {
    long end = System.nanoTime() + millis * 1_000_000;
    while (end - System.nanoTime() > 0) {
      LockSupport.parkNanos(end - System.nanoTime());
    }
  }

  private static boolean await(BooleanSupplier condition) {
    long begun = System.nanoTime();
    while (!condition.getAsBoolean() && System.nanoTime() - begun < PATIENCE.toNanos()) {
      pause(20);
    }
    return condition.getAsBoolean();
  }
}
