package org.acme.tickets;

import io.election.api.Election;
import io.election.api.Elections;
import io.election.api.Leader;
import io.election.api.LeaderCall;
import io.election.api.LeaderScheduler;
import io.election.api.LeaderTask.OnFailure;
import io.election.api.LeadershipAcquired;
import io.election.api.LeadershipLost;
import io.election.api.NotLeaderException;
import io.election.api.admin.ElectionAdmin;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BinaryOperator;
import java.util.function.BooleanSupplier;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Uses the features that 0.6.0 added, and its own implementations of the interfaces. It takes a
 * part and a database, and says what it saw.
 */
public class Stories implements BinaryOperator<String> {

  private static final Duration PATIENCE = Duration.ofSeconds(90);
  private static final Duration BETWEEN_RUNS = Duration.ofDays(18_250);

  /** The part {@code jobs} wrote the stored data of d2e7d531. */
  public static void main(String[] arguments) {
    System.out.println(new Stories().apply(arguments[0], arguments[1]));
  }

  @Override
  public String apply(String part, String database) {
    return switch (part) {
      case "alone" -> alone();
      case "locks" -> locks(database);
      case "leaders" -> leaders(database);
      case "jobs" -> jobs(database);
      default -> throw new IllegalArgumentException(part);
    };
  }

  private static ConfigurableApplicationContext replica(String name, String database) {
    return SpringApplication.run(
        BoxOffice.class,
        "--spring.application.name=tickets",
        "--spring.main.banner-mode=off",
        "--spring.main.web-application-type=none",
        "--tickets.database=" + database,
        "--election.engine=jdbc",
        "--election.client.name=" + name,
        "--election.client.ttl=10s",
        "--election.cancelled-call-time=0s",
        "--election.parallel-async-calls=true",
        "--election.schedule.max-clock-skew=1ms",
        "--election.schedule.meters=summed",
        "--election.schedule.share-former-records=false");
  }

  private static String alone() {
    List<String> seen = new ArrayList<>();
    Elections elections = new AuditedElections(new Alone(), seen);
    Election election = elections.election("seats");
    election.subscribe(event -> seen.add(event.role() + " " + event.term()));
    election.runAsLeader(leadership -> seen.add("token " + leadership.token()));
    seen.add(election.leader().orElseThrow().id());
    try {
      elections.partitions("rows", 2);
    } catch (UnsupportedOperationException expected) {
      seen.add("no partitions");
    }
    elections.leave("seats");
    return seen.toString();
  }

  /** A lock returns a result, passes a checked exception on, and says why it refuses. */
  private static String locks(String database) {
    try (ConfigurableApplicationContext ada = replica("ada", database)) {
      List<String> seen = new CopyOnWriteArrayList<>();
      Elections elections = new AuditedElections(ada.getBean(Elections.class), seen);
      Runnable rival =
          () -> {
            try {
              seen.add(elections.callExclusively("seats", Duration.ZERO, () -> "sold twice"));
            } catch (NotLeaderException refusal) {
              seen.add(refusal.reason().name());
            }
          };
      seen.add(
          elections.callExclusively(
              "seats",
              () -> {
                CompletableFuture.runAsync(rival, task -> new Thread(task).start()).join();
                return "sold with token " + LeaderCall.current().token();
              }));
      try {
        elections.callExclusively(
            "printer",
            () -> {
              throw new IOException("no paper");
            });
      } catch (IOException failure) {
        seen.add(failure.getMessage());
      }
      return seen.toString();
    }
  }

  /** The first leader leaves. The task of the second fails, so that it resigns and leads again. */
  private static String leaders(String database) {
    try (ConfigurableApplicationContext ada = replica("ada", database);
        ConfigurableApplicationContext bob = replica("bob", database)) {
      List<String> audit = new ArrayList<>();
      Elections atAda = new AuditedElections(ada.getBean(Elections.class), audit);
      Election first = atAda.election("seats");
      await(first::isLeader);
      Election second = new AuditedElections(bob.getBean(Elections.class), audit).election("seats");
      List<String> heard = new CopyOnWriteArrayList<>();
      second.subscribe(
          event -> {
            if (event instanceof LeadershipAcquired) {
              heard.add("acquired " + event.term());
            } else if (event instanceof LeadershipLost) {
              heard.add("lost " + event.term());
            }
          });
      await(() -> second.leader().isPresent());
      Leader before = second.leader().orElseThrow();

      atAda.leave("seats");
      await(() -> heard.contains("acquired 2"));
      List<Long> tasks = new CopyOnWriteArrayList<>();
      second.runAsLeader(
          leadership -> {
            tasks.add(leadership.token());
            if (leadership.token() == 2) {
              throw new IOException("no seats");
            }
          },
          OnFailure.RESIGN);
      await(() -> tasks.contains(3L) && heard.contains("acquired 3"));
      return (audit + " before=" + before.id() + "/" + before.term())
          + (" after=" + second.leader().orElseThrow().id())
          + (" left=" + !first.isLeader())
          + (" heard=" + heard)
          + (" tasks=" + tasks);
    }
  }

  /** Two jobs fail once. A retry is owed to {@code remind}, and none to {@code refund}. */
  private static String jobs(String database) {
    try (ConfigurableApplicationContext ada = replica("ada", database)) {
      LeaderScheduler scheduler = ada.getBean(LeaderScheduler.class);
      Runnable failing =
          () -> {
            throw new IllegalStateException("Zürich is down");
          };
      withRetries(scheduler.job("remind")).schedule(failing);
      scheduler.job("refund").fixedDelay(BETWEEN_RUNS).schedule(failing);
      ElectionAdmin admin = ada.getBean(ElectionAdmin.class);
      for (String job : List.of("tickets/remind", "tickets/refund")) {
        await(() -> !admin.history(job).events().isEmpty());
        await(() -> admin.job(job).map(found -> found.record().result()).isPresent());
      }
      await(() -> !admin.nextRetries().isEmpty());
      return ("retries=" + admin.nextRetries().keySet())
          + (" errors="
              + admin.overview().jobs().stream()
                  .map(job -> job.record().result().error())
                  .toList());
    }
  }

  /** Starts the version in which both jobs succeed, and have retries. */
  @SuppressWarnings("unchecked")
  public static ConfigurableApplicationContext secondDeployment(String name, String database) {
    ConfigurableApplicationContext replica = replica(name, database);
    List<Object> runs = replica.getBean("runs", List.class);
    for (String job : List.of("refund", "remind")) {
      withRetries(replica.getBean(LeaderScheduler.class).job(job))
          .schedule(() -> runs.add(LeaderCall.current()));
    }
    return replica;
  }

  private static LeaderScheduler.Builder withRetries(LeaderScheduler.Builder job) {
    return job.fixedDelay(BETWEEN_RUNS).retries(3).retryDelay(Duration.ofHours(1));
  }

  private static void await(BooleanSupplier condition) {
    long begun = System.nanoTime();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - begun > PATIENCE.toNanos()) {
        throw new IllegalStateException("the condition did not hold within " + PATIENCE);
      }
      LockSupport.parkNanos(20_000_000);
    }
  }
}
