package io.election.contracts.lease;

import io.election.api.lease.LeaseException;
import java.util.SplittableRandom;

/** What lies between one client and the server: it delays, loses and repeats, if it is to. */
public final class LeaseNetwork {

  private static final long USUAL_NANOS = 1_000_000;

  private final World world;
  private final SplittableRandom random;
  private final long patienceNanos;
  private boolean isDirect;
  private double share;
  private long latestNanos;
  private long cutOffUntilNanos;
  private long frozenUntilNanos;

  /** Something that is asked of the server. */
  @FunctionalInterface
  public interface Exchange<T> {
    T ask() throws LeaseException;
  }

  /**
   * @param patienceNanos when a client gives a question up that gets no answer
   */
  LeaseNetwork(World world, SplittableRandom random, long patienceNanos) {
    this.world = world;
    this.random = random;
    this.patienceNanos = patienceNanos;
  }

  /** A network that only passes questions on, at once, for any number of threads. */
  static LeaseNetwork direct() {
    LeaseNetwork network =
        new LeaseNetwork(new World(World.VIRTUAL, () -> {}), new SplittableRandom(0), 0);
    network.isDirect = true;
    return network;
  }

  /**
   * @param share of the messages that are lost, late or repeated
   * @param latestNanos how late a message may be
   */
  void disturb(double share, long latestNanos) {
    this.share = share;
    this.latestNanos = latestNanos;
  }

  void cutOff(long nanos) {
    cutOffUntilNanos = world.nowNanos() + nanos;
  }

  /** The client's process stands still, wherever it is. */
  void freeze(long nanos) {
    frozenUntilNanos = world.nowNanos() + nanos;
  }

  /** For how long the client's process stands still yet. */
  long frozenForNanos() {
    return Math.max(0, frozenUntilNanos - world.nowNanos());
  }

  private void awaitThaw() {
    while (frozenForNanos() > 0) {
      world.pass(frozenForNanos());
    }
  }

  /** Takes a question to the server, and its answer back. */
  public <T> T ask(Exchange<T> exchange) throws LeaseException {
    if (isDirect) {
      return exchange.ask();
    }
    awaitThaw();
    if (isLost()) {
      throw unanswered();
    }
    travel();
    T answer = exchange.ask();
    if (isDisturbed()) {
      // Its answer is the one that comes, or nobody hears of it.
      if (random.nextBoolean()) {
        travel();
        answer = exchange.ask();
      } else {
        world.after(random.nextLong(latestNanos), () -> repeat(exchange));
      }
    }
    if (isLost()) {
      throw unanswered();
    }
    travel();
    awaitThaw();
    return answer;
  }

  private static void repeat(Exchange<?> exchange) {
    try {
      exchange.ask();
    } catch (LeaseException unheard) {
      // Nobody waits for it.
    }
  }

  private boolean isDisturbed() {
    return share > 0 && random.nextDouble() < share;
  }

  private boolean isLost() {
    return world.nowNanos() < cutOffUntilNanos || isDisturbed();
  }

  private void travel() {
    world.pass(isDisturbed() ? random.nextLong(latestNanos) : random.nextLong(USUAL_NANOS));
  }

  private LeaseException unanswered() {
    world.pass(patienceNanos);
    awaitThaw();
    return new LeaseException("no answer", null);
  }
}
