package io.election.engine.named;

/** Writes numbers and texts one after the other, in letters of ASCII; {@link WordReader} reads. */
final class WordWriter {

  static final char ESCAPE = '%';

  private final StringBuilder words;

  WordWriter(StringBuilder words) {
    this.words = words;
  }

  /** How many letters this text takes when it is written. */
  static int length(String text) {
    int length = 0;
    for (int i = 0; i < text.length(); i++) {
      length += isPlain(text.charAt(i)) ? 1 : 5;
    }
    return length;
  }

  private static boolean isPlain(char letter) {
    return letter > ' ' && letter <= '~' && letter != ESCAPE;
  }

  WordWriter add(long number) {
    words.append(number).append(' ');
    return this;
  }

  /** What is in words already stands there as it is. */
  WordWriter addWords(String text) {
    words.append(text.length()).append(' ').append(text);
    return this;
  }

  WordWriter add(String text) {
    for (int i = 0; i < text.length(); i++) {
      char letter = text.charAt(i);
      if (isPlain(letter)) {
        words.append(letter);
      } else {
        words.append(ESCAPE);
        for (int shift = 12; shift >= 0; shift -= 4) {
          words.append(Character.forDigit(letter >> shift & 0xF, 16));
        }
      }
    }
    words.append(' ');
    return this;
  }
}
