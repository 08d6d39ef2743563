package org.acme.bank;

import io.election.api.Elections;
import io.election.api.LeaderScheduler;
import io.election.api.LockNames;
import io.election.api.NotLeaderException;
import io.election.api.admin.ElectionAdmin;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BinaryOperator;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

/** Uses the bank on two replicas. It takes a part and a database, and says what it saw. */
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
        case "jobs" -> jobs(ada, bob);
        case "locks" -> locks(ada, bob);
        case "keys" -> keys(ada, bob);
        case "several keys" -> severalKeys(ada, bob);
        case "entities" -> entities(ada, bob);
        case "fence" -> fence(ada);
        default -> throw new IllegalArgumentException(part);
      };
    }
  }

  /** Starts a replica, with a job in code. */
  public static ConfigurableApplicationContext replica(String name, String database) {
    ConfigurableApplicationContext replica =
        SpringApplication.run(
            Bank.class,
            "--spring.application.name=bank",
            "--spring.main.banner-mode=off",
            "--spring.main.web-application-type=none",
            "--spring.jpa.hibernate.ddl-auto=none",
            "--bank.database=" + database,
            "--election.engine=jdbc",
            "--election.client.name=" + name,
            "--election.client.ttl=10s",
            "--election.schedule.max-clock-skew=1ms");
    Books books = replica.getBean(Books.class);
    replica
        .getBean(LeaderScheduler.class)
        .job("statement-acme")
        .fixedDelay(Duration.ofDays(Books.DAYS_BETWEEN_RUNS))
        .schedule(() -> books.note("statement"));
    return replica;
  }

  /** Two jobs run by themselves, and one on request. The successor of the leader repeats none. */
  private static String jobs(
      ConfigurableApplicationContext ada, ConfigurableApplicationContext bob) {
    ElectionAdmin admin = bob.getBean(ElectionAdmin.class);
    await(() -> admin.history("bank/interest").events().size() >= 2);
    await(() -> !admin.history("bank/statement-acme").events().isEmpty());
    ada.close();

    int before = admin.history("books/closing").events().size();
    await(() -> admin.job("bank/interest").filter(job -> job.mayRun()).isPresent());
    await(() -> admin.job("books/closing").filter(job -> job.mayRun()).isPresent());
    admin.runNow("books/closing");
    await(() -> admin.history("books/closing").events().size() >= before + 2);
    return ("jobs=" + admin.overview().jobs().stream().map(job -> job.id()).toList())
        + (" interest="
            + admin.history("bank/interest").events().stream().map(event -> event.kind()).toList())
        + (" runs=" + ask(bob, "concat(work, '/', attempt) from entry order by work"));
  }

  /** During a booking, only its own inner call gets the lock. */
  private static String locks(
      ConfigurableApplicationContext ada, ConfigurableApplicationContext bob) {
    List<String> seen = new CopyOnWriteArrayList<>();
    Books atAda = ada.getBean(Books.class);
    Books atBob = bob.getBean(Books.class);
    Runnable rivals =
        () -> {
          atAda.auditOrSkip(() -> seen.add("another thread"));
          atBob.auditOrSkip(() -> seen.add("another replica"));
          Elections elections = bob.getBean(Elections.class);
          seen.add("ran=" + elections.runExclusively("books", Duration.ZERO, () -> {}));
        };
    atAda.book(
        () -> {
          atAda.auditOrSkip(() -> seen.add("inner call"));
          onNewThread(rivals).join();
        });
    atBob.book(() -> seen.add("second booking"));
    return seen + " tokens=" + ask(bob, "count(distinct token) from entry where work = 'booking'");
  }

  /** A held key refuses only its own callers. Four threads then lose no update of two accounts. */
  private static String keys(
      ConfigurableApplicationContext ada, ConfigurableApplicationContext bob) {
    List<String> seen = new CopyOnWriteArrayList<>();
    Accounts atBob = bob.getBean(Accounts.class);
    Accounts.Shop zurich = new Accounts.Shop("Zürich");
    Runnable rival =
        () -> {
          seen.add(refusal(() -> atBob.look(1)));
          atBob.deposit(2, 100, () -> seen.add("another account"));
          atBob.pay(new Accounts.Payment(zurich, 7), () -> seen.add("a payment"));
        };
    ada.getBean(Accounts.class).deposit(1, 100, () -> onNewThread(rival).join());

    Stream.of(work(ada, 1, 2), work(ada, 2, 1), work(bob, 1, 2), work(bob, 2, 1))
        .toList()
        .forEach(CompletableFuture::join);
    return seen + " balances=" + ask(bob, "balance from account order by id");
  }

  private static CompletableFuture<Void> work(
      ConfigurableApplicationContext replica, long from, long to) {
    return onNewThread(
        () -> {
          for (int round = 0; round < 3; round++) {
            replica.getBean(Accounts.class).deposit(from, 10, () -> {});
            try {
              replica.getBean(Transfers.class).transfer(from, to, from);
            } catch (SQLException failure) {
              throw new IllegalStateException(failure);
            }
          }
        });
  }

  /** A transfer holds both of its keys, and opposite transfers neither deadlock nor lose money. */
  private static String severalKeys(
      ConfigurableApplicationContext ada, ConfigurableApplicationContext bob) {
    List<String> seen = new CopyOnWriteArrayList<>();
    Accounts atAda = ada.getBean(Accounts.class);
    Accounts atBob = bob.getBean(Accounts.class);
    Stream.of(1, 2, 3).forEach(id -> atAda.deposit(id, 100, () -> {}));
    Runnable rival =
        () -> {
          seen.add(refusal(() -> atBob.look(1)));
          seen.add(refusal(() -> atBob.total(List.of(3L, 2L))));
          seen.add("third=" + atBob.total(List.of(3L)));
          String both = LockNames.each("account", List.of(3, 1));
          Elections elections = bob.getBean(Elections.class);
          seen.add("ran=" + elections.runExclusively(both, Duration.ZERO, () -> {}));
          seen.add("held=" + heldAccounts(ada));
        };
    atAda.transfer(1, 2, 10, () -> onNewThread(rival).join());

    Stream.of(transfers(atAda, 1, 2), transfers(atBob, 2, 1))
        .toList()
        .forEach(CompletableFuture::join);
    return seen + " balances=" + ask(bob, "balance from account order by id");
  }

  private static List<String> heldAccounts(ConfigurableApplicationContext replica) {
    return replica.getBean(ElectionAdmin.class).heldKeys("account").oldest().stream()
        .filter(key -> key.call() != null)
        .map(key -> key.name())
        .sorted()
        .toList();
  }

  private static CompletableFuture<Void> transfers(Accounts accounts, long from, long to) {
    return onNewThread(
        () -> {
          for (int round = 0; round < 3; round++) {
            accounts.transfer(from, to, from, () -> {});
          }
        });
  }

  /** A caller holds an entity from before another replica's deposit, and then takes its lock. */
  private static String entities(
      ConfigurableApplicationContext ada, ConfigurableApplicationContext bob) {
    Accounts atAda = ada.getBean(Accounts.class);
    atAda.deposit(1, 100, () -> {});
    long held =
        atAda.hold(
            1,
            () -> {
              onNewThread(() -> bob.getBean(Accounts.class).deposit(1, 20, () -> {})).join();
              atAda.deposit(1, 3, () -> {});
            });
    return "held=" + held + " balances=" + ask(bob, "balance from account");
  }

  /** A correction and the second booking each find the token of a successor in their fence. */
  private static String fence(ConfigurableApplicationContext ada) {
    Books books = ada.getBean(Books.class);
    String raise = "update election_fence set token = token + 1 where name = 'books'";
    Runnable succeed = () -> onNewThread(() -> jdbc(ada).update(raise)).join();
    books.book(() -> {});
    return refusal(() -> books.correct(succeed))
        + (" " + refusal(() -> books.book(succeed)))
        + (" entries="
            + ask(ada, "work from entry where work in ('booking', 'correction') order by work"));
  }

  private static String refusal(Runnable call) {
    try {
      call.run();
      return "no refusal";
    } catch (NotLeaderException refusal) {
      return refusal.reason().name();
    }
  }

  private static List<String> ask(ConfigurableApplicationContext replica, String query) {
    return jdbc(replica).queryForList("select " + query, String.class);
  }

  private static JdbcTemplate jdbc(ConfigurableApplicationContext replica) {
    return new JdbcTemplate(replica.getBean(DataSource.class));
  }

  private static CompletableFuture<Void> onNewThread(Runnable work) {
    return CompletableFuture.runAsync(work, task -> new Thread(task).start());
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
