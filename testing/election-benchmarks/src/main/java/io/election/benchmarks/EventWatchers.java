package io.election.benchmarks;

import io.election.fixtures.servers.LoggedProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;

/** Connections that count what they are told, on one thread. */
@SuppressWarnings("NonAtomicVolatileUpdate") // Only its own thread counts.
final class EventWatchers implements AutoCloseable {

  private static final byte[] EVENT = "data: ".getBytes(StandardCharsets.US_ASCII);
  private static final int CONNECTING_AT_ONCE = 100;

  private final int port;
  private final int count;
  private final Selector selector = Selector.open();
  private final Thread thread = new Thread(this::run, "watchers");
  private volatile int open;
  private volatile long told;
  private volatile long lastToldNanos;
  private volatile boolean over;

  /** How much of the mark of an event a connection has seen, and whether it was told anything. */
  private static final class Progress {
    private int matched;
    private boolean told;
  }

  EventWatchers(int port, int count) throws IOException {
    this.port = port;
    this.count = count;
  }

  /** Until each has been told the present state. */
  void connect() throws Exception {
    thread.start();
    long deadline = System.nanoTime() + LoggedProcess.PATIENCE.toNanos();
    while (open < count) {
      if (System.nanoTime() > deadline || !thread.isAlive()) {
        Markdown.line("only %d of %d could connect", open, count);
        return;
      }
      Thread.sleep(1);
    }
  }

  int open() {
    return open;
  }

  long told() {
    return told;
  }

  /** When something came after that, and then nothing for half a second: when the last came. */
  long awaitSilence(long toldBefore, long begin) throws InterruptedException {
    long deadline = begin + LoggedProcess.PATIENCE.toNanos();
    while (told == toldBefore || System.nanoTime() - lastToldNanos < 500_000_000) {
      if (System.nanoTime() > deadline) {
        throw new IllegalStateException("nothing was told within " + LoggedProcess.PATIENCE);
      }
      Thread.sleep(10);
    }
    return lastToldNanos - begin;
  }

  private void run() {
    ByteBuffer buffer = ByteBuffer.allocateDirect(65_536);
    int begun = 0;
    try {
      while (!over) {
        for (; begun < count && begun - open < CONNECTING_AT_ONCE; begun++) {
          SocketChannel channel = SocketChannel.open();
          channel.configureBlocking(false);
          channel.register(selector, SelectionKey.OP_CONNECT, new Progress());
          channel.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        }
        selector.select(100);
        for (SelectionKey key : selector.selectedKeys()) {
          handle(key, buffer);
        }
        selector.selectedKeys().clear();
      }
      for (SelectionKey key : selector.keys()) {
        key.channel().close();
      }
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private void handle(SelectionKey key, ByteBuffer buffer) throws IOException {
    SocketChannel channel = (SocketChannel) key.channel();
    Progress progress = (Progress) key.attachment();
    if (key.isConnectable()) {
      channel.finishConnect();
      channel.write(
          StandardCharsets.US_ASCII.encode(
              "GET /election/events HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n"));
      key.interestOps(SelectionKey.OP_READ);
      return;
    }
    buffer.clear();
    if (channel.read(buffer) < 0) {
      channel.close();
      open--;
      return;
    }
    buffer.flip();
    while (buffer.hasRemaining()) {
      progress.matched = buffer.get() == EVENT[progress.matched] ? progress.matched + 1 : 0;
      if (progress.matched == EVENT.length) {
        progress.matched = 0;
        told++;
        lastToldNanos = System.nanoTime();
        if (!progress.told) {
          progress.told = true;
          open++;
        }
      }
    }
  }

  @Override
  public void close() throws Exception {
    over = true;
    thread.join();
    selector.close();
  }
}
