import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.election.api.named.Client;
import io.election.api.named.Hold;
import io.election.api.named.NamedRequest;
import io.election.api.named.NamedRequest.KeepAlive;
import io.election.api.named.NamedResponse;
import io.election.api.named.NamedResponse.Reason;
import io.election.api.named.Operation;
import io.election.api.named.SessionEvent;
import io.election.client.named.Change;
import io.election.client.named.ClientSession;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.RequestOptions;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Measures named elections and etcd in turns on this machine, and prints tables for
 * docs/reference/performance.md. Needs a JDK, a built distribution/node.jar, whose libraries it
 * uses, and {@code etcd} on the path:
 *
 * <pre>
 * java -XX:TieredStopAtLevel=1 -Xms1g -cp distribution/node.jar \
 *     distribution/src/benchmark/java/NamedElectionsBenchmark.java \
 *     [--names 1000,10000,100000] [--sessions 1000] [--seconds 10] [--changes 3] [--only election|etcd] \
 *     [--hold MINUTES]
 * </pre>
 *
 * <p>Both sides do the same: each of the sessions, which etcd calls leases, has a connection of its
 * own to the leader, renews itself as the side's own client library does, and leads an equal share
 * of the names. Ours sends HTTP requests, etcd's gRPC, with one stream for all keep-alives of a
 * lease. One thread of this program is the client of both.
 */
public final class NamedElectionsBenchmark {

  private static final Path JAR = Path.of("distribution", "node.jar").toAbsolutePath();

  private static final int TTL_MILLIS = 5_000;

  /** The longest wait for an answer that is not held back on request, as in the client library. */
  private static final int PATIENCE_MILLIS = TTL_MILLIS / 5;

  /** Between two attempts, as in the client library. */
  private static final int PAUSE_MILLIS = TTL_MILLIS / 20;

  private static final Duration LONGEST_WAIT = Duration.ofMinutes(2);

  /** What a young JVM still compiles is not what is asked for; etcd rests as long. */
  private static final Duration BEFORE_IDLE = Duration.ofSeconds(8);

  /** Those of the systemd unit, unless {@code -Dflags} has others. */
  private static final List<String> NODE_FLAGS =
      List.of(
          System.getProperty("flags", "-Xms16m -Xmx256m -XX:+UseSerialGC -XX:TieredStopAtLevel=1")
              .split(" "));

  /** So many names each session asks for one after the other, and the rest together. */
  private static final int ONE_BY_ONE = 10;

  /** etcd takes at most 128 in a transaction. */
  private static final int MOST_TOGETHER = 100;

  private static final ObjectMapper JSON = new ObjectMapper();

  private final Vertx vertx =
      Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1).setWorkerPoolSize(1));

  /** Everything that is not static in a cluster's clients happens here. */
  private final Context loop = vertx.getOrCreateContext();

  private final List<Integer> names;
  private final int sessions;
  private final int seconds;
  private final int changes;

  /** Processor time of nodes that have ended. */
  private long ticksOfTheDead;

  private final List<String> grants = new ArrayList<>();
  private final List<String> rest = new ArrayList<>();
  private final List<String> hurry = new ArrayList<>();
  private final List<String> afterwards = new ArrayList<>();

  private NamedElectionsBenchmark(List<Integer> names, int sessions, int seconds, int changes) {
    this.names = names;
    this.sessions = sessions;
    this.seconds = seconds;
    this.changes = changes;
  }

  public static void main(String... arguments) throws Exception {
    Map<String, String> options =
        new HashMap<>(
            Map.of(
                "--names",
                "1000,10000,100000",
                "--sessions",
                "1000",
                "--seconds",
                "10",
                "--changes",
                "3",
                "--hold",
                "0",
                "--only",
                ""));
    for (int i = 0; i < arguments.length; i += 2) {
      if (i + 1 == arguments.length || options.put(arguments[i], arguments[i + 1]) == null) {
        throw new IllegalArgumentException("there is no " + arguments[i] + " VALUE");
      }
    }
    if (!Files.exists(JAR)) {
      System.err.println("run it from the repository root after `mvn package`");
      System.exit(2);
    }
    try {
      new NamedElectionsBenchmark(
              Arrays.stream(options.get("--names").split(",")).map(Integer::valueOf).toList(),
              Integer.parseInt(options.get("--sessions")),
              Integer.parseInt(options.get("--seconds")),
              Integer.parseInt(options.get("--changes")))
          .run(options.get("--only"), Integer.parseInt(options.get("--hold")));
    } catch (IllegalStateException failure) {
      // The clients would go on for ever.
      giveUp(failure);
    }
    System.exit(0);
  }

  private void run(String only, int minutesToHold) throws Exception {
    if (minutesToHold > 0) {
      try (Nodes nodes = new Nodes()) {
        hold(nodes, names.get(names.size() - 1), minutesToHold);
      }
      return;
    }
    long begin = System.nanoTime();
    long busy = busyTicks();
    for (int count : names) {

      if (!only.equals("etcd")) {
        try (Cluster cluster = new Nodes()) {
          measure(cluster, count);
        }
      }
      if (!only.equals("election")) {
        try (Cluster cluster = new Etcd()) {
          measure(cluster, count);
        }
      }
    }
    double elapsed = (System.nanoTime() - begin) / 1e9;
    long own = ticksOfTheDead + ticks(ProcessHandle.current().pid());
    describe(elapsed, (busyTicks() - busy - own) / elapsed);
    print(
        "cluster | asked for at once | names | grants a second | CPU of the leader | grants a second of its CPU",
        grants);
    print("names | cluster | keep-alives a second | CPU of the leader | resident | idle", rest);
    print(
        "names | cluster | keep-alives a second | names renewed a second | CPU of the leader | keep-alives a second of its CPU",
        hurry);
    print(
        "names | leadership of the cluster ends by | cluster | another node leads | all names renewed | names lost",
        afterwards);
  }

  private void describe(double elapsed, double others) throws Exception {
    Process etcd = new ProcessBuilder("etcd", "--version").start();
    String version = new String(etcd.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    System.out.printf(
        Locale.ROOT,
        "%d cores, %s %s, Java %s, node.jar with %s, %s; data on %s.%n",
        Runtime.getRuntime().availableProcessors(),
        System.getProperty("os.name"),
        System.getProperty("os.arch"),
        System.getProperty("java.version"),
        String.join(" ", NODE_FLAGS),
        version.lines().findFirst().orElseThrow(),
        Files.getFileStore(Path.of(System.getProperty("java.io.tmpdir"))).type());
    System.out.printf(
        Locale.ROOT,
        "%d sessions with a ttl of %d ms; %.0f s in all, in which other processes took %.0f %% of a core.%n%n",
        sessions,
        TTL_MILLIS,
        elapsed,
        others);
  }

  private static void print(String columns, List<String> rows) {
    System.out.printf("| %s |%n|%s%n", columns, "---|".repeat(columns.split("\\|").length));
    rows.forEach(row -> System.out.println("| " + row + " |"));
    System.out.println();
  }

  private void measure(Cluster cluster, int count) throws Exception {
    progress(cluster, count + " names");
    cluster.startAll();
    int leader = cluster.awaitSettled();
    Thread.sleep(BEFORE_IDLE.toMillis());
    double idle = residentMebibytes(cluster.pid(leader));

    cluster.attach(leader);
    cluster.lead(1, 1);
    cluster.hurry(true);
    Thread.sleep(seconds * 500L);
    cluster.hurry(false);

    int each = count / sessions;
    ask(cluster, Math.min(each, ONE_BY_ONE), 1, leader);
    ask(cluster, each, MOST_TOGETHER, leader);

    Thread.sleep(2_000);
    Observation holding = new Observation(cluster, leader);
    Thread.sleep(seconds * 1_000L);
    holding.end();
    rest.add(
        String.format(
            Locale.ROOT,
            "%,d | %s | %,.0f | %.1f %% | %.0f MiB | %.0f MiB",
            count,
            cluster,
            holding.keepAlives(),
            holding.cpu(),
            residentMebibytes(cluster.pid(leader)),
            idle));

    cluster.hurry(true);
    Thread.sleep(1_000);
    Observation hurrying = new Observation(cluster, leader);
    Thread.sleep(seconds * 500L);
    hurrying.end();
    cluster.hurry(false);
    hurry.add(
        String.format(
            Locale.ROOT,
            "%,d | %s | %,.0f | %,.0f | %.0f %% | %,.0f",
            count,
            cluster,
            hurrying.keepAlives(),
            hurrying.keepAlives() * each,
            hurrying.cpu(),
            hurrying.keepAlives() / hurrying.cpu() * 100));

    for (int i = 0; i < changes; i++) {
      change(cluster, count, "hand-over");
      change(cluster, count, "SIGKILL");
    }
    cluster.isDone = true;
  }

  /** Whether so many names disturb the cluster's own election, or pile anything up. */
  private void hold(Nodes nodes, int count, int minutes) throws Exception {
    nodes.startAll();
    int leader = nodes.awaitSettled();
    nodes.attach(leader);
    nodes.lead(count / sessions, MOST_TOGETHER);
    System.out.println(
        "| minute | term | names lost | longest time between two heartbeats | CPU of the leader | its old generation | resident |");
    System.out.println("|---|---|---|---|---|---|---|");
    for (int minute = 1; minute <= minutes; minute++) {
      Observation observation = new Observation(nodes, leader);
      long end = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
      long longest = 0;
      JsonNode follower;
      do {
        follower = JSON.readTree(nodes.page(leader % 3 + 1, "/election"));
        longest =
            Math.max(
                longest, follower.path("members").path(leader - 1).path("lastContactMs").asLong());
        Thread.sleep(10);
      } while (System.nanoTime() < end);
      observation.end();
      double old =
          nodes
              .page(leader, "/q/metrics")
              .lines()
              .filter(line -> line.startsWith("jvm_memory_used_bytes") && line.contains("Tenured"))
              .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
              .sum();
      System.out.printf(
          Locale.ROOT,
          "| %d | %s | %d | %d ms | %.1f %% | %.0f MiB | %.0f MiB |%n",
          minute,
          follower.path("term"),
          nodes.lost,
          longest,
          observation.cpu(),
          old / (1 << 20),
          residentMebibytes(nodes.pid(leader)));
    }
    nodes.isDone = true;
  }

  private void ask(Cluster cluster, int each, int together, int leader) throws Exception {
    int before = cluster.leads();
    if (each * sessions <= before) {
      return;
    }
    Observation observation = new Observation(cluster, leader);
    cluster.lead(each, together);
    observation.end();
    int more = cluster.leads() - before;
    grants.add(
        String.format(
            Locale.ROOT,
            "%s | %d | %,d | %,.0f | %.0f %% | %,.0f",
            cluster,
            Math.min(together, more / sessions),
            more,
            more / observation.seconds(),
            observation.cpu(),
            more / observation.seconds() / observation.cpu() * 100));
  }

  private void change(Cluster cluster, int count, String how) throws Exception {
    int leader = cluster.awaitSettled();
    cluster.turnTo(leader);
    Thread.sleep(TTL_MILLIS);
    int lostBefore = cluster.lost;
    long term = cluster.lastTerm();
    long begin = System.nanoTime();
    if (how.equals("SIGKILL")) {
      cluster.kill(leader);
    } else {
      cluster.handOver(leader, leader % 3 + 1);
    }
    int next = cluster.awaitLeaderBeside(leader);
    double led = (System.nanoTime() - begin) / 1e6;
    cluster.await("all names are renewed", () -> cluster.isRenewedAfter(term));
    double renewed = (System.nanoTime() - begin) / 1e6;
    progress(cluster, String.format(Locale.ROOT, "%s: node %d leads", how, next));
    afterwards.add(
        String.format(
            Locale.ROOT,
            "%,d | %s | %s | %.0f ms | %.0f ms | %d",
            count,
            how,
            cluster,
            led,
            renewed,
            cluster.lost - lostBefore));
    if (how.equals("SIGKILL")) {
      cluster.start(leader);
    }
  }

  private static void progress(Cluster cluster, String what) {
    System.err.println(cluster + ": " + what);
  }

  /** What the event loop cannot go on after. */
  private static void giveUp(Throwable failure) {
    failure.printStackTrace();
    System.exit(1);
  }

  private static long ticks(long pid) throws IOException {
    String stat = Files.readString(Path.of("/proc/" + pid + "/stat"));
    String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
    return Long.parseLong(fields[11]) + Long.parseLong(fields[12]);
  }

  /** What all processors did since the machine was started, except to wait. */
  private static long busyTicks() throws IOException {
    String[] fields = Files.readAllLines(Path.of("/proc/stat")).get(0).split(" +");
    return IntStream.of(1, 2, 3, 6, 7).mapToLong(field -> Long.parseLong(fields[field])).sum();
  }

  private static double residentMebibytes(long pid) throws IOException {
    return Files.readAllLines(Path.of("/proc/" + pid + "/status")).stream()
            .filter(line -> line.startsWith("VmRSS:"))
            .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
            .findFirst()
            .orElseThrow()
        / 1024.0;
  }

  /** What a leader does in a stretch of time. */
  private static final class Observation {

    private final Cluster cluster;
    private final int leader;
    private final long term;
    private long nanos = -System.nanoTime();
    private long ticks;
    private long keepAlives;

    Observation(Cluster cluster, int leader) throws IOException {
      this.cluster = cluster;
      this.leader = leader;
      this.term = cluster.lastTerm();
      this.ticks = -ticks(cluster.pid(leader));
      this.keepAlives = -cluster.keepAlives;
    }

    void end() throws IOException {
      nanos += System.nanoTime();
      ticks += ticks(cluster.pid(leader));
      keepAlives += cluster.keepAlives;
      if (cluster.lastTerm() != term) {
        progress(cluster, "ANOTHER NODE LEADS: what was just measured is worth nothing");
      }
    }

    double seconds() {
      return nanos / 1e9;
    }

    double cpu() {
      return ticks / seconds();
    }

    double keepAlives() {
      return keepAlives / seconds();
    }
  }

  /** Leads names by one lease. Lives on the event loop. */
  private abstract static class Candidate {

    /** The node that it asks. */
    int node;

    /** The latest term whose leader has renewed all that this one leads. */
    volatile long term;

    int leads;
    private final List<String> wanted = new ArrayList<>();
    private int together;

    abstract void attach();

    abstract void ask(List<String> names);

    /** Asks this node from now on. */
    abstract void turnTo(int node);

    void want(List<String> names, int together) {
      wanted.addAll(names);
      this.together = together;
      askForMore();
    }

    /** Calls this when it leads all that it has asked for. */
    void askForMore() {
      List<String> next = wanted.subList(0, Math.min(together, wanted.size()));
      if (!next.isEmpty()) {
        List<String> names = List.copyOf(next);
        next.clear();
        ask(names);
      }
    }
  }

  /** Three nodes on loopback in a directory of their own, and their clients. */
  private abstract class Cluster implements AutoCloseable {

    final Path directory = Files.createTempDirectory("named-elections-benchmark");
    final int basePort = 20_000 + new Random().nextInt(1_000) * 10;
    final List<Candidate> candidates = new ArrayList<>();
    private final Map<Integer, Process> processes = new ConcurrentHashMap<>();
    volatile boolean isHurried;

    /** Else its logs are left where they are. */
    boolean isDone;

    volatile long keepAlives;
    volatile int lost;

    Cluster() throws IOException {
      Runtime.getRuntime()
          .addShutdownHook(new Thread(() -> processes.values().forEach(Process::destroyForcibly)));
    }

    abstract List<String> command(int node);

    abstract Candidate candidate(int number);

    abstract Future<Boolean> leads(int node);

    abstract Future<Boolean> follows(int node);

    abstract Future<?> move(int leader, int next);

    int port(int node) {
      return basePort + node;
    }

    long pid(int node) {
      return processes.get(node).pid();
    }

    void startAll() throws IOException {
      for (int node = 1; node <= 3; node++) {
        start(node);
      }
    }

    void start(int node) throws IOException {
      processes.put(
          node,
          new ProcessBuilder(command(node))
              .directory(directory.toFile())
              .redirectErrorStream(true)
              .redirectOutput(
                  ProcessBuilder.Redirect.appendTo(
                      directory.resolve("node-" + node + ".log").toFile()))
              .start());
    }

    void kill(int node) throws IOException {
      Process process = processes.remove(node);
      ticksOfTheDead += ticks(process.pid());
      process.destroyForcibly().onExit().join();
    }

    void handOver(int leader, int next) throws Exception {
      onLoop(() -> move(leader, next));
    }

    /** One leads and the two others follow. */
    int awaitSettled() throws Exception {
      int leader = awaitLeaderBeside(0);
      for (int node = 1; node <= 3; node++) {
        while (node != leader && !isTrue(follows(node))) {
          Thread.sleep(20);
        }
      }
      return leader;
    }

    int awaitLeaderBeside(int other) throws Exception {
      long deadline = System.nanoTime() + LONGEST_WAIT.toNanos();
      while (System.nanoTime() < deadline) {
        for (int node : List.copyOf(processes.keySet())) {
          if (node != other && isTrue(leads(node))) {
            return node;
          }
        }
        Thread.sleep(2);
      }
      throw new IllegalStateException("no leader within " + LONGEST_WAIT);
    }

    private boolean isTrue(Future<Boolean> answer) throws Exception {
      return answer.otherwise(false).toCompletionStage().toCompletableFuture().get();
    }

    /** Begins all sessions, at this node. */
    void attach(int leader) throws Exception {
      loop.runOnContext(
          now -> {
            for (int i = 0; i < sessions; i++) {
              Candidate candidate = candidate(i);
              candidate.node = leader;
              candidates.add(candidate);
              candidate.attach();
            }
          });
      await("all sessions are attached", () -> isRenewedAfter(0));
    }

    /** Has each session lead so many names. */
    void lead(int each, int together) throws Exception {
      loop.runOnContext(
          now -> {
            for (int i = 0; i < sessions; i++) {
              Candidate candidate = candidates.get(i);
              String prefix = "jobs/" + i + "/";
              candidate.want(
                  IntStream.range(candidate.leads, each).mapToObj(name -> prefix + name).toList(),
                  together);
            }
          });
      await("all names have a leader", () -> countNames() >= each * sessions);
    }

    private int countNames() {
      return candidates.stream().mapToInt(candidate -> candidate.leads).sum();
    }

    int leads() throws Exception {
      CompletableFuture<Integer> count = new CompletableFuture<>();
      loop.runOnContext(now -> count.complete(countNames()));
      return count.get();
    }

    void turnTo(int leader) {
      loop.runOnContext(now -> candidates.forEach(candidate -> candidate.turnTo(leader)));
    }

    /** Whether each session renews itself again as soon as it has an answer. */
    void hurry(boolean isHurried) {
      this.isHurried = isHurried;
    }

    boolean isRenewedAfter(long term) {
      return candidates.size() == sessions
          && candidates.stream().allMatch(candidate -> candidate.term > term);
    }

    long lastTerm() {
      return candidates.stream().mapToLong(candidate -> candidate.term).max().orElse(0);
    }

    void await(String what, BooleanSupplier condition) throws Exception {
      CompletableFuture<Void> isSo = new CompletableFuture<>();
      onLoop(
          () ->
              vertx.setPeriodic(
                  2,
                  timer -> {
                    if (condition.getAsBoolean()) {
                      vertx.cancelTimer(timer);
                      isSo.complete(null);
                    }
                  }));
      try {
        isSo.get(LONGEST_WAIT.toSeconds(), TimeUnit.SECONDS);
      } catch (TimeoutException tooLate) {
        throw new IllegalStateException("not within " + LONGEST_WAIT + ": " + what, tooLate);
      }
    }

    private void onLoop(Runnable task) {
      loop.runOnContext(now -> task.run());
    }

    @Override
    public void close() throws Exception {
      for (int node : List.copyOf(processes.keySet())) {
        kill(node);
      }
      if (!isDone) {
        System.err.println("the logs are in " + directory);
        return;
      }
      try (Stream<Path> files = Files.walk(directory)) {
        files.sorted(Collections.reverseOrder()).forEach(file -> file.toFile().delete());
      }
    }
  }

  /** Our nodes. */
  private final class Nodes extends Cluster {

    private final HttpClient http =
        vertx.createHttpClient(new HttpClientOptions().setMaxPoolSize(10_000));

    private int leader;
    private long reigns;

    Nodes() throws IOException {}

    /**
     * Stands for the term, which no answer tells: a session goes on in its incarnation after a
     * hand-over.
     *
     * @param node has just renewed a session, so it leads
     */
    long reignOf(int node) {
      if (node != leader) {
        leader = node;
        reigns++;
      }
      return reigns;
    }

    @Override
    List<String> command(int node) {
      List<String> command = new ArrayList<>();
      command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
      command.addAll(NODE_FLAGS);
      command.add("-XX:SharedArchiveFile=" + JAR.resolveSibling("node.jsa"));
      command.addAll(List.of("-jar", JAR.toString(), "-Dnode.id=" + node));
      for (int member = 1; member <= 3; member++) {
        command.add("-Delection.members." + member + "=127.0.0.1:" + port(member));
      }
      return command;
    }

    @Override
    Candidate candidate(int number) {
      return new Session(this, number);
    }

    @Override
    Future<Boolean> leads(int node) {
      return send(node, HttpMethod.GET, "/leader", null, PATIENCE_MILLIS)
          .map(response -> response.statusCode() == 200);
    }

    @Override
    Future<Boolean> follows(int node) {
      return send(node, HttpMethod.GET, "/follower", null, PATIENCE_MILLIS)
          .map(response -> response.statusCode() == 200);
    }

    @Override
    Future<?> move(int leader, int next) {
      return send(
          leader,
          HttpMethod.POST,
          "/election/transfer",
          JSON.createObjectNode().put("to", next),
          30_000);
    }

    String page(int node, String path) throws IOException {
      try (InputStream page =
          URI.create("http://127.0.0.1:" + port(node) + path).toURL().openStream()) {
        return new String(page.readAllBytes(), StandardCharsets.UTF_8);
      }
    }

    Future<HttpClientResponse> send(
        int node, HttpMethod method, String path, ObjectNode body, long patienceMillis) {
      RequestOptions options =
          new RequestOptions()
              .setMethod(method)
              .setHost("127.0.0.1")
              .setPort(port(node))
              .setURI(path)
              .setTimeout(patienceMillis);
      return body == null
          ? http.request(options).compose(HttpClientRequest::send)
          : http.request(options.putHeader("Content-Type", "application/json"))
              .compose(request -> request.send(Buffer.buffer(body.toString())));
    }

    @Override
    public String toString() {
      return "Election";
    }
  }

  /**
   * A session that the client library's own class decides for; here is only the way to the node.
   */
  private final class Session extends Candidate {

    private final Nodes nodes;
    private final UUID id = UUID.randomUUID();
    private final ClientSession session;
    private long timer = -1;

    private int names;

    /** What it tells a leader first: all that it leads or wants. Then that one knows of it all. */
    private int introduction;

    Session(Nodes nodes, int number) {
      this.nodes = nodes;
      this.session = new ClientSession(id, new Client("client-" + number, ""), TTL_MILLIS);
    }

    @Override
    void attach() {
      turn();
    }

    @Override
    void ask(List<String> names) {
      names.forEach(name -> session.want(name, 0, System.nanoTime()));
      this.names += names.size();
      turn();
    }

    @Override
    void turnTo(int node) {
      // It follows the leader by itself.
    }

    private void turn() {
      ClientSession.Sent sent;
      while ((sent = session.next(System.nanoTime())) != null) {
        send(sent);
      }
      boolean isGranted = false;
      for (Change change : session.takeChanges()) {
        if (change instanceof Change.Acquired) {
          leads++;
          isGranted = true;
        } else if (change instanceof Change.Lost) {
          leads--;
          nodes.lost++;
        } else if (change instanceof Change.Refused refused) {
          names--;
          // What an ended session led counts until it is cleared away.
          vertx.setTimer(PAUSE_MILLIS, now -> ask(List.of(refused.name())));
        }
      }
      vertx.cancelTimer(timer);
      long wakeUp = session.wakeUpAtNanos();
      if (wakeUp != Long.MAX_VALUE) {
        long millis = (wakeUp - System.nanoTime()) / 1_000_000 + 1;
        timer = vertx.setTimer(Math.max(1, millis), now -> turn());
      }
      if (isGranted) {
        askForMore();
      }
    }

    private void send(ClientSession.Sent sent) {
      NamedRequest request = sent.request();
      long wait =
          request instanceof KeepAlive keepAlive && !nodes.isHurried ? keepAlive.waitMillis() : 0;
      int asked = node;
      nodes
          .send(asked, HttpMethod.POST, path(request), write(request, wait), PATIENCE_MILLIS + wait)
          .compose(response -> response.body().map(body -> read(response.statusCode(), body)))
          .onComplete(
              answer -> {
                if (answer.failed()) {
                  turnFrom(asked);
                  session.failed(sent, System.nanoTime());
                  turn();
                } else {
                  answered(sent, asked, answer.result());
                }
              });
    }

    private void turnFrom(int asked) {
      if (node == asked) {
        node = asked % 3 + 1;
      }
    }

    private JsonNode read(int status, Buffer body) {
      try {
        return ((ObjectNode) JSON.readTree(body.getBytes())).put("httpStatus", status);
      } catch (IOException noJson) {
        throw new IllegalStateException(noJson);
      }
    }

    private void answered(ClientSession.Sent sent, int asked, JsonNode answer) {
      if (answer.path("httpStatus").asInt() == 200) {
        session.answered(sent, response(sent.request(), asked, answer), System.nanoTime());
      } else if (answer.hasNonNull("leaderAddress")) {
        node =
            Integer.parseInt(answer.get("leaderAddress").asText().split(":")[1]) - nodes.basePort;
        send(sent);
        return;
      } else {
        Reason reason = Reason.valueOf(answer.path("reason").asText());
        if (reason == Reason.NOT_LEADING) {
          turnFrom(asked);
        }
        session.answered(
            sent, new NamedResponse.Refused(reason, answer.toString(), 0, 0), System.nanoTime());
      }
      turn();
    }

    private NamedResponse response(NamedRequest request, int asked, JsonNode answer) {
      if (request instanceof NamedRequest.Attach) {
        long incarnation = answer.path("incarnation").asLong();
        introduction = names;
        if (names == 0) {
          term = nodes.reignOf(asked);
        }
        return new NamedResponse.Attached(
            incarnation, answer.path("leaseMs").asLong(), answer.path("inheritingMs").asLong());
      }
      List<SessionEvent> events = new ArrayList<>();
      for (JsonNode event : answer.path("events")) {
        events.add(event(event));
      }
      nodes.keepAlives++;
      if (answer.path("op").asLong() >= introduction) {
        term = nodes.reignOf(asked);
      }
      return new NamedResponse.KeptAlive(
          answer.path("op").asLong(), answer.path("event").asLong(), events);
    }

    private SessionEvent event(JsonNode event) {
      String name = event.path("name").asText();
      long token = event.path("token").asLong();
      if (event.path("event").asText().equals("GRANTED")) {
        return new SessionEvent.Granted(
            new Hold(name, event.path("wish").asLong(), token, event.path("ticket").asText()));
      }
      return event.path("event").asText().equals("KEPT")
          ? new SessionEvent.Kept(name, token)
          : new SessionEvent.Lost(name, token);
    }

    private String path(NamedRequest request) {
      return "/named/v1/sessions/"
          + id
          + (request instanceof KeepAlive ? "/keep-alive" : "/attach");
    }

    private ObjectNode write(NamedRequest request, long waitMillis) {
      ObjectNode json = JSON.createObjectNode();
      if (request instanceof NamedRequest.Attach attach) {
        json.put("op", attach.number()).put("ttlMs", attach.ttlMillis());
        json.putObject("client").put("name", attach.client().name());
        return json;
      }
      KeepAlive keepAlive = (KeepAlive) request;
      json.put("incarnation", String.valueOf(keepAlive.incarnation()))
          .put("op", keepAlive.firstOperation())
          .put("ackEvent", keepAlive.acknowledged())
          .put("waitMs", waitMillis);
      for (Operation operation : keepAlive.operations()) {
        write(operation, json.withArray("ops").addObject());
      }
      return json;
    }

    private void write(Operation operation, ObjectNode json) {
      if (operation instanceof Operation.Want want) {
        json.put("op", "WISH").put("wish", want.wish().number()).put("name", want.wish().name());
      } else if (operation instanceof Operation.Reassert reassert) {
        Hold hold = reassert.hold();
        json.put("op", "REASSERT")
            .put("name", hold.name())
            .put("wish", hold.wish())
            .put("token", String.valueOf(hold.token()))
            .put("ticket", hold.ticket());
      } else if (operation instanceof Operation.Release release) {
        json.put("op", "RELEASE")
            .put("name", release.name())
            .put("token", String.valueOf(release.token()));
      } else {
        json.put("op", "WITHDRAW").put("wish", ((Operation.Withdraw) operation).wish());
      }
    }
  }

  /** Debian's etcd-server, with the timeouts of our nodes. */
  private final class Etcd extends Cluster {

    private final HttpClient http = connection();

    Etcd() throws IOException {}

    /** One that all calls share. */
    HttpClient connection() {
      return vertx.createHttpClient(
          new HttpClientOptions()
              .setProtocolVersion(HttpVersion.HTTP_2)
              .setHttp2ClearTextUpgrade(false));
    }

    private int peerPort(int node) {
      return basePort + 3 + node;
    }

    @Override
    List<String> command(int node) {
      String peers =
          "n1=http://127.0.0.1:%d,n2=http://127.0.0.1:%d,n3=http://127.0.0.1:%d"
              .formatted(peerPort(1), peerPort(2), peerPort(3));
      String client = "http://127.0.0.1:" + port(node);
      String peer = "http://127.0.0.1:" + peerPort(node);
      return List.of(
          "etcd",
          "--name=n" + node,
          "--data-dir=node-" + node,
          "--listen-client-urls=" + client,
          "--advertise-client-urls=" + client,
          "--listen-peer-urls=" + peer,
          "--initial-advertise-peer-urls=" + peer,
          "--initial-cluster=" + peers,
          "--heartbeat-interval=100",
          "--election-timeout=500",
          "--log-level=error");
    }

    @Override
    Candidate candidate(int number) {
      return new Lease(this, number);
    }

    @Override
    Future<Boolean> leads(int node) {
      return status(node).map(status -> leader(status) == member(status));
    }

    @Override
    Future<Boolean> follows(int node) {
      return status(node).map(status -> leader(status) != 0 && leader(status) != member(status));
    }

    private Future<Message> status(int node) {
      return call(http, node, "Maintenance/Status", new Message());
    }

    private static long leader(Message status) {
      return status.number(4);
    }

    private static long member(Message status) {
      return status.message(1).number(2);
    }

    @Override
    Future<?> move(int leader, int next) {
      return status(next)
          .compose(
              status ->
                  call(
                      http,
                      leader,
                      "Maintenance/MoveLeader",
                      new Message().put(1, member(status))));
    }

    RequestOptions method(int node, String name) {
      return new RequestOptions()
          .setMethod(HttpMethod.POST)
          .setHost("127.0.0.1")
          .setPort(port(node))
          .setURI("/etcdserverpb." + name)
          .putHeader("content-type", "application/grpc")
          .putHeader("te", "trailers");
    }

    Future<Message> call(HttpClient connection, int node, String name, Message message) {
      return connection
          .request(method(node, name).setTimeout(30_000))
          .compose(request -> request.send(message.frame()))
          .compose(
              response ->
                  response
                      .body()
                      .map(
                          body -> {
                            if (body.length() == 0) {
                              throw new IllegalStateException(
                                  name + ": " + response.headers() + response.trailers());
                            }
                            return Message.read(body.getBytes(5, body.length()));
                          }));
    }

    @Override
    public String toString() {
      return "etcd";
    }
  }

  /** A lease with a connection of its own, and one stream for its keep-alives. */
  private final class Lease extends Candidate {

    private final Etcd etcd;
    private final long id;
    private final HttpClient connection;
    private HttpClientRequest stream;

    /** Rises with each attempt to have a stream: what comes of an earlier one is passed over. */
    private int attempt;

    private long alarm = -1;
    private long renewedAtNanos = System.nanoTime();

    Lease(Etcd etcd, int number) {
      this.etcd = etcd;
      this.id = number + 1;
      this.connection = etcd.connection();
    }

    @Override
    void attach() {
      Message lease = new Message().put(1, TTL_MILLIS / 1_000).put(2, id);
      etcd.call(connection, node, "Lease/LeaseGrant", lease)
          .onSuccess(granted -> open())
          .onFailure(NamedElectionsBenchmark::giveUp);
    }

    /** As etcd's own elections do: a key that nobody has is written with the lease. */
    @Override
    void ask(List<String> names) {
      Message transaction = new Message();
      for (String name : names) {
        byte[] key = name.getBytes(StandardCharsets.UTF_8);
        transaction.put(1, new Message().put(2, 1).put(3, key).put(5, 0));
        transaction.put(2, new Message().put(2, new Message().put(1, key).put(2, key).put(3, id)));
      }
      etcd.call(connection, node, "KV/Txn", transaction)
          .onFailure(NamedElectionsBenchmark::giveUp)
          .onSuccess(
              answer -> {
                if (answer.number(2) != 1) {
                  giveUp(new IllegalStateException("somebody else leads one of " + names));
                }
                leads += names.size();
                askForMore();
              });
    }

    @Override
    void turnTo(int node) {
      if (this.node != node) {
        this.node = node;
        if (stream != null) {
          stream.reset();
        }
        open();
      }
    }

    private void open() {
      int present = ++attempt;
      stream = null;
      awaitAnswer(present);
      connection
          .request(etcd.method(node, "Lease/LeaseKeepAlive"))
          .onFailure(failure -> tryNext(present))
          .onSuccess(
              request -> {
                if (present != attempt) {
                  request.reset();
                  return;
                }
                stream = request.setChunked(true);
                request
                    .response()
                    .onFailure(failure -> tryNext(present))
                    .onSuccess(
                        response ->
                            response
                                .handler(new Frames(answer -> answered(present, answer)))
                                .exceptionHandler(failure -> tryNext(present))
                                .endHandler(end -> tryNext(present)));
                request.write(new Message().put(1, id).frame());
              });
    }

    private void awaitAnswer(int present) {
      vertx.cancelTimer(alarm);
      alarm = vertx.setTimer(PATIENCE_MILLIS, now -> tryNext(present));
    }

    private void tryNext(int present) {
      if (present == attempt) {
        attempt++;
        vertx.cancelTimer(alarm);
        if (stream != null) {
          stream.reset();
        }
        node = node % 3 + 1;
        vertx.setTimer(PAUSE_MILLIS, now -> open());
      }
    }

    private void answered(int present, Message answer) {
      if (present != attempt) {
        return;
      }
      vertx.cancelTimer(alarm);
      long now = System.nanoTime();
      if (answer.number(3) <= 0 || now - renewedAtNanos > TTL_MILLIS * 1_000_000L) {
        etcd.lost += leads;
      }
      renewedAtNanos = now;
      etcd.keepAlives++;
      term = answer.message(1).number(4);
      if (etcd.isHurried) {
        renew(present);
      } else {
        // As etcd's own client does.
        vertx.setTimer(TTL_MILLIS / 3, later -> renew(present));
      }
    }

    private void renew(int present) {
      if (present == attempt) {
        awaitAnswer(present);
        stream.write(new Message().put(1, id).frame());
      }
    }
  }

  /** Takes a stream of gRPC apart. */
  private static final class Frames implements Handler<Buffer> {

    private static final int HEAD = 5;

    private final Consumer<Message> reader;
    private Buffer unread = Buffer.buffer();

    Frames(Consumer<Message> reader) {
      this.reader = reader;
    }

    @Override
    public void handle(Buffer more) {
      unread = unread.length() == 0 ? more : unread.appendBuffer(more);
      while (unread.length() >= HEAD && unread.length() >= HEAD + unread.getInt(1)) {
        int end = HEAD + unread.getInt(1);
        byte[] message = unread.getBytes(HEAD, end);
        unread = unread.getBuffer(end, unread.length());
        reader.accept(Message.read(message));
      }
    }
  }

  /** As much of protocol buffers as etcd's calls need: whole numbers, bytes and messages. */
  private static final class Message {

    private static final int BYTES = 2;

    private final ByteArrayOutputStream written = new ByteArrayOutputStream();
    private final Map<Integer, Object> fields = new HashMap<>();

    static Message read(byte[] bytes) {
      Message message = new Message();
      ByteBuffer rest = ByteBuffer.wrap(bytes);
      while (rest.hasRemaining()) {
        int tag = (int) number(rest);
        long value = number(rest);
        if ((tag & 7) == BYTES) {
          byte[] inside = new byte[(int) value];
          rest.get(inside);
          message.fields.put(tag >> 3, inside);
        } else {
          message.fields.put(tag >> 3, value);
        }
      }
      return message;
    }

    private static long number(ByteBuffer bytes) {
      long number = 0;
      for (int shift = 0; ; shift += 7) {
        byte next = bytes.get();
        number |= (next & 0x7fL) << shift;
        if (next >= 0) {
          return number;
        }
      }
    }

    /** Zero is not written by anybody. */
    long number(int field) {
      return (long) fields.getOrDefault(field, 0L);
    }

    Message message(int field) {
      return read((byte[]) fields.getOrDefault(field, new byte[0]));
    }

    Message put(int field, long number) {
      write((long) field << 3);
      write(number);
      return this;
    }

    Message put(int field, byte[] bytes) {
      write((long) field << 3 | BYTES);
      write(bytes.length);
      written.writeBytes(bytes);
      return this;
    }

    Message put(int field, Message message) {
      return put(field, message.written.toByteArray());
    }

    private void write(long number) {
      long rest = number;
      while ((rest & ~0x7fL) != 0) {
        written.write((int) rest & 0x7f | 0x80);
        rest >>>= 7;
      }
      written.write((int) rest);
    }

    /** As gRPC sends it. */
    Buffer frame() {
      return Buffer.buffer()
          .appendByte((byte) 0)
          .appendInt(written.size())
          .appendBytes(written.toByteArray());
    }
  }
}
