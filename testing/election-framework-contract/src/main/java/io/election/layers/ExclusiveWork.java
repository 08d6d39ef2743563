package io.election.layers;

import io.election.api.Exclusive;
import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import io.election.api.WaitAtMost;
import java.util.concurrent.CompletionStage;

/** The methods of {@link ExclusiveContract}. A framework's subclass is a bean. */
public abstract class ExclusiveWork {
  /** The name of all methods but {@link #ofOtherName} and {@link #ofLeader}. */
  public static final String NAME = "billing";

  @Exclusive(value = NAME, onBusy = Exclusive.OnBusy.SKIP)
  public void skipping(Runnable work) {
    work.run();
  }

  @Exclusive(NAME)
  public void failing(Runnable work) {
    work.run();
  }

  @Exclusive(NAME)
  @WaitAtMost("0s")
  public void impatient(Runnable work) {
    work.run();
  }

  @Exclusive(value = NAME, onBusy = Exclusive.OnBusy.SKIP)
  @WaitAtMost("0s")
  public void skippingAtOnce(Runnable work) {
    work.run();
  }

  @Exclusive(value = NAME, onBusy = Exclusive.OnBusy.SKIP)
  public CompletionStage<Void> lasting(CompletionStage<Void> work) {
    return work;
  }

  @Exclusive("${lock.of.mail:mail}")
  public void ofOtherName(Runnable work) {
    work.run();
  }

  @LeaderOnly(value = "audit", onFollower = OnFollower.SKIP)
  public void ofLeader() {}
}
