package io.election.benchmarks;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.election.fixtures.servers.LocalHost;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Three processes on the loopback interface, in a temporary directory that also has their logs. */
final class ProcessCluster implements AutoCloseable {

  static final List<Integer> NODES = List.of(1, 2, 3);

  /** The words with which our members log the beginning of a leadership. */
  static final String LEADS = "this node leads";

  /** The words with which our members log the planned end of a leadership. */
  static final String HANDS_OVER = "hands over to node";

  static final Duration PATIENCE = Duration.ofMinutes(3);

  private static final Pattern TIME = Pattern.compile("\\d{4}-\\d\\d-\\d\\d[ T][\\d:]{8}\\.\\d{3}");

  private final Launcher launcher;
  private final Path directory = Files.createTempDirectory("election-benchmark");
  private final List<Integer> ports = LocalHost.freePorts(2 * NODES.size());
  private final Map<Integer, Process> processes = new ConcurrentHashMap<>();
  private boolean keepsLogs;

  /** Gives the command of a node. */
  interface Launcher {
    List<String> command(ProcessCluster cluster, int node);
  }

  /** A question to one node. */
  interface Probe {
    boolean holds(int node) throws Exception;
  }

  ProcessCluster(Launcher launcher) throws IOException {
    this.launcher = launcher;
  }

  static int after(int node) {
    return node % NODES.size() + 1;
  }

  static List<Integer> beside(int node) {
    return NODES.stream().filter(other -> other != node).toList();
  }

  Path directory() {
    return directory;
  }

  int port(int node) {
    return ports.get(node - 1);
  }

  int nodeAt(int port) {
    return ports.indexOf(port) + 1;
  }

  String url(int node) {
    return "http://127.0.0.1:" + port(node);
  }

  /** A second address, at which the members of etcd reach each other. */
  String peerUrl(int node) {
    return url(NODES.size() + node);
  }

  Process process(int node) {
    return Objects.requireNonNull(processes.get(node));
  }

  long pid(int node) {
    return process(node).pid();
  }

  void startAll() throws IOException {
    for (int node : NODES) {
      start(node);
    }
  }

  /** Starts a node, after its earlier process has ended. */
  void start(int node) throws IOException {
    if (processes.containsKey(node)) {
      process(node).onExit().join();
    }
    ProcessBuilder builder =
        new ProcessBuilder(launcher.command(this, node))
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log(node).toFile()));
    builder.environment().put("TZ", "UTC");
    processes.put(node, builder.start());
  }

  /** Sends a signal. KILL and TERM start no program, which would take time. */
  void signal(String name, int node) throws IOException, InterruptedException {
    switch (name) {
      case "KILL" -> process(node).toHandle().destroyForcibly();
      case "TERM" -> process(node).toHandle().destroy();
      default -> LocalHost.signal(name, pid(node));
    }
  }

  /** Asks these nodes in rounds, with a pause after each, and returns the first that says yes. */
  int awaitAny(String what, List<Integer> nodes, int pauseMillis, Probe probe) throws Exception {
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    while (System.nanoTime() < deadline) {
      for (int node : nodes) {
        if (probe.holds(node)) {
          return node;
        }
      }
      Thread.sleep(pauseMillis);
    }
    throw timedOut(what);
  }

  /** The failure of a wait. The logs are then kept. */
  IllegalStateException timedOut(String what) {
    keepsLogs = true;
    return new IllegalStateException(
        "waited too long until " + what + "; the logs are in " + directory);
  }

  private Path log(int node) {
    return directory.resolve("node-" + node + ".log");
  }

  /** The times of the lines of a node's log that have these words. */
  List<Instant> logged(int node, String words) throws IOException {
    return Files.readAllLines(log(node)).stream()
        .filter(line -> line.contains(words))
        .map(TIME::matcher)
        .filter(Matcher::find)
        .map(time -> LocalDateTime.parse(time.group().replace(' ', 'T')).toInstant(ZoneOffset.UTC))
        .toList();
  }

  /** The time of the last such line, or the epoch. */
  Instant lastLogged(int node, String words) throws IOException {
    return logged(node, words).stream().reduce(Instant.EPOCH, (earlier, later) -> later);
  }

  /** The milliseconds from the line that ends a leadership to the line that begins the next. */
  double gapInLogs(Instant since, int former, String ends, int next, String begins)
      throws IOException {
    Instant end = lastLogged(former, ends);
    if (end.isBefore(since.minusMillis(1))) {
      throw timedOut("node " + former + " logs '" + ends + "'");
    }
    return (double) Duration.between(end, lastLogged(next, begins)).toMillis();
  }

  /** Sends a request on a kept connection, and returns the body of a successful answer. */
  String ask(int node, String path, String json) throws IOException {
    HttpURLConnection connection =
        (HttpURLConnection) URI.create(url(node) + path).toURL().openConnection();
    connection.setConnectTimeout(30_000);
    connection.setReadTimeout(30_000);
    if (!json.isEmpty()) {
      connection.setRequestMethod("POST");
      connection.setRequestProperty("Content-Type", "application/json");
      connection.setDoOutput(true);
      connection.getOutputStream().write(json.getBytes(UTF_8));
    }
    try (InputStream input = connection.getInputStream()) {
      return new String(input.readAllBytes(), UTF_8);
    }
  }

  String get(int node, String path) throws IOException {
    return ask(node, path, "");
  }

  /** The same as {@link #get}, but empty if the node fails or refuses. */
  String page(int node, String path) {
    try {
      return get(node, path);
    } catch (IOException away) {
      return "";
    }
  }

  @Override
  public void close() {
    processes.values().forEach(Process::destroyForcibly);
    processes.values().forEach(process -> process.onExit().join());
    if (!keepsLogs) {
      LocalHost.delete(directory);
    }
  }
}
