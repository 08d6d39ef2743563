package org.acme.statements;

import io.election.api.Elections;
import io.election.api.LeaderCall;
import io.election.api.LeaderScheduler;
import io.election.api.admin.ElectionAdmin;
import io.election.api.lease.JobHistoryEvent;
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

/** Uses the features that 0.5.0 added. It takes a part and a database, and says what it saw. */
public class Stories implements BinaryOperator<String> {

  static final long DAYS_BETWEEN_RUNS = 18_250;

  private static final Duration PATIENCE = Duration.ofSeconds(90);

  /** The part {@code jobs} wrote the stored data of 64e649da. */
  public static void main(String[] arguments) {
    System.out.println(new Stories().apply(arguments[0], arguments[1]));
  }

  @Override
  public String apply(String part, String database) {
    return switch (part) {
      case "locks" -> locks(database);
      case "jobs" -> jobs(database);
      default -> throw new IllegalArgumentException(part);
    };
  }

  private static ConfigurableApplicationContext replica(
      String name, String database, List<String> keys, Class<?>... classes) {
    List<String> arguments = new ArrayList<>(keys);
    arguments.addAll(
        List.of(
            "--spring.application.name=bank",
            "--spring.main.banner-mode=off",
            "--spring.main.web-application-type=none",
            "--bank.database=" + database,
            "--election.engine=jdbc",
            "--election.client.name=" + name,
            "--election.client.ttl=10s",
            "--election.schedule.max-clock-skew=1ms"));
    return SpringApplication.run(classes, arguments.toArray(String[]::new));
  }

  /** While one replica holds the lock, another one wants it with each way of stating a wait. */
  private static String locks(String database) {
    List<String> keys = List.of("--election.campaign=on-demand", "--election.call-wait=1h");
    try (ConfigurableApplicationContext ada = replica("ada", database, keys, Bank.class);
        ConfigurableApplicationContext bob = replica("bob", database, keys, Bank.class)) {
      Accounts there = bob.getBean(Accounts.class);
      Elections elections = bob.getBean(Elections.class);
      List<String> ran = new CopyOnWriteArrayList<>();
      List<CompletableFuture<?>> patient = new ArrayList<>();
      Runnable impatient =
          () -> {
            there.bookOrSkip(() -> ran.add("skipped"));
            ran.add("plain=" + elections.runExclusively("accounts", Duration.ZERO, () -> {}));
          };
      ada.getBean(Accounts.class)
          .book(
              () -> {
                start(impatient).join();
                patient.add(start(() -> there.book(() -> ran.add("patient"))));
                ran.add("holder");
              });
      patient.get(0).join();
      return ran + " later=" + elections.runExclusively("accounts", PATIENCE, () -> {});
    }
  }

  private static CompletableFuture<?> start(Runnable task) {
    return CompletableFuture.runAsync(task, each -> new Thread(each).start());
  }

  /**
   * The second of two deployments moves two jobs and forgets one. It stops while its new job waits
   * for a further retry.
   */
  private static String jobs(String database) {
    try (ConfigurableApplicationContext first = replica("ada", database, List.of(), Bank.class)) {
      ElectionAdmin admin = first.getBean(ElectionAdmin.class);
      for (String job : List.of("archive", "export", "cleanup")) {
        schedule(first, first.getBean(LeaderScheduler.class).job(job));
        await(() -> !admin.history("bank/" + job).events().isEmpty());
      }
      admin.withLogin("grace").pause("bank/export");
    }
    List<String> failing = List.of("--bank.failures=99", "--bank.retry-delay=2s");
    try (ConfigurableApplicationContext second = secondDeployment("bob", database, failing)) {
      ElectionAdmin admin = second.getBean(ElectionAdmin.class);
      admin.withLogin("grace").forget("bank/cleanup");
      await(() -> admin.job("vault/archive").filter(job -> job.mayRun()).isPresent());
      admin.withLogin("grace").runNow("vault/archive");
      await(() -> admin.history("vault/archive").events().size() == 2);
      await(() -> admin.history("bank/mail").events().size() >= 2);
      await(() -> admin.nextRetries().containsKey("bank/mail"));
      JobHistoryEvent failure = admin.history("bank/mail").events().get(1);
      return ("jobs=" + admin.overview().jobs().stream().map(job -> job.id()).toList())
          + (" retired=" + admin.retiredJobs())
          + (" paused=" + admin.job("vault/export").orElseThrow().record().paused())
          + (" cleanup=" + admin.job("bank/cleanup").orElseThrow().record().schedule())
          + (" attempt=" + failure.attempt())
          + (" frame=" + failure.detail().contains("Mailer.java:"));
    }
  }

  /** Starts the version in which {@code archive} and {@code export} belong to {@code vault}. */
  public static ConfigurableApplicationContext secondDeployment(
      String name, String database, List<String> keys) {
    ConfigurableApplicationContext replica =
        replica(name, database, keys, Bank.class, Mailer.class);
    for (String job : List.of("archive", "export")) {
      schedule(replica, replica.getBean(LeaderScheduler.class).job(job).election("vault"));
    }
    return replica;
  }

  @SuppressWarnings("unchecked")
  private static void schedule(
      ConfigurableApplicationContext replica, LeaderScheduler.Builder job) {
    List<Object> runs = replica.getBean("runs", List.class);
    job.fixedDelay(Duration.ofDays(DAYS_BETWEEN_RUNS))
        .retries(1)
        .retryDelay(Duration.ofMinutes(1))
        .schedule(() -> runs.add(LeaderCall.current()));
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
