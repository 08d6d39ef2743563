package io.election.examples.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Elections;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.QuarkusTestProfile;
import io.quarkus.test.junit.TestProfile;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A member keeps its job records in the application's database. */
@QuarkusTest
@TestProfile(MemberWithJobStoreTest.WithStore.class)
@Tag("long")
class MemberWithJobStoreTest {

  @Inject Elections elections;

  public static class WithStore implements QuarkusTestProfile {
    @Override
    public Map<String, String> getConfigOverrides() {
      return Map.of("election.schedule.store", "jdbc", "election.client.ttl", "1m");
    }
  }

  @Test
  void firingRunsOnce() {
    Instant due = Instant.now();
    assertThat(elections.runOnce("report", due, () -> {})).isTrue();
    assertThat(elections.runOnce("report", due, () -> {})).isFalse();
  }
}
