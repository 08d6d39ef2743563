package io.election.cli.option;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Finds arguments that the JVM could not decode in the locale of this process. Such an argument
 * would name another election than it does elsewhere, and would reach a program changed.
 */
public final class ArgumentEncoding {

  private static final char REPLACEMENT = 0xFFFD;

  private ArgumentEncoding() {}

  /** Why these arguments cannot be used, in one line; empty if they can. */
  public static Optional<String> refusal(List<String> arguments) {
    String encoding = System.getProperty("sun.jnu.encoding", "unknown");
    boolean isUtf8 = encoding.equals(StandardCharsets.UTF_8.name());
    return arguments.stream()
        .filter(argument -> argument.indexOf(REPLACEMENT) >= 0 && !(isUtf8 && wereValidUtf8()))
        .findFirst()
        .map(
            argument ->
                "the locale of this process ("
                    + encoding
                    + ") cannot represent the argument '"
                    + argument.replace(REPLACEMENT, '?').replaceAll("\\p{Cntrl}", " ")
                    + "'; set LC_ALL=C.UTF-8 and write UTF-8, or write ASCII letters");
  }

  /** The replacement character itself may have been typed. */
  private static boolean wereValidUtf8() {
    try {
      return !Files.readString(Path.of("/proc/self/cmdline")).isEmpty();
    } catch (IOException malformedOrUnknown) {
      return false;
    }
  }
}
