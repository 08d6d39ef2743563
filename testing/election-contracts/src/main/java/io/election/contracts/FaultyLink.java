package io.election.contracts;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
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
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import javax.net.ServerSocketFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLServerSocket;

/** A TCP proxy to one loopback port. It can add a round-trip time, end TLS, and fail. */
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

  private final ServerSocket entrance;
  private final ExecutorService readers = Executors.newCachedThreadPool();
  private final Set<Socket> clients = ConcurrentHashMap.newKeySet();
  private final long oneWayNanos;
  private volatile int serverPort;
  private volatile State state = State.WORKING;

  private volatile Predicate<String> isSilenced = firstBytes -> false;

  /** Forwards to this port without delay. */
  public FaultyLink(int port) throws IOException {
    this(port, Duration.ZERO);
  }

  /** Forwards to this port, and delays each direction by half the round trip. */
  public FaultyLink(int port, Duration roundTrip) throws IOException {
    this(port, roundTrip, ServerSocketFactory.getDefault());
  }

  /** Accepts TLS with this context, offers HTTP/2, and forwards plain text to this port. */
  public FaultyLink(int port, SSLContext tls) throws IOException {
    this(port, Duration.ZERO, tls.getServerSocketFactory());
  }

  private FaultyLink(int port, Duration roundTrip, ServerSocketFactory sockets) throws IOException {
    this.entrance = sockets.createServerSocket(0, 256, InetAddress.getLoopbackAddress());
    if (entrance instanceof SSLServerSocket tls) {
      SSLParameters parameters = tls.getSSLParameters();
      parameters.setApplicationProtocols(new String[] {"h2"});
      tls.setSSLParameters(parameters);
    }
    this.oneWayNanos = roundTrip.toNanos() / 2;
    this.serverPort = port;
    readers.submit(this::accept);
  }

  public int port() {
    return entrance.getLocalPort();
  }

  public String address() {
    return "http://127.0.0.1:" + port();
  }

  /** Forwards new connections to this port. Open ones stay, as after a change in DNS. */
  public void moveTo(int port) {
    serverPort = port;
  }

  /** Changes the state. Open connections end unless the server falls silent. */
  public void become(State next) throws IOException {
    state = next;
    isSilenced = firstBytes -> false;
    if (next != State.SILENT) {
      for (Socket client : clients) {
        client.close();
      }
    }
  }

  /**
   * Silences only the connections whose first bytes contain this text, until the next call or
   * state.
   */
  public void silenceConnectionsThatSay(String text) {
    isSilenced = firstBytes -> firstBytes.contains(text);
  }

  /** The number of connections that clients have open now. */
  public int openConnections() {
    return clients.size();
  }

  private Void accept() throws IOException {
    while (true) {
      Socket client = entrance.accept();
      clients.add(client);
      readers.submit(() -> serve(client, serverPort));
    }
  }

  private Void serve(Socket client, int port) throws IOException, InterruptedException {
    try (client) {
      if (state != State.REFUSING) {
        // TCP's handshake takes one round trip before the first byte is sent.
        NANOSECONDS.sleep(2 * oneWayNanos);
        Socket server = new Socket(InetAddress.getLoopbackAddress(), port);
        AtomicReference<String> firstBytes = new AtomicReference<>("");
        readers.submit(() -> copy(server, client, firstBytes));
        copy(client, server, firstBytes);
      }
    } finally {
      clients.remove(client);
    }
    return null;
  }

  private Void copy(Socket from, Socket to, AtomicReference<String> firstBytes) throws IOException {
    ScheduledExecutorService writer = Executors.newSingleThreadScheduledExecutor();
    try {
      to.setTcpNoDelay(true);
      byte[] buffer = new byte[65_536];
      int count;
      while ((count = from.getInputStream().read(buffer)) >= 0) {
        byte[] bytes = Arrays.copyOf(buffer, count);
        String first =
            firstBytes.updateAndGet(seen -> seen.isEmpty() ? new String(bytes, ISO_8859_1) : seen);
        if (state == State.WORKING && !isSilenced.test(first)) {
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
