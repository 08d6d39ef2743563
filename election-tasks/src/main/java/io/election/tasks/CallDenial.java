package io.election.tasks;

import io.election.api.Leader;
import io.election.api.NotLeaderException;
import org.jspecify.annotations.Nullable;

/**
 * The reason why a call on demand does not run.
 *
 * @param isBusy whether other work of the name is known to be alive. Only then may the call be
 *     skipped
 */
public record CallDenial(String message, @Nullable Leader holder, boolean isBusy) {
  /** Returns the exception for the caller. */
  public NotLeaderException failure() {
    return new NotLeaderException(message, holder);
  }
}
