package io.election.api.lease;

/**
 * A number that every later fencing token exceeds (rule F1). It carries tokens over from one engine
 * to the next, so that a fence goes on accepting new leaders.
 */
public final class TokenFloor {

  /** The floor of an engine that was never given one. */
  public static final long NONE = 0;

  /** The highest floor, 2^63 − 2^56. It leaves room for further tokens on every engine. */
  public static final long HIGHEST = 0x7F00_0000_0000_0000L;

  private static final String FORM = "write a whole number from 0 to " + HIGHEST;

  private TokenFloor() {}

  /**
   * Checks a floor.
   *
   * @return the same floor
   * @throws IllegalArgumentException if it is negative or above {@link #HIGHEST}
   */
  public static long check(long floor) {
    if (floor < NONE || floor > HIGHEST) {
      throw new IllegalArgumentException(FORM);
    }
    return floor;
  }

  /**
   * Reads a floor from its decimal digits.
   *
   * @throws IllegalArgumentException if the text is no floor; the message says what to write
   */
  public static long parse(String text) {
    try {
      return check(Long.parseLong(text));
    } catch (NumberFormatException noNumber) {
      throw new IllegalArgumentException(FORM, noNumber);
    }
  }
}
