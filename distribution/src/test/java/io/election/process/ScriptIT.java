package io.election.process;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The script of the guide, which has nothing but {@code curl}, and a real cluster. */
class ScriptIT {

  private static final Path GUIDE = Path.of("../docs/howto/one-cluster-for-all-your-jobs.md");
  private static final Pattern SCRIPT = Pattern.compile("```sh\n(.*?)```", Pattern.DOTALL);
  private static final Pattern WORK = Pattern.compile("leads billing with token (\\d+)");
  private static final HttpClient HTTP = HttpClient.newHttpClient();
  private static final List<Integer> PORTS = Ports.consecutive(3);

  @TempDir private Path directory;

  private final ClusterObserver observer = new ClusterObserver(PORTS);
  private final Map<Integer, JavaProcess> nodes = new HashMap<>();
  private final List<JavaProcess> scripts = new ArrayList<>();

  @BeforeEach
  void startNodes() {
    // With the default ones, a busy machine adds changes of leader to the one that is meant.
    String[] timings = {"-Delection.timeout.min=2s", "-Delection.timeout.max=2500ms"};
    for (int node = 1; node <= PORTS.size(); node++) {
      nodes.put(node, NodeJar.run(directory, NodeJar.node(node, PORTS, timings)));
    }
  }

  @AfterEach
  void stopAll() {
    scripts.forEach(JavaProcess::close);
    nodes.values().forEach(JavaProcess::close);
  }

  /** As on a machine of this name. */
  private JavaProcess start(String machine) throws IOException {
    Matcher script = SCRIPT.matcher(Files.readString(GUIDE));
    assertThat(script.find()).isTrue();
    Path file = directory.resolve(machine + ".sh");
    Files.writeString(file, script.group(1).replace("$(hostname)", machine));
    List<String> command = new ArrayList<>(List.of("sh", file.toString()));
    PORTS.forEach(port -> command.add("http://127.0.0.1:" + port));
    JavaProcess started = JavaProcess.start(directory, Map.of(), command);
    scripts.add(started);
    return started;
  }

  /** The tokens with which a script has worked, in order. */
  private static List<Long> tokens(JavaProcess script) {
    return WORK.matcher(script.output())
        .results()
        .map(work -> Long.valueOf(work.group(1)))
        .distinct()
        .toList();
  }

  private static long awaitWork(JavaProcess script) {
    Awaitility.await()
        .atMost(JavaProcess.PATIENCE)
        .until(() -> !tokens(script).isEmpty() || !script.isAlive());
    assertThat(tokens(script)).as(script.errors()).hasSize(1);
    return tokens(script).get(0);
  }

  @Test
  void oneLeadsAtATimeAndGoesOnUnderTheNextLeaderOfTheCluster() throws Exception {
    JavaProcess first = start("first");
    long firstToken = awaitWork(first);
    JavaProcess second = start("second");
    Awaitility.await()
        .atMost(JavaProcess.PATIENCE)
        .until(() -> billing().path("waiting").asInt() == 1);
    assertThat(tokens(second)).isEmpty();

    first.signal("TERM");
    long secondToken = awaitWork(second);
    assertThat(secondToken).isGreaterThan(firstToken);

    int leader = observer.awaitAgreement(Set.of(1, 2, 3)).nodeId();
    nodes.get(leader).kill();
    Set<Integer> rest = new TreeSet<>(Set.of(1, 2, 3));
    rest.remove(leader);
    observer.awaitAgreement(rest);
    JsonNode held =
        Awaitility.await()
            .atMost(JavaProcess.PATIENCE)
            .until(ScriptIT::billing, name -> name.path("state").asText().equals("HELD"));
    assertThat(held.path("token").asLong()).isEqualTo(secondToken);
    assertThat(tokens(first)).containsExactly(firstToken);
    assertThat(tokens(second)).containsExactly(secondToken);
  }

  /** What the node says that leads the cluster, whichever that is on a busy machine. */
  private static JsonNode billing() throws Exception {
    for (int port : PORTS) {
      URI address = URI.create("http://127.0.0.1:" + port + "/elections/billing");
      try {
        HttpResponse<String> answer =
            HTTP.send(HttpRequest.newBuilder(address).build(), BodyHandlers.ofString());
        if (answer.statusCode() == 200) {
          return new ObjectMapper().readTree(answer.body());
        }
      } catch (IOException isDown) {
        // Another one leads.
      }
    }
    return MissingNode.getInstance();
  }
}
