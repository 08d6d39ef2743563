package io.election.framework;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.lease.LeaseException;
import io.election.framework.internal.modes.StoredMark;
import io.election.member.keys.KeySource;
import io.election.tasks.internal.MemoryJobStore;
import io.election.tasks.schedule.JobRunner;
import io.election.test.FakeElection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StoredMarkTest {

  private static final Duration TTL = Duration.ofSeconds(5);

  private final MemoryJobStore store = new MemoryJobStore();
  private final FakeElection election = new FakeElection(1, 3);
  private final StoredMark mark = newMark();
  private long nanos;

  private StoredMark newMark() {
    return new StoredMark("mark", store, new JobRunner("ada", TTL, 0, () -> "run"), () -> nanos);
  }

  private void leaderStores(long token) throws LeaseException {
    FakeElection other = new FakeElection();
    other.grant(token);
    assertThat(newMark().sinceUnmarkedLeader(other)).isEmpty();
    other.stop();
  }

  @BeforeEach
  void followANewLeader() throws LeaseException {
    election.leaderIs(2);
    assertThat(mark.sinceUnmarkedLeader(election)).isEmpty();
    nanos += TTL.toNanos();
  }

  @AfterEach
  void stop() {
    election.stop();
  }

  @Test
  void leaderWithoutAMarkCountsUntilTheNextLeadership() throws LeaseException {
    assertThat(mark.sinceUnmarkedLeader(election)).contains(Duration.ZERO);
    nanos += 3;
    election.grant();
    mark.observe(election);
    nanos += 7;
    assertThat(mark.sinceUnmarkedLeader(election)).contains(Duration.ofNanos(7));
  }

  @Test
  void successorsMarkDoesNotHideIt() throws LeaseException {
    assertThat(mark.sinceUnmarkedLeader(election)).contains(Duration.ZERO);
    nanos += 3;
    election.leaderIs(3);
    mark.observe(election);
    leaderStores(election.leader().orElseThrow().term());
    nanos += 7;
    assertThat(mark.sinceUnmarkedLeader(election)).contains(Duration.ofNanos(7));
  }

  @Test
  void markedLeaderAndOwnLeadershipsDoNotCount() throws LeaseException {
    leaderStores(election.leader().orElseThrow().term());
    election.grant();
    mark.observe(election);
    election.revoke();
    election.grant();
    assertThat(mark.sinceUnmarkedLeader(election)).isEmpty();
    var written = store.read(List.of("mark"));
    assertThat(mark.sinceUnmarkedLeader(election)).isEmpty();
    assertThat(store.read(List.of("mark"))).isEqualTo(written);
  }

  @Test
  void higherMarkOfAnEarlierEngineIsReplaced() throws LeaseException {
    leaderStores(1000);
    leaderStores(election.leader().orElseThrow().term());
    election.leaderIs(3);
    mark.observe(election);
    election.grant();
    assertThat(mark.sinceUnmarkedLeader(election)).contains(Duration.ZERO);
  }

  @Test
  void storeWithoutItsJarIsRefused() {
    KeySource keys =
        KeySource.of(Map.of("election.engine", "other", "election.schedule.store", "jdbc"));
    assertThatThrownBy(ElectionRuntime.builder(keys, "shop").build()::start)
        .hasMessageContaining("needs the dependency io.election:engine-jdbc");
  }
}
