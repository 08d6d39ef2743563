package org.acme.refunds;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.election.api.Elections;
import io.election.api.LeaderCall;
import io.election.api.LeaderScheduler;
import io.election.api.NotLeaderException;
import io.election.client.LeasedElections;
import io.election.jdbc.JdbcElections;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.BinaryOperator;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Uses the features that 0.4.0 added. It takes a part and a database, and says what it saw. */
public class Stories implements BinaryOperator<String> {

  private static final int PATIENCE_SECONDS = 90;

  @Override
  public String apply(String part, String database) {
    try (ConfigurableApplicationContext ada = replica("ada", database)) {
      return switch (part) {
        case "calls" -> calls(ada.getBean(Refunds.class), ada.getBean(Elections.class));
        case "rivals" -> rivals(ada.getBean(Refunds.class), database);
        case "jobs" -> jobs(ada);
        default -> throw new IllegalArgumentException(part);
      };
    } catch (Exception failure) {
      throw new IllegalStateException(failure);
    }
  }

  private static ConfigurableApplicationContext replica(String name, String database) {
    return SpringApplication.run(
        Shop.class,
        "--spring.application.name=shop",
        "--spring.main.banner-mode=off",
        "--spring.main.web-application-type=none",
        "--shop.database=" + database,
        "--election.engine=jdbc",
        "--election.campaign=on-demand",
        "--election.client.name=" + name,
        "--election.client.ttl=10s",
        "--election.schedule.max-clock-skew=1ms");
  }

  private static String calls(Refunds refunds, Elections elections) throws Exception {
    List<Long> inner = new CopyOnWriteArrayList<>();
    Runnable note = () -> inner.add(LeaderCall.current().token());
    long first =
        refunds.pay(
            () -> {
              refunds.payOrSkip(note);
              elections.runExclusively("refunds", note);
            });
    String failure = "none";
    try {
      refunds.payOrSkip(
          () -> {
            throw new ArithmeticException("no money");
          });
    } catch (ArithmeticException passedOn) {
      failure = passedOn.getMessage();
    }
    return ("inner=" + inner.equals(List.of(first, first)) + " failure=" + failure)
        + (" rises=" + (refunds.pay(() -> {}) > first))
        + (" future=" + refunds.payLater().get(PATIENCE_SECONDS, SECONDS));
  }

  /** While this replica holds the name, another one and a plain Java client want it. */
  private static String rivals(Refunds here, String database) {
    try (ConfigurableApplicationContext bob = replica("bob", database);
        LeasedElections plain = JdbcElections.on(new DriverManagerDataSource(database)).open()) {
      Refunds there = bob.getBean(Refunds.class);
      List<String> ran = new CopyOnWriteArrayList<>();
      List<CompletableFuture<?>> answers = new CopyOnWriteArrayList<>();
      long first =
          here.pay(
              () -> {
                answers.add(
                    CompletableFuture.runAsync(
                        () -> there.payOrSkip(() -> ran.add("skip")), Stories::start));
                answers.add(CompletableFuture.supplyAsync(() -> throwsFor(there), Stories::start));
                answers.add(
                    CompletableFuture.supplyAsync(
                        () -> plain.runExclusively("refunds", () -> ran.add("plain")),
                        Stories::start));
                answers.forEach(CompletableFuture::join);
              });
      return ("ran=" + ran + " thrown=" + answers.get(1).join() + " plain=" + answers.get(2).join())
          + (" later=" + (there.pay(() -> {}) > first));
    }
  }

  private static void start(Runnable task) {
    new Thread(task).start();
  }

  private static boolean throwsFor(Refunds refunds) {
    try {
      refunds.pay(() -> {});
      return false;
    } catch (NotLeaderException refused) {
      return true;
    }
  }

  private static String jobs(ConfigurableApplicationContext replica) throws InterruptedException {
    Refunds refunds = replica.getBean(Refunds.class);
    LeaderScheduler scheduler = replica.getBean(LeaderScheduler.class);
    BlockingQueue<String> said = new LinkedBlockingQueue<>();
    replica
        .getBean(Reports.class)
        .schedule(
            "acme",
            () -> {
              Reports.describeRun(said::add);
              refunds.payOrSkip(() -> said.add("inner=true"));
            });
    return (said.poll(PATIENCE_SECONDS, SECONDS) + " " + said.poll(PATIENCE_SECONDS, SECONDS))
        + (" ids=" + scheduler.ids() + " cancelled=" + scheduler.cancel("report-acme"));
  }
}
