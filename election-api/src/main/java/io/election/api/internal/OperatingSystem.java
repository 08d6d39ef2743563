package io.election.api.internal;

/** Tells Windows from the POSIX systems. */
public final class OperatingSystem {

  private OperatingSystem() {}

  /** Reads {@code os.name} at each call, so that a test can take the Windows branch anywhere. */
  public static boolean isWindows() {
    return System.getProperty("os.name", "").startsWith("Windows");
  }
}
