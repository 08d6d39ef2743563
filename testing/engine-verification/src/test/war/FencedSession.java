package org.acme;

import io.election.api.Fenced;
import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import jakarta.ejb.Stateless;

/** Has transactions of the container. */
@Stateless
public class FencedSession {
  @LeaderOnly(onFollower = OnFollower.SKIP)
  @Fenced
  public void fenced(Runnable work) {
    work.run();
  }

  public void run(Runnable work) {
    work.run();
  }
}
