package io.election.framework.internal.elections;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.member.keys.KeySource;
import io.election.member.keys.Settings;
import io.election.tasks.internal.GivesWay;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The effect of health checks on named elections; the test says when they are asked. */
class HealthObstacleTest {

  private final Set<GivesWay> entered = new HashSet<>();
  private final List<String> givingWay = new ArrayList<>();
  private boolean isHealthy;
  private final HealthObstacle health = new HealthObstacle(() -> isHealthy, () -> entered);

  private void enter(String name) {
    entered.add(
        obstacle -> {
          givingWay.add(name);
          return () -> givingWay.remove(name);
        });
  }

  private List<String> after(int looks, boolean healthy) {
    isHealthy = healthy;
    for (int look = 0; look < looks; look++) {
      health.look();
    }
    return givingWay;
  }

  @Test
  void onlyALastingChangeCountsAndCoversLaterNames() {
    enter("billing");
    assertThat(after(3, false)).isEmpty();
    assertThat(after(1, true)).isEmpty();
    assertThat(after(3, false)).isEmpty();
    assertThat(after(1, false)).containsExactly("billing");
    enter("reports");
    assertThat(after(10, true)).containsExactly("billing", "reports");
    assertThat(after(1, true)).isEmpty();
  }

  @Test
  void unusableKeyDoesNotStopAReplicaOnABackend() {
    for (String value : List.of("true", "perhaps")) {
      Settings keys = Settings.of(KeySource.of(Map.of("election.resign-when-unhealthy", value)));
      assertThat(HealthObstacle.check(keys, null, false)).isEmpty();
    }
  }
}
