package io.election.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.election.api.json.JsonValue;
import io.election.fixtures.nodes.ScriptedNode;
import io.election.fixtures.nodes.ScriptedNodes;
import io.election.fixtures.release.Baseline;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PipedReader;
import java.io.PipedWriter;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Each command with {@code --json} keeps the names and types of its fields. Fields that a command
 * copies from a node are in the baseline of HTTP too.
 */
@Timeout(300)
class ReleasedJsonTest {

  private static final String BILLING =
      """
      {"name":"billing","state":"HELD","holder":{"name":"web-1","address":""},\
      "token":"30064771073","since":"2026-01-01T00:00:00Z","waiting":2}\
      """;

  private static final String OVERVIEW =
      """
      {"application":"orders","replica":"web-2","mayChange":true,"problems":[],"elections":[],
       "jobs":[{"id":"orders/report","election":"orders","schedule":"cron 0 0 2 * * * UTC",
        "recorded":true,"paused":false,"runRequested":false,"mayRun":true,
        "nextDue":"2026-01-02T02:00:00Z","overdue":true,"problem":"is overdue",
        "lastRun":{"replica":"web-1","due":"2026-01-01T02:00:00Z",
         "started":"2026-01-01T02:00:00Z","attempt":1,"token":"7"},
        "running":{"id":"run-1","alive":true},
        "result":{"outcome":"FAILED","durationMs":12,"error":"no disk"},
        "lastSuccess":"2025-12-30T02:00:01Z"}]}
      """;

  private static final String HISTORY =
      """
      {"note":null,"events":[{"kind":"FAILED","time":"2026-01-01T02:00:01Z",
       "due":"2026-01-01T02:00:00Z","firstDue":"2026-01-01T02:00:00Z","count":1,"replica":"web-1",
       "attempt":1,"durationMs":12,"detail":"no disk","login":"ada"}]}
      """;

  private final ScriptedNodes nodes = new ScriptedNodes();
  private final Set<String> fields = new HashSet<>();

  @AfterEach
  void stopNodes() {
    nodes.close();
  }

  @Test
  void fieldsKeepTheirNamesAndTypes(@TempDir Path directory) throws Exception {
    ScriptedNode node = nodes.node();
    String leader = node.url();
    node.says(ScriptedNodes.leading(1, 7).replace("127.0.0.1:1", node.authority()))
        .header("X-Election-Uptime-Nanos", () -> String.valueOf(System.nanoTime()))
        .answers("/election/transfer", 200, "{\"leaderId\":3,\"term\":9}")
        .answers("/election/resign", 200, "{\"leaderId\":3,\"term\":9}")
        .answers("/election/pause", 200, "{\"paused\":true}")
        .answers("/election/resume", 200, "{\"paused\":false}")
        .answers("/elections", 200, "{\"elections\":[" + BILLING + "],\"next\":null}")
        .answers("/elections/billing", 200, BILLING)
        .answers("/elections/billing/release", 200, BILLING)
        .streams(
            "/election/events",
            "event: leader-changed\nid: 8.4\ndata: {\"term\":8,\"leaderId\":1,\"reason\":\"\"}\n\n")
        .streams("/elections/events", "event: election-changed\ndata: " + BILLING + "\n\n");
    String nobody = ScriptedNodes.nobody();

    for (String command : List.of("status", "pause", "resume")) {
      run(command, "--url", leader, "--url", nobody);
    }
    for (String command : List.of("transfer", "resign", "members list", "elections list")) {
      run(command, "--url", leader);
    }
    run("elections show", "billing", "--url", leader);
    run("elections release", "billing", "--url", leader);
    run("doctor", "--samples", "3", "--data-dir", directory.toString(), "--url", leader);
    run(
        "simulate",
        "--nodes=3",
        "--trials=10",
        "--calm-hours=1",
        "--rtt=1s",
        "--heartbeat-interval=1s",
        "--timeout-min=5s",
        "--timeout-max=10s",
        "--pause=0ms",
        "--late=0");
    follow("watch", 3, "--url", leader, "--url", nobody);
    follow("elections watch", 1, "--url", leader);
    String worker = BILLING.replace("billing", "orders/workers/1/0");
    String partition = BILLING.replace("billing", "orders/0");
    node.answers(
        "/elections", 200, "{\"elections\":[" + partition + "," + worker + "],\"next\":null}");
    run("elections partitions", "orders", "--url", leader);

    ScriptedNode replica = nodes.node();
    replica
        .answers("/actuator/election/overview", 200, OVERVIEW)
        .answers("/actuator/election/actions", 200, "{\"detail\":\"stored\"}");
    run("jobs list", "--url", replica.url());
    for (String command : List.of("jobs pause", "jobs resume", "jobs run", "jobs abandon")) {
      run(command, "report", "--url", replica.url());
    }
    run("jobs forget", "report", "--url", replica.url());
    run("elections transfer", "orders", "web-2", "--url", replica.url());
    JsonValue withHistory = JsonValue.parse(OVERVIEW).with(JsonValue.parse(HISTORY));
    replica.answers("/actuator/election/overview", 200, withHistory.toString());
    run("jobs history", "report", "--url", replica.url());

    Baseline.ofProject().isKeptBy("json.txt", fields);
  }

  private static String[] words(String command, String... options) {
    return Stream.of(command.split(" "), new String[] {"--json"}, options)
        .flatMap(Stream::of)
        .toArray(String[]::new);
  }

  private void run(String command, String... options) throws IOException {
    Ran ran = Ran.election(words(command, options));
    assertThat(ran.out()).as("%s, which says: %s", command, ran.err()).isNotBlank();
    describe(command + ": ", new ObjectMapper().readTree(ran.out()));
  }

  /** Reads the first lines of a command that never ends. */
  private void follow(String command, int lines, String... options) throws Exception {
    PipedReader pipe = new PipedReader(1 << 16);
    PipedWriter out = new PipedWriter(pipe);
    Thread thread = new Thread(() -> Ran.electionInto(out, words(command, options)), command);
    thread.setDaemon(true);
    thread.start();
    try (BufferedReader output = new BufferedReader(pipe)) {
      for (int line = 0; line < lines; line++) {
        describe(command + ": ", new ObjectMapper().readTree(output.readLine()));
      }
    } finally {
      thread.interrupt();
    }
  }

  private void describe(String path, JsonNode json) {
    if (json.isArray()) {
      json.forEach(element -> describe(path + "[]", element));
    } else if (json.isObject()) {
      json.properties().stream()
          .filter(field -> !field.getKey().equals("aFieldOfALaterVersion"))
          .forEach(field -> describe(path + "." + field.getKey(), field.getValue()));
    } else {
      fields.add(path + " " + json.getNodeType().name().toLowerCase(Locale.ROOT));
    }
  }
}
