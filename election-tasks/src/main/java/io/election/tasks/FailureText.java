package io.election.tasks;

import io.election.api.lease.JobRecord;
import java.util.Objects;
import java.util.concurrent.CompletionException;

/** Describes an exception with its root cause, so that both fit into a job's record. */
final class FailureText {

  private static final String BETWEEN = "; root cause: ";

  /** Causes may form a cycle. */
  private static final int MOST_CAUSES = 100;

  private FailureText() {}

  static String of(Throwable thrown) {
    Throwable outer =
        thrown instanceof CompletionException
            ? Objects.requireNonNullElse(thrown.getCause(), thrown)
            : thrown;
    Throwable root = outer;
    for (int depth = 0; depth < MOST_CAUSES; depth++) {
      root = Objects.requireNonNullElse(root.getCause(), root);
    }
    String text = describe(outer);
    String cause = describe(root);
    if (text.equals(cause) || cut(text, JobRecord.LONGEST_TEXT).contains(cause)) {
      return text;
    }
    int room = JobRecord.LONGEST_TEXT - BETWEEN.length();
    String first = cut(text, Math.max(room / 3, room - cause.length()));
    return first + BETWEEN + cut(cause, room - first.length());
  }

  private static String describe(Throwable thrown) {
    try {
      return thrown.toString();
    } catch (RuntimeException brokenMessage) {
      return thrown.getClass().getName();
    }
  }

  private static String cut(String text, int length) {
    return text.length() <= length ? text : text.substring(0, length - 3) + "...";
  }
}
