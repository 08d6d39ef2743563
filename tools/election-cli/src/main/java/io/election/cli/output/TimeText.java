package io.election.cli.output;

import java.time.Clock;
import java.time.Duration;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** Times as people read them. */
public final class TimeText {

  /** To the millisecond: an election takes less than a second. */
  private static final DateTimeFormatter TIME_OF_DAY =
      DateTimeFormatter.ofPattern("HH:mm:ss.SSS", Locale.ROOT);

  private TimeText() {}

  /** The wall-clock time, as it stands before each line. */
  public static String ofDay(Clock clock) {
    return TIME_OF_DAY.format(LocalTime.now(clock));
  }

  /** A stretch of time that a person could have watched. */
  public static String elapsed(long fromNanos, long toNanos) {
    long millis = Math.max(0, TimeUnit.NANOSECONDS.toMillis(toNanos - fromNanos));
    return millis < 1_000 ? millis + " ms" : String.format(Locale.ROOT, "%.1f s", millis / 1e3);
  }

  /** In milliseconds, with a decimal where it says something. */
  public static String measured(double millis) {
    return String.format(Locale.ROOT, millis < 99.95 ? "%.1f ms" : "%.0f ms", millis);
  }

  /** A duration in one unit, such as {@code 12 ms} or {@code 7 h}. */
  public static String rough(long millis) {
    Duration time = Duration.ofMillis(millis);
    if (time.toMinutes() < 2) {
      return millis < 1_000 ? millis + " ms" : time.toSeconds() + " s";
    } else if (time.toHours() < 2) {
      return time.toMinutes() + " min";
    }
    return time.toDays() < 2 ? time.toHours() + " h" : time.toDays() + " d";
  }
}
