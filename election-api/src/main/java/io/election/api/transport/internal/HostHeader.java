package io.election.api.transport.internal;

import io.election.api.transport.Loopback;
import java.util.Collection;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Judges the header {@code Host} at a cluster on loopback. A plain proxy passes on the name by
 * which it was called, and so does a page that points its own name here (DNS rebinding).
 */
public final class HostHeader {

  /** The answer to a request that {@link #forbidsReading} is true of. */
  public static final String READING_REFUSED =
      "all members of this cluster are on the loopback interface, so only requests to localhost or 127.0.0.1 may read without a login; a proxy on this machine must set the header Host to one of them";

  private static final Pattern PORT = Pattern.compile(":[0-9]*$");

  private HostHeader() {}

  /**
   * Whether a request needs a login to read. A program that names no host, such as a health check,
   * is no browser. The other arguments are asked only if they matter.
   *
   * @param members their addresses, as {@code host:port}
   * @param isAllOnLoopback whether all members and this node's port are on loopback
   */
  public static boolean forbidsReading(
      @Nullable String header,
      Supplier<? extends Collection<String>> members,
      BooleanSupplier isAllOnLoopback) {
    return header != null
        && !isLoopback(header)
        && isAllOnLoopback.getAsBoolean()
        && !isOfCluster(header, members.get());
  }

  /**
   * Whether the header names loopback or a member. A member's port counts too, because a proxy can
   * have the same host name.
   *
   * @param members their addresses, as {@code host:port}
   */
  public static boolean isOfCluster(@Nullable String header, Collection<String> members) {
    return header != null
        && (isLoopback(header) || members.stream().anyMatch(header::equalsIgnoreCase));
  }

  private static boolean isLoopback(String header) {
    return Loopback.isCalled(PORT.matcher(header).replaceFirst(""));
  }
}
