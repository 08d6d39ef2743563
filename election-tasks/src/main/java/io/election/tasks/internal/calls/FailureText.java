package io.election.tasks.internal.calls;

import io.election.api.internal.KeyedNames;
import io.election.api.lease.JobRecord;
import io.election.tasks.schedule.RetryMark;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Describes an exception with its root cause, so that both fit into a job's record or history. */
public final class FailureText {

  private static final String BETWEEN = "; root cause: ";

  /** Causes may form a cycle. */
  private static final int MOST_CAUSES = 100;

  private static final int MOST_FRAMES = 3;
  private static final int LONGEST_FRAME = 70;

  /** The application's classes are those whose packages begin with the same two words. */
  private static final Pattern ROOT_PACKAGE = Pattern.compile("([^.]+\\.){1,2}");

  /** The proxies of Spring, Weld and Quarkus are in the application's packages. */
  private static final Pattern GENERATED =
      Pattern.compile("\\$\\$|_(Subclass|ClientProxy|ScheduledInvoker)");

  /** A refused call names its key, which the readers of a job's record may not see. */
  private static final Pattern KEY = Pattern.compile(KeyedNames.PREFIX + "([\\w.-]+)=[\\w.,~-]+");

  private FailureText() {}

  /** Returns the text for a job's record. */
  public static String of(Throwable thrown) {
    return of(chain(thrown), RetryMark.LONGEST_ERROR);
  }

  /**
   * Adds the application's first frames and the trace id. The messages make room for one frame, and
   * further frames take only what is left.
   *
   * @param owner the name of a class of the application
   * @param traceId may be empty
   */
  static String located(Throwable thrown, String owner, String traceId) {
    List<Throwable> chain = chain(thrown);
    List<String> frames = frames(chain, owner);
    String trace = traceId.isEmpty() ? "" : "; trace " + traceId;
    String first = frames.isEmpty() ? "" : "; at " + frames.get(0);
    int room = JobRecord.LONGEST_TEXT - trace.length();
    StringBuilder text = new StringBuilder(of(chain, room - first.length())).append(first);
    for (int index = 1; index < frames.size(); index++) {
      String next = ", " + frames.get(index);
      if (text.length() + next.length() > room) {
        break;
      }
      text.append(next);
    }
    return text + trace;
  }

  /** Returns the exception and its causes. */
  private static List<Throwable> chain(Throwable thrown) {
    List<Throwable> chain = new ArrayList<>();
    Throwable next =
        thrown instanceof CompletionException
            ? Objects.requireNonNullElse(thrown.getCause(), thrown)
            : thrown;
    for (; next != null && chain.size() <= MOST_CAUSES; next = next.getCause()) {
      chain.add(next);
    }
    return chain;
  }

  private static String of(List<Throwable> chain, int length) {
    String text = describe(chain.get(0));
    String cause = describe(chain.get(chain.size() - 1));
    if (text.equals(cause) || cut(text, length).contains(cause)) {
      return cut(text, length);
    }
    int room = length - BETWEEN.length();
    String first = cut(text, Math.max(room / 3, room - cause.length()));
    return first + BETWEEN + cut(cause, room - first.length());
  }

  /** Takes them from the deepest cause that has any, since a library's thread has none. */
  private static List<String> frames(List<Throwable> chain, String owner) {
    Matcher packages = ROOT_PACKAGE.matcher(owner);
    String root = packages.lookingAt() ? packages.group() : "";
    List<String> frames = List.of();
    for (int index = chain.size() - 1; index >= 0 && frames.isEmpty(); index--) {
      frames =
          Stream.of(stackOf(chain.get(index)))
              .filter(frame -> isWrittenIn(root, frame))
              .limit(MOST_FRAMES)
              .map(FailureText::describe)
              .toList();
    }
    return frames;
  }

  private static StackTraceElement[] stackOf(Throwable thrown) {
    try {
      return Objects.requireNonNullElse(thrown.getStackTrace(), new StackTraceElement[0]);
    } catch (RuntimeException brokenStack) {
      return new StackTraceElement[0];
    }
  }

  private static boolean isWrittenIn(String root, StackTraceElement frame) {
    String type = frame.getClassName();
    return (root.isEmpty() ? !type.contains(".") : type.startsWith(root))
        && frame.getFileName() != null
        && frame.getLineNumber() > 0
        && !GENERATED.matcher(type).find();
  }

  /** A long frame loses its beginning, since the file and the line say most. */
  private static String describe(StackTraceElement frame) {
    String type = frame.getClassName().substring(frame.getClassName().lastIndexOf('.') + 1);
    String place = frame.getFileName() + ":" + frame.getLineNumber();
    String text = type + "." + frame.getMethodName() + "(" + place + ")";
    return text.length() <= LONGEST_FRAME
        ? text
        : "..." + text.substring(text.length() - LONGEST_FRAME + 3);
  }

  private static String describe(Throwable thrown) {
    try {
      return KEY.matcher(String.valueOf(thrown.toString())).replaceAll("a key of $1");
    } catch (RuntimeException brokenMessage) {
      return thrown.getClass().getName();
    }
  }

  private static String cut(String text, int length) {
    return text.length() <= length ? text : text.substring(0, length - 3) + "...";
  }
}
