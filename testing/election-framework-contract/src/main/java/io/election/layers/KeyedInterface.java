package io.election.layers;

import io.election.api.LockKey;

/** Has a mark that its implementation inherits. */
public interface KeyedInterface<I> {

  void ship(@LockKey I parcelId, Runnable work);
}
