package org.acme;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.sql.Connection;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.scheduling.annotation.EnableScheduling;

/** Each line of its input is a number of milliseconds for which it exhausts its pool. */
@SpringBootApplication
@EnableScheduling
public class Reports {

  /** Twice the size of the pool. */
  private static final int BORROWERS = 20;

  /** Starts the pool, as a migration would. Otherwise ShedLock's first firing waits for that. */
  Reports(DataSource pool) throws SQLException {
    pool.getConnection().close();
  }

  public static void main(String[] arguments) {
    DataSource pool = SpringApplication.run(Reports.class, arguments).getBean(DataSource.class);
    System.out.println("READY");
    new BufferedReader(new InputStreamReader(System.in, UTF_8))
        .lines()
        .forEach(millis -> exhaust(pool, System.currentTimeMillis() + Long.parseLong(millis)));
  }

  private static void exhaust(DataSource pool, long until) {
    for (int borrower = 0; borrower < BORROWERS; borrower++) {
      new Thread(() -> borrow(pool, until)).start();
    }
  }

  private static void borrow(DataSource pool, long until) {
    try (Connection _ = pool.getConnection()) {
      MILLISECONDS.sleep(until - System.currentTimeMillis());
    } catch (SQLException | InterruptedException failure) {
      throw new IllegalStateException(failure);
    }
  }
}
