package org.acme;

import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import jakarta.ejb.Schedule;
import jakarta.ejb.Singleton;

/** Has jobs that fire too rarely for a test; {@link Requests} calls them. */
@Singleton
public class Exports {

  @Schedule(month = "2", dayOfMonth = "29", timezone = "UTC", persistent = false)
  @LeaderOnly
  public void export() {}

  @Schedule(month = "2", dayOfMonth = "29", timezone = "UTC", persistent = false)
  @LeaderOnly(onFollower = OnFollower.SKIP)
  public void optional() {}
}
