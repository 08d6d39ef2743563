package io.election.simulator;

import io.election.tasks.schedule.CronJob;
import io.election.tasks.schedule.CronJob.Decision;
import io.election.tasks.schedule.IntervalJob;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;

/**
 * Replicas with skewed wall clocks and late schedulers run a cron job and an interval job, while
 * leadership is handed over, is lost in crashes, and replicas restart (rules J1 to J3). The
 * election itself is ideal: it has one leader at most, and a hand-over waits for what it is told.
 */
public final class ScheduleTrial {

  private static final long TICK = 100_000_000L;
  private static final long SECOND = 10 * TICK;
  private static final long MAX_SKEW = 5 * SECOND;
  private static final long END = 400 * SECOND;

  private final SplittableRandom random;
  private final long period;
  private final long interval;
  private final long longestDelay;
  private final boolean mayOverlap;
  private final List<Replica> replicas = new ArrayList<>();

  /** How many crashes there had been when each cron firing last ran. */
  private final Map<Long, Integer> ran = new HashMap<>();

  private long now;
  private long token;
  private int crashes;
  private int holder = -1;
  private boolean isDraining;
  private long changedAt;
  private long electionAt;
  private Tally tally = new Tally(0, 0, 0);

  /** How often the cases occurred that the rules are about. */
  record Tally(int cronRuns, int misses, int catchUps) {

    Tally plus(Tally other) {
      return new Tally(cronRuns + other.cronRuns, misses + other.misses, catchUps + other.catchUps);
    }
  }

  ScheduleTrial(long seed) {
    random = new SplittableRandom(seed);
    period = random.nextLong(2, 20) * SECOND;
    interval = random.nextLong(3, 60) * SECOND;
    longestDelay = random.nextBoolean() ? SECOND : period;
    mayOverlap = random.nextBoolean();
    for (int id = 0, count = random.nextInt(1, 5); id < count; id++) {
      replicas.add(new Replica(id));
    }
  }

  /**
   * Runs the trial.
   *
   * @throws AssertionError if a rule is broken
   */
  Tally run() {
    for (now = 0; now < END; now += TICK) {
      elect();
      replicas.forEach(Replica::tick);
    }
    return tally;
  }

  private void elect() {
    if (holder < 0) {
      if (now >= electionAt) {
        holder = random.nextInt(replicas.size());
        token++;
        changedAt = now;
      }
    } else if (random.nextInt(1_500) == 0) {
      crashes++;
      vacate(true, random.nextLong(60) * TICK);
    } else if (isDraining && now >= replicas.get(holder).busyUntil) {
      vacate(random.nextBoolean(), random.nextLong(3) * TICK);
    } else if (random.nextInt(100) == 0) {
      isDraining = true;
    }
  }

  private void vacate(boolean restarts, long gap) {
    if (restarts) {
      replicas.set(holder, new Replica(holder));
    }
    holder = -1;
    isDraining = false;
    electionAt = now + gap;
  }

  private void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new AssertionError("after " + now / TICK + " ticks, " + otherwise);
    }
  }

  private final class Replica {

    private final int id;
    private final long startedAt = now;
    private final long skew = random.nextLong(MAX_SKEW / TICK + 1) * TICK;
    private final CronJob cron = new CronJob(MAX_SKEW, now);
    private final IntervalJob every = new IntervalJob(mayOverlap);
    private long firing = (now + skew) / period + 1;
    private long delay = drawDelay();
    private long intervalAt = now + random.nextLong(10) * TICK;
    private int intervalFirings;
    private boolean hasIntervalRun;
    private long catchUpBegan = -1;
    private long catchUpEnds = -1;
    private long busyUntil;

    Replica(int id) {
      this.id = id;
    }

    private long drawDelay() {
      return random.nextLong(longestDelay / TICK) * TICK;
    }

    void tick() {
      boolean leads = holder == id && !isDraining;
      boolean otherLeads = holder >= 0 && holder != id;
      cron.observe(leads ? token : CronJob.NO_TOKEN, otherLeads, now);
      long due = firing * period - skew;
      if (now >= due + delay) {
        fireCron(due, leads, otherLeads);
        firing++;
        delay = drawDelay();
      }
      tickInterval(leads);
    }

    private void fireCron(long due, boolean leads, boolean otherLeads) {
      Decision decision = cron.fire(due, now);
      if (decision instanceof Decision.Run run) {
        require(leads, "a follower runs the cron job");
        Integer before = ran.put(firing, crashes);
        require(before == null || before < crashes, "a cron firing runs twice without a crash");
        busyUntil = Math.max(busyUntil, now + Math.max(run.holdNanos(), random.nextLong(SECOND)));
        tally = tally.plus(new Tally(1, 0, 0));
        return;
      }
      require(!leads || changedAt > due, "a steady leader skips a cron firing");
      if (decision instanceof Decision.Miss) {
        require(!otherLeads, "a firing counts as missed while another replica leads");
        tally = tally.plus(new Tally(0, 1, 0));
      } else {
        boolean heldSinceDue = holder == id && changedAt <= due;
        require(
            !heldSinceDue || now - startedAt < 5 * SECOND,
            "a cron firing falls into a drain and is not counted");
      }
    }

    private void tickInterval(boolean leads) {
      if (catchUpEnds >= 0 && now >= catchUpEnds) {
        catchUpEnds = -1;
        every.caughtUp();
      }
      if (now >= intervalAt) {
        intervalAt = now + interval;
        intervalFirings++;
        if (every.fire(leads)) {
          require(leads, "a follower runs the interval job");
          require(
              catchUpEnds < 0 || (mayOverlap && now - catchUpBegan >= interval),
              "a firing overlaps with the catch-up");
          hasIntervalRun = true;
        } else {
          require(!leads || catchUpEnds >= 0, "a leader skips an interval firing");
        }
      }
      if (every.catchUp(leads, intervalAt - now)) {
        require(leads, "a follower catches up");
        require(intervalFirings == 1 && !hasIntervalRun, "a catch-up runs that nobody is owed");
        hasIntervalRun = true;
        catchUpBegan = now;
        catchUpEnds = now + random.nextLong(3 * interval);
        tally = tally.plus(new Tally(0, 0, 1));
      }
      require(
          !leads || intervalFirings != 1 || hasIntervalRun,
          "a leader has not run the job whose first firing it skipped");
    }
  }

  /** Runs seeds until a rule is broken, also in the world of a mutant. */
  public static final class Seeds implements Callable<String> {

    private static final int SEEDS = 500;

    private Tally total = new Tally(0, 0, 0);

    @Override
    public String call() {
      for (int seed = 1; seed <= SEEDS; seed++) {
        try {
          total = total.plus(new ScheduleTrial(seed).run());
        } catch (AssertionError violation) {
          return "seed " + seed + ": " + violation.getMessage();
        }
      }
      return SimulationHarness.ALL_HELD;
    }

    Tally total() {
      return total;
    }
  }
}
