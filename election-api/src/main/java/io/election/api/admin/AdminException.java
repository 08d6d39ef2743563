package io.election.api.admin;

/** A request to an {@link ElectionAdmin} has failed. The message is one line for people. */
public final class AdminException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** The kinds of failure. */
  public enum Kind {
    /** An argument is malformed. */
    INVALID,
    /** This replica knows no such job or election. */
    UNKNOWN,
    /** The request is not possible now, or not on this replica. */
    REFUSED,
    /** The server fails, or the application is not running. A change may still take effect. */
    UNAVAILABLE
  }

  private final Kind kind;

  /** Describes a failure. Control characters in the message become blanks. */
  public AdminException(Kind kind, String message) {
    super(message.replaceAll("\\p{Cc}", " "));
    this.kind = kind;
  }

  /** Returns the kind of failure. */
  public Kind kind() {
    return kind;
  }
}
