package io.election.process;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.election.fixtures.servers.HttpCalls;
import io.election.fixtures.servers.LoggedProcess;
import io.election.fixtures.servers.Ports;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The example script, which has nothing but {@code curl}, and a real cluster. */
@Tag("long")
class ScriptIT {

  private static final Path SCRIPT = Path.of("../examples/shell-client/billing.sh");
  private static final Pattern WORK = Pattern.compile("leads billing with token (\\d+)");
  private static final List<Integer> PORTS = Ports.consecutive(3);

  @TempDir private Path directory;

  private final ClusterObserver observer = new ClusterObserver(PORTS);
  @AutoClose private final NodeProcesses nodes = new NodeProcesses();
  @AutoClose private final StartedProcesses scripts = new StartedProcesses();

  @BeforeEach
  void startNodes() {
    // With the default ones, a busy machine adds changes of leader to the one that is meant.
    String[] timings = {"-Delection.timeout.min=2s", "-Delection.timeout.max=2500ms"};
    for (int node = 1; node <= PORTS.size(); node++) {
      nodes.put(node, NodeJar.run(directory, NodeJar.node(node, PORTS, timings)));
    }
  }

  /** As on a machine of this name. */
  private LoggedProcess start(String machine) throws IOException {
    Path file = directory.resolve(machine + ".sh");
    Files.writeString(file, Files.readString(SCRIPT).replace("$(hostname)", machine));
    List<String> command = new ArrayList<>(List.of("sh", file.toString()));
    PORTS.forEach(port -> command.add("http://127.0.0.1:" + port));
    LoggedProcess started = LoggedProcess.start(directory, Map.of(), command);
    scripts.add(started);
    return started;
  }

  /** The tokens with which a script has worked, in order. */
  private static List<Long> tokens(LoggedProcess script) {
    return WORK.matcher(script.output())
        .results()
        .map(work -> Long.valueOf(work.group(1)))
        .distinct()
        .toList();
  }

  private static long awaitWork(LoggedProcess script) {
    Patiently.await().until(() -> !tokens(script).isEmpty() || !script.isAlive());
    assertThat(tokens(script)).as(script.errors()).hasSize(1);
    return tokens(script).get(0);
  }

  @Test
  void oneLeadsAtATimeAndGoesOnUnderTheNextLeaderOfTheCluster() throws Exception {
    LoggedProcess first = start("first");
    long firstToken = awaitWork(first);
    LoggedProcess second = start("second");
    Patiently.await().until(() -> billing().path("waiting").asInt() == 1);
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
        Patiently.await()
            .until(ScriptIT::billing, name -> name.path("state").asText().equals("HELD"));
    assertThat(held.path("token").asLong()).isEqualTo(secondToken);
    assertThat(tokens(first)).containsExactly(firstToken);
    assertThat(tokens(second)).containsExactly(secondToken);
  }

  /** What the node says that leads the cluster, whichever that is on a busy machine. */
  private static JsonNode billing() throws Exception {
    for (int port : PORTS) {
      String address = "http://127.0.0.1:" + port + "/elections/billing";
      try {
        HttpResponse<String> answer = HttpCalls.send("GET", address, "");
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
