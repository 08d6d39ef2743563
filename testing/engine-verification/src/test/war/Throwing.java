package org.acme;

import io.election.api.LeaderOnly;
import jakarta.ejb.Schedule;
import jakarta.ejb.Singleton;

@Singleton
public class Throwing {
  @Schedule(hour = "*", minute = "*", second = "*/10", persistent = false)
  @LeaderOnly
  public void run() {
    System.out.println("throwing job ran");
    throw new IllegalStateException("the job fails");
  }
}
