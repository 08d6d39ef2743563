package io.election.tasks;

import io.election.api.Leader;
import io.election.api.NotLeaderException;
import org.jspecify.annotations.Nullable;

/**
 * The reason why a call on demand does not run.
 *
 * @param isBusy whether other work holds the name. Only then may the call be skipped
 */
public record CallDenial(String message, @Nullable Leader holder, boolean isBusy) {
  static final String HERE = " runs on this replica";

  /** Returns a denial that must not be taken for a skip. */
  static CallDenial of(String description, String cause) {
    return new CallDenial(description + " does not run: " + cause, null, false);
  }

  static CallDenial busy(String description, String cause, @Nullable Leader holder) {
    return new CallDenial(description + " does not run: " + cause, holder, true);
  }

  /** Returns the exception for the caller. */
  public NotLeaderException failure() {
    return new NotLeaderException(message, holder);
  }

  /** Returns the line that reports a skip. */
  public String warning() {
    return message.endsWith(HERE)
        ? message
            + "; if the call is a part of that work, pass it through LeaderCall.run or include"
        : message;
  }
}
