package io.election.etcd;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;

/** Adds a round-trip time to the connections to one port of this machine. */
@SuppressWarnings("FutureReturnValueIgnored") // A task fails when one side has closed its socket.
final class DelayingProxy implements AutoCloseable {

  private final ServerSocket entrance = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final ExecutorService readers = Executors.newCachedThreadPool();
  private final long oneWayNanos;

  DelayingProxy(int port, Duration roundTrip) throws IOException {
    this.oneWayNanos = roundTrip.toNanos() / 2;
    readers.submit(() -> accept(port));
  }

  String address() {
    return "http://127.0.0.1:" + entrance.getLocalPort();
  }

  private Void accept(int port) throws IOException {
    while (true) {
      Socket client = entrance.accept();
      Socket server = new Socket(InetAddress.getLoopbackAddress(), port);
      // TCP's handshake takes one round trip before the first byte is sent.
      readers.submit(() -> copy(client, server, System.nanoTime() + 2 * oneWayNanos));
      readers.submit(() -> copy(server, client, System.nanoTime()));
    }
  }

  private Void copy(Socket from, Socket to, long openAtNanos) throws IOException {
    ScheduledExecutorService writer = Executors.newSingleThreadScheduledExecutor();
    try (from;
        to) {
      to.setTcpNoDelay(true);
      NANOSECONDS.sleep(openAtNanos - System.nanoTime());
      byte[] buffer = new byte[65_536];
      for (int count; (count = from.getInputStream().read(buffer)) >= 0; ) {
        byte[] bytes = Arrays.copyOf(buffer, count);
        Callable<Void> write =
            () -> {
              to.getOutputStream().write(bytes);
              return null;
            };
        writer.schedule(write, oneWayNanos, NANOSECONDS);
      }
    } catch (InterruptedException closed) {
      Thread.currentThread().interrupt();
    } finally {
      writer.shutdownNow();
    }
    return null;
  }

  @Override
  public void close() throws IOException {
    entrance.close();
    readers.shutdownNow();
  }
}
