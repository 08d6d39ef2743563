package io.election.cli.output;

import java.nio.charset.Charset;
import java.nio.charset.CharsetEncoder;
import java.util.HexFormat;
import java.util.function.IntPredicate;

/** Makes text from users and nodes safe to print, and measures it in terminal columns. */
public final class TerminalText {

  /** First and last code points of the main ranges that take two columns (Unicode annex 11). */
  private static final int[][] WIDE = {
    {0x1100, 0x115F}, {0x231A, 0x231B}, {0x23E9, 0x23F3}, {0x2614, 0x2615}, {0x26A1, 0x26A1},
    {0x26D4, 0x26D4}, {0x2705, 0x2705}, {0x2728, 0x2728}, {0x274C, 0x274C}, {0x2753, 0x2757},
    {0x2B50, 0x2B55}, {0x2E80, 0xA4CF}, {0xA960, 0xA97F}, {0xAC00, 0xD7A3}, {0xF900, 0xFAFF},
    {0xFE10, 0xFE6F}, {0xFF00, 0xFF60}, {0xFFE0, 0xFFE6}, {0x16FE0, 0x1B2FF}, {0x1F004, 0x1F1E5},
    {0x1F200, 0x1FAFF}, {0x20000, 0x3FFFD}
  };

  private TerminalText() {}

  /**
   * Returns one line in which JSON escapes replace control and format characters, and those that
   * the encoding of standard output lacks.
   */
  public static String printable(String text) {
    return printable(text, outputCharset());
  }

  static String printable(String text, Charset charset) {
    CharsetEncoder encoder = charset.newEncoder();
    return escape(
        text,
        point ->
            isUnprintable(point) || (point > '~' && !encoder.canEncode(Character.toString(point))));
  }

  /** Returns the same JSON value in ASCII, which every locale and terminal passes on unchanged. */
  public static String json(Object json) {
    // Outside of strings JSON is ASCII already, and inside them an escape means the same.
    return escape(json.toString(), point -> point > '~');
  }

  /** The encoding that picocli writes in. */
  static Charset outputCharset() {
    try {
      return Charset.forName(System.getProperty("sun.stdout.encoding"));
    } catch (IllegalArgumentException notSetOrUnknown) {
      return Charset.defaultCharset();
    }
  }

  /** How many columns printable text takes. */
  static int width(String text) {
    return text.codePoints().map(TerminalText::width).sum();
  }

  static int width(int point) {
    int type = Character.getType(point);
    if (type == Character.NON_SPACING_MARK || type == Character.ENCLOSING_MARK) {
      return 0;
    }
    for (int[] range : WIDE) {
      if (point <= range[1]) {
        return point >= range[0] ? 2 : 1;
      }
    }
    return 1;
  }

  private static boolean isUnprintable(int point) {
    int type = Character.getType(point);
    return type == Character.CONTROL
        || type == Character.FORMAT
        || type == Character.SURROGATE
        || type == Character.LINE_SEPARATOR
        || type == Character.PARAGRAPH_SEPARATOR;
  }

  private static String escape(String text, IntPredicate needsEscape) {
    StringBuilder escaped = new StringBuilder();
    for (int point : text.codePoints().toArray()) {
      if (needsEscape.test(point)) {
        for (char unit : Character.toChars(point)) {
          escaped.append("\\u").append(HexFormat.of().toHexDigits(unit));
        }
      } else {
        escaped.appendCodePoint(point);
      }
    }
    return escaped.toString();
  }
}
