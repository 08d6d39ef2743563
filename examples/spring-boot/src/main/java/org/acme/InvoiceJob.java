package org.acme;

import io.election.api.LeaderCall;
import io.election.api.LeaderOnly;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Issues an invoice each second, on one replica at a time. */
@Component
public class InvoiceJob {

  private static final Logger LOG = LoggerFactory.getLogger(InvoiceJob.class);

  private final JdbcTemplate database;

  InvoiceJob(JdbcTemplate database) {
    this.database = database;
  }

  @Scheduled(fixedRate = 1000)
  @LeaderOnly
  void issue() {
    write(LeaderCall.current().token());
  }

  /** The database refuses a replica that was frozen while a later leader wrote. */
  private void write(long token) {
    int written =
        database.update(
            "update invoices set issued = issued + 1, token = ? where token <= ?", token, token);
    LOG.info(written == 1 ? "issued an invoice with token {}" : "token {} was REFUSED", token);
  }
}
