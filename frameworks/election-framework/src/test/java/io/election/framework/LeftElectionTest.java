package io.election.framework;

import static io.election.fixtures.Awaiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Election;
import io.election.api.Elections;
import io.election.framework.internal.elections.RestartableElections;
import io.election.framework.jobs.CodeScheduler;
import io.election.framework.jobs.JobGuards;
import io.election.framework.jobs.SchedulerHost;
import io.election.member.keys.KeySource;
import io.election.member.keys.Settings;
import io.election.member.metrics.Instruments;
import io.election.tasks.schedule.JobSchedule;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.time.ZoneId;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The election of jobs in code stays for as long as anything uses it, and no longer. */
class LeftElectionTest implements SchedulerHost {

  private final KeySource keys = KeySource.of(Map.of("election.schedule.max-clock-skew", "0s"));
  private final ApplicationElections application =
      new ApplicationElections(() -> ElectionRuntime.builder(keys, "shop").inProcess());
  private final Settings settings = Settings.unchecked(keys);
  private final JobGuards guards = application.jobs(settings, () -> Instruments.Factory.NONE);
  private final CodeScheduler scheduler = application.scheduler(settings, guards, this);
  private final Elections elections = application.runtime().elections();
  private final AtomicInteger runs = new AtomicInteger();
  private WeakReference<Election> latest = new WeakReference<>(null);

  LeftElectionTest() {
    application.start();
    guards.start();
    scheduler.start();
  }

  @Override
  public JobSchedule.Cron cron(String expression, ZoneId zone) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Future<?> submit(Runnable task) {
    return CompletableFuture.runAsync(task);
  }

  @Override
  public Election election(String name) {
    Election election = application.declared(elections, name);
    latest = new WeakReference<>(election);
    return election;
  }

  @AfterEach
  void stop() {
    scheduler.stop();
    guards.close();
    application.stop();
  }

  private void schedule() {
    scheduler
        .job("report")
        .election("acme")
        .fixedDelay(Duration.ofMillis(50))
        .schedule(runs::incrementAndGet);
    awaitRun();
  }

  private void awaitRun() {
    int before = runs.get();
    await("the job runs", () -> runs.get() > before + 1);
  }

  /** The record of a cancelled job is retired after ten seconds. */
  @Test
  @Tag("long")
  void electionIsFreedAfterItsLastJobAndServesALaterOne() {
    schedule();
    elections.leave("acme");
    System.gc();
    elections.election("acme");
    awaitRun();

    scheduler.cancel("report");
    elections.leave("acme");
    await(
        "the election is freed",
        () -> {
          System.gc();
          LockSupport.parkNanos(Duration.ofSeconds(1).toNanos());
          return latest.refersTo(null);
        });

    schedule();
  }

  @Test
  void nameOfAnAnnotationStaysLeft() {
    election("acme");
    schedule();
    scheduler.cancel("report");
    elections.leave("acme");
    System.gc();

    assertThat(latest.get()).isSameAs(application.declared(elections, "acme"));
    assertThat(((RestartableElections) elections).names()).doesNotContain("acme");
  }
}
