package io.election.framework.internal.elections;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Configuration;
import io.election.api.ElectionEvent;
import io.election.api.ElectionMonitor;
import io.election.api.ElectionStatus;
import io.election.api.Impediment;
import io.election.api.Member;
import io.election.api.Role;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ElectionHealthTest {

  private record Shown(ElectionStatus status, List<ElectionEvent> history)
      implements ElectionMonitor {}

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
      # A replaced member, step by step.
      0, 1, 0, , false
      0, 1, 60, , false
      0, 1, 0, NOT_FOUNDED, false
      7, 3, 60, OTHER_DIRECTORY, false
      7, 3, 60, LEARNING, false
      7, 3, 1, , true
      # A first deployment.
      0, 1, 9, NO_MAJORITY, false
      0, 1, 10, NO_MAJORITY, true
      0, 1, 10, NOT_FOUNDED, true
      0, 2, 1, NOT_FOUNDED, true
      # Its peers are away; it was removed.
      7, 1, 6, NO_MAJORITY, true
      7, 3, 60, NO_MEMBER, true
      # No leader calls it: the platform hides it, or holds the next member back, until it is ready.
      7, 3, 89, OTHER_DIRECTORY, false
      7, 3, 90, OTHER_DIRECTORY, true
      7, 2, 90, LEARNING, true
      # It has election.join and no list. It was replaced, or is added after the deployment.
      0, 0, 89, NO_MEMBER, false
      0, 0, 90, NO_MEMBER, true
      """)
  void aMemberIsUpOnceItCanVoteOrHasFoundNoCluster(
      long birth, int heard, int seconds, Impediment.Kind kind, boolean isUp) {
    assertThat(health(birth, heard, seconds, kind, false).isUp()).isEqualTo(isUp);
  }

  @Test
  void aMemberStaysDownWhileALeaderIsAdmittingIt() {
    assertThat(health(7, 3, 3600, Impediment.Kind.LEARNING, true).isUp()).isFalse();
  }

  private static ElectionHealth health(
      long birth, int heard, int seconds, Impediment.Kind kind, boolean followsLeader) {
    List<Member> members =
        IntStream.rangeClosed(1, heard == 0 ? 0 : 3)
            .mapToObj(id -> new Member(id, "localhost", id))
            .toList();
    ElectionStatus status =
        new ElectionStatus(
            "test",
            1,
            Role.FOLLOWER,
            0,
            null,
            null,
            false,
            Duration.ZERO,
            followsLeader,
            false,
            "file",
            kind == null ? null : new Impediment(kind, "the cause"),
            new Configuration(birth, 0, 0, false, members),
            members.stream()
                .map(
                    each ->
                        new ElectionStatus.MemberStatus(
                            each.id(), each.address(), each.id() == 1, each.id() <= heard, null))
                .toList(),
            Duration.ofSeconds(seconds));

    return ElectionHealth.of(new Shown(status, List.of()));
  }
}
