package io.election.api.named;

/**
 * Who a client is, for people to read; decides nothing.
 *
 * @param name what it calls itself, at most {@value #LONGEST} characters
 * @param address where it is reached, at most {@value #LONGEST} characters; empty if it does not
 *     say
 */
public record Client(String name, String address) {

  /** The longest name and address. */
  public static final int LONGEST = 255;

  /**
   * @throws IllegalArgumentException if one of them is too long
   */
  public Client {
    if (name.length() > LONGEST || address.length() > LONGEST) {
      throw new IllegalArgumentException(
          "the name and address of a client must have at most " + LONGEST + " characters");
    }
  }
}
