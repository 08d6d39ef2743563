package io.election.engines;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.servers.LocalHost;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatusBuilder;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.File;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * The real controller updates our StatefulSet, and the test plays the kubelet. All times of the
 * manifest are divided by {@link #SPEED}.
 */
@Tag("long")
@Timeout(300)
class KubernetesRolloutTest {

  private static final int SPEED = 5;

  /** For so long the other members may look for a pod at its old address: DNS, and their cache. */
  private static final Duration UNREACHABLE = Duration.ofSeconds(30 + 5).dividedBy(SPEED);

  /** When each pod was first seen, by its uid. */
  private final Map<String, Long> startNanos = new HashMap<>();

  @Test
  void updateStopsAPodOnlyWhenThePreviousOneCanBeReached() throws Exception {
    try (Kubernetes kubernetes = new Kubernetes()) {
      KubernetesClient cluster = kubernetes.administrator();
      kubernetes.startController("statefulset");
      cluster.resource("apiVersion: v1\nkind: ServiceAccount\nmetadata: {name: default}").create();
      cluster.resource(manifest(cluster)).create();
      awaitReadyPods(cluster, "election");
      startNanos.clear();

      cluster.apps().statefulSets().withName("election").updateImage("next");
      List<Pod> pods = awaitReadyPods(cluster, "next");

      List<Long> starts =
          pods.stream().map(pod -> startNanos.get(pod.getMetadata().getUid())).sorted().toList();
      assertThat(Duration.ofNanos(starts.get(1) - starts.get(0))).isGreaterThan(UNREACHABLE);
      assertThat(Duration.ofNanos(starts.get(2) - starts.get(1))).isGreaterThan(UNREACHABLE);
    }
  }

  private static StatefulSet manifest(KubernetesClient cluster) {
    StatefulSet set =
        cluster
            .apps()
            .statefulSets()
            .load(new File("../../distribution/operations/kubernetes/stateful-set.yaml"))
            .item();
    set.getSpec().setMinReadySeconds(seconds(set.getSpec().getMinReadySeconds()) / SPEED);
    Probe probe = set.getSpec().getTemplate().getSpec().getContainers().get(0).getReadinessProbe();
    probe.setInitialDelaySeconds(seconds(probe.getInitialDelaySeconds()) / SPEED);
    return set;
  }

  private static int seconds(Integer written) {
    return Objects.requireNonNullElse(written, 0);
  }

  private List<Pod> awaitReadyPods(KubernetesClient cluster, String image) {
    List<Pod> ready = new ArrayList<>();
    LocalHost.await(
        () -> {
          ready.clear();
          for (Pod pod : cluster.pods().list().getItems()) {
            if (probe(cluster, pod)
                && pod.getSpec().getContainers().get(0).getImage().equals(image)) {
              ready.add(pod);
            }
          }
          return ready.size() == 3;
        });
    return ready;
  }

  /** Whether the pod is ready. Its node answers the first probe. */
  private boolean probe(KubernetesClient cluster, Pod pod) {
    if ("Running".equals(pod.getStatus().getPhase())) {
      return true;
    }
    long start = startNanos.computeIfAbsent(pod.getMetadata().getUid(), uid -> System.nanoTime());
    Probe probe = pod.getSpec().getContainers().get(0).getReadinessProbe();
    if (Duration.ofNanos(System.nanoTime() - start).toSeconds()
        >= seconds(probe.getInitialDelaySeconds())) {
      pod.setStatus(
          new PodStatusBuilder()
              .withPhase("Running")
              .addNewCondition()
              .withType("Ready")
              .withStatus("True")
              .withLastTransitionTime(Instant.now().truncatedTo(ChronoUnit.SECONDS).toString())
              .endCondition()
              .build());
      cluster.resource(pod).updateStatus();
    }
    return false;
  }
}
