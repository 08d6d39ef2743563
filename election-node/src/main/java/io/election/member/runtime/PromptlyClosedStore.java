package io.election.member.runtime;

import io.election.api.store.ElectionStore;
import io.election.api.store.PersistentState;
import io.election.api.store.StoreException;
import io.election.api.thread.DaemonThreads;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Lets a node stop although its disk hangs. The store is closed only after its last write, and so
 * keeps its directory locked until then: a late write could replace the next node's record.
 */
final class PromptlyClosedStore implements ElectionStore {

  private final ElectionStore store;
  private final int nodeId;
  private final Duration patience;
  private final AtomicBoolean isClosed = new AtomicBoolean();

  /**
   * @param patience how long {@link #close} waits
   */
  PromptlyClosedStore(ElectionStore store, int nodeId, Duration patience) {
    this.store = store;
    this.nodeId = nodeId;
    this.patience = patience;
  }

  @Override
  public synchronized Optional<PersistentState> load() throws StoreException {
    return store.load();
  }

  @Override
  public synchronized void save(PersistentState state) throws StoreException {
    if (isClosed.get()) {
      throw new StoreException(StoreException.Problem.UNAVAILABLE, "the node is stopping");
    }
    store.save(state);
  }

  private synchronized void closeAfterLastWrite() {
    store.close();
  }

  @Override
  public void close() {
    if (isClosed.getAndSet(true)) {
      return;
    }
    FutureTask<Boolean> closing = new FutureTask<>(this::closeAfterLastWrite, true);
    DaemonThreads.named("election-store-close-" + nodeId, closing).start();
    // A caller that was interrupted earlier also expects the directory to be free afterwards.
    boolean isInterrupted = Thread.interrupted();
    try {
      closing.get(patience.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException interrupted) {
      isInterrupted = true;
    } catch (ExecutionException failure) {
      throw failure.getCause() instanceof RuntimeException cause
          ? cause
          : new IllegalStateException(failure);
    } catch (TimeoutException hanging) {
      NodeLog.warn(
          "node %d stops without waiting for its store, whose disk does not answer; check the disk. Its data directory stays locked until the disk answers or this process ends",
          nodeId);
    } finally {
      if (isInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
