package io.election.member.keys;

import io.election.api.file.TextFile;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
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

  /** The place of a key's value in a format, or that of any other argument. */
  private static final Pattern SPECIFIER = Pattern.compile("(?<=[=]|but )'%s'|%.");

  private static final long serialVersionUID = 1L;

  /**
   * Creates a refusal.
   *
   * @param format as of {@link String#format}; numbers are written alike in every locale. An
   *     argument for {@code key='%s'} or {@code but '%s'} is a value as it was written. If that has
   *     quotes or a comment, the message says so
   */
  public StartRefusedException(String format, @Nullable Object... arguments) {
    super(BEGINNING + oneLine(reason(format, arguments)));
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

  /** A properties file keeps quotes and a trailing comment in a value, which few people expect. */
  private static String reason(String format, @Nullable Object... arguments) {
    String reason = String.format(Locale.ROOT, format, arguments);
    // The refusal of a path has said it already.
    if (reason.contains(" would be part of the ")) {
      return reason;
    }
    Matcher specifier = SPECIFIER.matcher(format);
    for (int i = 0; i < arguments.length && specifier.find(); i++) {
      String value = specifier.group().equals("'%s'") ? String.valueOf(arguments[i]).strip() : "";
      if (value.matches("(?s).*\\s(#|//).*")) {
        return reason + "; the comment would be part of the value, so put it on a line of its own";
      }
      if (TextFile.isQuoted(value)) {
        return reason + "; the quotes would be part of the value, so remove them";
      }
    }
    return reason;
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
