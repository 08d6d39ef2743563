package io.election.contracts.lease;

import io.election.api.lease.Grant;
import io.election.api.lease.LeaseBackend;
import io.election.api.lease.LeaseException;
import io.election.api.lease.Owner;
import io.election.client.lease.LeaseSession;
import io.election.client.lease.LeaseSession.Answer;
import io.election.client.lease.LeaseSession.Call;
import io.election.client.lease.LeaseSession.Change;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** A process that takes part, with a clock and a network of its own. */
final class LeaseClient {

  final LeaseNetwork network;
  private final World world;
  private final double rate;
  private final LeaseBackend backend;
  private final LeaseSession session;
  private long turns;
  private boolean isDead;

  /**
   * @param rate how fast its clock runs
   */
  LeaseClient(
      World world,
      LeaseNetwork network,
      LeaseServer server,
      Owner owner,
      Duration ttl,
      double rate,
      double maxClockDrift) {
    this.world = world;
    this.network = network;
    this.rate = rate;
    this.backend = server.connect(this::clock, network);
    this.session = new LeaseSession(owner, ttl, maxClockDrift, backend.callPolicy());
  }

  /** Goes on whatever happens to the process. */
  private long clock() {
    return (long) (world.nowNanos() * rate);
  }

  /** By which grant it leads at this instant. */
  @Nullable Grant grant(String name) {
    return isDead ? null : session.grant(name, clock());
  }

  void want(String name) {
    session.want(name);
    turn();
  }

  void leave(String name) {
    session.leave(name, clock());
    turn();
  }

  void kill() {
    isDead = true;
  }

  /** Asks for a hand-over, as a person does. */
  void prefer(String name, String candidate) {
    try {
      backend.prefer(name, candidate);
    } catch (LeaseException unheard) {
      // Then not.
    }
  }

  private void turn() {
    if (isDead) {
      return;
    }
    long frozenNanos = network.frozenForNanos();
    if (frozenNanos > 0) {
      turnAfter(frozenNanos);
      return;
    }
    session.next(clock()).forEach(call -> world.after(0, () -> make(call)));
    for (Change change : session.takeChanges()) {
      if (change instanceof Change.Unwanted unwanted) {
        String name = unwanted.grant().name();
        session.leave(name, clock());
        session.want(name);
        session.next(clock()).forEach(call -> world.after(0, () -> make(call)));
      }
    }
    long wakeUp = session.wakeUpAtNanos();
    if (wakeUp < Long.MAX_VALUE) {
      turnAfter(Math.max(1, (long) Math.ceil((wakeUp - clock()) / rate)));
    }
  }

  /** Whatever was to be the next turn is so no more. */
  private void turnAfter(long nanos) {
    long turn = ++turns;
    world.after(
        nanos,
        () -> {
          if (turn == turns) {
            turn();
          }
        });
  }

  private void make(Call call) {
    try {
      Answer answer = call.make(backend);
      answer.tell(clock());
    } catch (LeaseException failure) {
      call.failed(clock());
    }
    turn();
  }
}
