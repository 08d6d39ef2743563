package org.acme;

import io.election.api.Election;
import io.election.api.LeaderOnly;
import io.election.api.Leadership;
import jakarta.ejb.Schedule;
import jakarta.ejb.Singleton;
import jakarta.inject.Inject;

/** Prints a line each second, on the leader. */
@Singleton
public class Job {

  /** A heap histogram has one of these for each class loader of this application. */
  static final class Marker {}

  static final Marker MARKER = new Marker();

  @Inject Election election;

  @Schedule(hour = "*", minute = "*", second = "*", persistent = false)
  @LeaderOnly
  void run() {
    System.out.println(
        "job ran with token " + election.leadership().map(Leadership::term).orElse(0L));
  }

  /** Shows that timers fire on a follower, too. */
  @Schedule(hour = "*", minute = "*", second = "*", persistent = false)
  void tick() {
    System.out.println("timer fired");
  }
}
