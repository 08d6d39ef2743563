package io.election.engines;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.lease.Grant;
import io.election.api.lease.LeaseBackend;
import io.election.api.lease.LeaseException;
import io.election.api.lease.Owner;
import io.election.client.lease.DistantRecords;
import io.election.client.lease.LeaseBackendContract;
import io.election.client.lease.LeaseServer;
import io.election.client.lease.Network;
import io.election.client.lease.RecordBackend;
import io.election.kubernetes.LeaseObjects;
import io.fabric8.kubernetes.client.ConfigBuilder;
import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The contract on the real API server, and what a pod is told that may not take part. */
@Tag("long")
@Timeout(180)
class KubernetesLeaseTest extends LeaseBackendContract {

  private static final Duration PATIENT = Duration.ofMinutes(1);

  private static Kubernetes kubernetes;

  @BeforeAll
  static void startKubernetes() throws Exception {
    kubernetes = new Kubernetes();
  }

  @AfterAll
  static void stopKubernetes() {
    if (kubernetes != null) {
      kubernetes.close();
    }
  }

  private static ConfigBuilder as(String token) {
    return new ConfigBuilder(Kubernetes.access(kubernetes.ports().get(0), token));
  }

  @Override
  protected LeaseServer startServer() {
    kubernetes.administrator().leases().delete();
    return new LeaseServer() {
      @Override
      public LeaseBackend connect(LongSupplier clock, Network network) {
        return new RecordBackend(
            new DistantRecords(new LeaseObjects(as(Kubernetes.POD).build(), PATIENT), network),
            clock);
      }

      @Override
      public void restart() {
        kubernetes.kill();
        kubernetes.start();
      }

      @Override
      public void close() {}
    };
  }

  @Override
  protected int seeds() {
    return 1;
  }

  @Test
  void whoCannotTakePartIsToldWhy() {
    assertRefused(as("guess"), "does not accept the login");
    assertRefused(
        as(Kubernetes.POD).withNamespace("kube-system"), "needs get, create and update on leases");
    assertRefused(as(Kubernetes.ADMINISTRATOR).withNamespace("typo"), "has no namespace typo");
    assertRefused(
        as(Kubernetes.POD).withTrustCerts(false), "certificate of Kubernetes is not trusted");
  }

  private static void assertRefused(ConfigBuilder access, String cause) {
    assertThatThrownBy(() -> acquire(access, List.of("billing"))).hasMessageContaining(cause);
  }

  @Test
  void everyNameMakesAnObjectThatKubernetesTakes() throws LeaseException {
    List<String> names = List.of("shards/17", "Shards/17", "請求", "-", "x".repeat(255));

    assertThat(acquire(as(Kubernetes.POD), names)).extracting(Grant::name).isEqualTo(names);
  }

  private static List<Grant> acquire(ConfigBuilder access, List<String> names)
      throws LeaseException {
    try (LeaseBackend backend =
        new RecordBackend(new LeaseObjects(access.build(), PATIENT), System::nanoTime)) {
      return backend.acquire(names, new Owner("ada", "", "1"), PATIENT);
    }
  }
}
