package org.acme.refunds;

import io.election.api.LeaderCall;
import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import java.util.concurrent.CompletableFuture;

/** The guarded methods of one name. */
public class Refunds {

  @LeaderOnly("refunds")
  public void payOrSkip(Runnable payment) {
    payment.run();
  }

  /** Returns the token of the call. */
  @LeaderOnly(value = "refunds", onFollower = OnFollower.THROW)
  public long pay(Runnable payment) {
    payment.run();
    return LeaderCall.current().token();
  }

  @LeaderOnly(value = "refunds", onFollower = OnFollower.THROW)
  public CompletableFuture<Boolean> payLater() {
    LeaderCall call = LeaderCall.current();
    return CompletableFuture.supplyAsync(call::mayWork);
  }
}
