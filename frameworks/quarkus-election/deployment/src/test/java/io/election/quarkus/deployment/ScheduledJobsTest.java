package io.election.quarkus.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import io.election.api.LeaderScheduler;
import io.election.test.FakeElection;
import io.election.test.FakeElections;
import io.quarkus.arc.Arc;
import io.quarkus.runtime.BlockingOperationControl;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.scheduler.Scheduled;
import io.quarkus.scheduler.Scheduled.SkipPredicate;
import io.quarkus.scheduler.ScheduledExecution;
import io.quarkus.scheduler.Scheduler;
import io.quarkus.scheduler.SkippedExecution;
import io.quarkus.scheduler.SuccessfulExecution;
import io.quarkus.test.QuarkusUnitTest;
import io.smallrye.mutiny.Uni;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.LogRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Rule J1 with the features of Quarkus' scheduler. */
class ScheduledJobsTest {

  private static final Duration HANG_GUARD = Duration.ofSeconds(60);

  @RegisterExtension
  static final QuarkusUnitTest APPLICATION =
      new QuarkusUnitTest()
          .withApplicationRoot(
              classes ->
                  classes.addClasses(
                      TestElection.class,
                      TestElections.class,
                      Jobs.class,
                      Always.class,
                      Caller.class))
          .setLogRecordPredicate(
              line -> String.valueOf(line.getMessage()).contains("LeaderScheduler"))
          .assertLogRecords(
              lines ->
                  assertThat(lines)
                      .map(LogRecord::getMessage)
                      .singleElement()
                      .asString()
                      .contains("Caller.guarded() is called by a scheduled method"))
          .overrideConfigKey("quarkus.http.test-port", "0")
          .overrideConfigKey("daily.every", "24h")
          .overrideConfigKey("daily.id", "daily");

  @Inject TestElection own;
  @Inject TestElections named;
  @Inject Jobs jobs;
  @Inject Caller caller;
  @Inject Scheduler scheduler;

  @Singleton
  static class TestElection extends FakeElection {}

  @Singleton
  static class TestElections extends FakeElections {}

  @Singleton
  static class Caller {
    final CompletableFuture<Boolean> hadRequest = new CompletableFuture<>();

    void start(@Observes StartupEvent startup, LeaderScheduler inCode) {
      inCode
          .job("early")
          .fixedRate(Duration.ofDays(1))
          .schedule(() -> hadRequest.complete(Arc.container().requestContext().isActive()));
    }

    @Scheduled(every = "1s")
    void unguarded() {
      guarded();
    }

    @LeaderOnly(onFollower = OnFollower.SKIP)
    void guarded() {}
  }

  /** No bean, so it is made by its constructor. */
  public static class Always implements SkipPredicate {
    @Override
    public boolean test(ScheduledExecution execution) {
      return true;
    }
  }

  @Singleton
  static class Jobs {

    final List<String> runs = new CopyOnWriteArrayList<>();
    final List<String> skipped = new CopyOnWriteArrayList<>();
    final List<String> done = new CopyOnWriteArrayList<>();

    @Scheduled(identity = "unwanted", every = "24h", skipExecutionIf = Always.class)
    @Scheduled(identity = "${daily.id}", every = "${daily.every}")
    @Scheduled(identity = "paused", every = "24h")
    @Scheduled(identity = "delayed", every = "24h", delayed = "1h")
    @Scheduled(every = "${unset.every:off}")
    @LeaderOnly
    void daily(ScheduledExecution firing) {
      note(firing);
    }

    @Scheduled(identity = "reactive", every = "24h")
    @LeaderOnly("billing")
    Uni<Void> reactive(ScheduledExecution firing) {
      return Uni.createFrom().voidItem().invoke(() -> note(firing));
    }

    private void note(ScheduledExecution firing) {
      runs.add(
          firing.getTrigger().getId()
              + (BlockingOperationControl.isBlockingAllowed() ? " on a worker" : " on a loop")
              + (Arc.container().requestContext().isActive() ? "" : " without a request"));
    }

    void skipped(@Observes SkippedExecution event) {
      skipped.add(event.getExecution().getTrigger().getId());
    }

    void done(@Observes SuccessfulExecution event) {
      done.add(event.getExecution().getTrigger().getId());
    }
  }

  @Test
  void skippedFirstFiringRunsOnceWhenTheReplicaLeads() {
    await()
        .atMost(HANG_GUARD)
        .until(() -> jobs.skipped.containsAll(List.of("unwanted", "daily", "paused", "reactive")));
    scheduler.pause("paused");

    own.grant();
    await().atMost(HANG_GUARD).until(() -> jobs.done.contains("daily"));
    own.revoke();
    own.grant();
    named.election("billing").grant();
    await().atMost(HANG_GUARD).until(() -> jobs.done.contains("reactive"));
    assertThat(jobs.runs).containsExactly("daily on a worker", "reactive on a loop");

    assertThat(caller.hadRequest).succeedsWithin(HANG_GUARD).isEqualTo(true);

    scheduler.resume("paused");
    await().atMost(HANG_GUARD).until(() -> jobs.done.contains("paused"));
    assertThat(jobs.runs)
        .containsExactly("daily on a worker", "reactive on a loop", "paused on a worker");
  }
}
