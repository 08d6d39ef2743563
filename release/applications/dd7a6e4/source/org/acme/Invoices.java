package org.acme;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.election.api.LeaderOnly;
import io.election.api.LeadershipAcquired;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.util.concurrent.CountDownLatch;

/** A bean with an observer and a guarded method. */
@ApplicationScoped
public class Invoices {

  private final CountDownLatch elected = new CountDownLatch(1);
  private volatile boolean isIssued;

  void elected(@Observes LeadershipAcquired event) {
    elected.countDown();
  }

  @LeaderOnly
  public void issue() {
    isIssued = true;
  }

  public boolean awaitElectedAndIssued() throws InterruptedException {
    return elected.await(90, SECONDS) && isIssued;
  }
}
