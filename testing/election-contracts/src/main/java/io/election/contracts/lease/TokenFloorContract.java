package io.election.contracts.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Leader;
import io.election.api.lease.Grant;
import io.election.api.lease.LeaseBackend;
import io.election.api.lease.LeaseException;
import io.election.api.lease.Owner;
import io.election.api.lease.Renewal;
import io.election.api.lease.TokenFloor;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Every server stores a floor for tokens, and only raises it (rules F1, F2). */
public abstract class TokenFloorContract {

  private static final Duration LONG_TTL = Duration.ofMinutes(1);
  private static final Owner ADA = new Owner("ada", "n1:8080", "1");

  /** A server without any record. */
  protected abstract LeaseServer startServer() throws Exception;

  @Test
  public void tokensStayAboveTheFloor() throws Exception {
    try (LeaseServer server = startServer()) {
      checkFloors(server);
    }
  }

  /** Raises the floor in steps, each by another process. One step crosses 32 bits by counting. */
  public static void checkFloors(LeaseServer server) throws LeaseException {
    try (LeaseBackend earlier = connect(server)) {
      Grant held = grant(earlier, "held");
      long highest = lead(earlier, "billing");
      for (long floor : List.of(1_000L, Integer.MAX_VALUE - 1L, 7L << 32, TokenFloor.HIGHEST)) {
        try (LeaseBackend raising = connect(server);
            LeaseBackend lowering = connect(server)) {
          raising.raiseTokenFloor(floor);
          // A process that wins nothing stores the floor, too.
          assertThat(raising.acquire(List.of("held"), new Owner("bob", "", "2"), LONG_TTL))
              .isEmpty();
          lowering.raiseTokenFloor(1);
          for (LeaseBackend backend : List.of(earlier, lowering, raising)) {
            long token = lead(backend, "billing");
            assertThat(token).isGreaterThan(floor).isGreaterThan(highest);
            highest = token;
          }
          assertThat(lead(lowering, "new-" + floor)).as("a new name").isGreaterThan(floor);
        }
      }
      // Leaderships from before and after the raise go on side by side.
      Grant later = grant(earlier, "billing");
      for (int round = 0; round < 3; round++) {
        assertThat(earlier.renew(List.of(held, later)))
            .isEqualTo(Map.of(held, Renewal.RENEWED, later, Renewal.RENEWED));
      }
      assertThat(grant(earlier, "billing").token()).isGreaterThan(later.token());
      earlier.release(List.of(held, later));
      assertThat(earlier.observe("held")).isEmpty();
      assertThat(earlier.observe("billing")).isPresent();
    }
  }

  private static LeaseBackend connect(LeaseServer server) {
    World world = new World(World.VIRTUAL, () -> {});
    return server.connect(
        world::nowNanos, new LeaseNetwork(world, new SplittableRandom(1), LONG_TTL.toNanos()));
  }

  private static Grant grant(LeaseBackend backend, String name) throws LeaseException {
    List<Grant> grants = backend.acquire(List.of(name), ADA, LONG_TTL);
    assertThat(grants).hasSize(1);
    return grants.get(0);
  }

  /** Goes through one leadership, and returns its token. */
  private static long lead(LeaseBackend backend, String name) throws LeaseException {
    Grant grant = grant(backend, name);
    assertThat(backend.renew(List.of(grant))).isEqualTo(Map.of(grant, Renewal.RENEWED));
    assertThat(backend.observe(name).map(Leader::term)).contains(grant.token());
    backend.release(List.of(grant));
    assertThat(backend.observe(name)).isEmpty();
    return grant.token();
  }
}
