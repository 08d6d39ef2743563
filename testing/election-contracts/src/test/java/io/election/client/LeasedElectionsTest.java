package io.election.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Election;
import io.election.api.ElectionMonitor;
import io.election.api.internal.Draining;
import io.election.api.log.LogQueue;
import io.election.api.named.Client;
import io.election.client.internal.elections.LeasedElection;
import io.election.client.lease.LeaseRecord;
import io.election.client.lease.LeaseRecords;
import io.election.client.lease.RecordBackend;
import io.election.contracts.ElectionContract;
import io.election.contracts.lease.RecordsInMemory;
import io.election.engine.loop.Container;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** An election that another server decides keeps what a node's election promises. */
class LeasedElectionsTest extends ElectionContract {

  /** Nothing happens by itself within a test. */
  private static final Duration TTL = Duration.ofHours(1);

  private final RecordsInMemory server = new RecordsInMemory();
  private final LeasedElections elections =
      new LeasedElections(
          new RecordBackend(server, System::nanoTime),
          Optional.empty(),
          new Client("me", ""),
          TTL,
          0.05,
          Draining.DEFAULT_TIMEOUT,
          System::nanoTime,
          Container.NONE);

  /** Nobody leads, and this one is to. */
  private void keepFor(String candidate) {
    // No renewal comes between the two steps.
    synchronized (server) {
      LeaseRecords.Stored stored = server.read(List.of("billing")).get("billing");
      LeaseRecord record =
          new LeaseRecord("billing", null, stored.record().token(), TTL, candidate);
      assertThat(server.write(record, stored.version())).isTrue();
    }
  }

  @Override
  protected Subject start() {
    server.write(new LeaseRecord("billing", null, 0, TTL, "somebody"), LeaseRecords.NO_VERSION);
    LeasedElection election = (LeasedElection) elections.election("billing");
    return new Subject() {

      @Override
      public Election election() {
        return election;
      }

      @Override
      public ElectionMonitor monitor() {
        return new ClientMonitor(election);
      }

      @Override
      public void win() {
        int told = election.history().size();
        keepFor("me");
        awaitHistory(told + 2);
      }

      @Override
      public void lose() {
        int told = election.history().size();
        keepFor("somebody");
        awaitHistory(told + 2);
      }

      private void awaitHistory(int length) {
        while (election.history().size() < length) {
          Thread.onSpinWait();
        }
      }

      @Override
      public void stop() {
        elections.close();
      }
    };
  }

  @Test
  void electionIsHandedOverToWhoIsWanted() throws Exception {
    try (LeasedElections others =
        new LeasedElections(
            new RecordBackend(server, System::nanoTime),
            Optional.empty(),
            new Client("other", ""),
            TTL,
            0.05,
            Draining.DEFAULT_TIMEOUT,
            System::nanoTime,
            Container.NONE)) {
      Election mine = elections.election("report");
      long token = mine.awaitLeadership(TTL).orElseThrow().term();
      Election other = others.election("report");

      elections.transfer("report", "other");

      assertThat(other.awaitLeadership(TTL).orElseThrow().term()).isGreaterThan(token);
      assertThat(mine.isLeader()).isFalse();
    } finally {
      elections.close();
    }
  }

  /** The JVM may exit next, and the JDK then removes the handlers of its log at once. */
  @Test
  void closingWaitsForTheLinesOfTheLog() throws Exception {
    CompletableFuture<Void> closed = new CompletableFuture<>();
    CompletableFuture<Boolean> closedFirst = new CompletableFuture<>();
    LogQueue.shared()
        .add(
            0,
            () ->
                closedFirst.complete(
                    closed
                        .thenApply(done -> true)
                        .completeOnTimeout(false, 300, TimeUnit.MILLISECONDS)
                        .join()));
    long start = System.nanoTime();

    elections.close();

    // On a busy machine, the second for which closing waits may be over first.
    boolean gaveUp = System.nanoTime() - start >= TimeUnit.SECONDS.toNanos(1);
    closed.complete(null);
    assertThat(closedFirst.get() && !gaveUp).as("closed before the line was written").isFalse();
  }

  @Test
  void whoClosesLetsOthersLeadAtOnce() throws Exception {
    elections.election("report").awaitLeadership(TTL);

    elections.close();

    assertThat(server.read(List.of("report")).get("report").record().holder()).isNull();
  }
}
