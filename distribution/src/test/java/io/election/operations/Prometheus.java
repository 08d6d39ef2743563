package io.election.operations;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.election.fixtures.servers.LoggedProcess;
import io.election.fixtures.servers.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A real Prometheus on loopback, with the shipped rules. Every range and offset in them is divided
 * by {@link #SPEED_UP}, and nothing else differs. {@code alerts-test.yml} covers the real ones.
 */
public final class Prometheus implements AutoCloseable {

  private static final int SPEED_UP = 30;

  /** The setting of a node that shortens the window of a timer's maximum by the same factor. */
  public static final Map.Entry<String, String> SHORT_MAXIMUM =
      Map.entry(
          "quarkus.micrometer.export.prometheus.step",
          Duration.ofMinutes(1).dividedBy(SPEED_UP).toString());

  private static final Pattern WINDOW = Pattern.compile("(?<=\\[|\\d[smh]:|offset )(\\d+)([smh])");

  private static final String CONFIGURATION =
      """
      global: {scrape_interval: 1s, evaluation_interval: 1s}
      rule_files: [alerts.yml]
      scrape_configs:
        - job_name: election
          metrics_path: /q/metrics
          file_sd_configs: [{files: [targets.yml]}]
      """;

  private static final ObjectMapper JSON = new ObjectMapper();

  private final Path directory;
  private final UnaryOperator<List<String>> inside;
  private final String address = "127.0.0.1:" + Ports.free();
  private final LoggedProcess process;

  /**
   * Starts it without targets.
   *
   * @param access further lines of the scrape configuration
   * @param inside turns a command into one that runs in the network of the nodes
   */
  public Prometheus(Path directory, List<String> access, UnaryOperator<List<String>> inside) {
    this.directory = directory;
    this.inside = inside;
    write("alerts.yml", shortened(OperationsFiles.read("prometheus/alerts.yml")));
    write("prometheus.yml", CONFIGURATION + String.join("\n", access).indent(4));
    process =
        new LoggedProcess(
            inside.apply(
                List.of(
                    Program.assumeInstalled("prometheus").path(),
                    "--config.file=" + directory.resolve("prometheus.yml"),
                    "--storage.tsdb.path=" + directory.resolve("series"),
                    "--web.listen-address=" + address)),
            directory.resolve("prometheus.log"));
  }

  private static String shortened(String rules) {
    return WINDOW
        .matcher(rules)
        .replaceAll(window -> Duration.parse("PT" + window.group()).toMillis() / SPEED_UP + "ms");
  }

  /** Scrapes these addresses from now on. The label {@code instance} is the node's id. */
  public void scrape(Map<Integer, String> nodes) {
    write(
        "targets.yml",
        nodes.entrySet().stream()
            .map(
                node ->
                    "- {targets: ['%s'], labels: {instance: '%d'}}\n"
                        .formatted(node.getValue(), node.getKey()))
            .collect(Collectors.joining()));
  }

  /**
   * Scrapes the loopback ports of each job from now on, as the instances JOB-1, JOB-2 and so on.
   */
  void scrapeJobs(Map<String, List<Integer>> ports) {
    StringBuilder targets = new StringBuilder();
    ports.forEach(
        (job, ofJob) -> {
          for (int index = 0; index < ofJob.size(); index++) {
            targets.append(
                "- {targets: ['127.0.0.1:%d'], labels: {job: %s, instance: %s-%d}}\n"
                    .formatted(ofJob.get(index), job, job, index + 1));
          }
        });
    write("targets.yml", targets.toString());
  }

  /** Waits until it answers queries, and returns its URL. */
  String url() {
    process.awaitOutput("Server is ready");
    return "http://" + address;
  }

  private void write(String file, String text) {
    try {
      Path next = Files.writeString(Files.createDirectories(directory).resolve("next"), text);
      Files.move(next, directory.resolve(file), StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  /** Returns the values by names such as {@code ElectionPeerUnreachable node=1 peer=3}. */
  Map<String, Double> query(String expression) {
    String answer =
        LoggedProcess.run(
            directory,
            inside.apply(
                List.of(
                    "curl",
                    "--silent",
                    "--fail-with-body",
                    "--noproxy",
                    "*",
                    "--data-urlencode",
                    "query=" + expression,
                    url() + "/api/v1/query")));
    Map<String, Double> values = new TreeMap<>();
    try {
      for (JsonNode series : JSON.readTree(answer).at("/data/result")) {
        values.put(name(series.get("metric")), series.at("/value/1").asDouble());
      }
    } catch (IOException failure) {
      throw new UncheckedIOException(answer, failure);
    }
    return values;
  }

  private static String name(JsonNode labels) {
    return Stream.of(labels.has("node") ? "node" : "instance", "peer", "kind", "reason")
        .filter(labels::has)
        .map(label -> " " + label + "=" + labels.get(label).asText())
        .collect(
            Collectors.joining(
                "", labels.path(labels.has("alertname") ? "alertname" : "__name__").asText(), ""));
  }

  @Override
  public void close() {
    process.close();
  }
}
