package io.election.kubernetes;

import io.election.api.lease.LeaseBackend;
import io.election.api.lease.LeaseBackendFactory;
import io.election.client.lease.RecordBackend;
import io.fabric8.kubernetes.client.KubernetesClient;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.function.LongSupplier;

/** The engine {@code kubernetes}, reached as {@code quarkus.kubernetes-client.*} says. */
@Singleton
class KubernetesLeaseBackendFactory implements LeaseBackendFactory {

  private final Instance<KubernetesClient> client;

  KubernetesLeaseBackendFactory(Instance<KubernetesClient> client) {
    this.client = client;
  }

  @Override
  public String name() {
    return "kubernetes";
  }

  @Override
  public LeaseBackend open(LongSupplier clock, Duration ttl) {
    if (client.isUnsatisfied()) {
      throw new IllegalArgumentException(
          "election.engine=kubernetes needs a KubernetesClient; add the extension"
              + " io.quarkus:quarkus-kubernetes-client");
    }
    return new RecordBackend(new LeaseObjects(client.get().getConfiguration(), ttl), clock);
  }
}
