package io.election.simulator;

import io.election.api.named.Client;
import io.election.api.named.Hold;
import io.election.api.named.NamedResponse;
import io.election.api.named.NamedResponse.Reason;
import io.election.client.named.Change;
import io.election.client.named.ClientSession;
import io.election.client.named.ClientSession.Sent;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;

/**
 * A client of named elections with the session that a real one has, on a machine of its own: it may
 * crash and stand still, its clock drifts, and its messages get lost, delayed and doubled.
 */
final class SimulatedClient implements Contender {

  final int id;
  final SimulatedClock clock;
  private final long ttlMillis;

  /** What it wants to lead, and since when in true time. */
  final TreeMap<String, Long> wanted = new TreeMap<>();

  private final SimulatedCluster cluster;
  private final ClientNetwork network;
  private final ClientWitness witness;
  private final SplittableRandom random;
  private ClientSession session;
  private int asked = 1;
  private long process;
  private long wakeUp;
  private boolean standsStill;
  private boolean isMended;

  SimulatedClient(
      int id,
      long ttlMillis,
      SimulatedCluster cluster,
      ClientNetwork network,
      ClientWitness witness,
      SplittableRandom random) {
    this.id = id;
    this.ttlMillis = ttlMillis;
    this.cluster = cluster;
    this.network = network;
    this.witness = witness;
    this.random = random;
    this.clock = new SimulatedClock(cluster.agenda(), random.nextLong(1L << 50));
    this.session = newSession();
  }

  private ClientSession newSession() {
    UUID number = new UUID(random.nextLong(), random.nextLong());
    return new ClientSession(number, new Client("client-" + id, ""), ttlMillis);
  }

  @Override
  public boolean isLeader(String name) {
    return session.isLeader(name, clock.read());
  }

  @Override
  public long ttlMillis() {
    return ttlMillis;
  }

  void want(String name) {
    if (wanted.putIfAbsent(name, cluster.agenda().now()) == null) {
      session.want(name, 0, clock.read());
      turn();
    }
  }

  void leave(String name) {
    if (!standsStill && wanted.remove(name) != null) {
      session.leave(name, clock.read());
      turn();
    }
  }

  /** Its process is gone, and another one wants the same. */
  void crash() {
    witness.crashed(this);
    process++;
    standsStill = false;
    session = newSession();
    wanted.replaceAll((name, since) -> cluster.agenda().now());
    wanted.keySet().forEach(name -> session.want(name, 0, clock.read()));
    turn();
  }

  void standStill() {
    standsStill = true;
  }

  /** An answer that has waited may be looked at before the clock is. */
  void goOn() {
    standsStill = false;
    cluster.agenda().after(random.nextLong(ttlMillis * 100_000), this::turn);
  }

  /** It goes on, and no longer waits for an answer beyond its timeout. */
  void mend() {
    isMended = true;
    goOn();
  }

  private void turn() {
    if (standsStill) {
      return;
    }
    for (Sent sent = session.next(clock.read()); sent != null; sent = session.next(clock.read())) {
      send(sent);
    }
    List<Change> changes = session.takeChanges();
    witness.turned(this, changes, wanted.keySet());
    for (String name : wanted.keySet()) {
      Hold hold = session.hold(name, clock.read());
      if (hold != null) {
        witness.holds(this, hold, clock.read(), session.leaseEndNanos(name));
      }
    }
    long number = ++wakeUp;
    long next = session.wakeUpAtNanos();
    if (next != Long.MAX_VALUE) {
      cluster
          .agenda()
          .after(
              Math.max(1, clock.untilItShows(next)),
              () -> {
                if (number == wakeUp) {
                  turn();
                }
              });
    }
  }

  private void send(Sent sent) {
    Exchange exchange = new Exchange(sent);
    SimulatedNode node = cluster.node(asked);
    network.carry(
        id,
        () -> {
          SimulatedNode receiver = network.receiver(node);
          receiver.ask(sent.request(), answer -> exchange.answeredBy(receiver, answer));
        });
    long patience = ttlMillis * 1_000_000 / 2 + random.nextLong(ttlMillis * 500_000);
    exchange.await(patience, random.nextInt(8) == 0 ? 4 : 1);
  }

  /** One request and its answer, which comes once, or not at all. */
  private final class Exchange {

    private final Sent sent;
    private final long asker = process;
    private boolean isOver;

    private Exchange(Sent sent) {
      this.sent = sent;
    }

    private void answeredBy(SimulatedNode node, NamedResponse answer) {
      Integer leader = node.runs() ? cluster.viewOf(node).leaderId() : null;
      network.carry(id, () -> take(answer, leader == null ? 0 : leader));
    }

    private void take(NamedResponse answer, int leader) {
      if (standsStill && asker == process && !isOver) {
        // It waits in a buffer of the machine.
        cluster.agenda().after(ttlMillis * 50_000, () -> take(answer, leader));
      } else if (asker == process && !isOver) {
        isOver = true;
        if (answer instanceof NamedResponse.Refused refusal
            && refusal.reason() == Reason.NOT_LEADING) {
          asked = leader == 0 ? 1 + asked % cluster.nodes().size() : leader;
        }
        session.answered(sent, answer, clock.read());
        turn();
      }
    }

    private void await(long patienceNanos, int times) {
      cluster
          .agenda()
          .after(
              patienceNanos,
              () -> {
                if (times == 1 || isMended) {
                  giveUp();
                } else {
                  await(patienceNanos, times - 1);
                }
              });
    }

    private void giveUp() {
      if (standsStill && asker == process && !isOver) {
        cluster.agenda().after(ttlMillis * 50_000, this::giveUp);
      } else if (asker == process && !isOver) {
        isOver = true;
        asked = anyNode();
        session.failed(sent, clock.read());
        turn();
      }
    }
  }

  private int anyNode() {
    return 1 + random.nextInt(cluster.nodes().size());
  }

  @Override
  public String toString() {
    return "client " + id;
  }
}
