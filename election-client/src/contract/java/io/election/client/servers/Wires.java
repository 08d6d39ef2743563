package io.election.client.servers;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import javax.net.ServerSocketFactory;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLServerSocket;

/**
 * Wires from one client to servers on this machine, which can be cut: then nothing comes through.
 */
public final class Wires implements AutoCloseable {

  private final List<ServerSocket> ends = new ArrayList<>();
  private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();

  /** Is asked about the first words on a connection. */
  private volatile Predicate<String> isCut = words -> false;

  public Wires(List<Integer> ports) throws IOException {
    this(ports, ServerSocketFactory.getDefault());
  }

  /**
   * @param listening makes the clients' ends, which may speak TLS
   */
  public Wires(List<Integer> ports, ServerSocketFactory listening) throws IOException {
    for (int port : ports) {
      ServerSocket end = listening.createServerSocket(0, 50, InetAddress.getLoopbackAddress());
      if (end instanceof SSLServerSocket tls) {
        SSLParameters parameters = tls.getSSLParameters();
        parameters.setApplicationProtocols(new String[] {"h2"});
        tls.setSSLParameters(parameters);
      }
      ends.add(end);
      inBackground(() -> connect(end, port));
    }
  }

  /** Where the client finds the servers. */
  public List<Integer> ports() {
    return ends.stream().map(ServerSocket::getLocalPort).toList();
  }

  /** What is sent from now on is lost, without a word. */
  public void cut() {
    isCut = words -> true;
  }

  /** Cuts only the connections whose first words contain this. */
  public void cutThoseThatSay(String text) {
    isCut = words -> words.contains(text);
  }

  public void mend() throws IOException {
    isCut = words -> false;
    for (Socket socket : sockets) {
      socket.close();
      sockets.remove(socket);
    }
  }

  private interface Work {
    void run() throws IOException;
  }

  private static void inBackground(Work work) {
    Thread thread =
        new Thread(
            () -> {
              try {
                work.run();
              } catch (IOException closed) {
                // One of the two has gone.
              }
            });
    thread.setDaemon(true);
    thread.start();
  }

  private void connect(ServerSocket end, int port) throws IOException {
    while (true) {
      Socket client = end.accept();
      sockets.add(client);
      inBackground(
          () -> {
            try (client;
                Socket server = new Socket(InetAddress.getLoopbackAddress(), port)) {
              sockets.add(server);
              StringBuffer firstWords = new StringBuffer();
              inBackground(() -> copy(server, client, firstWords));
              copy(client, server, firstWords);
            }
          });
    }
  }

  private void copy(Socket from, Socket to, StringBuffer firstWords) throws IOException {
    try (from;
        to) {
      to.setTcpNoDelay(true);
      InputStream input = from.getInputStream();
      OutputStream output = to.getOutputStream();
      byte[] bytes = new byte[8192];
      for (int count = input.read(bytes); count >= 0; count = input.read(bytes)) {
        if (firstWords.isEmpty()) {
          firstWords.append(new String(bytes, 0, count, StandardCharsets.ISO_8859_1));
        }
        if (!isCut.test(firstWords.toString())) {
          output.write(bytes, 0, count);
        }
      }
    }
  }

  @Override
  public void close() throws IOException {
    for (ServerSocket end : ends) {
      end.close();
    }
    mend();
  }
}
