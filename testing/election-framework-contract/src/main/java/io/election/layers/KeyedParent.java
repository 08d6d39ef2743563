package io.election.layers;

import io.election.api.Exclusive;
import io.election.api.LockKey;

/** Has a keyed method whose type of key only a subclass states. */
public abstract class KeyedParent<I> {

  @Exclusive("room")
  public void book(@LockKey I roomId, Runnable work) {
    work.run();
  }
}
