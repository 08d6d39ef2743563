package io.election.client.internal.elections;

/** Nothing of a request was done: whoever asks may not lead one of the names in it. */
public final class ForbiddenNameException extends Exception {

  private static final long serialVersionUID = 1L;

  private final String name;

  /**
   * @param reason in one line for people
   */
  public ForbiddenNameException(String name, String reason) {
    super(reason);
    this.name = name;
  }

  public String name() {
    return name;
  }
}
