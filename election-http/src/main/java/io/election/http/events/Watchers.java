package io.election.http.events;

import io.election.api.Election;
import io.election.api.ElectionEvent;
import io.election.api.ElectionMonitor;
import io.election.api.LeaderChanged;
import io.election.api.LeadershipAcquired;
import io.election.api.LeadershipAtRisk;
import io.election.api.LeadershipLost;
import io.election.api.MembersChanged;
import io.election.api.Registration;
import io.election.http.access.NodePresence;
import io.election.http.connections.ConnectionLimit;
import io.quarkus.runtime.StartupEvent;
import io.smallrye.mutiny.Uni;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.ext.web.RoutingContext;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Instance;
import jakarta.ws.rs.core.Response;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Tells everyone who watches this node over HTTP what changes. It listens to the election once,
 * writes each change down once and leaves the sending to the event loops: however many watch, no
 * listener of the election and no peer waits for them.
 */
@ApplicationScoped
class Watchers {

  /**
   * How often a comment is sent: it shows a proxy that the connection is in use, and this node that
   * the reader is there.
   */
  static final long KEEP_ALIVE_MILLIS = 15_000;

  private static final long ALWAYS = Long.MAX_VALUE;

  private static final int MOST = ConnectionLimit.ofThisProcess().watchers();

  /** After a connection that ended, a browser waits this long before the next one. */
  static final Buffer RECONNECT_SOON = Buffer.buffer("retry: 2000\n\n");

  private final Vertx vertx;
  private final int nodeId;
  private final OpenStreams open = new OpenStreams(MOST, MOST);
  private final long keepAliveTimer;
  private final Registration registration;

  // Guarded by this: who comes gets the present state and every later change, and none twice.
  private final Map<Thread, LoopWatchers> loops = new HashMap<>();
  private final PresentState present = new PresentState();
  private long lastNumber;

  Watchers(Vertx vertx, Election election, ElectionMonitor monitor) {
    this.vertx = vertx;
    nodeId = monitor.status().nodeId();
    keepAliveTimer = vertx.setPeriodic(KEEP_ALIVE_MILLIS, due -> keepAlive());
    registration = election.subscribe(this::tellAll);
  }

  /** Begins to listen, so that the present state is known when the first watcher comes. */
  static void start(
      @Observes StartupEvent startup, NodePresence node, Instance<Watchers> watchers) {
    if (node.isHere()) {
      // Whatever is called, it is made for that.
      watchers.get().keepAlive();
    }
  }

  /** Called by the thread of the election's listeners alone. */
  private synchronized void tellAll(ElectionEvent event) {
    present.add(event);
    lastNumber++;
    if (!loops.isEmpty()) {
      Buffer written = EventStream.write(EventDocument.of(event, nodeId));
      tellAll(new LoopWatchers.Message(lastNumber, written));
    }
  }

  void keepAlive() {
    tellAll(new LoopWatchers.Message(ALWAYS, EventStream.COMMENT));
  }

  private synchronized void tellAll(LoopWatchers.Message message) {
    loops.values().forEach(loop -> loop.tell(message));
  }

  /** Answers with the present state and every change from now on. To be called on an event loop. */
  Uni<Response> add(RoutingContext request) {
    return open.open(request, this::opened, stream -> loop().remove(stream));
  }

  private void opened(EventStream watcher) {
    Buffer first = Buffer.buffer().appendBuffer(RECONNECT_SOON);
    synchronized (this) {
      loop().add(watcher, lastNumber);
      first.appendBuffer(present.written(nodeId));
    }
    watcher.send(first);
  }

  /** The watchers of the event loop that runs this. */
  private synchronized LoopWatchers loop() {
    return loops.computeIfAbsent(
        Thread.currentThread(), loop -> new LoopWatchers(vertx.getOrCreateContext()));
  }

  @PreDestroy
  void stop() {
    registration.close();
    vertx.cancelTimer(keepAliveTimer);
    open.finish();
  }

  /** What somebody who begins to watch is told: the events that led to the present state. */
  private static final class PresentState {

    private @Nullable LeaderChanged leader;
    private @Nullable LeadershipAcquired leadership;
    private @Nullable Buffer written;

    void add(ElectionEvent event) {
      switch (event) {
        case LeaderChanged changed -> leader = changed;
        case LeadershipAcquired acquired -> leadership = acquired;
        case LeadershipLost _ -> leadership = null;
        case LeadershipAtRisk _, MembersChanged _ -> {}
      }
      written = null;
    }

    /**
     * The same for everybody who comes before the next change.
     *
     * @param nodeId the node that tells it
     */
    Buffer written(int nodeId) {
      Buffer present = written;
      if (present == null) {
        present = Buffer.buffer();
        if (leader != null) {
          present.appendBuffer(EventStream.write(EventDocument.of(leader, nodeId)));
        }
        if (leadership != null) {
          present.appendBuffer(EventStream.write(EventDocument.of(leadership, nodeId)));
        }
        written = present;
      }
      return present;
    }
  }
}
