package io.election.member.keys;

import io.election.api.DurationFormat;
import io.election.api.Member;
import io.election.api.file.TextFile;
import io.election.api.named.Client;
import io.election.api.named.NamedRequest;
import io.election.api.transport.ClusterId;
import io.election.api.transport.HeartbeatResponse;
import io.election.api.transport.LastWords;
import java.io.File;
import java.net.InetSocketAddress;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/**
 * How the values of keys are written. Each method throws an {@link IllegalArgumentException} that
 * says what to write instead.
 */
public final class KeyFormat {

  private static final Duration SHORTEST_TIMEOUT = Duration.ofMillis(10);

  private static final Set<String> OWN_NAMES =
      Set.of("file", "h2", "rest", "stream", "raft", "jdbc", "etcd", "kubernetes");

  private KeyFormat() {}

  /** The name of a store, a transport or an engine. Case does not matter for our own. */
  public static String name(String text) {
    String lowerCase = text.toLowerCase(Locale.ROOT);
    return OWN_NAMES.contains(lowerCase) ? lowerCase : text;
  }

  /** Returns whether this is the name of a built-in store, transport or engine. */
  public static boolean isOwnName(String name) {
    return OWN_NAMES.contains(name);
  }

  public static Duration shortestTimeout(String text) {
    Duration timeout = DurationFormat.parse(text);
    require(
        timeout.compareTo(SHORTEST_TIMEOUT) >= 0,
        "write 10ms or more; in less, a leader that only pauses would be replaced all the time");
    return timeout;
  }

  public static Duration longestTtl(String text) {
    Duration longest = DurationFormat.parse(text);
    require(
        longest.toMillis() >= NamedRequest.SHORTEST_TTL_MILLIS,
        "write 1s or more; no client asks for less");
    return longest;
  }

  static int nodeId(String text) {
    require(MemberAddresses.isId(text), "say which member this is, like -Dnode.id=2");
    return Integer.parseInt(text);
  }

  public static String clusterId(String text) {
    require(ClusterId.isValid(text), "write " + ClusterId.FORM);
    return text;
  }

  public static InetSocketAddress listenAddress(String text) {
    Member written = Member.of(1, text);
    InetSocketAddress address = new InetSocketAddress(written.host(), written.port());
    require(
        !address.isUnresolved(),
        "the host is unknown; write an address of this machine, or 0.0.0.0 for all");
    return address;
  }

  public static Duration clientTtl(String text) {
    Duration ttl = DurationFormat.parse(text);
    require(
        ttl.toMillis() >= NamedRequest.SHORTEST_TTL_MILLIS,
        "write 1s or more; in less, a leader that only pauses would be replaced all the time");
    return ttl;
  }

  /** Takes any one line, since only the application reads it. */
  public static String clientAddress(String text) {
    require(
        text.length() <= Client.LONGEST && text.chars().noneMatch(Character::isISOControl),
        "write one line of at most " + Client.LONGEST + " characters, like 10.0.0.7:8080");
    return text;
  }

  static List<String> addresses(String text) {
    return Stream.of(text.split(","))
        .map(address -> Member.of(1, MemberAddresses.withoutScheme(address.strip())).address())
        .toList();
  }

  public static int priority(String text) {
    boolean isNumber = text.matches("\\+?[0-9]{1,9}");
    require(
        isNumber && Integer.parseInt(text) <= HeartbeatResponse.HIGHEST_PRIORITY,
        "write a whole number from 0, which never leads, to " + HeartbeatResponse.HIGHEST_PRIORITY);
    return Integer.parseInt(text);
  }

  public static boolean flag(String text) {
    require(text.matches("(?i)true|false"), "write true or false");
    return text.equalsIgnoreCase("true");
  }

  public static LastWords lastWords(String text) {
    return Stream.of(LastWords.values())
        .filter(choice -> choice.name().equalsIgnoreCase(text))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("write auto, on or off"));
  }

  public static boolean isTuned(String text) {
    require(text.matches("(?i)auto|fixed"), "write fixed or auto");
    return text.equalsIgnoreCase("auto");
  }

  static double drift(String text) {
    require(text.matches("\\+?[0-9]*\\.?[0-9]+(|[eE][-+]?[0-9]{1,3})"), "write a number like 0.05");
    return Double.parseDouble(text);
  }

  /**
   * Refuses what a shell would have read otherwise: it would silently be another directory. A path
   * that exists is taken literally.
   */
  public static Path path(String text) {
    if (new File(text).exists()) {
      return representable(text);
    }
    require(!TextFile.isQuoted(text), "the quotes would be part of the name; remove them");
    require(!text.startsWith("~"), "~ is not the home directory here; write the whole path");
    require(
        !TextFile.isInvisible(text.charAt(0))
            && !TextFile.isInvisible(text.charAt(text.length() - 1)),
        "an invisible character would be part of the name; remove it");
    require(
        !text.matches("(?s).*\\s#.*"),
        "the comment would be part of the name; put it on a line of its own");
    return representable(text);
  }

  private static Path representable(String text) {
    try {
      return Path.of(text);
    } catch (InvalidPathException unwritable) {
      throw new IllegalArgumentException(
          "the locale of this process has no such name; set LC_ALL=C.UTF-8, or write ASCII letters",
          unwritable);
    }
  }

  private static void require(boolean isUsable, String otherwise) {
    if (!isUsable) {
      throw new IllegalArgumentException(otherwise);
    }
  }

  static Duration drainTimeout(String text) {
    Duration timeout = DurationFormat.parse(text);
    if (timeout.toMillis() < 1 || timeout.compareTo(Duration.ofDays(1)) > 0) {
      throw new IllegalArgumentException("write a time from 1ms to 24h, like 25s");
    }
    return timeout;
  }
}
