package io.election.simulator.jobs;

import io.election.tasks.schedule.CronJob;
import io.election.tasks.schedule.IntervalJob;

/** A replica of 0.2.0, which follows rules J1 to J3 on one scheduler thread. */
final class ReleasedJobReplica extends JobReplica {

  private final CronJob cron = new CronJob(JobsTrial.MAX_SKEW * 1_000_000, nanos());
  private final IntervalJob interval = new IntervalJob(false);
  private long heldUntil;
  private boolean isRunning;

  ReleasedJobReplica(JobsTrial world) {
    super(world);
  }

  @Override
  void step() {
    cron.observe(token(), world.holder != null && !equals(world.holder), nanos());
    if (interval.catchUp(world.isLedBy(this), 1)) {
      run(wall());
      interval.caughtUp();
    }
  }

  @Override
  void fire(long due) {
    if (isRunning) {
      return;
    } else if (!world.isCron()) {
      if (interval.fire(world.isLedBy(this))) {
        run(due);
      }
      return;
    }
    CronJob.Decision decision = cron.fire(nanos() - nanosAt(Math.max(0, wall() - due)), nanos());
    if (decision instanceof CronJob.Decision.Run) {
      heldUntil = world.now + JobsTrial.MAX_SKEW;
      run(due);
    } else if (decision instanceof CronJob.Decision.Miss) {
      world.ledger.reportMiss(due, due);
    }
  }

  private void run(long due) {
    isRunning = true;
    world.ledger.begin(this, due, 1, () -> false, () -> isRunning = false);
  }

  @Override
  boolean isDrained() {
    return !isRunning && world.now >= heldUntil;
  }
}
