package io.election.storage.file.internal;

import io.election.api.store.StoreException;
import org.jspecify.annotations.Nullable;

/**
 * A save has found a record that it must not replace (rule T11). Saves fail until the node
 * restarts, or its own directory is back.
 */
public final class OtherRecordException extends StoreException {

  private static final long serialVersionUID = 1L;

  public OtherRecordException(Problem problem, String message, @Nullable Throwable cause) {
    super(problem, message, cause);
  }
}
