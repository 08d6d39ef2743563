package io.election.engines;

import io.election.fixtures.nodes.TcpProxy;
import io.election.fixtures.servers.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Numbered loopback addresses, and a hosts file that replaces DNS for the JVMs of a test. */
final class PrivateHosts {

  /** The certificate of every API server has this name, and it suits the other engines too. */
  static final String NAME = "kubernetes.default";

  /** Two further names. They always have the address 1. */
  static final String SECOND_NAME = "second.test";

  static final String THIRD_NAME = "third.test";

  private final int port = Ports.free();
  private final Path file;
  private final Deque<AutoCloseable> open = new ArrayDeque<>();
  private final Map<Integer, TcpProxy> proxies = new HashMap<>();
  private final Map<Integer, Queue<Socket>> accepted = new ConcurrentHashMap<>();

  PrivateHosts(Path directory) throws IOException {
    file = directory.resolve("hosts");
    resolveTo();
  }

  /** Returns a host name with the port that all addresses share. */
  String withPort(String name) {
    return name + ":" + port;
  }

  /** Returns the options of a JVM that sees each change at once, and asks no name server. */
  List<String> options() {
    return List.of(
        "-Djdk.net.hosts.file=" + file,
        "-Dsun.net.inetaddr.ttl=0",
        "-Dsun.net.inetaddr.negative.ttl=0");
  }

  /** Without addresses, the name disappears. */
  void resolveTo(int... hosts) throws IOException {
    List<String> lines = new ArrayList<>(List.of("127.0.0.1 localhost"));
    lines.add(address(1).getHostAddress() + " " + SECOND_NAME + " " + THIRD_NAME);
    for (int host : hosts) {
      lines.add(address(host).getHostAddress() + " " + NAME);
    }
    Files.move(
        Files.write(file.resolveSibling("next"), lines), file, StandardCopyOption.ATOMIC_MOVE);
  }

  /** Makes the server on this port appear at an address. */
  void place(int host, TcpProxy.Entrance entrance, int server) throws IOException {
    Queue<Socket> sockets = accepted.computeIfAbsent(host, _ -> new ConcurrentLinkedQueue<>());
    TcpProxy.Entrance noting =
        client -> {
          sockets.add(client);
          return entrance.enter(client);
        };
    TcpProxy proxy = new TcpProxy(address(host), port, noting, server);
    proxies.put(host, proxy);
    open.push(proxy);
  }

  /** Returns how many connections an address has ever accepted. */
  int connectionsAt(int host) {
    return accepted.containsKey(host) ? accepted.get(host).size() : 0;
  }

  /** Ends the present connections of an address, which goes on accepting new ones. */
  void endConnectionsAt(int host) throws IOException {
    for (Socket socket : List.copyOf(accepted.get(host))) {
      socket.close();
    }
  }

  /** Frees one address, and ends its connections. */
  void vacate(int host) throws IOException {
    TcpProxy proxy = proxies.remove(host);
    open.remove(proxy);
    proxy.close();
  }

  /** Linux drops the packets of new connections while a listener's backlog is full. */
  void dropPacketsAt(int host) throws IOException {
    ServerSocket listener = new ServerSocket(port, 1, address(host));
    open.push(listener);
    try {
      while (true) {
        Socket waiting = new Socket();
        open.push(waiting);
        waiting.connect(listener.getLocalSocketAddress(), 500);
      }
    } catch (SocketTimeoutException full) {
      // Each further connection times out too.
    }
  }

  /** Frees all addresses, and ends their connections. */
  void vacate() throws Exception {
    while (!open.isEmpty()) {
      open.pop().close();
    }
  }

  private static InetAddress address(int host) throws IOException {
    return InetAddress.getByAddress(new byte[] {127, 0, 9, (byte) host});
  }
}
