package org.acme;

import io.election.api.Fenced;
import io.election.api.LeaderCall;
import io.election.api.LeaderOnly;
import java.sql.Timestamp;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** Issues an invoice every five seconds, on one replica at a time. */
@Component
public class InvoiceJob {

  private static final Logger LOG = LoggerFactory.getLogger(InvoiceJob.class);

  private final JdbcTemplate database;

  InvoiceJob(JdbcTemplate database) {
    this.database = database;
  }

  /** If this replica freezes here until another one has begun a run, the transaction rolls back. */
  @Scheduled(cron = "*/5 * * * * *")
  @LeaderOnly
  @Fenced
  @Transactional
  void issue() {
    LeaderCall run = LeaderCall.current();
    Timestamp due = Timestamp.from(run.due().orElseThrow());
    database.update("insert into invoice (due, token) values (?, ?)", due, run.token());
    LOG.info("issued an invoice with token {}", run.token());
  }
}
