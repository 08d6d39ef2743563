package io.election.member.keys;

import io.election.api.file.TextFile;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The node cannot start. The message has one line for each cause, which names the culprit and the
 * remedy.
 */
public final class StartRefusedException extends RuntimeException {

  /** The beginning of each message. */
  public static final String BEGINNING = "election: cannot start: ";

  /** The reason if no key says which member this is. */
  public static final String NO_NODE_ID =
      "node.id is missing; say which member this is, like -Dnode.id=2";

  private static final long serialVersionUID = 1L;

  /**
   * Creates a refusal.
   *
   * @param format as of {@link String#format}; numbers are written alike in every locale
   */
  public StartRefusedException(String format, @Nullable Object... arguments) {
    super(BEGINNING + oneLine(String.format(Locale.ROOT, format, arguments)));
  }

  /**
   * Creates a refusal that prints without a chain of causes.
   *
   * @param details kept as a suppressed exception
   * @param format as of {@link String#format}
   */
  public StartRefusedException(Throwable details, String format, @Nullable Object... arguments) {
    this(format, arguments);
    addSuppressed(details);
  }

  /** Joins several refusals. The message has each different reason in a line of its own. */
  public StartRefusedException(List<StartRefusedException> all) {
    super(
        all.stream()
            .flatMap(each -> each.reason().lines())
            .distinct()
            .collect(Collectors.joining("\n", BEGINNING, "")));
  }

  /** Returns the message without its beginning. */
  public String reason() {
    return String.valueOf(getMessage()).substring(BEGINNING.length());
  }

  /** Keys and values are repeated as they were written, and may hold anything. */
  private static String oneLine(String message) {
    return TextFile.visible(message)
        .codePoints()
        .map(character -> Character.isISOControl(character) ? '?' : character)
        .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
        .toString();
  }
}
