package io.election.layers;

import io.election.api.LeaderOnly;
import java.util.concurrent.CompletionStage;

/** The methods of {@link OnDemandContract}. A framework's subclass is a bean. */
public abstract class OnDemandWork {
  /** The name of all methods but {@link #ofOtherName}. */
  public static final String NAME = "billing";

  @LeaderOnly(NAME)
  public void skipping(Runnable work) {
    work.run();
  }

  @LeaderOnly(value = NAME, onFollower = LeaderOnly.OnFollower.THROW)
  public void failing(Runnable work) {
    work.run();
  }

  @LeaderOnly(NAME)
  public CompletionStage<Void> lasting(CompletionStage<Void> work) {
    return work;
  }

  @LeaderOnly("mail")
  public void ofOtherName(Runnable work) {
    work.run();
  }
}
