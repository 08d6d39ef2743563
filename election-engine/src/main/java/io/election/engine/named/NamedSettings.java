package io.election.engine.named;

import io.election.api.named.NamedRequest;
import io.election.api.transport.SharedSecret;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How named elections are held.
 *
 * @param longestTtl the longest that a session may stay without a request ({@code
 *     election.named.max-ttl})
 * @param maxClockDrift the largest relative error between a client's clock and a member's
 * @param secrets what tickets are signed with, the first one, and checked by, any of them; empty
 *     where members have no secret
 * @param limits how much there may be
 * @param sharedSecret takes the place of {@code secrets}, and may change while the node runs
 */
public record NamedSettings(
    Duration longestTtl,
    double maxClockDrift,
    List<byte[]> secrets,
    Limits limits,
    @Nullable SharedSecret sharedSecret) {

  /**
   * How much there may be (rule N20).
   *
   * @param names how many names are led or wanted at a time
   * @param sessions how many sessions live at a time
   * @param namesOfASession how many names a session leads or wants
   * @param namesAStep how many names become free, or are read or granted after a change of leader,
   *     in one step
   * @param grantsATerm how many grants there are in one term (rule N19)
   * @param eventsAPage how many events an answer has, apart from those of rule N21
   * @param bytes the memory for all names and sessions, as {@link Footprint} counts it
   */
  public record Limits(
      int names,
      int sessions,
      int namesOfASession,
      int namesAStep,
      long grantsATerm,
      int eventsAPage,
      long bytes) {

    /** The heap that a node needs without any names. */
    private static final long IDLE_BYTES = 20L << 20;

    private static final long FEWEST_BYTES = 1L << 20;

    /** Limits on numbers alone. */
    public Limits(
        int names,
        int sessions,
        int namesOfASession,
        int namesAStep,
        long grantsATerm,
        int eventsAPage) {
      this(names, sessions, namesOfASession, namesAStep, grantsATerm, eventsAPage, Long.MAX_VALUE);
    }

    /** Returns the product's limits for a JVM whose heap may grow to this size. */
    public static Limits ofHeap(long heapBytes) {
      return DEFAULT.withBytes(Math.max(FEWEST_BYTES, (heapBytes - IDLE_BYTES) / 2));
    }

    /** Returns these limits with another amount of memory. */
    public Limits withBytes(long memory) {
      return new Limits(
          names, sessions, namesOfASession, namesAStep, grantsATerm, eventsAPage, memory);
    }

    /** Returns the length of the longest table that an heir takes: reading needs three copies. */
    public long longestTable() {
      return bytes / 3;
    }

    /** Limits with the product's size of a page. */
    public Limits(int names, int sessions, int namesOfASession, int namesAStep, long grantsATerm) {
      this(names, sessions, namesOfASession, namesAStep, grantsATerm, NamedRequest.MOST_OPERATIONS);
    }

    /** Those of the product where memory is no concern. */
    public static final Limits DEFAULT = new Limits(100_000, 20_000, 20_000, 500, 0xFFFF_FFFFL);
  }

  public NamedSettings {
    secrets = List.copyOf(secrets);
  }

  /** Settings whose secrets never change. */
  public NamedSettings(
      Duration longestTtl, double maxClockDrift, List<byte[]> secrets, Limits limits) {
    this(longestTtl, maxClockDrift, secrets, limits, null);
  }

  /** The same with the members' secret; null if they have none. */
  public NamedSettings signedWith(@Nullable SharedSecret secret) {
    return new NamedSettings(longestTtl, maxClockDrift, secrets, limits, secret);
  }

  /** A holder keeps its ticket for as long as it leads, so retired secrets still check tickets. */
  List<byte[]> ticketSecrets() {
    return sharedSecret == null ? secrets : sharedSecret.bytesWithRetired();
  }

  /** What another member's clock has counted, by this one's: no less, whatever their rates are. */
  long atLeastNanos(long nanos) {
    return (long) Math.ceil(nanos / (1 - maxClockDrift));
  }

  /** Of a ttl, what a client may count on by its own clock (rule N2). */
  long leaseMillis(long ttlMillis) {
    return (long) (ttlMillis * (1 - maxClockDrift));
  }
}
