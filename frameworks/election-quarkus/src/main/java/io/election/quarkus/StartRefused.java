package io.election.quarkus;

import io.election.api.file.TextFile;
import io.quarkus.runtime.configuration.ConfigurationException;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The node cannot start. The message is one line for the operator: it names the culprit and the way
 * out. Quarkus prints it alone, without a stack trace, as long as it has no cause.
 */
public final class StartRefused extends ConfigurationException {

  /** So the line is known for what it is in the output of an application. */
  public static final String BEGINNING = "election: cannot start: ";

  /** Nobody said which member this is. */
  public static final String NO_NODE_ID =
      "node.id is missing; say which member this is, like -Dnode.id=2";

  private static final long serialVersionUID = 1L;

  /**
   * @param format as of {@link String#format}; numbers are written alike in every locale
   */
  public StartRefused(String format, @Nullable Object... arguments) {
    super(BEGINNING + oneLine(String.format(Locale.ROOT, format, arguments)));
  }

  /**
   * @param details what the line was made of, for a debugger
   * @param format as of {@link String#format}
   */
  public StartRefused(Throwable details, String format, @Nullable Object... arguments) {
    this(format, arguments);
    addSuppressed(details);
  }

  /** The line without its beginning, where no node was to be started. */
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
