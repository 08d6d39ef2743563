package org.acme.statements;

import io.election.api.LeaderOnly;
import io.election.api.WaitAtMost;

/** Two methods of one lock, which wait for different times. */
public class Accounts {

  @LeaderOnly("accounts")
  @WaitAtMost("0s")
  public void bookOrSkip(Runnable booking) {
    booking.run();
  }

  @LeaderOnly("accounts")
  @WaitAtMost("${bank.wait:2m}")
  public void book(Runnable booking) {
    booking.run();
  }
}
