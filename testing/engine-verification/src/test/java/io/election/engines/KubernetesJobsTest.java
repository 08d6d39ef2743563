package io.election.engines;

import io.election.api.lease.JobStore;
import io.election.contracts.lease.JobHistoryContract;
import io.election.contracts.lease.JobStoreContract;
import io.election.kubernetes.LeaseObjects;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;

/** Job records on the real API server, with the role of our manifest. */
@Tag("long")
@Timeout(180)
class KubernetesJobsTest extends JobStoreContract {
  private static Kubernetes kubernetes;

  private final List<LeaseObjects> opened = new ArrayList<>();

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

  @AfterEach
  void deleteAll() {
    opened.forEach(LeaseObjects::close);
    // One request for 500 objects can time out.
    for (Lease lease : kubernetes.administrator().leases().list().getItems()) {
      kubernetes.administrator().resource(lease).delete();
    }
  }

  @Override
  protected JobStore newStore() {
    LeaseObjects leases =
        new LeaseObjects(
            Kubernetes.access(kubernetes.ports().get(0), Kubernetes.POD), Duration.ofMinutes(1));
    opened.add(leases);
    return leases.jobStore().orElseThrow();
  }

  @Override
  protected void delete(String id) {
    kubernetes.administrator().leases().withName("job." + id).delete();
  }

  @Override
  protected void damage(String id) {
    Lease lease = kubernetes.administrator().leases().withName("job." + id).get();
    lease.getMetadata().getAnnotations().remove("election/job");
    kubernetes.administrator().resource(lease).update();
  }

  @Override
  protected boolean hasJobData() {
    return !kubernetes.administrator().leases().list().getItems().isEmpty();
  }

  @Nested
  class AsHistory extends JobHistoryContract {

    @Override
    protected JobStore newStore() {
      return KubernetesJobsTest.this.newStore();
    }

    @Override
    protected void damageHistory(String id) {
      Lease lease = kubernetes.administrator().leases().withName("job." + id).get();
      lease.getMetadata().getAnnotations().put("election/history", "{");
      kubernetes.administrator().resource(lease).update();
    }
  }
}
