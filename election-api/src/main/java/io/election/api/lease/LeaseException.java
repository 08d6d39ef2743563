package io.election.api.lease;

import org.jspecify.annotations.Nullable;

/** A call of a {@link LeaseBackend} failed, and nobody knows whether the server has done it. */
public final class LeaseException extends Exception {

  private static final long serialVersionUID = 1L;

  private final boolean isPermanent;

  /**
   * @param message one line for people; the same for the same cause, since it is logged once
   */
  public LeaseException(String message, @Nullable Throwable cause) {
    this(message, cause, false);
  }

  private LeaseException(String message, @Nullable Throwable cause, boolean isPermanent) {
    super(message, cause);
    this.isPermanent = isPermanent;
  }

  /**
   * Makes the failure of a server with which the engine cannot work, such as an unsupported
   * database. It turns the application's health down, so an outage or a refused login is not one.
   *
   * @param message one line for people; the same for the same cause, since it is logged once
   */
  public static LeaseException permanent(String message, @Nullable Throwable cause) {
    return new LeaseException(message, cause, true);
  }

  /** Returns whether {@link #permanent} made it. */
  public boolean isPermanent() {
    return isPermanent;
  }
}
