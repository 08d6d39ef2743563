package io.election.simulator.jobs;

import io.election.tasks.schedule.CronJob;

/** One process with its clocks, its framework's timer and its faults. */
abstract class JobReplica {

  final JobsTrial world;

  boolean isStopping;
  long cutUntil;
  long starvedUntil;

  /** Since then it has had neither a fault nor a new leadership. */
  long steadySince;

  /** The beginning and the end of its latest freeze or lone outage. */
  long isolatedFrom;

  long isolatedUntil;

  private final long nanosPerMilli;
  private long skew;
  private long frozenUntil;
  private long timerDue;
  private long timerAt;

  JobReplica(JobsTrial world) {
    this.world = world;
    nanosPerMilli = world.hasAllFaults() ? world.random.nextLong(976_000, 1_024_000) : 1_000_000;
    skew =
        world.hasAllFaults() || world.scenario == JobsTrial.Scenario.MIXED
            ? world.random.nextLong(JobsTrial.MAX_SKEW)
            : 0;
    steadySince = world.now;
    timerDue = world.isCron() ? world.firingAfter(wall()) : wall();
    timerAt = timerDue - skew;
  }

  final long wall() {
    return world.now + skew;
  }

  final long nanosAt(long time) {
    return time * nanosPerMilli;
  }

  final long nanos() {
    return nanosAt(world.now);
  }

  final long token() {
    return world.isLedBy(this) ? world.token : CronJob.NO_TOKEN;
  }

  final boolean isConnected() {
    return world.now >= cutUntil && world.now >= frozenUntil;
  }

  final void jump(long millis) {
    skew += millis;
    steadySince = world.now;
  }

  final void freeze(long length) {
    frozenUntil = Math.max(frozenUntil, world.now + length);
    isolate(length);
  }

  final void cutOff(long length, boolean isAlone) {
    cutUntil = Math.max(cutUntil, world.now + length);
    if (isAlone) {
      isolate(length);
    }
  }

  private void isolate(long length) {
    if (world.now > isolatedUntil + JobsTrial.TTL) {
      isolatedFrom = world.now;
    }
    isolatedUntil = Math.max(isolatedUntil, world.now + length);
    world.ledger.excuseRunsOf(this);
  }

  final void tick() {
    if (!isConnected()) {
      steadySince = world.now;
    }
    if (world.now < frozenUntil) {
      return;
    }
    step();
    world.ledger.endRunsOf(this);
    if (world.now >= timerAt && world.now >= starvedUntil) {
      fire(world.isCron() ? timerDue : wall());
      // Like Spring's, the timer counts on the monotonic clock from one firing to the next.
      timerDue =
          world.isCron() ? world.firingAfter(Math.max(wall(), timerDue)) : wall() + world.period;
      timerAt = timerDue - skew;
    }
    if (isStopping && isDrained() && isConnected()) {
      if (equals(world.holder)) {
        world.holder = null;
      }
      world.replace(this);
    }
  }

  abstract void step();

  abstract void fire(long due);

  abstract boolean isDrained();
}
