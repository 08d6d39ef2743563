package io.election.process;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * A round-robin TCP balancer behind which the members' own addresses cannot be reached. All run on
 * one machine, so it changes their host in every answer to one whose ports never answer.
 */
final class HidingBalancer implements AutoCloseable {

  private static final String HOST = "127.0.0.1";

  /** Of the same length, so that every Content-Length stays true. */
  static final String HIDDEN_HOST = "127.0.0.2";

  private final ServerSocket port = new ServerSocket(0, 200, InetAddress.getLoopbackAddress());
  private final List<ServerSocket> silent = new ArrayList<>();

  HidingBalancer(List<Integer> nodes) throws IOException {
    for (int node : nodes) {
      silent.add(new ServerSocket(node, 1, InetAddress.getByName(HIDDEN_HOST)));
    }
    start(() -> accept(nodes));
  }

  String url() {
    return "http://" + HOST + ":" + port.getLocalPort();
  }

  private void accept(List<Integer> nodes) {
    try {
      for (int turn = 0; ; turn++) {
        Socket client = port.accept();
        int node = nodes.get(turn % nodes.size());
        start(() -> connect(client, node));
      }
    } catch (IOException closed) {
      // The test is over.
    }
  }

  private static void connect(Socket client, int nodePort) {
    try (client;
        Socket node = new Socket(InetAddress.getLoopbackAddress(), nodePort)) {
      client.setTcpNoDelay(true);
      node.setTcpNoDelay(true);
      start(() -> copy(client, node, text -> text));
      copy(node, client, text -> text.replace(HOST, HIDDEN_HOST));
    } catch (IOException down) {
      // The client's connection ends, as with any balancer.
    }
  }

  private static void copy(Socket from, Socket to, UnaryOperator<String> change) {
    byte[] buffer = new byte[1 << 16];
    try (from;
        to) {
      int length;
      while ((length = from.getInputStream().read(buffer)) > 0) {
        String text = change.apply(new String(buffer, 0, length, ISO_8859_1));
        to.getOutputStream().write(text.getBytes(ISO_8859_1));
      }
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
    for (ServerSocket each : silent) {
      each.close();
    }
  }
}
