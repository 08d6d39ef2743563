package io.election.transport.stream;

import org.jspecify.annotations.Nullable;

/** Makes text from the network safe for a log. */
final class PeerText {

  private static final int LONGEST = 1_000;

  private PeerText() {}

  /** One line of bounded length. */
  static String printable(@Nullable String text) {
    String whole = String.valueOf(text);
    StringBuilder line = new StringBuilder();
    whole
        .codePoints()
        .limit(LONGEST)
        .forEach(letter -> line.appendCodePoint(Character.isISOControl(letter) ? ' ' : letter));
    return line.toString();
  }
}
