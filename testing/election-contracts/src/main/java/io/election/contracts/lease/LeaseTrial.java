package io.election.contracts.lease;

import io.election.api.lease.Grant;
import io.election.api.lease.Owner;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Clients lead names by the leases of a server while everything fails, and somebody who knows the
 * true time looks on: there are never two leaders of a name, and tokens rise. Then all is mended,
 * and every name has a leader soon.
 */
public final class LeaseTrial {

  private static final List<String> NAMES = List.of("billing", "shards/17");
  private static final double MAX_CLOCK_DRIFT = 0.1;

  private final LeaseServer server;
  private final Duration shortestTtl;
  private final SplittableRandom random;
  private final World world;
  private final List<LeaseClient> clients = new ArrayList<>();
  private final Map<String, Grant> latest = new HashMap<>();
  private final Duration longestTtl;
  private int leaderships;
  private boolean isCalm;

  /** Something that must not be. */
  public static final class Violation extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private Violation(String format, Object... arguments) {
      super(String.format(Locale.ROOT, format, arguments));
    }
  }

  /**
   * @param shortestTtl some clients ask for four times as much
   * @param passing see {@link LeaseBackendContract#passing}
   */
  public LeaseTrial(
      LeaseServer server, Duration shortestTtl, LongUnaryOperator passing, long seed) {
    this.server = server;
    this.shortestTtl = shortestTtl;
    this.longestTtl = shortestTtl.multipliedBy(4);
    this.random = new SplittableRandom(seed);
    this.world = new World(passing, this::look);
  }

  /**
   * Runs it.
   *
   * @param ttls how long everything fails, in longest ttls
   * @return how many leaderships there were
   * @throws Violation if a promise is broken
   */
  public int run(int ttls) {
    for (int id = 0; id < 3; id++) {
      clients.add(newClient(id));
    }
    clients.forEach(client -> NAMES.forEach(client::want));
    world.after(random.nextLong(longestTtl.toNanos()), this::strike);
    world.pass(ttls * longestTtl.toNanos());
    isCalm = true;
    clients.forEach(client -> client.network.disturb(0, 1));
    // What is under way may be late, and who led last may be gone.
    world.pass(6 * longestTtl.toNanos());
    for (String name : NAMES) {
      if (clients.stream().allMatch(client -> client.grant(name) == null)) {
        throw new Violation("nobody leads %s, though all want to and nothing fails", name);
      }
    }
    return leaderships;
  }

  private LeaseClient newClient(int id) {
    Duration ttl = random.nextBoolean() ? shortestTtl : longestTtl;
    LeaseNetwork network = new LeaseNetwork(world, random.split(), ttl.toNanos() / 8);
    network.disturb(random.nextDouble(0.3), ttl.toNanos() * 3 / 2);
    Owner owner = new Owner("client-" + id, "", Long.toHexString(random.nextLong()));
    double rate = random.nextBoolean() ? 1 : 1 / (1 - MAX_CLOCK_DRIFT);
    return new LeaseClient(world, network, server, owner, ttl, rate, MAX_CLOCK_DRIFT);
  }

  private void strike() {
    if (isCalm) {
      return;
    }
    int id = random.nextInt(clients.size());
    LeaseClient client = clients.get(id);
    String name = NAMES.get(random.nextInt(NAMES.size()));
    switch (random.nextInt(7)) {
      case 0 -> {
        client.kill();
        clients.set(id, newClient(id));
        NAMES.forEach(clients.get(id)::want);
      }
      case 1, 2 -> client.network.freeze(random.nextLong(2 * longestTtl.toNanos()));
      case 3, 4 -> client.network.cutOff(random.nextLong(2 * longestTtl.toNanos()));
      case 5 -> {
        client.leave(name);
        client.want(name);
      }
      default -> client.prefer(name, "client-" + random.nextInt(clients.size()));
    }
    world.after(random.nextLong(longestTtl.toNanos()), this::strike);
  }

  private void look() {
    for (String name : NAMES) {
      Grant leader = null;
      for (LeaseClient client : clients) {
        Grant grant = client.grant(name);
        if (grant != null && leader != null) {
          throw new Violation(
              "after %d ms two lead %s: %s and %s",
              world.nowNanos() / 1_000_000, name, leader, grant);
        }
        leader = grant == null ? leader : grant;
      }
      compare(leader, latest.get(name));
    }
  }

  private void compare(@Nullable Grant leader, @Nullable Grant before) {
    if (leader == null || leader.equals(before)) {
      return;
    }
    if (before != null && leader.token() <= before.token()) {
      throw new Violation("the token does not rise: %s after %s", leader, before);
    }
    leaderships++;
    latest.put(leader.name(), leader);
  }
}
