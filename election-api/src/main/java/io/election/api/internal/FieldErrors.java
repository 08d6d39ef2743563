package io.election.api.internal;

import org.jspecify.annotations.Nullable;

/** The messages about a wrong field in the body of a request. */
public final class FieldErrors {

  private FieldErrors() {}

  public static String unknown(String name, String... known) {
    return quoted(name)
        + " is not known here; "
        + (known.length == 0
            ? "this request has no fields"
            : "there is only \"" + String.join("\", \"", known) + "\"");
  }

  public static String wrong(String name, boolean isPresent, String expected) {
    return "\"" + name + (isPresent ? "\" must be " : "\" is missing; it must be ") + expected;
  }

  /** Quotes a name that the caller chose, if it is harmless in a log and on a terminal. */
  public static String quoted(@Nullable String name) {
    return name != null && name.matches("[ -~]{1,60}")
        ? "\"" + name + "\""
        : "a field with a long or unprintable name";
  }
}
