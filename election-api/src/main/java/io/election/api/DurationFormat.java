package io.election.api;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How a duration is written, in the configuration and on the command line: {@code 100ms}, {@code
 * 0.5s}, {@code 1m30s}, or ISO-8601. Case and a blank before the unit do not matter.
 */
public final class DurationFormat {

  private static final String PART = "(\\d{1,18}(?:\\.\\d{1,9})?|\\.\\d{1,9})\\h?(us|ms|s|m|h|d)";
  private static final Pattern WITH_UNIT = Pattern.compile(PART);
  private static final Pattern WITH_UNITS = Pattern.compile("\\+?(?:" + PART + "\\h?){1,6}");
  private static final Map<String, ChronoUnit> UNITS =
      Map.of(
          "us", ChronoUnit.MICROS,
          "ms", ChronoUnit.MILLIS,
          "s", ChronoUnit.SECONDS,
          "m", ChronoUnit.MINUTES,
          "h", ChronoUnit.HOURS,
          "d", ChronoUnit.DAYS);

  /** No timing of an election is longer. */
  private static final Duration LONGEST = Duration.ofDays(1);

  private DurationFormat() {}

  /**
   * Reads a duration from nothing to a day. A bare number is refused: some read it as seconds, some
   * as milliseconds.
   *
   * @throws IllegalArgumentException if it is not one; the message says what to write
   */
  public static Duration parse(String text) {
    Duration duration = parseAnyLength(text);
    if (duration.compareTo(LONGEST) > 0) {
      throw new IllegalArgumentException("write at most one day");
    }
    return duration;
  }

  /**
   * Like {@link #parse} without its limit. A number with a unit counts as at most 292 years.
   *
   * @throws IllegalArgumentException if it is no duration; the message says what to write
   */
  public static Duration parseAnyLength(String text) {
    String lowerCase = text.toLowerCase(Locale.ROOT);
    return WITH_UNITS.matcher(lowerCase).matches() ? sum(lowerCase) : iso(text);
  }

  /** In milliseconds, without needless decimals: {@code 500 ms}, {@code 2.5 ms}. */
  public static String milliseconds(Duration duration) {
    return duration.toNanos() % 1_000_000 == 0
        ? duration.toMillis() + " ms"
        : duration.toNanos() / 1e6 + " ms";
  }

  private static Duration sum(String text) {
    Duration sum = Duration.ZERO;
    Matcher part = WITH_UNIT.matcher(text);
    while (part.find()) {
      sum =
          sum.plus(
              of(new BigDecimal(part.group(1)), Objects.requireNonNull(UNITS.get(part.group(2)))));
    }
    return sum;
  }

  private static Duration of(BigDecimal number, ChronoUnit unit) {
    BigDecimal nanos = number.multiply(BigDecimal.valueOf(unit.getDuration().toNanos()));
    BigDecimal tooLong = BigDecimal.valueOf(Long.MAX_VALUE);
    return Duration.ofNanos(nanos.min(tooLong).setScale(0, RoundingMode.HALF_UP).longValueExact());
  }

  private static Duration iso(String text) {
    try {
      Duration duration = Duration.parse(text);
      if (!duration.isNegative()) {
        return duration;
      }
    } catch (DateTimeParseException unreadable) {
      // Told below.
    }
    String cause = text.matches("\\+?\\d*\\.?\\d+") ? "the unit is missing; " : "";
    throw new IllegalArgumentException(cause + "write it like 500ms, 1s or PT0.5S");
  }
}
