package io.election.client;

import static io.election.fixtures.Awaiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Election;
import io.election.api.Leader;
import io.election.api.lease.Grant;
import io.election.api.lease.LeaseBackend;
import io.election.api.lease.Owner;
import io.election.api.lease.Renewal;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A follower on a backend whose server does not store when a lease began. */
class OwnBackendTest {

  private record HeldBy(Leader holder) implements LeaseBackend {
    @Override
    public List<Grant> acquire(Collection<String> names, Owner owner, Duration ttl) {
      return List.of();
    }

    @Override
    public Map<Grant, Renewal> renew(Collection<Grant> grants) {
      return Map.of();
    }

    @Override
    public void release(Collection<Grant> grants) {}

    @Override
    public Optional<Leader> observe(String name) {
      return Optional.of(holder);
    }

    @Override
    public void prefer(String name, String candidate) {}

    @Override
    public String description() {
      return "held by another replica";
    }

    @Override
    public void close() {}
  }

  static Stream<Instant> placeholders() {
    return Stream.of(Instant.EPOCH, Instant.MIN, Instant.MAX, null);
  }

  @ParameterizedTest
  @MethodSource("placeholders")
  void followerKnowsTheLeader(Instant since) {
    assertFollowerKnows(new Leader("grace", "", 7, since));
  }

  @ParameterizedTest
  @MethodSource("placeholders")
  void followerKnowsALeaderOfItsOwnName(Instant since) {
    assertFollowerKnows(new Leader("ada", "", 7, since));
  }

  private static void assertFollowerKnows(Leader holder) {
    try (LeasedElections client =
        LeasedElections.on(clock -> new HeldBy(holder)).name("ada").open()) {
      Election billing = client.election("billing");

      await("the follower knows a leader", () -> billing.leader().isPresent());

      assertThat(billing.leader()).contains(holder);
    }
  }
}
