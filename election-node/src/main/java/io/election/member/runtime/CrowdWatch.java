package io.election.member.runtime;

import java.security.PublicKey;
import java.security.interfaces.RSAPublicKey;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Warns if the next leader could not complete a TLS handshake with every client before their leases
 * end (rule E4). Safe for use by any thread.
 */
final class CrowdWatch {

  /** The processor time of a new leader for one session, in a JVM that has served none yet. */
  private static final long EC_MILLIS = 25;

  private static final long RSA_MILLIS = 60;

  /**
   * The handshakes may take a quarter of the ttl on all processors. A third of the lease may be
   * gone at the crash, the election takes time, and tasks are stopped when a quarter is left.
   */
  private static final int HANDSHAKE_TIMES_IN_TTL = 4;

  private static final long STEP_MILLIS = 5_000;

  private final int processors;

  /** 0 while there is no warning. It only grows, so that each client does not cause a new line. */
  private long advisedMillis;

  private List<String> warnings = List.of();

  CrowdWatch(int processors) {
    this.processors = processors;
  }

  /**
   * @param ttlMillis the shortest among the sessions that hold names
   * @param key of this node's certificate; null without TLS
   */
  synchronized void look(int sessions, long ttlMillis, @Nullable PublicKey key) {
    boolean isRsa = key instanceof RSAPublicKey;
    long workMillis = key == null ? 0 : sessions * (isRsa ? RSA_MILLIS : EC_MILLIS);
    long neededMillis = HANDSHAKE_TIMES_IN_TTL * workMillis / processors;
    if (neededMillis > ttlMillis) {
      advisedMillis = Math.max(advisedMillis, (neededMillis / STEP_MILLIS + 1) * STEP_MILLIS);
    } else if (neededMillis < ttlMillis - ttlMillis / 10 || advisedMillis <= ttlMillis) {
      advisedMillis = 0;
    }
    warnings = advisedMillis == 0 ? List.of() : List.of(warning(isRsa));
  }

  private String warning(boolean isRsa) {
    return String.format(
        Locale.ROOT,
        "so many clients may lose their names if the leader crashes, because the next one needs too long for their TLS handshakes; give them a ttl of %d s, which election.named.max-ttl must allow, or give the nodes more processors%s",
        advisedMillis / 1_000,
        isRsa ? " or EC keys instead of RSA" : "");
  }

  synchronized List<String> warnings() {
    return warnings;
  }
}
