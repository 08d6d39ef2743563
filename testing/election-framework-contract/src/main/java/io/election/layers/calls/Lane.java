package io.election.layers.calls;

import java.util.concurrent.CompletionStage;

/**
 * The guarded methods of one name. A name in an annotation is fixed, so a framework has one
 * subclass for each name, with {@code @LeaderOnly} on the class. Cases run side by side on them.
 */
public abstract class Lane {
  public void blocking(Call call) {
    call.block();
  }

  public CompletionStage<Void> future(Call call) {
    return call.start();
  }
}
