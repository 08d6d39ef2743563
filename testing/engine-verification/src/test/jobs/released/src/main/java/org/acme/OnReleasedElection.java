package org.acme;

import io.election.api.LeaderOnly;
import org.acme.journal.Work;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** The job on version 0.2.0, which tells it no due time. */
@Component
class OnReleasedElection {

  @Scheduled(cron = Work.CRON)
  @LeaderOnly
  public void send() {
    long due = Work.firingOfNow();
    Work.run(due, due, due);
  }
}
