import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Measures three of our nodes and three members of etcd in turns, and prints the first table of
 * docs/reference/performance.md. Needs Linux, {@code etcd} on the path, and what {@code ./election
 * class-data} makes:
 *
 * <pre>
 * java distribution/src/benchmark/java/BesideEtcdBenchmark.java [TRIALS]
 * java -Dshort=true distribution/src/benchmark/java/BesideEtcdBenchmark.java [TRIALS]
 * java -Dage=SECONDS distribution/src/benchmark/java/BesideEtcdBenchmark.java [TRIALS]
 * java -Dauto=MINUTES distribution/src/benchmark/java/BesideEtcdBenchmark.java [TRIALS]
 * </pre>
 *
 * <p>Both have a heartbeat of 100 ms and timeouts from 500 to 1000 ms. Times are read from the
 * logs, so that no questions disturb what is measured.
 *
 * <p>{@code short} only kills leaders, with a heartbeat of 30 ms, timeouts from 150 to 300 ms and
 * no last words. {@code age} only kills our leaders, when the nodes have run for so long; etcd has
 * no code to compile. {@code auto} lets our nodes tune their timings for so long, and then freezes
 * the leader; etcd has nothing like it.
 */
public final class BesideEtcdBenchmark {

  private static final List<Integer> NODES = List.of(0, 1, 2);
  private static final boolean SHORT = Boolean.getBoolean("short");
  private static final int SECONDS_OF_AGE = Integer.getInteger("age", 0);
  private static final boolean ONLY_KILLS = SHORT || SECONDS_OF_AGE > 0;
  private static final int MINUTES_TO_TUNE = Integer.getInteger("auto", 0);
  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final Pattern TIME = Pattern.compile("\\d{4}-\\d\\d-\\d\\d[ T][\\d:]{8}\\.\\d{3}");
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  /** Where between two heartbeats a fault comes. */
  private static final Random RANDOM = new Random(1);

  private BesideEtcdBenchmark() {}

  public static void main(String... arguments) throws Exception {
    int trials = arguments.length == 0 ? 30 : Integer.parseInt(arguments[0]);
    Runtime.getRuntime()
        .addShutdownHook(
            new Thread(
                () -> ProcessHandle.current().children().forEach(ProcessHandle::destroyForcibly)));
    List<Cluster> clusters =
        MINUTES_TO_TUNE > 0 || SECONDS_OF_AGE > 0
            ? List.of(new Ours())
            : List.of(new Ours(), new Etcd());
    for (int trial = 1; trial <= trials; trial++) {
      System.err.println("trial " + trial + " of " + trials);
      for (Cluster cluster : clusters) {
        if (MINUTES_TO_TUNE > 0) {
          cluster.tunedTrial();
        } else if (ONLY_KILLS) {
          cluster.killTrial();
        } else {
          cluster.trial();
        }
      }
    }
    if (MINUTES_TO_TUNE == 0 && !ONLY_KILLS) {
      rest(clusters);
      handOverInTurns(clusters, trials);
    }
    System.out.printf(
        "%d cores, Java %s, %d trials%n%n| | Election | etcd |%n|---|---|---|%n",
        Runtime.getRuntime().availableProcessors(), System.getProperty("java.version"), trials);
    for (String row : clusters.get(0).figures.keySet()) {
      System.out.printf(
          "| %s | %s |%n",
          row, String.join(" | ", clusters.stream().map(cluster -> cluster.cell(row)).toList()));
    }
  }

  private static void rest(List<Cluster> both) throws Exception {
    System.err.println("three minutes of rest");
    for (Cluster cluster : both) {
      cluster.boot();
    }
    Thread.sleep(120_000);
    for (Cluster cluster : both) {
      cluster.beginRest();
    }
    Thread.sleep(60_000);
    for (Cluster cluster : both) {
      cluster.endRest(60);
    }
  }

  /** Between the processes that have rested, whose heartbeats run in compiled code. */
  private static void handOverInTurns(List<Cluster> both, int trials) throws Exception {
    System.err.println("transfers between the same processes");
    for (int trial = 1; trial <= trials; trial++) {
      for (Cluster cluster : both) {
        cluster.add("transfer, again and again after three minutes (ms)", cluster.handOver());
      }
    }
    for (Cluster cluster : both) {
      cluster.end();
    }
  }

  private abstract static class Cluster {

    private final Map<String, List<Double>> figures = new LinkedHashMap<>();
    private final Process[] processes = new Process[NODES.size()];
    private final long[] ticks = new long[NODES.size()];
    private final String leads;
    private final String handsOver;
    private Path directory;
    private int leader;

    /** Takes the words by which a log tells the beginning of a leadership, and its planned end. */
    Cluster(String leads, String handsOver) {
      this.leads = leads;
      this.handsOver = handsOver;
    }

    abstract List<String> command(int node);

    abstract boolean follows(int node);

    abstract void transfer(int from, int to);

    /** Each trial has new processes: a change of leader is rare, so its code is not in practice. */
    void trial() throws Exception {
      add("three nodes start, until one leads (ms)", boot());
      int former = leader;
      add("SIGKILL, until another leads (ms)", signal("KILL"));
      restart(former);

      former = leader;
      add("SIGSTOP, until another leads (ms)", signal("STOP"));
      send("CONT", former);
      settle();

      add("transfer, nobody leads for (ms)", handOver());

      former = leader;
      signal("TERM");
      add(
          "SIGTERM, nobody leads for (ms)",
          millis(logged(former, handsOver), logged(leader, leads)));
      end();
    }

    double handOver() throws Exception {
      int former = leader;
      Instant begin = Instant.now();
      transfer(former, (former + 1) % NODES.size());
      Instant led = awaitLeader(begin);
      double gap = millis(logged(former, handsOver), led);
      settle();
      return gap;
    }

    void killTrial() throws Exception {
      boot();
      Thread.sleep(SECONDS_OF_AGE * 1_000L);
      findLeader();
      add("SIGKILL, until another leads (ms)", signal("KILL"));
      end();
    }

    void tunedTrial() throws Exception {
      boot();
      Thread.sleep(MINUTES_TO_TUNE * 60_000L - 20_000);
      beginRest();
      Thread.sleep(20_000);
      findLeader();
      endRest(20);
      long leaderships = 0;
      for (int node : NODES) {
        leaderships +=
            Files.readAllLines(directory.resolve(node + ".log")).stream()
                .filter(line -> line.contains(leads))
                .count();
      }
      add("false elections", leaderships - 1);
      add("SIGSTOP, until another leads (ms)", signal("STOP"));
      end();
    }

    /** With short timeouts it may have changed unasked. */
    private void findLeader() throws IOException {
      for (int node : NODES) {
        if (logged(node, leads).isAfter(logged(leader, leads))) {
          leader = node;
        }
      }
    }

    double boot() throws Exception {
      directory = Files.createTempDirectory("election-benchmark");
      Instant begin = Instant.now();
      for (int node : NODES) {
        start(node);
      }
      Instant led = awaitLeader(begin);
      settle();
      return millis(begin, led);
    }

    private void start(int node) throws IOException {
      ProcessBuilder builder =
          new ProcessBuilder(command(node))
              .directory(directory.toFile())
              .redirectErrorStream(true)
              .redirectOutput(directory.resolve(node + ".log").toFile());
      builder.environment().put("TZ", "UTC");
      processes[node] = builder.start();
    }

    private void restart(int node) throws Exception {
      processes[node].waitFor();
      start(node);
      settle();
    }

    private double signal(String name) throws Exception {
      Instant begin = Instant.now();
      send(name, leader);
      return millis(begin, awaitLeader(begin));
    }

    private void send(String signal, int node) throws Exception {
      switch (signal) {
        case "KILL" -> processes[node].destroyForcibly();
        case "TERM" -> processes[node].destroy();
        default ->
            new ProcessBuilder("kill", "-" + signal, processes[node].pid() + "").start().waitFor();
      }
    }

    private Instant awaitLeader(Instant since) throws Exception {
      while (true) {
        pause(since);
        for (int node : NODES) {
          Instant led = logged(node, leads);
          if (led.isAfter(since.minusMillis(1))) {
            leader = node;
            return led;
          }
        }
      }
    }

    private void settle() throws Exception {
      Instant begin = Instant.now();
      while (!NODES.stream().allMatch(node -> node == leader || follows(node))) {
        pause(begin);
        findLeader();
      }
      Thread.sleep(1_000 + RANDOM.nextInt(100));
      findLeader();
    }

    private void pause(Instant waitsSince) throws InterruptedException {
      if (Instant.now().isAfter(waitsSince.plus(PATIENCE))) {
        throw new IllegalStateException(
            "no leader with two followers; the logs are in " + directory);
      }
      Thread.sleep(200);
    }

    /** When it last said so; long ago if never. */
    private Instant logged(int node, String words) throws IOException {
      return Files.readAllLines(directory.resolve(node + ".log")).stream()
          .filter(line -> line.contains(words))
          .map(TIME::matcher)
          .filter(Matcher::find)
          .map(
              time -> LocalDateTime.parse(time.group().replace(' ', 'T')).toInstant(ZoneOffset.UTC))
          .reduce(Instant.EPOCH, (earlier, later) -> later);
    }

    void beginRest() throws IOException {
      for (int node : NODES) {
        ticks[node] = ticks(node);
      }
    }

    void endRest(double seconds) throws Exception {
      for (int node : List.of(leader, (leader + 1) % NODES.size())) {
        String role = node == leader ? "idle leader" : "idle follower";
        add(role + ", processor (% of a core)", (ticks(node) - ticks[node]) / seconds);
        add(role + ", resident (MiB)", mebibytes(node, "VmRSS:"));
        add(role + ", resident without mapped files (MiB)", mebibytes(node, "RssAnon:"));
      }
    }

    private long ticks(int node) throws IOException {
      String[] fields =
          Files.readString(Path.of("/proc/" + processes[node].pid() + "/stat")).split(" ");
      return Long.parseLong(fields[13]) + Long.parseLong(fields[14]);
    }

    private long mebibytes(int node, String kind) throws IOException {
      return Files.readAllLines(Path.of("/proc/" + processes[node].pid() + "/status")).stream()
          .filter(line -> line.startsWith(kind))
          .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) / 1024)
          .sum();
    }

    private void end() throws Exception {
      for (Process process : processes) {
        process.destroyForcibly().waitFor();
      }
      try (Stream<Path> files = Files.walk(directory)) {
        files.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
      }
    }

    private void add(String row, double figure) {
      figures.computeIfAbsent(row, first -> new ArrayList<>()).add(figure);
    }

    /** The median, and the worst. */
    String cell(String row) {
      List<Double> sorted = figures.get(row).stream().sorted().toList();
      String format = row.contains("%") ? "%.1f" : sorted.size() == 1 ? "%,.0f" : "%,.0f (%,.0f)";
      return String.format(
          Locale.ROOT, format, sorted.get(sorted.size() / 2), sorted.get(sorted.size() - 1));
    }
  }

  /** As {@code ./election cluster} starts them. */
  private static final class Ours extends Cluster {

    private static final int PORT = 9101;

    Ours() {
      super("this node leads", "hands over to node");
    }

    @Override
    List<String> command(int node) {
      Path home = Path.of("").toAbsolutePath();
      List<String> command =
          new ArrayList<>(
              List.of(
                  Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                  "@"
                      + home.resolve(
                          "tools/election-cli/src/main/resources/io/election/cli/cluster/small-node.args"),
                  "-XX:SharedArchiveFile=" + home.resolve("distribution/node.jsa"),
                  "-Xshare:on",
                  "-jar",
                  home.resolve("distribution/node.jar").toString(),
                  "-Dnode.id=" + (node + 1)));
      NODES.forEach(
          member ->
              command.add("-Delection.members." + (member + 1) + "=127.0.0.1:" + (PORT + member)));
      if (MINUTES_TO_TUNE > 0) {
        command.add("-Delection.timings=auto");
      } else if (SHORT) {
        command.addAll(
            List.of(
                "-Delection.heartbeat-interval=30ms",
                "-Delection.timeout.min=150ms",
                "-Delection.timeout.max=300ms",
                "-Delection.last-words=off"));
      }
      return command;
    }

    @Override
    boolean follows(int node) {
      return !ask("GET", PORT + node, "/follower", "").isEmpty();
    }

    @Override
    void transfer(int from, int to) {
      ask("POST", PORT + from, "/election/transfer", "{\"to\":" + (to + 1) + "}");
    }
  }

  private static final class Etcd extends Cluster {

    private static final int PORT = 9111;
    private static final int PEER_PORT = 9121;

    Etcd() {
      super("became leader at term", "starts to transfer leadership");
    }

    @Override
    List<String> command(int node) {
      return List.of(
          "etcd",
          "--name=n" + node,
          "--listen-client-urls=" + url(PORT + node),
          "--advertise-client-urls=" + url(PORT + node),
          "--listen-peer-urls=" + url(PEER_PORT + node),
          "--initial-advertise-peer-urls=" + url(PEER_PORT + node),
          "--initial-cluster="
              + String.join(
                  ",",
                  NODES.stream()
                      .map(member -> "n" + member + "=" + url(PEER_PORT + member))
                      .toList()),
          "--heartbeat-interval=" + (SHORT ? 30 : 100),
          "--election-timeout=" + (SHORT ? 150 : 500),
          "--pre-vote",
          "--logger=zap",
          "--log-outputs=stderr");
    }

    @Override
    boolean follows(int node) {
      String metrics = ask("GET", PORT + node, "/metrics", "");
      return metrics.contains("etcd_server_has_leader 1")
          && metrics.contains("etcd_server_is_leader 0");
    }

    @Override
    void transfer(int from, int to) {
      String id =
          ask("POST", PORT + to, "/v3/maintenance/status", "{}")
              .replaceFirst("(?s).*\"member_id\":(\"\\d+\").*", "$1");
      ask("POST", PORT + from, "/v3/maintenance/transfer-leadership", "{\"targetID\":" + id + "}");
    }
  }

  private static double millis(Instant from, Instant to) {
    return Duration.between(from, to).toMillis();
  }

  private static String url(int port) {
    return "http://127.0.0.1:" + port;
  }

  /** Empty unless the answer is 200. */
  private static String ask(String method, int port, String path, String json) {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(url(port) + path))
            .timeout(Duration.ofSeconds(5))
            .header("Content-Type", "application/json")
            .method(method, HttpRequest.BodyPublishers.ofString(json))
            .build();
    return HTTP.sendAsync(request, HttpResponse.BodyHandlers.ofString())
        .thenApply(answer -> answer.statusCode() == 200 ? answer.body() : "")
        .exceptionally(away -> "")
        .join();
  }
}
