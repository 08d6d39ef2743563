package io.election.member.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.Configuration;
import io.election.api.store.ElectionStore;
import io.election.api.store.PersistentState;
import io.election.api.store.StoreException;
import io.election.fixtures.LogLines;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class PromptlyClosedStoreTest {

  private static final PersistentState STATE = PersistentState.firstStart(1, Configuration.NONE);

  private final HangingStore disk = new HangingStore();

  private static final class HangingStore implements ElectionStore {

    private final CompletableFuture<Boolean> writing = new CompletableFuture<>();
    private final CompletableFuture<Boolean> answered = new CompletableFuture<>();
    private final CompletableFuture<Boolean> closed = new CompletableFuture<>();

    @Override
    public Optional<PersistentState> load() {
      return Optional.empty();
    }

    @Override
    public void save(PersistentState state) {
      writing.complete(true);
      answered.join();
    }

    @Override
    public void close() {
      closed.complete(true);
    }
  }

  @Test
  void aHangingWriteDelaysTheStoresCloseButNotTheCaller() throws Exception {
    ElectionStore store = new PromptlyClosedStore(disk, 2, Duration.ofMillis(50));
    FutureTask<Boolean> write =
        new FutureTask<>(
            () -> {
              store.save(STATE);
              return true;
            });
    new Thread(write).start();
    disk.writing.get(1, TimeUnit.MINUTES);

    try (LogLines log = LogLines.open()) {
      store.close();

      assertThat(disk.closed).isNotDone();
      assertThat(log.told()).singleElement().asString().contains("node 2 stops without waiting");
    } finally {
      disk.answered.complete(true);
    }
    assertThat(write).succeedsWithin(Duration.ofMinutes(1));
    assertThat(disk.closed).succeedsWithin(Duration.ofMinutes(1));
  }

  @Test
  void anIdleStoreIsClosedOnReturnEvenAfterAnInterruptAndTakesNoMoreWrites() {
    ElectionStore store = new PromptlyClosedStore(disk, 2, Duration.ofMinutes(1));
    disk.answered.complete(true);
    Thread.currentThread().interrupt();

    store.close();

    assertThat(Thread.interrupted()).isTrue();
    assertThat(disk.closed).isDone();
    assertThatThrownBy(() -> store.save(STATE)).isInstanceOf(StoreException.class);
    assertThat(disk.writing).isNotDone();
  }
}
