package io.election.quarkus.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Elections;
import io.election.api.Exclusive;
import io.election.api.JobOptions;
import io.election.api.LeaderCall;
import io.election.api.LeaderOnly;
import io.election.api.admin.ElectionAdmin;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.test.QuarkusUnitTest;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.logging.LogRecord;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The node of a test has no job store, so only the jobs of locks get records, in memory. */
@Timeout(120)
class ExclusiveJobInMemoryTest {

  @RegisterExtension
  static final QuarkusUnitTest APPLICATION =
      new QuarkusUnitTest()
          .withApplicationRoot(classes -> classes.addClass(Jobs.class))
          .overrideConfigKey("quarkus.http.test-port", "0")
          .overrideConfigKey("election.control", "read")
          .setLogRecordPredicate(
              line ->
                  String.valueOf(line.getMessage()).matches(".*(in memory, since|has started).*"))
          .assertLogRecords(
              lines ->
                  assertThat(lines)
                      .extracting(LogRecord::getMessage)
                      .hasSize(2)
                      .anyMatch(line -> line.contains("production needs one"))
                      .contains(
                          "Election has started, and guards 2 jobs and 1 lock; the dashboard is at /election/index.html"));

  @Singleton
  static class Jobs {
    final CompletableFuture<Optional<String>> ofLock = new CompletableFuture<>();
    final CompletableFuture<Optional<String>> ofLeader = new CompletableFuture<>();
    final CompletableFuture<Void> mayEnd = new CompletableFuture<>();

    @Scheduled(every = "1s")
    @Exclusive("stock")
    @JobOptions(id = "restock")
    void restock() {
      ofLock.complete(LeaderCall.current().job());
      mayEnd.join();
    }

    @Scheduled(every = "1s")
    @LeaderOnly
    void sweep() {
      ofLeader.complete(LeaderCall.current().job());
    }
  }

  @Inject Jobs jobs;
  @Inject Elections elections;
  @Inject ElectionAdmin admin;

  @Test
  void jobOfALockHasARecordAndHoldsTheLock() throws Exception {
    try {
      assertThat(jobs.ofLock.get()).hasValue("stock/restock");
      assertThat(jobs.ofLeader.get()).isEmpty();
      assertThat(elections.runExclusively("stock", Duration.ZERO, Assertions::fail)).isFalse();
      assertThat(admin.job("stock/restock").orElseThrow().record()).isNotNull();
    } finally {
      jobs.mayEnd.complete(null);
    }
  }
}
