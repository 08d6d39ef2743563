package io.election.client.lease;

import io.election.api.lease.LeaseException;
import io.election.api.named.ElectionName;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Remembers the names whose latest write failed while other names went on (rule G6). */
final class RefusedNames {
  private final Map<String, Failure> failures = new LinkedHashMap<>();

  private record Failure(String cause, long atNanos, long ttlNanos) {}

  synchronized void add(String name, LeaseException failure, Duration ttl, long nowNanos) {
    String cause = describe(name, String.valueOf(failure.getMessage()));
    failures.put(name, new Failure(cause, nowNanos, ttl.toNanos()));
  }

  /** Puts the name in front of a cause that does not mention it. */
  static String describe(String name, String cause) {
    String shown = ElectionName.shown(name);
    return cause.contains(" " + shown + " ") ? cause : "election " + shown + ": " + cause;
  }

  synchronized void remove(String name) {
    failures.remove(name);
  }

  /** Whether the name was refused so recently that a poll should not try to write it again. */
  synchronized boolean rests(String name, long nowNanos) {
    Failure failure = failures.get(name);
    return failure != null && nowNanos - failure.atNanos() < failure.ttlNanos() / 5;
  }

  /** Describes the name that has been failing longest. Forgets names that nobody tries any more. */
  synchronized Optional<String> trouble(long nowNanos) {
    failures.values().removeIf(failure -> nowNanos - failure.atNanos() > failure.ttlNanos());
    return failures.values().stream().findFirst().map(Failure::cause);
  }
}
