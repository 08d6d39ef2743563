package io.election.benchmarks;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Connections that send half of a request; in the place of one that is closed comes another. */
final class HalfOpenConnections implements AutoCloseable {

  private final int port;
  private final List<SocketChannel> channels = new ArrayList<>();
  private final Thread thread = new Thread(this::run, "half-open");
  private volatile boolean over;
  private volatile @Nullable Exception failure;
  private final AtomicInteger closed = new AtomicInteger();

  HalfOpenConnections(int port, int count) throws IOException {
    this.port = port;
    for (int i = 0; i < count; i++) {
      channels.add(connect());
    }
    thread.start();
  }

  private SocketChannel connect() throws IOException {
    SocketChannel channel =
        SocketChannel.open(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    channel.write(StandardCharsets.US_ASCII.encode("GET /election HTTP/1.1\r\nHost: 127"));
    channel.configureBlocking(false);
    return channel;
  }

  int closed() {
    return closed.get();
  }

  private void run() {
    ByteBuffer buffer = ByteBuffer.allocate(1_024);
    try {
      while (!over) {
        for (int i = 0; i < channels.size() && !over; i++) {
          buffer.clear();
          if (isClosed(channels.get(i), buffer)) {
            closed.incrementAndGet();
            channels.get(i).close();
            channels.set(i, connect());
          }
        }
        Thread.sleep(100);
      }
    } catch (IOException | InterruptedException ended) {
      failure = ended;
    }
  }

  private static boolean isClosed(SocketChannel channel, ByteBuffer buffer) {
    try {
      return channel.read(buffer) < 0;
    } catch (IOException reset) {
      return true;
    }
  }

  @Override
  public void close() throws Exception {
    over = true;
    thread.join();
    for (SocketChannel channel : channels) {
      channel.close();
    }
    if (failure != null) {
      throw new IllegalStateException("not half-open to the end", failure);
    }
  }
}
