package io.election.storage.file.internal;

import io.election.api.store.StoreException;
import io.election.api.store.StoreLocation;

/** A store factory that can read and write the records of both built-in stores. */
public interface RecordMover {

  /**
   * Moves the other store's record, if it has one, into the target (rule T9). Neither store may be
   * open. A move that was interrupted can be repeated, in either direction.
   */
  void move(StoreLocation location, BuiltInStore target) throws StoreException;
}
