package io.election.client.servers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** An etcd of the tests' own, on the loopback interface and in a temporary directory. */
public final class EtcdServers implements AutoCloseable {

  private final Path directory;
  private final List<Integer> ports;
  private final List<Integer> peerPorts;
  private final Wires betweenMembers;
  private final Process[] processes;

  private EtcdServers(int members) throws IOException {
    this.directory = Files.createTempDirectory("election-etcd-");
    List<Integer> free = LocalHost.freePorts(2 * members);
    this.ports = free.subList(0, members);
    this.peerPorts = free.subList(members, 2 * members);
    this.betweenMembers = new Wires(peerPorts);
    this.processes = new Process[members];
    for (int member = 0; member < members; member++) {
      start(member);
    }
    awaitLeader();
  }

  /** Whether the program is there. */
  public static boolean areInstalled() {
    return LocalHost.has("etcd");
  }

  /** Starts as many members and waits until they work. */
  public static EtcdServers of(int members) throws IOException {
    return new EtcdServers(members);
  }

  public List<Integer> ports() {
    return ports;
  }

  public String addresses() {
    return addresses(ports);
  }

  public static String addresses(List<Integer> ports) {
    return ports.stream().map(port -> "http://127.0.0.1:" + port).collect(Collectors.joining(","));
  }

  /** Starts a member that is not running. */
  public void start(int member) {
    String peer = "http://127.0.0.1:" + peerPorts.get(member);
    String client = "http://127.0.0.1:" + ports.get(member);
    List<String> command =
        new ArrayList<>(
            List.of(
                "etcd",
                "--name=m" + member,
                "--data-dir=" + directory.resolve("m" + member),
                "--listen-client-urls=" + client,
                "--advertise-client-urls=" + client,
                "--listen-peer-urls=" + peer,
                "--initial-advertise-peer-urls=" + advertised(member),
                "--initial-cluster="
                    + IntStream.range(0, peerPorts.size())
                        .mapToObj(id -> "m" + id + "=" + advertised(id))
                        .collect(Collectors.joining(",")),
                // So the shortest lease is one second.
                "--heartbeat-interval=50",
                "--election-timeout=500"));
    processes[member] = LocalHost.start(command, directory.resolve("m" + member + ".txt"));
  }

  private String advertised(int member) {
    return "http://127.0.0.1:" + betweenMembers.ports().get(member);
  }

  /** Clients still reach it, and other members do not. A call between members names both ends. */
  public void isolate(int member) {
    betweenMembers.cutThoseThatSay("127.0.0.1:" + betweenMembers.ports().get(member));
  }

  public void reunite() throws IOException {
    betweenMembers.mend();
  }

  public void kill(int member) {
    processes[member].destroyForcibly().onExit().join();
  }

  public void signal(String name, int member) throws IOException, InterruptedException {
    LocalHost.signal(name, processes[member].pid());
  }

  /** Which one leads etcd. Waits until one does. */
  public int awaitLeader() {
    return awaitLeaderOtherThan(-1);
  }

  public int awaitLeaderOtherThan(int former) {
    int[] member = {0};
    LocalHost.await(
        () -> {
          member[0] = (member[0] + 1) % ports.size();
          return member[0] != former && metric(member[0], "etcd_server_is_leader") == 1;
        });
    return member[0];
  }

  /** The version of the first member, such as {@code 3.4.23}. */
  public String version() {
    String[] page = {""};
    LocalHost.await(
        () -> {
          page[0] = LocalHost.page(ports.get(0), "/version");
          return !page[0].isEmpty();
        });
    return page[0].replaceFirst("(?s).*\"etcdserver\":\"([^\"]*)\".*", "$1");
  }

  /** How many messages of clients all members have received. */
  public long requests() {
    return IntStream.range(0, ports.size())
        .mapToLong(member -> metric(member, "grpc_server_msg_received_total"))
        .sum();
  }

  private long metric(int member, String series) {
    return LocalHost.sum(LocalHost.page(ports.get(member), "/metrics"), series);
  }

  @Override
  public void close() {
    Arrays.stream(processes).forEach(process -> process.destroyForcibly().onExit().join());
    try {
      betweenMembers.close();
    } catch (IOException unusable) {
      throw new UncheckedIOException(unusable);
    }
    LocalHost.delete(directory);
  }
}
