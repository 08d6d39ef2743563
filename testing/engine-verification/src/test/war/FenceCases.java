package org.acme;

import io.election.api.Election;
import io.election.api.Elections;
import io.election.api.Exclusive;
import io.election.api.Fenced;
import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import jakarta.annotation.Resource;
import jakarta.ejb.Schedule;
import jakarta.ejb.Singleton;
import jakarta.ejb.Timer;
import jakarta.ejb.TransactionManagement;
import jakarta.ejb.TransactionManagementType;
import jakarta.enterprise.concurrent.ManagedExecutorService;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import jakarta.transaction.Transactional;
import jakarta.transaction.UserTransaction;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import javax.sql.DataSource;

/** Writes behind the fence and takes a lock in each way, and prints one line for each. */
@Singleton
@TransactionManagement(TransactionManagementType.BEAN)
public class FenceCases {

  @Resource(name = "kind")
  String kind;

  @Resource(name = "database")
  DataSource database;

  @Resource(name = "other")
  DataSource other;

  @Resource ManagedExecutorService threads;
  @Resource UserTransaction transaction;
  @PersistenceContext EntityManager jpa;
  @Inject Election election;
  @Inject Elections elections;
  @Inject Managed managed;
  @Inject FencedSession session;
  private int rows;

  /** Begins its transactions with an interceptor. */
  @ApplicationScoped
  public static class Managed {
    @LeaderOnly(onFollower = OnFollower.SKIP)
    @Fenced
    @Transactional
    public void required(Runnable work) {
      work.run();
    }

    @LeaderOnly(onFollower = OnFollower.SKIP)
    @Fenced
    @Transactional(Transactional.TxType.REQUIRES_NEW)
    public void requiresNew(Runnable work) {
      work.run();
    }

    @Exclusive("entries")
    @Fenced
    @Transactional
    public void locked(Runnable work) {
      work.run();
    }
  }

  @Schedule(hour = "*", minute = "*", second = "*", persistent = false)
  void start(Timer timer) {
    if (!election.isLeader()) {
      return;
    }
    timer.cancel();
    try {
      sql(database, "CREATE TABLE " + kind + "_entry (id INT)");
      Map.<String, Consumer<Runnable>>of(
              "no transaction", Runnable::run,
              "an EJB's transaction", session::run,
              "a UserTransaction", this::inUserTransaction,
              "a managed thread", this::elsewhere)
          .forEach(this::callFrom);
      print("second pool: " + writeTwice(managed::required, this::writeBesideOtherPool));
    } finally {
      print("done");
    }
  }

  private void callFrom(String caller, Consumer<Runnable> around) {
    Map<String, Consumer<Runnable>> beans =
        Map.of(
            "REQUIRED", managed::required,
            "REQUIRES_NEW", managed::requiresNew,
            "LOCKED", managed::locked,
            "EJB", session::fenced);
    Map<String, Consumer<String>> writers =
        Map.of(
            "JDBC", text -> sql(database, text),
            "JPA", text -> jpa.createNativeQuery(text).executeUpdate());
    for (String bean : beans.keySet()) {
      for (String writer : writers.keySet()) {
        Consumer<Runnable> call = work -> around.accept(() -> beans.get(bean).accept(work));
        print(
            String.join(" ", "fence", writer, bean, "from", caller)
                + (": " + writeTwice(call, writers.get(writer))));
      }
    }
    print("lock from " + caller + ": " + lock(around));
  }

  /** With XA, a second pool makes it a commit in two phases. */
  private void writeBesideOtherPool(String text) {
    sql(database, text);
    sql(other, "SELECT 1");
  }

  /** The timely call writes an odd id, and the superseded one an even id. */
  private String writeTwice(Consumer<Runnable> call, Consumer<String> writer) {
    String timely = write(call, writer, () -> {});
    String late = write(call, writer, () -> raiseFence(1));
    raiseFence(-1);
    return "timely " + timely + ", late " + late;
  }

  private String write(Consumer<Runnable> call, Consumer<String> writer, Runnable then) {
    int id = ++rows;
    String outcome =
        outcome(
            () ->
                call.accept(
                    () -> {
                      writer.accept("INSERT INTO " + kind + "_entry VALUES (" + id + ")");
                      then.run();
                    }));
    return outcome
        + " "
        + sql(database, "SELECT COUNT(*) FROM " + kind + "_entry WHERE id = " + id);
  }

  private void raiseFence(int step) {
    elsewhere(() -> sql(database, "UPDATE " + kind + "_fence SET token = token + " + step));
  }

  private String lock(Consumer<Runnable> around) {
    AtomicBoolean rivalRan = new AtomicBoolean();
    Runnable rival =
        () -> elections.runExclusively("lock", Duration.ZERO, () -> rivalRan.set(true));
    AtomicBoolean ran = new AtomicBoolean();
    around.accept(
        () ->
            ran.set(
                elections.runExclusively("lock", Duration.ofMinutes(1), () -> elsewhere(rival))));
    return "holder " + ran + ", rival " + rivalRan;
  }

  private String outcome(Runnable call) {
    try {
      call.run();
      return "returns";
    } catch (Exception failure) {
      // WildFly's interceptor throws a checked RollbackException.
      Throwable cause = failure;
      while (cause.getCause() != null) {
        cause = cause.getCause();
      }
      System.out.println("a call failed with " + cause);
      return "throws";
    }
  }

  private void inUserTransaction(Runnable work) {
    unchecked(
        () -> {
          transaction.begin();
          try {
            work.run();
          } catch (Exception failure) {
            transaction.rollback();
            throw failure;
          }
          transaction.commit();
          return null;
        });
  }

  private void elsewhere(Runnable work) {
    unchecked(() -> threads.submit(work).get());
  }

  private static void unchecked(Callable<?> work) {
    try {
      work.call();
    } catch (Exception failure) {
      throw new IllegalStateException(failure);
    }
  }

  /** Returns the first value of a query, or 0. */
  private static int sql(DataSource source, String text) {
    try (Connection connection = source.getConnection();
        Statement statement = connection.createStatement()) {
      if (!statement.execute(text)) {
        return 0;
      }
      try (ResultSet row = statement.getResultSet()) {
        return row.next() ? row.getInt(1) : 0;
      }
    } catch (SQLException failure) {
      throw new IllegalStateException(failure);
    }
  }

  private void print(String line) {
    System.out.println("<" + kind + "> " + line + ";");
  }
}
