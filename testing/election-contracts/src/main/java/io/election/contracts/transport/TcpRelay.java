package io.election.contracts.transport;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Forwards connections to a port of the loopback interface, and stops doing so on request. */
final class TcpRelay implements TransportRelay {

  private final ServerSocket server;
  private final int target;
  private final List<Socket> sockets = new CopyOnWriteArrayList<>();
  private final CountDownLatch stalled = new CountDownLatch(1);
  private final AtomicInteger era = new AtomicInteger();
  private volatile long mostBytes = Long.MAX_VALUE;

  /**
   * @param port the port to listen on; 0 for a free one
   */
  TcpRelay(int port, int target) throws IOException {
    this.target = target;
    server = new ServerSocket(port, 100, InetAddress.getLoopbackAddress());
    start(this::accept);
  }

  @Override
  public int port() {
    return server.getLocalPort();
  }

  @Override
  public void silenceOpenConnections() {
    era.incrementAndGet();
  }

  @Override
  public void stallAfter(long bytes) {
    mostBytes = bytes;
  }

  @Override
  public boolean awaitStall(Duration patience) throws InterruptedException {
    return stalled.await(patience.toNanos(), TimeUnit.NANOSECONDS);
  }

  private void accept() {
    try {
      while (true) {
        Socket caller = server.accept();
        sockets.add(caller);
        Socket peer = new Socket(InetAddress.getLoopbackAddress(), target);
        sockets.add(peer);
        int born = era.get();
        start(() -> forward(caller, peer, born));
        start(() -> forward(peer, caller, born));
      }
    } catch (IOException closed) {
      // The test has ended.
    }
  }

  private void forward(Socket from, Socket to, int born) {
    byte[] buffer = new byte[8192];
    long total = 0;
    try {
      to.setTcpNoDelay(true);
      InputStream in = from.getInputStream();
      for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
        total += count;
        if (era.get() != born || total > mostBytes) {
          stalled.countDown();
          return;
        }
        to.getOutputStream().write(buffer, 0, count);
      }
      to.shutdownOutput();
    } catch (IOException closed) {
      // An end has reset the connection, or the test has ended.
    }
  }

  private static void start(Runnable work) {
    Thread thread = new Thread(work, "transport-contract-relay");
    thread.setDaemon(true);
    thread.start();
  }

  @Override
  public void close() throws IOException {
    server.close();
    for (Socket socket : sockets) {
      socket.close();
    }
  }
}
