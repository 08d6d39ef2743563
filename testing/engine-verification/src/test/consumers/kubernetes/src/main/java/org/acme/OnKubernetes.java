package org.acme;

import io.election.api.Leadership;
import io.election.client.LeasedElections;
import io.election.kubernetes.KubernetesElections;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.time.Duration;

/** Wins an election on the API server that its argument names, and returns from {@code main}. */
public final class OnKubernetes {

  private OnKubernetes() {}

  public static void main(String[] arguments) throws InterruptedException {
    Config cluster =
        new ConfigBuilder(Config.empty()).withMasterUrl(arguments[0]).withNamespace("shop").build();
    try (KubernetesClient client = new KubernetesClientBuilder().withConfig(cluster).build();
        LeasedElections elections =
            KubernetesElections.on(client).ttl(Duration.ofSeconds(20)).open()) {
      // The application's own use of fabric8 must keep working.
      System.out.println(client.getKubernetesSerialization().asJson(new ConfigMap()));
      Leadership leadership =
          elections.election("billing").awaitLeadership(Duration.ofMinutes(1)).orElseThrow();
      System.out.println("won with token " + leadership.term());
    }
  }
}
