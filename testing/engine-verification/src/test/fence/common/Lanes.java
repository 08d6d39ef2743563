package org.acme;

import io.election.api.LeaderCall;
import jakarta.persistence.EntityManager;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.UUID;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import javax.sql.DataSource;

/** Each lane is a thread that repeats one kind of transaction, so one freeze tests all kinds. */
final class Lanes {

  private static final ThreadLocal<LeaderCall> CALL = new ThreadLocal<>();
  private static final AtomicLong LATEST = new AtomicLong();

  private Lanes() {}

  /** Starts a lane. After each call it prints a line, also on a follower. */
  static void start(ThreadFactory threads, String lane, Consumer<String> guarded) {
    threads.newThread(() -> repeat(lane, guarded)).start();
  }

  private static void repeat(String lane, Consumer<String> guarded) {
    while (true) {
      CALL.remove();
      String outcome = "returned";
      try {
        guarded.accept(lane);
      } catch (Exception failure) {
        // WildFly throws the checked RollbackException without declaring it.
        LeaderCall call = CALL.get();
        outcome = (call == null ? "not begun " : call.mayWork() ? "RIGHTFUL " : "stale ") + failure;
      }
      System.out.println("LANE " + lane + " " + outcome);
      pause(CALL.get() == null ? 300 : 20);
    }
  }

  /** Writes one row with JDBC and one with JPA. */
  static void write(String lane, Consumer<String> jdbc, EntityManager jpa) {
    CALL.set(LeaderCall.current());
    Entry entry = new Entry();
    entry.id = UUID.randomUUID().toString();
    entry.lane = lane;
    entry.token = CALL.get().token();
    if (LATEST.getAndSet(entry.token) != entry.token) {
      System.out.println("TOKEN " + entry.token + ";");
    }
    pause(200);
    jdbc.accept(
        "insert into entry values ('+%s', '%s', %d)".formatted(entry.id, lane, entry.token));
    pause(200);
    jpa.persist(entry);
  }

  static Consumer<String> through(DataSource database) {
    return sql -> {
      try (Connection connection = database.getConnection();
          Statement statement = connection.createStatement()) {
        statement.execute(sql);
      } catch (SQLException failure) {
        throw new IllegalStateException(failure);
      }
    };
  }

  static void pause(int mostMillis) {
    LockSupport.parkNanos(ThreadLocalRandom.current().nextLong(mostMillis * 1_000_000L));
  }
}
