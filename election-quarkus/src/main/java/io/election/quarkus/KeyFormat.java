package io.election.quarkus;

import io.election.api.DurationFormat;
import io.election.api.Member;
import io.election.api.named.NamedRequest;
import io.election.api.transport.ClusterId;
import io.election.api.transport.HeartbeatResponse;
import io.election.api.transport.LastWords;
import io.election.api.transport.SharedSecret;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * How the values of keys are written. Each method throws an {@link IllegalArgumentException} that
 * says what to write instead.
 */
final class KeyFormat {

  private static final Duration SHORTEST_TIMEOUT = Duration.ofMillis(10);

  private KeyFormat() {}

  static Duration shortestTimeout(String text) {
    Duration timeout = DurationFormat.parse(text);
    require(
        timeout.compareTo(SHORTEST_TIMEOUT) >= 0,
        "write 10ms or more; in less, a leader that only pauses would be replaced all the time");
    return timeout;
  }

  static Duration longestTtl(String text) {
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

  static String clusterId(String text) {
    require(ClusterId.isValid(text), "write " + ClusterId.FORM);
    return text;
  }

  static List<String> addresses(String text) {
    return Stream.of(text.split(","))
        .map(address -> Member.of(1, address.strip()).address())
        .toList();
  }

  static int priority(String text) {
    boolean isNumber = text.matches("[0-9]{1,9}");
    require(
        isNumber && Integer.parseInt(text) <= HeartbeatResponse.HIGHEST_PRIORITY,
        "write a whole number from 0, which never leads, to " + HeartbeatResponse.HIGHEST_PRIORITY);
    return Integer.parseInt(text);
  }

  static boolean flag(String text) {
    require(text.equals("true") || text.equals("false"), "write true or false");
    return text.equals("true");
  }

  static LastWords lastWords(String text) {
    return Stream.of(LastWords.values())
        .filter(choice -> choice.name().toLowerCase(Locale.ROOT).equals(text))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("write auto, on or off"));
  }

  static boolean isTuned(String text) {
    require(text.equals("auto") || text.equals("fixed"), "write fixed or auto");
    return text.equals("auto");
  }

  static double drift(String text) {
    require(text.matches("[0-9]*\\.?[0-9]+"), "write a number like 0.05");
    return Double.parseDouble(text);
  }

  static Path path(String text) {
    try {
      return Path.of(text);
    } catch (InvalidPathException unwritable) {
      throw new IllegalArgumentException(
          "the locale of this process has no such name; set LC_ALL=C.UTF-8, or write ASCII letters",
          unwritable);
    }
  }

  static SharedSecret secret(String file) {
    Path path = path(file);
    try {
      return new SharedSecret(Files.readString(path));
    } catch (IOException | IllegalArgumentException unusable) {
      throw new IllegalArgumentException(
          "name a file that this node may read and that holds at least "
              + SharedSecret.SHORTEST
              + " characters, such as openssl rand -hex 32 makes",
          unusable);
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
