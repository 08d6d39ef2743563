package io.election.engine.driver;

import io.election.api.named.NamedResponse;
import io.election.api.named.Numbered;
import io.election.engine.named.NamedEffect;
import io.election.engine.named.NamedElections;
import java.time.Duration;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;

/**
 * What a node has done about named elections, and how much there is of them. The thread that turns
 * the driver counts, and anybody may read.
 */
public final class NamedTally {

  private static final long BETWEEN_COUNTS_NANOS = 1_000_000_000;

  private final LongSupplier clock;
  private final LongAdder grants = new LongAdder();
  private final LongAdder keepAlives = new LongAdder();
  private final LongAdder conflicts = new LongAdder();
  private volatile Extent extent = Extent.NONE;
  private volatile double memoryUsage;
  private volatile int holdersOfEarlierSecrets;
  private volatile long shortestTtlNanos = Long.MAX_VALUE;
  private long nextCountNanos = Long.MIN_VALUE;

  private record Extent(int sessions, int names, long inheritsUntilNanos) {

    static final Extent NONE = new Extent(0, 0, Long.MIN_VALUE);

    boolean isOf(NamedElections elections) {
      return sessions == elections.sessions()
          && names == elections.names()
          && inheritsUntilNanos == elections.inheritsUntilNanos();
    }
  }

  /**
   * @param clock the one that the elections go by; safe for use by any thread
   */
  public NamedTally(LongSupplier clock) {
    this.clock = clock;
  }

  /** They took a step. */
  void stepped(NamedElections elections, long nowNanos) {
    if (nowNanos >= nextCountNanos || elections.sessions() == 0) {
      nextCountNanos = nowNanos + BETWEEN_COUNTS_NANOS;
      holdersOfEarlierSecrets = elections.holdersOfEarlierSecrets();
      shortestTtlNanos = elections.shortestTtlNanos();
    }
    memoryUsage = elections.memoryUsage();
    if (!extent.isOf(elections)) {
      extent = new Extent(elections.sessions(), elections.names(), elections.inheritsUntilNanos());
    }
  }

  /**
   * They want this done.
   *
   * @param term in which the node leads; a token of an earlier one was granted by another node
   */
  void count(NamedEffect effect, long term) {
    switch (effect) {
      case NamedEffect.Answer answer -> {
        if (answer.response() instanceof NamedResponse.KeptAlive
            || answer.response() instanceof NamedResponse.Candidature) {
          keepAlives.increment();
        }
      }
      case NamedEffect.Changed changed -> {
        if (changed.change().holder() != null && Numbered.term(changed.change().token()) == term) {
          grants.increment();
        }
      }
      case NamedEffect.Conflict _ -> conflicts.increment();
      case NamedEffect.LeaseCapWanted _,
          NamedEffect.TableWritten _,
          NamedEffect.TableDropped _,
          NamedEffect.GrantsDelayed _,
          NamedEffect.Warning _,
          NamedEffect.TermUsedUp _ -> {}
    }
  }

  /** How many clients take part; 0 while this node does not lead. */
  public int sessions() {
    return extent.sessions();
  }

  /** How many names somebody leads or wants; 0 while this node does not lead. */
  public int names() {
    return extent.names();
  }

  /** The used share of the memory for names and sessions; 0 while this node does not lead. */
  public double memoryUsage() {
    return memoryUsage;
  }

  /** How many holders have tickets of an earlier shared secret; 0 while this node does not lead. */
  public int holdersOfEarlierSecrets() {
    return holdersOfEarlierSecrets;
  }

  /** The shortest ttl of a holder; centuries if there is none, or this node does not lead. */
  public Duration shortestTtl() {
    return Duration.ofNanos(shortestTtlNanos);
  }

  /** How often this node gave a name to a client. */
  public long grants() {
    return grants.sum();
  }

  /** How often a client kept what it leads, by one request for all of it. */
  public long keepAlives() {
    return keepAlives.sum();
  }

  /** How often two clients said that they lead one name (rule N16). */
  public long conflicts() {
    return conflicts.sum();
  }

  /** How long nothing is granted yet, since holders of an earlier leader may come (rule N13). */
  public Duration inheriting() {
    long until = extent.inheritsUntilNanos();
    return until == Long.MIN_VALUE
        ? Duration.ZERO
        : Duration.ofNanos(Math.max(0, until - clock.getAsLong()));
  }
}
