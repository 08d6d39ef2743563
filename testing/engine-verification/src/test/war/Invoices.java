package org.acme;

import io.election.api.LeaderCall;
import io.election.api.LeaderOnly;
import jakarta.annotation.Resource;
import jakarta.ejb.Schedule;
import jakarta.ejb.SessionContext;
import jakarta.ejb.Singleton;

/** A job that can be caught up, and one that the server retries. */
@Singleton
public class Invoices {

  @Resource SessionContext context;

  @Schedule(hour = "*", minute = "*", second = "*/30", persistent = false)
  @LeaderOnly
  public void send() {
    // getRollbackOnly() throws without a transaction.
    if (!context.getRollbackOnly() && LeaderCall.current().job().isPresent()) {
      System.out.println("invoices of " + LeaderCall.current().due().orElseThrow());
    }
  }

  @Schedule(hour = "*", minute = "*", second = "10/30", persistent = false)
  @LeaderOnly
  void archive() {
    if (LeaderCall.current().job().isPresent()) {
      System.out.println("archive rolls back");
      context.setRollbackOnly();
    } else {
      System.out.println("archive is retried");
    }
  }
}
