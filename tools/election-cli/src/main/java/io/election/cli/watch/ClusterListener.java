package io.election.cli.watch;

import io.election.api.thread.DaemonThreads;
import io.election.cli.watch.NodeNews.Told;
import io.election.client.ClusterClient;
import io.election.client.NodeAccess;
import io.election.client.NodeEvents;
import io.election.client.NodeException;
import io.election.client.NodeStatus;
import io.election.client.Survey;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Listens to the given nodes. A frozen node, or one that was removed, keeps its stream open and
 * says nothing. So the leader is looked up now and then, and if no stream has told of it, they are
 * opened anew, and the leader's too. A stream that has yet to deliver its first event is left
 * alone, because a new one would be no further.
 */
final class ClusterListener implements AutoCloseable {

  private static final Duration BETWEEN_LOOKS = Duration.ofMillis(500);

  private final List<URI> urls;
  private final NodeAccess access;
  private final Consumer<NodeNews> news;
  private final Thread thread = DaemonThreads.named("look for the leader", this::run);

  /** The term of the latest leader that a stream has told of. */
  private final AtomicLong toldTerm = new AtomicLong();

  /** Of the own thread alone: listens to a leader that is none of the given nodes. */
  private @Nullable NodeListener ofLearnedNode;

  private ClusterListener(List<URI> urls, NodeAccess access, Consumer<NodeNews> news) {
    this.urls = urls;
    this.access = access;
    this.news = news;
  }

  /** Starts to listen; what is heard is handed over on several threads. */
  static ClusterListener start(List<URI> urls, NodeAccess access, Consumer<NodeNews> news) {
    ClusterListener listener = new ClusterListener(urls, access, news);
    listener.thread.start();
    return listener;
  }

  private void hear(NodeNews heard) {
    if (heard instanceof Told told && told.event().leaderId() != null) {
      toldTerm.accumulateAndGet(told.event().term(), Math::max);
    }
    news.accept(heard);
  }

  private void run() {
    List<NodeListener> listeners =
        urls.stream().map(url -> NodeListener.start(url, access, this::hear)).toList();
    ClusterClient cluster = ClusterClient.of(urls, access);
    try {
      while (true) {
        look(cluster, listeners);
      }
    } catch (InterruptedException closed) {
      listeners.forEach(NodeListener::stop);
      listenTo(null);
    }
  }

  private void look(ClusterClient cluster, List<NodeListener> listeners)
      throws InterruptedException {
    Survey survey;
    try {
      survey = cluster.findLeader();
    } catch (NodeException unreachable) {
      // A given node knows the leader, and tells of it.
      survey = new Survey(List.of());
    }
    Map<NodeListener, @Nullable NodeEvents> streams = new HashMap<>();
    listeners.forEach(listener -> streams.put(listener, listener.establishedStream()));
    boolean wasLearnedHeard = ofLearnedNode != null && ofLearnedNode.establishedStream() != null;
    // These streams get this time to tell the same.
    Thread.sleep(BETWEEN_LOOKS.toMillis());
    long term = survey.leader().map(NodeStatus::term).orElse(0L);
    if (term > toldTerm.get()) {
      String reason = "it has not told of the leader of term " + term;
      listeners.forEach(listener -> listener.reconnect(streams.get(listener), reason));
      URI learned = survey.leaderUrl().filter(url -> !urls.contains(url)).orElse(null);
      if (ofLearnedNode == null || wasLearnedHeard || !ofLearnedNode.url().equals(learned)) {
        listenTo(learned);
      }
    }
  }

  private void listenTo(@Nullable URI learned) {
    if (ofLearnedNode != null) {
      ofLearnedNode.stop();
    }
    ofLearnedNode = learned == null ? null : NodeListener.start(learned, access, this::hear);
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
