package io.election.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import io.election.fixtures.servers.LocalHost;
import io.election.fixtures.servers.LoggedProcess;
import io.election.fixtures.servers.Ports;
import io.election.operations.OperationsFiles;
import io.fabric8.kubernetes.api.model.Quantity;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node with the environment that the Kubernetes manifests give to a pod. */
@Tag("long")
class KubernetesPodIT {

  @TempDir private Path directory;

  @Test
  void thePodWithOrdinalTwoIsNodeTwo() throws IOException {
    int port = Ports.consecutive(1).get(0);
    try (LoggedProcess pod = start(2, port)) {
      JsonNode status = statusOf(port);
      assertThat(status.get("nodeId").intValue()).isEqualTo(2);
      assertThat(status.get("clusterId").textValue()).isEqualTo("election");
      assertThat(status.get("members"))
          .extracting(member -> member.get("address").textValue())
          .containsExactly(
              "election-1.election:7101", "election-2.election:7101", "election-3.election:7101");
      awaitGood(port, "/q/health/started");
      // It founds no cluster by itself.
      awaitUnready(port, "NOT_FOUNDED", "members init --url http");
      assertThat(pod.isAlive()).isTrue();
    }
  }

  /** It has the settings of the first three. */
  @Test
  void aPodThatIsAddedWaitsForTheCluster() throws IOException {
    int port = Ports.consecutive(1).get(0);
    try (LoggedProcess pod = start(4, port)) {
      assertThat(statusOf(port).get("members")).isEmpty();
      awaitUnready(port, "NO_MEMBER", "node 4 waits until a cluster adds it");
      assertThat(pod.isAlive()).isTrue();
    }
  }

  /** The node has the flags of the image, and so no {@code -Xmx}. */
  @Test
  void theHeapFollowsThePodsLimitIfJavaCannotReadItsCgroup() throws IOException {
    int port = Ports.consecutive(1).get(0);
    List<String> command =
        List.of(
            LocalHost.jdk("java"),
            "-XX:Flags=" + Path.of("node.flags").toAbsolutePath(),
            "-XX:-UseContainerSupport",
            "-XX:+PrintFlagsFinal",
            "-jar",
            NodeJar.PATH.toString(),
            argument(1));
    try (LoggedProcess pod = LoggedProcess.start(directory, environment(1, port), command)) {
      pod.await(() -> NodeAnswer.of(port).isPresent());

      assertThat(pod.output()).containsPattern(" MaxHeapSize += " + (256 << 20) + " ");
    }
  }

  private LoggedProcess start(int ordinal, int port) throws IOException {
    return NodeJar.run(directory, environment(ordinal, port), List.of(), argument(ordinal));
  }

  private static JsonNode container() throws IOException {
    return new ObjectMapper(new YAMLFactory())
        .readTree(OperationsFiles.read("kubernetes/stateful-set.yaml"))
        .at("/spec/template/spec/containers/0");
  }

  private static String argument(int ordinal) throws IOException {
    return expand(container().at("/args/0").textValue(), environment(container(), ordinal));
  }

  private Map<String, String> environment(int ordinal, int port) throws IOException {
    Map<String, String> environment = environment(container(), ordinal);
    // This machine is no pod: a port and a directory of the test's own.
    environment.put("QUARKUS_HTTP_HOST", "127.0.0.1");
    environment.put("QUARKUS_HTTP_PORT", String.valueOf(port));
    environment.put("ELECTION_DATA_DIR", directory.toString());
    Path secret = Files.writeString(directory.resolve("secret"), "the secret of the pods");
    environment.put("ELECTION_SECURITY_SHARED_SECRET_FILE", secret.toString());
    return environment;
  }

  private static JsonNode statusOf(int port) throws IOException {
    Patiently.await("the node answers").until(() -> NodeAnswer.of(port).isPresent());
    return new ObjectMapper().readTree(NodeAnswer.get(port, "/election").body());
  }

  private static void awaitUnready(int port, String... reasons) {
    Patiently.await("it says what keeps it from taking part")
        .ignoreExceptions()
        .untilAsserted(
            () ->
                assertThat(NodeAnswer.get(port, "/q/health/ready"))
                    .returns(503, HttpResponse::statusCode)
                    .extracting(HttpResponse::body, STRING)
                    .contains(reasons));
  }

  private static void awaitGood(int port, String path) {
    Patiently.await(path)
        .ignoreExceptions()
        .until(() -> NodeAnswer.get(port, path).statusCode() == 200);
  }

  /**
   * As the kubelet would: a field of the pod becomes the ordinal that the controller writes there,
   * a resource becomes its number of bytes, and a Secret that does not exist sets nothing.
   */
  private static Map<String, String> environment(JsonNode node, int ordinal) {
    Map<String, String> environment = new TreeMap<>();
    for (JsonNode variable : node.get("env")) {
      String name = variable.get("name").textValue();
      if (variable.has("value")) {
        environment.put(name, expand(variable.get("value").textValue(), environment));
      } else if (variable.get("valueFrom").has("fieldRef")) {
        environment.put(name, String.valueOf(ordinal));
      } else if (variable.get("valueFrom").has("resourceFieldRef")) {
        String resource = variable.at("/valueFrom/resourceFieldRef/resource").textValue();
        String amount = node.at("/resources/" + resource.replace('.', '/')).textValue();
        environment.put(name, new Quantity(amount).getNumericalAmount().toPlainString());
      }
    }
    return environment;
  }

  /** The kubelet leaves a reference to an unknown or later variable as it is. */
  private static String expand(String text, Map<String, String> earlier) {
    String expanded = text;
    for (Map.Entry<String, String> variable : earlier.entrySet()) {
      expanded = expanded.replace("$(" + variable.getKey() + ")", variable.getValue());
    }
    return expanded;
  }
}
