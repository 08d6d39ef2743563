package org.acme.billing;

import io.election.api.JobOptions;
import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** One job for each kind of schedule, and for each state of a record. */
@Component
public class Jobs {

  @Scheduled(cron = "*/2 * * * * *", zone = "UTC")
  @LeaderOnly
  public void cron() {
    Billing.report();
  }

  @Scheduled(cron = "0/4 * * * * *", zone = "UTC")
  @Scheduled(cron = "2/4 * * * * *", zone = "UTC")
  @LeaderOnly
  public void twice() {
    Billing.report();
  }

  @Scheduled(fixedRate = 2000)
  @LeaderOnly
  public void rate() {
    Billing.report();
  }

  @Scheduled(fixedDelay = 400)
  @LeaderOnly
  public void frequent() {
    Billing.report();
  }

  @Scheduled(initialDelay = 2000)
  @LeaderOnly
  public void once() {
    Billing.report();
  }

  @Scheduled(cron = "*/2 * * * * *", zone = "UTC")
  @Async
  @JobOptions(overlap = true)
  @LeaderOnly
  public void async() {
    Billing.report();
  }

  @Scheduled(fixedRateString = "P7300D")
  @LeaderOnly
  public void rare() {
    Billing.report();
  }

  @Scheduled(fixedDelayString = "P7300D")
  @JobOptions(retries = 1)
  @LeaderOnly
  public void archive() throws InterruptedException {
    Billing.report();
    Thread.sleep(Long.getLong("archive.millis", 0));
  }

  @Scheduled(cron = "*/2 * * * * *", zone = "UTC")
  @JobOptions(id = "mail", catchUp = "none")
  @LeaderOnly("export")
  public void export() {
    Billing.report();
    throw new IllegalStateException("the mail server in Zürich is down");
  }

  @LeaderOnly(onFollower = OnFollower.SKIP)
  public void registered() {
    Billing.report();
  }

  @LeaderOnly(onFollower = OnFollower.SKIP)
  public void lambda() {
    Billing.report();
  }

  @LeaderOnly(onFollower = OnFollower.SKIP)
  public void triggered() {
    Billing.report();
  }
}
