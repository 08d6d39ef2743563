package io.election.benchmarks;

import io.election.fixtures.nodes.SocketServer;
import io.election.fixtures.servers.PostgreSql;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * A PostgreSQL as in production: it syncs its commits, and a proxy adds a millisecond to each round
 * trip. The pools keep their connections, so the proxy hides no handshake that matters.
 */
final class DistantDatabase implements AutoCloseable {

  private static final Duration ROUND_TRIP = Duration.ofMillis(1);

  private final PostgreSql database;
  private final SocketServer proxy;
  private final AtomicLong roundTrips = new AtomicLong();

  /** Restarts the server, which stays the caller's to close. */
  DistantDatabase(PostgreSql database) throws IOException {
    database.restartWithSyncs();
    this.database = database;
    this.proxy = new SocketServer(0, this::connect);
  }

  String url() {
    return database
        .url("postgres")
        .replace(":" + database.port(), ":" + URI.create(proxy.url()).getPort());
  }

  /** Counts each request that follows an answer, and so also a {@code COMMIT}. */
  long roundTrips() {
    return roundTrips.get();
  }

  private void connect(Socket client) throws IOException {
    Socket server = new Socket(InetAddress.getLoopbackAddress(), database.port());
    AtomicBoolean isAnswered = new AtomicBoolean(true);
    proxy.serve(server, answers -> copy(answers, client, () -> isAnswered.set(true)));
    copy(
        client,
        server,
        () -> {
          if (isAnswered.getAndSet(false)) {
            roundTrips.incrementAndGet();
            LockSupport.parkNanos(ROUND_TRIP.toNanos());
          }
        });
  }

  private static void copy(Socket from, Socket to, Runnable beforeWrite) throws IOException {
    try (from;
        to) {
      to.setTcpNoDelay(true);
      byte[] buffer = new byte[1 << 16];
      for (int length; (length = from.getInputStream().read(buffer)) >= 0; ) {
        beforeWrite.run();
        to.getOutputStream().write(buffer, 0, length);
      }
    }
  }

  @Override
  public void close() throws IOException {
    proxy.close();
  }
}
