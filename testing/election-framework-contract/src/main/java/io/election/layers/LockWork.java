package io.election.layers;

import java.util.concurrent.CompletionStage;

/** The methods of {@link LockContract}. A subclass makes them locks in one of the two forms. */
public class LockWork {

  /** The name of all methods but {@link #ofOtherName}. */
  public static final String NAME = "billing";

  /** Is skipped if the lock is busy. */
  public void skipping(Runnable work) {
    work.run();
  }

  /** Throws if the lock is busy. */
  public void failing(Runnable work) {
    work.run();
  }

  /** Holds the lock until the work ends. */
  public CompletionStage<Void> lasting(CompletionStage<Void> work) {
    return work;
  }

  /** Has the name {@code mail}. */
  public void ofOtherName(Runnable work) {
    work.run();
  }
}
