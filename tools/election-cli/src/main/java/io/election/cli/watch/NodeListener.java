package io.election.cli.watch;

import io.election.api.thread.DaemonThreads;
import io.election.cli.watch.NodeNews.Connected;
import io.election.cli.watch.NodeNews.Disconnected;
import io.election.cli.watch.NodeNews.Told;
import io.election.client.NodeAccess;
import io.election.client.NodeClient;
import io.election.client.NodeEvents;
import io.election.client.NodeEvents.NodeEvent;
import io.election.client.NodeException;
import java.net.URI;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Listens to the events of one node, on a thread of its own, and connects anew until stopped. */
final class NodeListener {

  private static final Duration BEFORE_NEXT_TRY = Duration.ofMillis(500);

  private final URI url;
  private final NodeAccess access;
  private final Consumer<NodeNews> news;

  /** That it still does not answer is no news. */
  private boolean knownToBeSilent;

  private final Thread thread;

  /** The stream that is open, and why another thread has closed it. */
  private volatile @Nullable NodeEvents stream;

  /** The same stream, once its first event has been handed over. */
  private volatile @Nullable NodeEvents established;

  private volatile @Nullable String whyClosed;
  private volatile boolean isStopped;

  private NodeListener(URI url, NodeAccess access, Consumer<NodeNews> news) {
    this.url = url;
    this.access = access;
    this.news = news;
    this.thread = DaemonThreads.named("listen to " + url, this::run);
  }

  /** Starts to listen; what is heard is handed over on the listener's thread. */
  static NodeListener start(URI url, NodeAccess access, Consumer<NodeNews> news) {
    NodeListener listener = new NodeListener(url, access, news);
    listener.thread.start();
    return listener;
  }

  URI url() {
    return url;
  }

  /** Returns the open stream if it has delivered the node's state, with which each one begins. */
  @Nullable NodeEvents establishedStream() {
    return established;
  }

  /** Replaces this stream with a new one, unless it has ended already. */
  void reconnect(@Nullable NodeEvents stale, String reason) {
    if (stale != null && stale == stream) {
      whyClosed = reason;
      stale.close();
    }
  }

  /** Ends the thread without another word. */
  void stop() {
    isStopped = true;
    thread.interrupt();
    reconnect(stream, "stopped");
  }

  private void run() {
    try {
      while (!isStopped) {
        String reason = listenToItsEnd();
        if (!knownToBeSilent && !isStopped) {
          knownToBeSilent = true;
          news.accept(new Disconnected(url, Objects.requireNonNullElse(whyClosed, reason)));
        }
        whyClosed = null;
        Thread.sleep(BEFORE_NEXT_TRY.toMillis());
      }
    } catch (InterruptedException exception) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * @return why there is no more to hear
   */
  private String listenToItsEnd() throws InterruptedException {
    NodeClient node = NodeClient.of(url, access);
    try {
      int nodeId = node.status().nodeId();
      try (NodeEvents events = node.events()) {
        stream = events;
        knownToBeSilent = false;
        news.accept(new Connected(url, nodeId));
        NodeEvent event;
        while (!isStopped && (event = events.next()) != null) {
          news.accept(new Told(url, nodeId, event));
          established = events;
        }
        return "it ended the connection";
      }
    } catch (NodeException failure) {
      return failure.reason();
    } finally {
      established = null;
      stream = null;
    }
  }
}
