package io.election.benchmarks;

import java.io.IOException;
import javax.net.SocketFactory;

/** Asks one node's /leader each millisecond. */
final class LeaderPoller extends Thread {

  private final SocketFactory sockets;
  private final int port;

  /** When the first question was answered that was answered with 200. */
  long firstYes = Long.MAX_VALUE;

  /** When the last question was asked that was answered with 200. */
  long lastYes;

  LeaderPoller(SocketFactory sockets, int port) {
    this.sockets = sockets;
    this.port = port;
  }

  @Override
  public void run() {
    try (KeptConnection line = new KeptConnection(sockets, port)) {
      while (!isInterrupted()) {
        long asked = System.nanoTime();
        if (line.ask("HEAD /leader") == 200) {
          lastYes = asked;
          firstYes = Math.min(firstYes, System.nanoTime());
        }
        Thread.sleep(1);
      }
    } catch (IOException | InterruptedException enough) {
      // The node has stopped, or the observation.
    }
  }
}
