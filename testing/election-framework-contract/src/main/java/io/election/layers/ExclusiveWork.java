package io.election.layers;

import io.election.api.Exclusive;
import java.util.concurrent.CompletionStage;

/** The methods of {@link ExclusiveContract}. A framework's subclass is a bean. */
public abstract class ExclusiveWork extends LockWork {

  @Override
  @Exclusive(value = NAME, onBusy = Exclusive.OnBusy.SKIP)
  public void skipping(Runnable work) {
    work.run();
  }

  @Override
  @Exclusive(NAME)
  public void failing(Runnable work) {
    work.run();
  }

  @Override
  @Exclusive(value = NAME, onBusy = Exclusive.OnBusy.SKIP)
  public CompletionStage<Void> lasting(CompletionStage<Void> work) {
    return work;
  }

  @Override
  @Exclusive("${lock.of.mail:mail}")
  public void ofOtherName(Runnable work) {
    work.run();
  }
}
