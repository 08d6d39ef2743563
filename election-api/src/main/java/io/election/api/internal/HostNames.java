package io.election.api.internal;

import java.util.Locale;

/**
 * Compares host names as TLS does: neither their case nor a final dot counts. DNS can lead a name
 * with that dot to another machine, so do not use this to choose an address or to send a login.
 */
public final class HostNames {

  private HostNames() {}

  public static boolean areSame(String one, String other) {
    return normalized(one).equals(normalized(other));
  }

  /** Returns the name in lower case, and without a final dot. */
  public static String normalized(String host) {
    String lower = host.toLowerCase(Locale.ROOT);
    return lower.endsWith(".") ? lower.substring(0, lower.length() - 1) : lower;
  }
}
