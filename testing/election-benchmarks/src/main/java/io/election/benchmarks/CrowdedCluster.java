package io.election.benchmarks;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.election.fixtures.servers.LocalHost;
import io.election.fixtures.servers.LoggedProcess;
import io.election.fixtures.servers.ProcessCluster;
import io.election.fixtures.servers.ProcessorShare;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Three nodes that share one core, and the faults of {@code recovery}. */
final class CrowdedCluster implements AutoCloseable {

  private static final int CORE = 0;
  private static final String LEADS = "this node leads";

  private final Path jar;
  private final @Nullable NodeCertificates certificates;
  private final int percent;
  private final Map<Integer, ProcessorShare> shares = new TreeMap<>();
  private final @Nullable Path hosts;
  private final ProcessCluster nodes;
  private final List<LoggedProcess> runs = new ArrayList<>();

  /**
   * Starts the nodes, and waits for a leader.
   *
   * @param compilers 1 as with {@code node.flags}, or 2 as with plain {@code java -jar}
   * @param percent how much of the core each node may use from the fault on; 100 sets no limit
   * @param certificates null for a cluster without TLS, which demands a password
   * @param hasNames whether nodes have host names. Clients compare no URLs on loopback (rule K23)
   */
  CrowdedCluster(
      Path jar,
      int compilers,
      int percent,
      @Nullable NodeCertificates certificates,
      boolean hasNames,
      List<String> settings)
      throws Exception {
    this.jar = jar;
    this.percent = percent;
    this.certificates = certificates;
    this.hosts = hasNames ? Objects.requireNonNull(certificates).writeHosts() : null;
    List<String> all = new ArrayList<>(settings);
    all.add("quarkus.http.host=127.0.0.1");
    all.addAll(certificates == null ? login() : certificates.settings());
    List<String> flags = new ArrayList<>(resolverFlags());
    flags.addAll(List.of("-XX:TieredStopAtLevel=" + (compilers == 1 ? 1 : 4), "-Xmx256m"));
    ProcessCluster.Launcher launcher = Programs.plainNode(jar, flags, all);
    nodes =
        new ProcessCluster(
            new ProcessCluster.Launcher() {
              @Override
              public List<String> command(ProcessCluster cluster, int node) {
                return inShare(node, Programs.pinned(CORE, launcher.command(cluster, node)));
              }

              @Override
              public String host(int node) {
                return hasNames ? "node-" + node : launcher.host(node);
              }
            });
    nodes.startAll();
    for (int node : ProcessCluster.NODES) {
      nodes.process(node).awaitOutput("leads in term");
    }
  }

  private List<String> inShare(int node, List<String> command) {
    return percent < 100
        ? shares.computeIfAbsent(node, first -> Programs.processorShare()).around(command)
        : command;
  }

  private static List<String> login() throws NoSuchAlgorithmException {
    String user = CrowdProcess.USER;
    byte[] secret = (user + ":Quarkus:" + CrowdProcess.PASSWORD).getBytes(UTF_8);
    String hash = HexFormat.of().formatHex(MessageDigest.getInstance("SHA-512").digest(secret));
    return List.of(
        "quarkus.security.users.embedded.users." + user + "=" + hash,
        "quarkus.security.users.embedded.roles." + user + "=admin");
  }

  /** Returns the flags with which a JVM finds the nodes. */
  List<String> resolverFlags() {
    return hosts == null
        ? List.of()
        : List.of("-Djdk.net.hosts.file=" + hosts, "-Dvertx.disableDnsResolver=true");
  }

  String urls() {
    return ProcessCluster.NODES.stream().map(this::url).collect(Collectors.joining(","));
  }

  private String url(int node) {
    return certificates == null ? nodes.url(node) : nodes.url(node).replace("http", "https");
  }

  String authority() {
    return certificates == null ? "" : certificates.trusted().toString();
  }

  /**
   * Starts {@code election run} for a name of its own, and waits until its program runs. A shell
   * starts it again after each loss, as a service manager does.
   */
  void addRun() {
    List<String> command =
        new ArrayList<>(List.of("sh", "-c", "while :; do \"$@\"; sleep 1; done", "sh"));
    List<String> arguments = new ArrayList<>(resolverFlags());
    arguments.addAll(List.of("-jar", jar.toString(), "run"));
    command.addAll(LocalHost.java(arguments.toArray(String[]::new)));
    ProcessCluster.NODES.forEach(node -> command.add("--url=" + url(node)));
    command.add("--election=run-" + runs.size());
    command.add(
        certificates == null
            ? "--user=" + CrowdProcess.USER
            : "--certificate-authority=" + authority());
    command.addAll(List.of("--", "sleep", "86400"));
    Map<String, String> environment =
        certificates == null ? Map.of("ELECTION_PASSWORD", CrowdProcess.PASSWORD) : Map.of();
    LoggedProcess run =
        LoggedProcess.start(
            nodes.log(1).resolveSibling("."), environment, Programs.pinned(Crowd.CORE, command));
    runs.add(run);
    run.await(() -> hasProgram(run));
  }

  boolean allProgramsRun() {
    return runs.stream().allMatch(CrowdedCluster::hasProgram);
  }

  private static boolean hasProgram(LoggedProcess run) {
    return ProcessHandle.of(run.pid()).stream()
        .flatMap(ProcessHandle::descendants)
        .anyMatch(child -> child.info().commandLine().orElse("").matches("\\S*sleep 86400"));
  }

  /**
   * Causes a fault, and returns the nodes that run after it. The fault {@code restart} kills and
   * starts all nodes, and each other one kills the leader. Then {@code rejoin} starts that node
   * again, and {@code renewal} replaces all certificates.
   */
  List<Integer> suffer(String fault) throws IOException {
    int leader = leaderships().lastEntry().getValue();
    for (ProcessorShare share : shares.values()) {
      share.limit(percent);
    }
    if (fault.equals("restart")) {
      ProcessCluster.NODES.forEach(nodes::kill);
      nodes.startAll();
      return ProcessCluster.NODES;
    }
    nodes.kill(leader);
    if (fault.equals("rejoin")) {
      nodes.start(leader);
      return ProcessCluster.NODES;
    } else if (fault.equals("renewal")) {
      Objects.requireNonNull(certificates).renew();
      ProcessCluster.beside(leader).forEach(node -> nodes.process(node).awaitOutput("reloaded"));
    }
    return ProcessCluster.beside(leader);
  }

  /** Returns the node that began to lead at each time, from the logs. */
  NavigableMap<Instant, Integer> leaderships() throws IOException {
    NavigableMap<Instant, Integer> leaders = new TreeMap<>();
    for (int node : ProcessCluster.NODES) {
      LoggedCluster.times(Files.readAllLines(nodes.log(node)).stream(), LEADS)
          .forEach(time -> leaders.put(time, node));
    }
    return leaders;
  }

  /** Whether the present process of each of these nodes has led or followed. */
  boolean haveJoined(List<Integer> running) {
    return running.stream()
        .allMatch(node -> nodes.process(node).output().contains("leads in term"));
  }

  /** Asks for the health of a node on a new connection, and returns the exit code of curl. */
  int probe(int node) {
    // Like the probes of Kubernetes, this one does not check the certificate.
    String url = url(node).replace("node-" + node, "127.0.0.1") + "/q/health/live";
    List<String> command = List.of("curl", "-sfk", "--noproxy", "*", "-m", "10", url);
    Path log = nodes.log(node).resolveSibling("probes.log");
    try (LoggedProcess curl = new LoggedProcess(Programs.pinned(Crowd.CORE, command), log)) {
      return curl.exitCode();
    }
  }

  @Override
  public void close() {
    runs.forEach(LoggedProcess::close);
    nodes.close();
    shares.values().forEach(ProcessorShare::close);
  }
}
