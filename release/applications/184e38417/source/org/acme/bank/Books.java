package org.acme.bank;

import io.election.api.Exclusive;
import io.election.api.Fenced;
import io.election.api.JobOptions;
import io.election.api.LeaderCall;
import io.election.api.LeaderOnly;
import io.election.api.WaitAtMost;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/** The jobs, and the lock {@code books}. Each run leaves a row in {@code entry}. */
public class Books {

  static final long DAYS_BETWEEN_RUNS = 18_250;

  private final JdbcTemplate jdbc;
  private final TransactionTemplate transaction;

  public Books(DataSource database, TransactionTemplate transaction) {
    this.jdbc = new JdbcTemplate(database);
    this.transaction = transaction;
  }

  /** The first attempt fails, so its row is rolled back. */
  @Scheduled(fixedDelay = DAYS_BETWEEN_RUNS, timeUnit = TimeUnit.DAYS)
  @LeaderOnly
  @JobOptions(id = "interest", retries = 3, retryDelay = "100ms")
  @Fenced
  @Transactional
  public void payInterest() {
    note("interest");
    if (LeaderCall.current().attempt() == 1) {
      throw new IllegalStateException("the rates from Zürich are late");
    }
  }

  @Scheduled(cron = "0 0 0 29 2 *", zone = "UTC")
  @Exclusive("books")
  @JobOptions(id = "closing")
  @Fenced
  @Transactional
  public void close() {
    note("closing");
  }

  @Booking
  public void book(Runnable meanwhile) {
    note("booking");
    meanwhile.run();
  }

  /** Makes two entries, each in a transaction of its own. */
  @Exclusive("books")
  @WaitAtMost("60s")
  @Fenced(innerTransactions = true)
  public void correct(Runnable between) {
    transaction.executeWithoutResult(_ -> note("correction"));
    between.run();
    transaction.executeWithoutResult(_ -> note("correction"));
  }

  @Exclusive(value = "books", onBusy = Exclusive.OnBusy.SKIP)
  @WaitAtMost("0s")
  public void auditOrSkip(Runnable audit) {
    audit.run();
  }

  public void note(String work) {
    LeaderCall call = LeaderCall.current();
    jdbc.update("insert into entry values (?, ?, ?)", work, call.attempt(), call.token());
  }
}
