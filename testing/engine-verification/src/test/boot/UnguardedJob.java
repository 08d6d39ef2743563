package org.acme;

import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** The job of the application without Election, against which the start time is measured. */
@Component
public class UnguardedJob {

  @Scheduled(fixedDelay = 200)
  public void work() {}
}
