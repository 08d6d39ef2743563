package org.acme;

import io.election.api.JobOptions;
import io.election.api.LeaderCall;
import io.election.api.LeaderOnly;
import jakarta.annotation.Resource;
import jakarta.ejb.Schedule;
import jakarta.ejb.SessionContext;
import jakarta.ejb.Singleton;

/** A job that can be caught up, one that the server retries, and one that Election retries. */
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

  @Schedule(hour = "*", minute = "*", second = "5/30", persistent = false)
  @LeaderOnly
  @JobOptions(retries = 1, retryDelay = "2s")
  public void remind() {
    LeaderCall call = LeaderCall.current();
    if (call.attempt() > 1) {
      System.out.println("reminders went out in attempt " + call.attempt());
    } else if (call.job().isPresent()) {
      context.setRollbackOnly();
    }
  }
}
