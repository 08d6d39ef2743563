package io.election.quarkus;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Configuration;
import io.election.api.ElectionStatus;
import io.election.api.ElectionStatus.MemberStatus;
import io.election.api.Impediment;
import io.election.api.Member;
import io.election.api.Role;
import io.election.member.runtime.MemberRuntime;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ImpedimentHealthCheckTest {

  @Test
  void nothingImpedes() {
    HealthCheckResponse ready = ImpedimentHealthCheck.describe(null, List.of());

    assertThat(ready.getName()).isEqualTo("election");
    assertThat(ready.getStatus()).isEqualTo(HealthCheckResponse.Status.UP);
    assertThat(ready.getData()).isEmpty();
  }

  @Test
  void aReplicaWhoseServerIsAwayStaysReadyAndSaysSo() {
    HealthCheckResponse ready =
        ImpedimentHealthCheck.describe(
            new Impediment(Impediment.Kind.ENGINE, "etcd is away"), List.of());

    assertThat(ready.getStatus()).isEqualTo(HealthCheckResponse.Status.UP);
    assertThat(ready.getData())
        .hasValue(
            Map.of(
                "kind",
                "ENGINE",
                "detail",
                "the server of the election engine fails; the log says why"));
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "ENGINE")
  void anyImpedimentIsNotReadyAndSaysWhy(Impediment.Kind kind) {
    HealthCheckResponse impeded =
        ImpedimentHealthCheck.describe(new Impediment(kind, "the disk is full"), List.of());

    assertThat(impeded.getStatus()).isEqualTo(HealthCheckResponse.Status.DOWN);
    assertThat(impeded.getData())
        .hasValue(Map.of("kind", kind.name(), "detail", "the disk is full"));
  }

  /**
   * C11: it may have to be admitted, and a rolling restart goes on with the next node once it is
   * ready.
   */
  @Test
  void aNewDirectoryIsNotReadyBeforeALeaderWasHeard() {
    Configuration first = Configuration.first(List.of(new Member(1, "host", 7101)));

    assertThat(MemberRuntime.impediment(status(first))).isNotNull();
    assertThat(MemberRuntime.impediment(status(first.electedIn(1, 7, first.members())))).isNull();
  }

  /** A script would otherwise restart the next node, although this one has a wrong secret. */
  @Test
  void aRestartedNodeIsReadyOnlyOnceItHasHeardAMajority() {
    List<Member> members =
        List.of(new Member(1, "a", 7101), new Member(2, "b", 7101), new Member(3, "c", 7101));
    Configuration founded = Configuration.first(members).electedIn(1, 7, members);
    MemberStatus self = new MemberStatus(1, "a:7101", true, true, Duration.ZERO);
    MemberStatus heard = new MemberStatus(2, "b:7101", false, true, Duration.ZERO);
    ImpedimentHealthCheck.Start start = new ImpedimentHealthCheck.Start();

    assertThat(start.impediment(status(founded, self)))
        .extracting(Impediment::kind)
        .isEqualTo(Impediment.Kind.NO_MAJORITY);
    assertThat(start.impediment(status(founded, self, heard))).isNull();
    assertThat(start.impediment(status(founded, self))).as("during a later election").isNull();
  }

  private static ElectionStatus status(Configuration configuration, MemberStatus... members) {
    return new ElectionStatus(
        "test",
        1,
        Role.FOLLOWER,
        0,
        null,
        null,
        false,
        Duration.ZERO,
        false,
        false,
        "file",
        null,
        configuration,
        List.of(members),
        Duration.ZERO);
  }
}
