package io.election.simulator.invariant;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** An invariant does not hold. The message names its rule. */
public final class Violation extends AssertionError {

  private static final long serialVersionUID = 1;

  /**
   * @param message the rule and what broke it
   */
  public Violation(String message) {
    super(message);
  }

  /** The same with a message that is formatted alike in every locale. */
  public Violation(String format, @Nullable Object... details) {
    this(String.format(Locale.ROOT, format, details));
  }

  /** Throws a violation with this message unless the condition holds. */
  public static void require(boolean holds, String format, Object... details) {
    if (!holds) {
      throw new Violation(format, details);
    }
  }
}
