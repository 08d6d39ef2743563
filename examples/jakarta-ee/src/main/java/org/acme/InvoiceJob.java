package org.acme;

import io.election.api.LeaderCall;
import io.election.api.LeaderOnly;
import jakarta.annotation.sql.DataSourceDefinition;
import jakarta.ejb.Schedule;
import jakarta.ejb.Singleton;

/** Issues an invoice each second, on one replica. */
@DataSourceDefinition(
    name = "java:app/jdbc/orders",
    className = "org.h2.jdbcx.JdbcDataSource",
    url = "jdbc:h2:tcp://127.0.0.1:${ENV=DATABASE_PORT}/orders")
@Singleton
public class InvoiceJob {

  @Schedule(hour = "*", minute = "*", second = "*", persistent = false)
  @LeaderOnly
  public void issue() {
    System.out.println(
        "process "
            + ProcessHandle.current().pid()
            + ": issued an invoice with token "
            + LeaderCall.current().token());
  }
}
