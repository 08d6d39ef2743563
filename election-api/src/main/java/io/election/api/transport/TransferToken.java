package io.election.api.transport;

import io.election.api.internal.Digests;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.random.RandomGenerator;

/**
 * Shows that a leader's lease is over, so that another may stand against it at once (dissertation
 * §3.10, rule P3). The leader makes a number up when it is elected and sends the {@linkplain
 * #seal() seal} of it with every heartbeat. The number itself leaves the leader's machine when the
 * leader hands over, or when it has died (rule H5). So whoever follows the leader can tell its word
 * from anybody else's, and from that of an earlier term.
 *
 * @param leaderId the leader that it is about, at least 1
 * @param term the term in which it led
 * @param number a random number, which nobody can guess, as text of at most {@value
 *     #LONGEST_NUMBER} characters
 * @param died whether the leader has died, and did not hand over; for people to read
 */
public record TransferToken(int leaderId, long term, String number, boolean died) {

  /** The longest text of a number. */
  public static final int LONGEST_NUMBER = 64;

  private static final int SEAL_BYTES = 16;

  /**
   * @throws IllegalArgumentException if a value is out of bounds
   */
  public TransferToken {
    if (leaderId < 1) {
      throw new IllegalArgumentException("leaderId must be at least 1: " + leaderId);
    }
    Terms.check(term);
    if (number.isEmpty() || number.length() > LONGEST_NUMBER) {
      throw new IllegalArgumentException(
          "the number must have 1 to " + LONGEST_NUMBER + " characters");
    }
  }

  /** That of a leader which was just elected: 128 random bits. */
  public static TransferToken draw(int leaderId, long term, RandomGenerator random) {
    HexFormat hex = HexFormat.of();
    String number = hex.toHexDigits(random.nextLong()) + hex.toHexDigits(random.nextLong());
    return new TransferToken(leaderId, term, number, false);
  }

  /** The same, for when the leader has died. */
  public TransferToken afterDeath() {
    return new TransferToken(leaderId, term, number, true);
  }

  /** What the number is known by before it is given away: the beginning of its SHA-256. */
  public String seal() {
    String sealed = leaderId + " " + term + " " + number;
    byte[] digest = Digests.sha256().digest(sealed.getBytes(StandardCharsets.UTF_8));
    return HexFormat.of().formatHex(digest, 0, SEAL_BYTES);
  }

  /** Without the number, which belongs in no log. */
  @Override
  public String toString() {
    return "the word of node " + leaderId + " in term " + term;
  }
}
