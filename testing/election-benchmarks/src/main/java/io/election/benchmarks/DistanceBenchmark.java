package io.election.benchmarks;

import static java.util.concurrent.TimeUnit.SECONDS;

import io.election.fixtures.servers.LoggedProcess;
import io.election.fixtures.servers.ProcessCluster;
import io.election.fixtures.servers.SlowLink;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Freezes the leaders of clusters whose nodes are far apart. All contenders have a heartbeat of 100
 * ms and timeouts from 500 to 1000 ms, and run at the same time. They are idle but for a few
 * messages.
 */
final class DistanceBenchmark {

  private static final String BRIDGE =
      """
      mount -t tmpfs tmpfs /run
      ip link set lo up
      ip link add name peers type bridge
      ip link set peers up
      """;

  /** The benchmark reaches each node by a second link, which has no delay. */
  private static final String HOST =
      """
      ip netns add node$node
      ip link add name peers$node type veth peer name peers netns node$node
      ip link set peers$node up
      ip -n node$node address add 10.98.0.$node/24 dev peers
      ip -n node$node link set peers up
      ip -n node$node link set lo up
      ip link add name direct$node type veth peer name direct netns node$node
      ip address add 10.99.$node.254/24 dev direct$node
      ip link set direct$node up
      ip -n node$node address add 10.99.$node.1/24 dev direct
      ip -n node$node link set direct up
      ip route add 10.98.0.$node via 10.99.$node.1
      """;

  private static final int SECONDS_TO_WARM_UP = 15;

  private final int roundTripMillis;
  private final int trials;
  private final List<String> contenders;

  DistanceBenchmark(BenchmarkOptions options) {
    roundTripMillis = options.number("--rtt", 150);
    trials = options.number("--trials", 100);
    contenders = options.choices("--contenders", "etcd,rest,stream", "etcd,rest,stream");
    options.check();
    SlowLink.PROGRAMS.forEach(Programs::require);
    if (ProcessHandle.current().pid() != 1) {
      throw new BenchmarkOptions.Unusable("start it by `run`, which gives it its own network");
    }
  }

  void run() throws Exception {
    SlowLink link = new SlowLink(Duration.ofMillis(roundTripMillis).dividedBy(2), 0);
    LoggedProcess.run("sh", "-ec", BRIDGE);
    for (int node : ProcessCluster.NODES) {
      LoggedProcess.run(
          "sh", "-ec", "node=" + node + "; " + HOST + link.script("peers" + node, "peers"));
    }
    Markdown.line(
        "%s, a round trip of %d ms, %d trials", Readings.machine(), roundTripMillis, trials);
    Markdown.table(
        "SIGSTOP, until another leads | median | 90th percentile | worst | needless elections");
    List<LoggedCluster> clusters = new ArrayList<>();
    List<Callable<List<String>>> rows = new ArrayList<>();
    try {
      for (String name : contenders) {
        ClusterKind near = ClusterKind.of(name, false, false);
        LoggedCluster cluster =
            new LoggedCluster(near.launchedBy(new Apart(near.launcher())), new Random(1));
        clusters.add(cluster);
        // A start needs the processors, which the nodes that already run can spare.
        cluster.boot();
        rows.add(() -> measure(cluster));
      }
      SECONDS.sleep(SECONDS_TO_WARM_UP);
      for (Future<List<String>> measured : Executors.newCachedThreadPool().invokeAll(rows)) {
        measured.get().forEach(row -> Markdown.row("%s", row));
      }
    } finally {
      clusters.forEach(LoggedCluster::close);
    }
  }

  private List<String> measure(LoggedCluster cluster) throws Exception {
    int earlier = cluster.leaderships();
    Map<String, Samples> rows = new LinkedHashMap<>();
    for (int trial = 1; trial <= trials; trial++) {
      cluster
          .time(() -> cluster.failOver("STOP"))
          .forEach((row, millis) -> rows.computeIfAbsent(row, first -> new Samples()).add(millis));
      cluster.thaw();
      // The thawed node must catch up, and its answers must reach the leader.
      Thread.sleep(4L * roundTripMillis);
      cluster.settle();
    }
    int needless = cluster.leaderships() - earlier - trials;
    return rows.entrySet().stream()
        .map(row -> row.getKey() + " | " + row.getValue().cells(0.5, 0.9, 1) + " | " + needless)
        .toList();
  }

  /** Runs each node on a host of its own. */
  private record Apart(ProcessCluster.Launcher near) implements ProcessCluster.Launcher {

    @Override
    public List<String> command(ProcessCluster cluster, int node) {
      List<String> command = new ArrayList<>(List.of("ip", "netns", "exec", "node" + node));
      command.addAll(List.of("env", "ELECTION_SECURITY_INSECURE=true"));
      command.addAll(near.command(cluster, node));
      return command;
    }

    @Override
    public String host(int node) {
      return "10.98.0." + node;
    }
  }
}
