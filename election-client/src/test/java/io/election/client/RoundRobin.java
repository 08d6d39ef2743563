package io.election.client;

import io.election.fixtures.nodes.ScriptedNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** A TCP balancer that gives each connection to the next node. */
final class RoundRobin implements AutoCloseable {

  private final ServerSocket port = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final Queue<Socket> sockets = new ConcurrentLinkedQueue<>();

  /** Starts it in front of these nodes. */
  RoundRobin(ScriptedNode... nodes) throws IOException {
    start(() -> accept(List.of(nodes)));
  }

  /** Where it listens. */
  String url() {
    return "http://127.0.0.1:" + port.getLocalPort();
  }

  private void accept(List<ScriptedNode> nodes) {
    try {
      for (int turn = 0; ; turn++) {
        Socket client = port.accept();
        Socket node =
            new Socket(
                port.getInetAddress(), URI.create(nodes.get(turn % nodes.size()).url()).getPort());
        sockets.addAll(List.of(client, node));
        start(() -> copy(client, node));
        start(() -> copy(node, client));
      }
    } catch (IOException closed) {
      // The test is over.
    }
  }

  private static void copy(Socket from, Socket to) {
    try (from;
        to) {
      from.getInputStream().transferTo(to.getOutputStream());
    } catch (IOException closed) {
      // The other side learns of it by its own connection's end.
    }
  }

  private static void start(Runnable task) {
    Thread thread = new Thread(task, "balancer");
    thread.setDaemon(true);
    thread.start();
  }

  @Override
  public void close() throws IOException {
    port.close();
    for (Socket socket : sockets) {
      socket.close();
    }
  }
}
