package io.election.layers;

import io.election.api.LeaderOnly;
import java.util.concurrent.CompletionStage;

/** The methods of {@link OnDemandContract}. A framework's subclass is a bean. */
public abstract class OnDemandWork extends LockWork {

  @Override
  @LeaderOnly(NAME)
  public void skipping(Runnable work) {
    work.run();
  }

  @Override
  @LeaderOnly(value = NAME, onFollower = LeaderOnly.OnFollower.THROW)
  public void failing(Runnable work) {
    work.run();
  }

  @Override
  @LeaderOnly(NAME)
  public CompletionStage<Void> lasting(CompletionStage<Void> work) {
    return work;
  }

  @Override
  @LeaderOnly("mail")
  public void ofOtherName(Runnable work) {
    work.run();
  }
}
