package org.acme;

import io.election.contracts.transport.TransportRelay;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** Forwards datagrams between one caller and its peer, and drops some on request. */
final class UdpRelay implements TransportRelay {

  private final DatagramSocket socket;
  private final CountDownLatch stalled = new CountDownLatch(1);
  private final AtomicBoolean dropsNext = new AtomicBoolean();
  private volatile long mostBytes = Long.MAX_VALUE;

  UdpRelay(DatagramSocket socket, int target) {
    this.socket = socket;
    new Thread(() -> forward(target), "udp-relay").start();
  }

  private void forward(int target) {
    byte[] buffer = new byte[UdpTransport.LONGEST_DATAGRAM];
    int caller = 0;
    try {
      while (true) {
        DatagramPacket packet = new DatagramPacket(buffer, buffer.length);
        socket.receive(packet);
        boolean isRequest = packet.getPort() != target;
        if (isRequest) {
          caller = packet.getPort();
        }
        if (packet.getLength() > mostBytes) {
          stalled.countDown();
        } else if (!dropsNext.getAndSet(false)) {
          packet.setPort(isRequest ? target : caller);
          socket.send(packet);
        }
      }
    } catch (IOException closed) {
      // The test has ended.
    }
  }

  @Override
  public int port() {
    return socket.getLocalPort();
  }

  @Override
  public void silenceOpenConnections() {
    dropsNext.set(true);
  }

  @Override
  public void stallAfter(long bytes) {
    mostBytes = bytes;
  }

  @Override
  public boolean awaitStall(Duration patience) throws InterruptedException {
    return stalled.await(patience.toNanos(), TimeUnit.NANOSECONDS);
  }

  @Override
  public void close() {
    socket.close();
  }
}
