package io.election.engine.driver;

import io.election.api.Configuration;
import io.election.api.HandOverResult;
import io.election.api.Member;
import io.election.api.store.ElectionRecord;
import io.election.api.store.ElectionStore;
import io.election.api.store.PersistentState;
import io.election.api.store.StoreLocation;
import io.election.api.transport.PeerRequest;
import io.election.api.transport.PeerResponse;
import io.election.api.transport.PeerTransport;
import io.election.engine.RestoredState;
import io.election.engine.Timings;
import io.election.engine.loop.Container;
import io.election.engine.named.NamedSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.ResourceBundle;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Three throw-away nodes for the {@link EngineWarmUp}. Their records and log lines are written
 * nowhere, and their messages pass only through {@link PeerTransport#rehearse}. Their clock stands
 * still during a hand-over, so a busy machine causes no timeout. One thread uses this.
 */
final class PracticeCluster implements AutoCloseable {

  private static final String NAME = "practice";
  private static final Timings TIMINGS = Timings.DEFAULT;
  private static final NamedSettings NAMED =
      new NamedSettings(
          Duration.ofSeconds(15), TIMINGS.maxClockDrift(), List.of(), NamedSettings.Limits.DEFAULT);
  private static final Configuration MEMBERS =
      new Configuration(
          1, 0, 0, true, Stream.of(1, 2, 3).map(id -> new Member(id, NAME, id).on(id)).toList());

  /** The first election needs about ten, and a hand-over one. */
  private static final int MOST_INTERVALS = 200;

  private static final long SECONDS_FOR_A_HAND_OVER = 10;

  private final PeerTransport transport;
  private final AtomicLong nowNanos = new AtomicLong();
  private final List<ElectionLoop> nodes;
  private volatile CompletableFuture<HandOverResult> result = new CompletableFuture<>();
  private volatile @Nullable Throwable failure;

  PracticeCluster(PeerTransport transport) {
    this.transport = transport;
    this.nodes = MEMBERS.members().stream().map(member -> node(member.id())).toList();
  }

  private ElectionLoop node(int id) {
    ElectionLoop node =
        new ElectionLoop(
            new NodeDescription(NAME, id, MEMBERS.members(), TIMINGS, 1, NAME, NAMED),
            RestoredState.first(id, MEMBERS, TIMINGS),
            new DiscardingStore(new StoreLocation(NAME, id, Path.of(NAME))),
            new Rehearsal(),
            ElectionMeter.NONE,
            new SplittableRandom(id),
            Container.NONE,
            new LoopEnvironment(NAME + "-" + id, nowNanos::get, new DiscardingLogger()));
    node.election().subscribe(event -> node.monitor().status());
    return node;
  }

  void start() {
    nodes.forEach(ElectionLoop::start);
  }

  /**
   * Runs the nodes until the leader has handed over to the next one.
   *
   * @throws IllegalStateException if that fails, which takes a faulty transport
   */
  void handOver() throws InterruptedException {
    for (int interval = 0; interval < MOST_INTERVALS && failure == null; interval++) {
      nowNanos.addAndGet(TIMINGS.heartbeatInterval().toNanos());
      nodes.forEach(ElectionLoop::wake);
      // The nodes get more time with each interval in which none was elected.
      TimeUnit.MILLISECONDS.sleep(interval);
      for (int index = 0; index < nodes.size(); index++) {
        if (nodes.get(index).election().isLeader() && handsOver(index)) {
          return;
        }
      }
    }
    throw new IllegalStateException("no practice node took over", failure);
  }

  private boolean handsOver(int index) throws InterruptedException {
    int target = (index + 1) % nodes.size() + 1;
    result = nodes.get(index).control().transfer(target).toCompletableFuture().copy();
    try {
      return result.get(SECONDS_FOR_A_HAND_OVER, TimeUnit.SECONDS)
          instanceof HandOverResult.HandedOver;
    } catch (ExecutionException | TimeoutException failed) {
      return false;
    }
  }

  @Override
  public void close() {
    nodes.forEach(ElectionLoop::close);
  }

  private final class Rehearsal implements PeerTransport {
    @Override
    public CompletionStage<PeerResponse> send(Member peer, PeerRequest request) {
      return CompletableFuture.completedStage(request)
          .thenCompose(sent -> transport.rehearse(sent, nodes.get(peer.id() - 1)::handle))
          .whenComplete(
              (response, fault) -> {
                if (fault != null) {
                  failure = fault;
                  result.completeExceptionally(fault);
                }
              });
    }

    @Override
    public boolean sharesThreads() {
      return transport.sharesThreads();
    }

    @Override
    public void close() {}
  }

  private record DiscardingStore(StoreLocation location) implements ElectionStore {
    @Override
    public Optional<PersistentState> load() {
      return Optional.empty();
    }

    @Override
    public void save(PersistentState state) {
      ElectionRecord.encode(location, state);
    }

    @Override
    public void close() {}
  }

  private static final class DiscardingLogger implements System.Logger {
    @Override
    public String getName() {
      return NAME;
    }

    @Override
    public boolean isLoggable(Level level) {
      return false;
    }

    @Override
    public void log(
        Level level, @Nullable ResourceBundle bundle, String message, @Nullable Throwable thrown) {}

    @Override
    public void log(
        Level level, @Nullable ResourceBundle bundle, String format, Object @Nullable ... values) {}
  }
}
