package org.acme;

import io.election.api.LeaderOnly;
import jakarta.ejb.Schedule;
import jakarta.ejb.Singleton;

/** No client can call this method, so it is never caught up. */
@Singleton
public class Hidden {
  @Schedule(hour = "*", minute = "*", second = "*/10", persistent = false)
  @LeaderOnly("hidden")
  void run() {
    System.out.println("hidden job ran");
    throw new IllegalStateException("the job fails");
  }
}
