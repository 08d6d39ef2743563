package io.election.kubernetes;

import io.election.client.LeasedElections;
import io.election.client.lease.RecordBackend;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;

/**
 * Starts elections on Lease objects in plain Java:
 *
 * <pre>{@code
 * try (LeasedElections elections = KubernetesElections.connect().open()) {
 *   elections.election("billing").runAsLeader(leadership -> sendInvoices(leadership.term()));
 *   …
 * }
 * }</pre>
 *
 * <p>The elections open their own connections and close them again. All timeouts follow from the
 * {@linkplain LeasedElections.Builder#ttl ttl}.
 */
public final class KubernetesElections {

  private KubernetesElections() {}

  /**
   * Elects in the cluster and namespace that fabric8 finds by itself: those of its system
   * properties and environment variables, of the kubeconfig, or of the pod.
   */
  public static LeasedElections.Builder connect() {
    return connect(Config.autoConfigure(null));
  }

  /**
   * Elects in the cluster and namespace of this configuration.
   *
   * @param cluster the address, the login and the namespace; {@code default} if it names none
   */
  public static LeasedElections.Builder connect(Config cluster) {
    return LeasedElections.using(
        (clock, ttl) -> new RecordBackend(new LeaseObjects(cluster, ttl), clock));
  }

  /**
   * Elects in the cluster and namespace of the application's client, with its login. Only its
   * {@link Config} is used: a renewal never waits behind the application's requests, and the client
   * stays open.
   */
  public static LeasedElections.Builder on(KubernetesClient client) {
    return connect(client.getConfiguration());
  }
}
