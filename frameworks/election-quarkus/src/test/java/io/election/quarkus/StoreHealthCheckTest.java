package io.election.quarkus;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Configuration;
import io.election.api.ElectionStatus;
import io.election.api.Impediment;
import io.election.api.Leader;
import io.election.api.Member;
import io.election.api.Role;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.HealthCheckResponse.Status;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The check {@code election store} reports a failed store, and no other impediment. */
class StoreHealthCheckTest {

  private static HealthCheckResponse check(@Nullable Impediment impediment) {
    return StoreHealthCheck.describe(
        new ElectionStatus(
            "test",
            1,
            Role.FOLLOWER,
            4,
            null,
            new Leader(2, "host:7102", 4, Instant.EPOCH),
            false,
            Duration.ZERO,
            true,
            false,
            "h2",
            impediment,
            Configuration.first(List.of(new Member(1, "host", 7101))),
            List.of(),
            Duration.ZERO));
  }

  @Test
  void workingStoreIsNamed() {
    HealthCheckResponse response = check(null);

    assertThat(response.getName()).isEqualTo("election store");
    assertThat(response.getStatus()).isEqualTo(Status.UP);
    assertThat(response.getData()).contains(Map.of("storage", "h2"));
  }

  @Test
  void failedStoreIsDownWithItsCause() {
    HealthCheckResponse response = check(new Impediment(Impediment.Kind.STORE, "disk full"));

    assertThat(response.getStatus()).isEqualTo(Status.DOWN);
    assertThat(response.getData()).contains(Map.of("storage", "h2", "failure", "disk full"));
  }

  @Test
  void lostMajorityIsNoFailureOfTheStore() {
    assertThat(check(new Impediment(Impediment.Kind.NO_MAJORITY, "1 of 3")).getStatus())
        .isEqualTo(Status.UP);
  }
}
