package io.election.kubernetes;

import io.election.api.internal.ResourceRemedies;
import io.election.api.lease.ApplicationResources;
import io.election.api.lease.LeaseBackend;
import io.election.api.lease.LeaseBackendProvider;
import io.election.client.lease.RecordBackend;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * The engine {@code kubernetes}, reached as the application's client is, or else as fabric8 finds
 * by itself. It is public for {@link java.util.ServiceLoader} alone.
 */
public final class KubernetesBackendProvider implements LeaseBackendProvider {

  @Override
  public String name() {
    return "kubernetes";
  }

  @Override
  public LeaseBackend open(
      Function<String, Optional<String>> keys,
      ApplicationResources resources,
      LongSupplier clock,
      Duration ttl) {
    Config cluster =
        resources
            .find(KubernetesClient.class, Optional.empty())
            .map(KubernetesClient::getConfiguration)
            .orElseGet(() -> withoutClient(resources));
    return new RecordBackend(new LeaseObjects(cluster, ttl), clock);
  }

  /** A framework that makes the client from its keys must have one, or they would be ignored. */
  private static Config withoutClient(ApplicationResources resources) {
    Optional<String> remedy =
        ResourceRemedies.of(resources, KubernetesClient.class, Optional.empty());
    if (remedy.isPresent()) {
      throw new IllegalArgumentException(
          "election.engine=kubernetes needs a KubernetesClient; " + remedy.get());
    }
    return Config.autoConfigure(null);
  }
}
