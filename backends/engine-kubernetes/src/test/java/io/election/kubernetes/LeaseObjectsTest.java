package io.election.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.lease.LeaseBackend;
import io.election.api.lease.LeaseException;
import io.election.api.lease.Owner;
import io.election.client.lease.LeaseRecord;
import io.election.client.lease.LeaseRecords;
import io.election.client.lease.RecordBackend;
import io.election.contracts.lease.DistantRecords;
import io.election.contracts.lease.LeaseBackendContract;
import io.election.contracts.lease.LeaseNetwork;
import io.election.contracts.lease.LeaseServer;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.NamespacedKubernetesClient;
import io.fabric8.kubernetes.client.server.mock.KubernetesCrudDispatcher;
import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import io.fabric8.mockwebserver.Context;
import io.fabric8.mockwebserver.MockWebServer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;

/** Leases as objects of a server that does with them what Kubernetes does. */
class LeaseObjectsTest extends LeaseBackendContract {

  private static final Duration TTL = Duration.ofMinutes(1);

  /** It keeps nothing while it is down, so it is never stopped here. */
  private record Server(KubernetesMockServer objects) implements LeaseServer {

    static Server start() {
      KubernetesMockServer objects =
          new KubernetesMockServer(
              new Context(),
              new MockWebServer(),
              new HashMap<>(),
              new KubernetesCrudDispatcher(),
              false);
      objects.init();
      return new Server(objects);
    }

    LeaseObjects connect() {
      try (NamespacedKubernetesClient client = objects.createClient()) {
        Config cluster = client.getConfiguration();
        return new LeaseObjects(cluster, TTL);
      }
    }

    @Override
    public LeaseBackend connect(LongSupplier clock, LeaseNetwork network) {
      return new RecordBackend(new DistantRecords(connect(), network), clock);
    }

    @Override
    public void restart() {}

    @Override
    public void close() {
      objects.destroy();
    }
  }

  @Override
  protected LeaseServer startServer() {
    return Server.start();
  }

  @Override
  protected int seeds() {
    return 1;
  }

  @Test
  void listReadsAllPagesAndOnlyTheLeasesOfItsGroup() throws LeaseException {
    try (ApiServer server = new ApiServer();
        LeaseObjects objects = new LeaseObjects(server.access(), TTL)) {
      int leases = LeaseRequests.LEASES_A_PAGE + 1;
      for (int number = 0; number < leases; number++) {
        objects.write(
            new LeaseRecord("orders/" + number, null, 1, TTL, ""), LeaseObjects.NO_VERSION);
      }
      objects.write(new LeaseRecord("prices/0", null, 1, TTL, ""), LeaseObjects.NO_VERSION);
      server.requests.clear();

      assertThat(objects.list("prices/")).containsOnlyKeys("prices/0");
      assertThat(server.requests).hasSize(1);
      assertThat(objects.list("orders/")).hasSize(leases);

      server.refusal = 403;
      assertThatExceptionOfType(LeaseException.class)
          .isThrownBy(() -> objects.list("orders/"))
          .withMessageEndingWith("partitions also need list");
    }
  }

  @Test
  void objectSaysWhoLeads() throws LeaseException {
    try (Server server = Server.start();
        LeaseObjects leases = server.connect();
        NamespacedKubernetesClient kubectl = server.objects().createClient()) {
      Owner ada = new Owner("ada", "n1:8080", "1");
      LeaseRecord record = new LeaseRecord("shards/17", ada, 3, Duration.ofSeconds(5), "bob");

      assertThat(leases.write(record, LeaseRecords.NO_VERSION)).isTrue();

      assertThat(leases.read(List.of("shards/17", "other")).values())
          .extracting(LeaseRecords.Stored::record)
          .containsExactly(record);
      Lease object = kubectl.leases().inAnyNamespace().list().getItems().get(0);
      assertThat(object.getMetadata().getName()).startsWith("e-shards-17-");
      assertThat(object.getSpec().getHolderIdentity()).isEqualTo("ada");
      assertThat(object.getSpec().getLeaseTransitions()).isEqualTo(3);
      assertThat(object.getSpec().getLeaseDurationSeconds()).isEqualTo(5);
    }
  }

  @Test
  void whoWritesWithAnOldVersionIsRefused() throws LeaseException {
    try (Server server = Server.start();
        LeaseObjects leases = server.connect()) {
      LeaseRecord record = new LeaseRecord("billing", null, 3, TTL, "");
      assertThat(leases.write(record, LeaseRecords.NO_VERSION)).isTrue();
      assertThat(leases.write(record, LeaseRecords.NO_VERSION)).isFalse();
      String version = leases.read(List.of("billing")).get("billing").version();

      assertThat(leases.write(record, version)).isTrue();
      assertThat(leases.write(record, version)).isFalse();
    }
  }

  @Test
  void serverThatIsAwayDoesNotAnswer() {
    Server server = Server.start();
    try (LeaseObjects leases = server.connect()) {
      server.close();
      assertThatThrownBy(() -> leases.read(List.of("billing")))
          .hasMessage("Kubernetes does not answer");
    }
  }
}
