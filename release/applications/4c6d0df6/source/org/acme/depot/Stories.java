package org.acme.depot;

import io.election.api.Election;
import io.election.api.Elections;
import io.election.api.Leader;
import io.election.api.NotLeaderException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BinaryOperator;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;

/** Uses locks by the key, and {@code awaitLeader}. It takes a part and a database. */
public class Stories implements BinaryOperator<String> {

  private static final Duration PATIENCE = Duration.ofSeconds(90);

  public static void main(String[] arguments) {
    System.out.println(new Stories().apply(arguments[0], arguments[1]));
  }

  @Override
  public String apply(String part, String database) {
    try (ConfigurableApplicationContext ada = replica("ada", database);
        ConfigurableApplicationContext bob = replica("bob", database)) {
      return switch (part) {
        case "locks" -> locks(ada, bob);
        case "leaders" -> leaders(ada, bob);
        default -> throw new IllegalArgumentException(part);
      };
    } catch (InterruptedException interrupted) {
      throw new IllegalStateException(interrupted);
    }
  }

  private static ConfigurableApplicationContext replica(String name, String database) {
    return SpringApplication.run(
        Depot.class,
        "--spring.application.name=depot",
        "--spring.main.banner-mode=off",
        "--spring.main.web-application-type=none",
        "--depot.database=" + database,
        "--election.engine=jdbc",
        "--election.campaign=on-demand",
        "--election.client.name=" + name,
        "--election.client.address=" + name + ":8080",
        "--election.client.ttl=10s");
  }

  /** Each replica sells once. During the first sale, only its own inner call gets the lock. */
  private static String locks(
      ConfigurableApplicationContext ada, ConfigurableApplicationContext bob) {
    List<String> seen = new CopyOnWriteArrayList<>();
    Stock atAda = ada.getBean(Stock.class);
    Stock atBob = bob.getBean(Stock.class);
    Runnable rivals =
        () -> {
          atAda.countOrSkip(() -> seen.add("another thread"));
          atBob.countOrSkip(() -> seen.add("another replica"));
          try {
            atBob.countOrThrow(() -> seen.add("another replica"));
          } catch (NotLeaderException refusal) {
            seen.add(refusal.reason().name());
          }
          seen.add(
              "ran="
                  + bob.getBean(Elections.class).runExclusively("stock", Duration.ZERO, () -> {}));
        };
    atAda.sell(
        () -> {
          atAda.countOrSkip(() -> seen.add("inner call"));
          CompletableFuture.runAsync(rivals, task -> new Thread(task).start()).join();
        });
    atBob.sell(() -> seen.add("second sale"));
    return seen + " sales=" + atAda.sales();
  }

  /** A name that code asks for gets a lasting leader, also with the key. */
  private static String leaders(
      ConfigurableApplicationContext ada, ConfigurableApplicationContext bob)
      throws InterruptedException {
    Election watched = bob.getBean(Elections.class).watch("stock");
    boolean hadLeader = watched.awaitLeader(Duration.ZERO).isPresent();
    Election own = ada.getBean(Elections.class).election("stock");
    Leader leader = own.awaitLeader(PATIENCE).orElseThrow();
    Leader followed = watched.awaitLeader(PATIENCE).orElseThrow();
    List<String> seen = new CopyOnWriteArrayList<>();
    ada.getBean(Stock.class).countOrSkip(() -> seen.add("ada"));
    bob.getBean(Stock.class).countOrSkip(() -> seen.add("bob"));
    return ("before=" + hadLeader + " leader=" + leader.id())
        + (" followed=" + followed.address() + " counted=" + seen + " leadsOn=" + own.isLeader());
  }
}
