package io.election.engines;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.Election;
import io.election.client.LeasedElections;
import io.election.contracts.FaultyLink;
import io.election.fixtures.Awaiting;
import io.election.fixtures.LogLines;
import io.election.kubernetes.KubernetesElections;
import io.election.kubernetes.LeaseObjects;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The real API server with a Role for named Leases, and with slow answers. */
@Tag("long")
@Timeout(300)
class KubernetesLimitsTest {

  private static final Duration PATIENCE = Duration.ofMinutes(2);

  private static LeasedElections open(int port, int ttlSeconds) {
    return KubernetesElections.connect(Kubernetes.access(port, Kubernetes.POD))
        .ttl(Duration.ofSeconds(ttlSeconds))
        .open();
  }

  @Test
  void refusalNamesTheLeaseThatTheRoleLacks() throws Exception {
    String role = Files.readString(Path.of("../../backends/engine-kubernetes/rbac-named.yaml"));
    try (Kubernetes kubernetes = new Kubernetes()) {
      int port = kubernetes.ports().get(0);
      kubernetes.administrator().resource(role.replace("- election-token-floor", "")).update();
      try (LeasedElections elections = open(port, 15)) {
        Election billing = elections.election("billing");
        Awaiting.await("a refusal", () -> elections.trouble().orElse("").contains("403"));
        assertThat(elections.trouble().orElseThrow()).contains("the Lease election-token-floor");

        kubernetes.administrator().resource(role).update();

        assertThat(billing.awaitLeadership(PATIENCE)).isPresent();
        assertThat(elections.runOnce("report", Instant.now(), () -> {})).isTrue();
      }
      try (LeaseObjects leases =
          new LeaseObjects(Kubernetes.access(port, Kubernetes.POD), PATIENCE)) {
        assertThatThrownBy(() -> leases.jobStore().orElseThrow().read(List.of("report", "audit")))
            .hasMessageContaining("the Lease job.audit");
      }
    }
  }

  @Test
  void slowServerWorksWithTheTtlThatTheWarningNames() throws Exception {
    try (Kubernetes kubernetes = new Kubernetes();
        FaultyLink slow = new FaultyLink(kubernetes.ports().get(0), Duration.ofMillis(2_500));
        LogLines log = LogLines.open()) {
      try (LeasedElections elections = open(slow.port(), 5)) {
        elections.election("billing");
        Awaiting.await(
            "a warning", () -> log.told().toString().contains("election.client.ttl=15s"));
      }
      try (LeasedElections elections = open(slow.port(), 15)) {
        assertThat(elections.election("billing").awaitLeadership(PATIENCE)).isPresent();
        assertThat(elections.runOnce("report", Instant.now(), () -> {})).isTrue();
      }
    }
  }
}
