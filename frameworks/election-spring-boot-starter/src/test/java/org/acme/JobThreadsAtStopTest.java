package org.acme;

import static org.acme.Contexts.await;
import static org.acme.Contexts.logged;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Election;
import io.election.api.LeaderCall;
import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import io.election.api.log.LogQueue;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** A job gives guarded calls to its own threads while the application stops. */
@ExtendWith(OutputCaptureExtension.class)
class JobThreadsAtStopTest {
  @RegisterExtension final Contexts contexts = new Contexts();

  static class Progress {
    final CompletableFuture<Void> begun = new CompletableFuture<>();
    final AtomicInteger separate = new AtomicInteger();
    final AtomicInteger included = new AtomicInteger();
  }

  static class Store {
    @LeaderOnly(onFollower = OnFollower.SKIP)
    void save(AtomicInteger count) {
      count.incrementAndGet();
    }

    @LeaderOnly(onFollower = OnFollower.SKIP)
    void tidy() {}
  }

  @EnableScheduling
  static class Import {
    private final Store store;
    private final Election election;
    private final Progress progress;

    Import(Store store, Election election, Progress progress) {
      this.store = store;
      this.election = election;
      this.progress = progress;
    }

    @Scheduled(cron = "* * * * * *")
    @LeaderOnly
    void importAll() {
      progress.begun.complete(null);
      await("the stop begins", () -> !election.isLeader());
      LeaderCall call = LeaderCall.current();
      thirtyTimes(() -> store.save(progress.separate));
      thirtyTimes(() -> call.run(() -> store.save(progress.included)));
    }
  }

  /** Calls the store after the drain, and before Boot disconnects the JDK's log from Logback. */
  static class LateCaller implements SmartLifecycle {
    private final Store store;
    private boolean isRunning;

    LateCaller(Store store) {
      this.store = store;
    }

    @Override
    public void start() {
      isRunning = true;
    }

    @Override
    public void stop() {
      isRunning = false;
      store.tidy();
      LogQueue.shared().flush(Contexts.PATIENCE);
    }

    @Override
    public boolean isRunning() {
      return isRunning;
    }

    @Override
    public int getPhase() {
      // Boot's logging stops in the phase below.
      return Integer.MIN_VALUE + 2;
    }
  }

  private static void thirtyTimes(Runnable item) {
    ExecutorService pool = Executors.newFixedThreadPool(3);
    try {
      Stream.generate(() -> CompletableFuture.runAsync(item, pool))
          .limit(30)
          .toList()
          .forEach(CompletableFuture::join);
    } finally {
      pool.shutdown();
    }
  }

  @Test
  void skippedCallsGetOneWarningWhoseRemedyWorks(CapturedOutput output) {
    ConfigurableApplicationContext replica =
        contexts.start(
            List.of(
                Contexts.Real.class,
                SpringFenceTest.Database.class,
                Progress.class,
                Store.class,
                Import.class,
                LateCaller.class),
            "election.engine=jdbc",
            "election.client.ttl=1m",
            "election.drain-timeout=2m");
    Progress progress = replica.getBean(Progress.class);
    Store store = replica.getBean(Store.class);
    assertThat(progress.begun).succeedsWithin(Contexts.PATIENCE);
    store.tidy();

    replica.close();
    store.tidy();

    assertThat(progress.separate).hasValue(0);
    assertThat(progress.included).hasValue(30);
    assertThat(logged(output, "later skips are not logged"))
        .satisfiesExactly(
            line -> assertThat(line).contains("Store.save()", "importAll", "LeaderCall.run"),
            line -> assertThat(line).contains("Store.tidy()", "does not lead"));
  }
}
