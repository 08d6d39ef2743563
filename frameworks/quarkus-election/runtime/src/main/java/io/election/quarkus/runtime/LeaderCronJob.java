package io.election.quarkus.runtime;

import io.election.api.Election;
import io.election.api.Leadership;
import io.election.quarkus.QueuedJbossLogger;
import io.election.tasks.LeaderCalls;
import io.election.tasks.schedule.CronJob;
import io.election.tasks.schedule.CronJob.Decision;
import io.quarkus.scheduler.Scheduled.SkipPredicate;
import io.quarkus.scheduler.ScheduledExecution;
import io.quarkus.scheduler.Trigger;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/** Carries out the decisions of a {@link CronJob} (rules J2, J3). */
final class LeaderCronJob implements LeaderJob {

  private static final Logger LOG = new QueuedJbossLogger();

  /** A client finds out who else leads only after it was asked, so it is asked this early. */
  private static final Duration LOOK_AHEAD = Duration.ofSeconds(3);

  private final String method;
  private final CronJob job;
  private final Supplier<Election> election;
  private final Supplier<@Nullable Trigger> trigger;
  private final SkipPredicate unwanted;

  LeaderCronJob(
      String method,
      CronJob job,
      Supplier<Election> election,
      Supplier<@Nullable Trigger> trigger,
      SkipPredicate unwanted) {
    this.method = method;
    this.job = job;
    this.election = election;
    this.trigger = trigger;
    this.unwanted = unwanted;
  }

  @Override
  public boolean runs(ScheduledExecution firing) {
    if (unwanted.test(firing)) {
      return false;
    }
    Election deciding = election.get();
    // Before the question who leads, so that no hand-over slips in between.
    CompletableFuture<Void> hold =
        deciding instanceof LeaderCalls.Awaited awaited
            ? awaited
                .leaderCalls()
                .begin("election.schedule.max-clock-skew after the start of " + method)
            : new CompletableFuture<>();
    Decision decision = new Decision.Skip();
    try {
      decision = decide(deciding, firing.getScheduledFireTime());
    } finally {
      if (decision instanceof Decision.Run run) {
        CompletableFuture.delayedExecutor(run.holdNanos(), TimeUnit.NANOSECONDS, Runnable::run)
            .execute(() -> hold.complete(null));
      } else {
        hold.complete(null);
      }
    }
    if (decision instanceof Decision.Miss miss && miss.warns()) {
      LOG.warnf(
          "%s missed its firing of %s: this replica did not lead then, and knows no other that did (%s missed since the start)",
          method, firing.getScheduledFireTime(), job.missed());
    }
    return decision instanceof Decision.Run;
  }

  private synchronized Decision decide(Election deciding, Instant due) {
    long lateNanos = Math.max(0, Duration.between(due, Instant.now()).toNanos());
    long now = observe(deciding, true);
    return job.fire(now - lateNanos, now);
  }

  @Override
  public void look() {
    Trigger scheduled = trigger.get();
    Instant next = scheduled == null ? null : scheduled.getNextFireTime();
    observe(election.get(), next != null && next.isBefore(Instant.now().plus(LOOK_AHEAD)));
  }

  /** Synchronized, so that an older observation never replaces a newer one. */
  private synchronized long observe(Election deciding, boolean asksForOthers) {
    long token = deciding.leadership().map(Leadership::term).orElse(CronJob.NO_TOKEN);
    boolean otherLeads =
        asksForOthers && token == CronJob.NO_TOKEN && deciding.leader().isPresent();
    long now = System.nanoTime();
    job.observe(token, otherLeads, now);
    return now;
  }
}
