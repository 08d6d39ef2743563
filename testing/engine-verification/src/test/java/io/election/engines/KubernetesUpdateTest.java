package io.election.engines;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.election.fixtures.release.LastRelease;
import io.election.fixtures.servers.LocalHost;
import io.election.fixtures.servers.LoggedProcess;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.dsl.FieldValidateable.Validation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The real API server accepts our StatefulSet as an update of a released one, and Java gets the
 * right heap from the environment that the server then has.
 */
@Tag("long")
class KubernetesUpdateTest {

  private static final Path PROJECT = Path.of("../..").toAbsolutePath();
  private static final String MANIFEST = "distribution/operations/kubernetes/stateful-set.yaml";

  private static Kubernetes kubernetes;

  @TempDir private Path directory;

  private final String released = LocalHost.read(LastRelease.checkout().resolve(MANIFEST));
  private final String present = LocalHost.read(PROJECT.resolve(MANIFEST));

  @BeforeAll
  static void start() throws Exception {
    assumeTrue(LocalHost.has("kubectl"), "kubectl is not installed here");
    kubernetes = new Kubernetes();
  }

  @AfterEach
  void delete() {
    kubernetes.administrator().apps().statefulSets().withName("election").delete();
  }

  @AfterAll
  static void stop() {
    if (kubernetes != null) {
      kubernetes.close();
    }
  }

  @Test
  void theReleasedStatefulSetIsUpdatedInPlace() {
    StatefulSet before = apply(released);

    StatefulSet after = apply(present);

    assertThat(after.getMetadata().getUid()).isEqualTo(before.getMetadata().getUid());
    assertHeap(after, 256);
    // This is why the guide enlarges the claim only before the first apply.
    assertThatThrownBy(() -> apply(present.replace("storage: 64Mi", "storage: 1Gi")))
        .hasMessageContaining("is invalid");
  }

  /** The template of a Job cannot change, so each Job needs a name of its own. */
  @Test
  void theJobIsCreatedBesideAReleasedOne() {
    String job = "distribution/operations/kubernetes/jobs/change-members.yaml";

    assertThat(
            Stream.of(
                    LocalHost.read(LastRelease.checkout().resolve(job)),
                    LocalHost.read(PROJECT.resolve(job)))
                .map(manifest -> kubernetes.administrator().resource(manifest))
                .map(resource -> resource.fieldValidation(Validation.STRICT).create())
                .map(created -> created.getMetadata().getName()))
        .doesNotHaveDuplicates();
  }

  /**
   * A patch of the container.
   *
   * @param options makes {@code JAVA_TOOL_OPTIONS} from the manifest's value, which is {@code %s}
   */
  record Overlay(String options, String limit, int heapMiB) {}

  static Stream<Overlay> overlays() {
    return Stream.of(
        new Overlay("%s -Dcolour=blue", "512Mi", 256),
        new Overlay("%s -Dcolour=blue", "1Gi", 512),
        new Overlay("%s -XX:MaxRAMPercentage=75", "512Mi", 384),
        new Overlay("-XX:MaxRAMPercentage=75", "1Gi", 768),
        new Overlay("-Xmx200m", "512Mi", 200),
        // Java's default is a quarter.
        new Overlay("-Dcolour=blue", "1Gi", 256));
  }

  @ParameterizedTest
  @MethodSource("overlays")
  void theHeapFollowsTheLimitWithAnOverlay(Overlay overlay) throws IOException {
    StatefulSet manifest =
        kubernetes.administrator().getKubernetesSerialization().unmarshal(present);
    String options =
        container(manifest).getEnv().stream()
            .filter(variable -> variable.getName().equals("JAVA_TOOL_OPTIONS"))
            .findFirst()
            .orElseThrow()
            .getValue();
    StatefulSet before = kustomize(released, "");

    StatefulSet after =
        kustomize(
            present,
            """
            patches:
              - patch: |
                  apiVersion: apps/v1
                  kind: StatefulSet
                  metadata: {name: election}
                  spec:
                    template:
                      spec:
                        containers:
                          - name: node
                            env: [{name: JAVA_TOOL_OPTIONS, value: "%s"}]
                            resources: {limits: {memory: %s}}
            """
                .formatted(overlay.options().replace("%s", options), overlay.limit()));

    assertThat(after.getMetadata().getUid()).isEqualTo(before.getMetadata().getUid());
    assertHeap(after, overlay.heapMiB());
  }

  private static StatefulSet apply(String manifest) {
    return (StatefulSet)
        kubernetes
            .administrator()
            .resource(manifest)
            .fieldValidation(Validation.STRICT)
            .serverSideApply();
  }

  private StatefulSet kustomize(String manifest, String patches) throws IOException {
    Files.writeString(directory.resolve("stateful-set.yaml"), manifest);
    Files.writeString(
        directory.resolve("kustomization.yaml"), "resources: [stateful-set.yaml]\n" + patches);
    String kubeconfig = "--kubeconfig=" + kubernetes.kubeconfig();
    LoggedProcess.run(
        directory, List.of("kubectl", kubeconfig, "--cache-dir=cache", "apply", "-k", "."));
    return kubernetes.administrator().apps().statefulSets().withName("election").require();
  }

  private static Container container(StatefulSet set) {
    return set.getSpec().getTemplate().getSpec().getContainers().get(0);
  }

  /** Java has the flags of the image, and cannot read its cgroup. */
  private void assertHeap(StatefulSet set, long mebibytes) {
    List<String> command = new ArrayList<>(List.of(LocalHost.jdk("java")));
    command.add("-XX:Flags=" + PROJECT.resolve("distribution/node.flags"));
    command.addAll(List.of("-XX:-UseContainerSupport", "-XX:+PrintFlagsFinal", "-version"));
    try (LoggedProcess pod = LoggedProcess.start(directory, environment(container(set)), command)) {
      assertThat(pod.exitCode()).as(pod::errors).isZero();
      assertThat(pod.output().lines().filter(line -> line.contains(" MaxHeapSize ")))
          .singleElement()
          .asString()
          .contains("= " + (mebibytes << 20) + " ");
    }
  }

  /** As the kubelet does, this expands only references to earlier variables. */
  private static Map<String, String> environment(Container container) {
    Map<String, String> environment = new HashMap<>();
    for (EnvVar variable : container.getEnv()) {
      if (variable.getValue() != null) {
        String value = variable.getValue();
        for (Map.Entry<String, String> earlier : environment.entrySet()) {
          value = value.replace("$(" + earlier.getKey() + ")", earlier.getValue());
        }
        environment.put(variable.getName(), value);
      } else if (variable.getValueFrom().getResourceFieldRef() != null) {
        assertThat(variable.getValueFrom().getResourceFieldRef().getResource())
            .isEqualTo("limits.memory");
        environment.put(
            variable.getName(),
            container
                .getResources()
                .getLimits()
                .get("memory")
                .getNumericalAmount()
                .toPlainString());
      }
    }
    return environment;
  }
}
