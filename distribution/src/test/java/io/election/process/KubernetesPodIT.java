package io.election.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import io.election.fixtures.servers.LoggedProcess;
import io.election.fixtures.servers.Ports;
import io.election.operations.OperationsFiles;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node with the environment that the Kubernetes manifests give to a pod. */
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
      awaitUnready(port, "NOT_FOUNDED", "election members init");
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

  private LoggedProcess start(int ordinal, int port) throws IOException {
    JsonNode node =
        new ObjectMapper(new YAMLFactory())
            .readTree(OperationsFiles.read("kubernetes/stateful-set.yaml"))
            .at("/spec/template/spec/containers/0");
    Map<String, String> environment = environment(node, ordinal);
    // This machine is no pod: a port and a directory of the test's own.
    environment.put("QUARKUS_HTTP_HOST", "127.0.0.1");
    environment.put("QUARKUS_HTTP_PORT", String.valueOf(port));
    environment.put("ELECTION_DATA_DIR", directory.toString());
    Path secret = Files.writeString(directory.resolve("secret"), "the secret of the pods");
    environment.put("ELECTION_SECURITY_SHARED_SECRET_FILE", secret.toString());
    return NodeJar.run(
        directory,
        environment,
        List.of(),
        node.get("args").get(0).textValue().replace("$(NODE_ID)", ordinal + ""));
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
   * and of a Secret that does not exist there is nothing.
   */
  private static Map<String, String> environment(JsonNode node, int ordinal) {
    Map<String, String> environment = new TreeMap<>();
    for (JsonNode variable : node.get("env")) {
      String name = variable.get("name").textValue();
      if (variable.has("value")) {
        environment.put(name, variable.get("value").textValue());
      } else if (variable.get("valueFrom").has("fieldRef")) {
        environment.put(name, String.valueOf(ordinal));
      }
    }
    return environment;
  }
}
