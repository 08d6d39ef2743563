package io.election.contracts.lease;

import io.election.api.lease.Grant;
import io.election.api.lease.LeaseBackend;
import io.election.api.lease.Owner;
import io.election.client.lease.RecordBackend;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/** Replicas on one table. No name may have two leaders, and tokens must rise. */
final class Replicas {
  static final Duration TTL = Duration.ofSeconds(5);

  final World world = new World(World.VIRTUAL, this::check);
  final SimulatedTable table = new SimulatedTable(world);
  final List<LeaseClient> running = new ArrayList<>();
  final Map<LeaseClient, SimulatedTable> tables = new HashMap<>();

  /** The names that are checked. */
  final List<String> names;

  /** The grant with the highest token of each name. */
  final Map<String, Grant> latest = new HashMap<>();

  private final SplittableRandom random;
  private final double drift;
  private int started;

  Replicas(int nameCount, double drift, SplittableRandom random) {
    this.names = IntStream.range(0, nameCount).mapToObj(number -> "shards/" + number).toList();
    this.drift = drift;
    this.random = random;
  }

  private record Server(SimulatedTable table) implements LeaseServer {
    @Override
    public LeaseBackend connect(LongSupplier clock, LeaseNetwork network) {
      return new RecordBackend(new DistantRecords(table, network), clock);
    }

    @Override
    public void restart() {}

    @Override
    public void close() {}
  }

  LeaseClient start() {
    return start(names);
  }

  LeaseClient start(List<String> wanted) {
    Owner owner = new Owner("replica-" + started % 3, "", Integer.toString(started));
    started++;
    LeaseNetwork network = new LeaseNetwork(world, random.split(), nanos(0.125));
    double rate = random.nextBoolean() ? 1 : 1 / (1 - drift);
    SimulatedTable own = new SimulatedTable(table);
    own.savesRequests = started % 3 != 0;
    LeaseClient replica = new LeaseClient(world, network, new Server(own), owner, TTL, rate, drift);
    running.add(replica);
    tables.put(replica, own);
    wanted.forEach(replica::want);
    return replica;
  }

  void kill(LeaseClient replica) {
    replica.kill();
    running.remove(replica);
  }

  static long nanos(double ttls) {
    return (long) (ttls * TTL.toNanos());
  }

  void pass(double ttls) {
    world.pass(nanos(ttls));
  }

  void requireLeaders() {
    for (String name : names) {
      require(
          running.stream().anyMatch(replica -> replica.grant(name) != null),
          "nobody leads " + name);
    }
  }

  static void require(boolean condition, String violation) {
    if (!condition) {
      throw new AssertionError(violation);
    }
  }

  private void check() {
    for (String name : names) {
      Grant leader = null;
      for (LeaseClient replica : running) {
        Grant grant = replica.grant(name);
        if (grant != null && leader != null) {
          throw new AssertionError("two lead: " + leader + " and " + grant);
        }
        leader = grant == null ? leader : grant;
      }
      Grant before = leader == null ? null : latest.put(name, leader);
      if (before != null && !before.equals(leader) && leader.token() <= before.token()) {
        throw new AssertionError("the token does not rise: " + leader + " after " + before);
      }
    }
  }
}
