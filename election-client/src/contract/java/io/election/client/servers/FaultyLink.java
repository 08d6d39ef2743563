package io.election.client.servers;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;

/** A TCP proxy to one port of this machine that adds a round-trip time, and can fail. */
@SuppressWarnings("FutureReturnValueIgnored") // A task fails when one side has closed its socket.
public final class FaultyLink implements AutoCloseable {

  /** How the server appears to its clients. */
  public enum State {
    WORKING,
    /** It accepts connections and never answers. */
    SILENT,
    /** It closes each connection at once. */
    REFUSING
  }

  private final ServerSocket entrance = new ServerSocket(0, 256, InetAddress.getLoopbackAddress());
  private final ExecutorService readers = Executors.newCachedThreadPool();
  private final Set<Socket> clients = ConcurrentHashMap.newKeySet();
  private final long oneWayNanos;
  private volatile State state = State.WORKING;

  public FaultyLink(int port, Duration roundTrip) throws IOException {
    this.oneWayNanos = roundTrip.toNanos() / 2;
    readers.submit(() -> accept(port));
  }

  public int port() {
    return entrance.getLocalPort();
  }

  public String address() {
    return "http://127.0.0.1:" + port();
  }

  /** Changes the state. Open connections end unless the server falls silent. */
  public void become(State next) throws IOException {
    state = next;
    if (next != State.SILENT) {
      for (Socket client : clients) {
        client.close();
      }
    }
  }

  /** The number of connections that clients have open now. */
  public int openConnections() {
    return clients.size();
  }

  private Void accept(int port) throws IOException {
    while (true) {
      Socket client = entrance.accept();
      clients.add(client);
      readers.submit(() -> serve(client, port));
    }
  }

  private Void serve(Socket client, int port) throws IOException, InterruptedException {
    try (client) {
      if (state != State.REFUSING) {
        // TCP's handshake takes one round trip before the first byte is sent.
        NANOSECONDS.sleep(2 * oneWayNanos);
        Socket server = new Socket(InetAddress.getLoopbackAddress(), port);
        readers.submit(() -> copy(server, client));
        copy(client, server);
      }
    } finally {
      clients.remove(client);
    }
    return null;
  }

  private Void copy(Socket from, Socket to) throws IOException {
    ScheduledExecutorService writer = Executors.newSingleThreadScheduledExecutor();
    try {
      to.setTcpNoDelay(true);
      byte[] buffer = new byte[65_536];
      int count;
      while ((count = from.getInputStream().read(buffer)) >= 0) {
        byte[] bytes = Arrays.copyOf(buffer, count);
        if (state == State.WORKING) {
          writer.schedule(write(to, bytes), oneWayNanos, NANOSECONDS);
        }
      }
    } finally {
      // After the bytes that are still under way.
      writer.schedule(() -> closeBoth(from, to), oneWayNanos, NANOSECONDS);
      writer.shutdown();
    }
    return null;
  }

  private static Callable<Void> write(Socket to, byte[] bytes) {
    return () -> {
      to.getOutputStream().write(bytes);
      return null;
    };
  }

  private static Void closeBoth(Socket one, Socket other) throws IOException {
    try (one;
        other) {
      return null;
    }
  }

  @Override
  public void close() throws IOException {
    entrance.close();
    become(State.REFUSING);
    readers.shutdownNow();
  }
}
