package io.election.simulator.jobs;

import io.election.api.internal.MemoryJobStore;
import io.election.tasks.schedule.JobSchedule;
import io.election.tasks.schedule.JobSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.Callable;

/**
 * Runs one job on three replicas in virtual milliseconds (rules J4 to J14). The election is ideal,
 * and carries the marks and the reservation. {@link JobLedger} judges as a user would.
 */
public final class JobsTrial {

  static final long TICK = 50;
  static final long TTL = 5_000;
  static final long MAX_SKEW = 3_000;

  private static final long FAULTS_END = 400_000;
  private static final long END = FAULTS_END + 220_000;

  /** The faults and the kind of job. Each scenario has deployments. */
  enum Scenario {
    /** Exact clocks, short runs and no fault. */
    DEPLOYMENTS,
    /** Crashes, freezes, outages, lost answers, and skewed and jumping clocks. */
    FAULTS,
    /** Long runs, and outages from which the replicas return at different times. */
    OUTAGES,
    /** Skewed clocks, crashes and replicas of 0.2.0. */
    MIXED,
    /** A fixed rate, with crashes. */
    INTERVAL,
    /** Five firings a second, with all faults. */
    FREQUENT,
    /** The leader's scheduler has no free thread for a while. */
    STARVED
  }

  final Scenario scenario;
  final SplittableRandom random;
  final long period;
  final long longestRun;
  final JobSpec spec;
  final JobLedger ledger = new JobLedger(this);
  final MemoryJobStore store = new MemoryJobStore();
  final List<JobReplica> replicas = new ArrayList<>();

  long now;
  long token;
  JobReplica holder;
  long unmarkedUntil = -1;
  long reservedUntil;

  private final boolean allAreOld;
  private final TreeMap<Long, List<Runnable>> planned = new TreeMap<>();
  private long renewedAt;
  private long calmUntil = 10_000;

  JobsTrial(Scenario scenario, boolean allAreOld, long seed) {
    this.scenario = scenario;
    this.allAreOld = allAreOld;
    random = new SplittableRandom(seed);
    period =
        scenario == Scenario.FREQUENT
            ? 200
            : random.nextLong(1, random.nextBoolean() ? 4 : 20) * 2_000;
    longestRun =
        scenario == Scenario.OUTAGES || (scenario == Scenario.FAULTS && random.nextBoolean())
            ? 45_000
            : 500;
    JobSchedule schedule =
        isCron()
            ? new JobSchedule.Cron(
                "cron", time -> Optional.of(Instant.ofEpochMilli(firingAfter(time.toEpochMilli()))))
            : new JobSchedule.Interval(Duration.ofMillis(period), false, Duration.ZERO);
    boolean hasOptions = scenario == Scenario.FAULTS;
    Duration window =
        Duration.ofSeconds(hasOptions && random.nextBoolean() ? random.nextInt(5) : 600);
    spec =
        new JobSpec(
            "job",
            schedule,
            window,
            hasOptions ? random.nextInt(2) : 0,
            hasOptions && random.nextInt(5) == 0,
            true);
    for (int count = 0; count < 3; count++) {
      start();
    }
  }

  boolean isCron() {
    return scenario != Scenario.INTERVAL && scenario != Scenario.FREQUENT;
  }

  boolean hasAllFaults() {
    return now < FAULTS_END && (scenario == Scenario.FAULTS || scenario == Scenario.FREQUENT);
  }

  long firingAfter(long wall) {
    return (Math.floorDiv(wall, period) + 1) * period;
  }

  void after(long delay, Runnable action) {
    planned.computeIfAbsent(now + delay, time -> new ArrayList<>()).add(action);
  }

  private void start() {
    boolean isOld =
        allAreOld
            || (scenario == Scenario.MIXED && now > 0 && now < FAULTS_END && random.nextBoolean());
    replicas.add(isOld ? new ReleasedJobReplica(this) : new RecordingJobReplica(this));
  }

  private void run() {
    for (now = 0; now < END; now += TICK) {
      while (!planned.isEmpty() && planned.firstKey() <= now) {
        planned.pollFirstEntry().getValue().forEach(Runnable::run);
      }
      if (now >= calmUntil && now < FAULTS_END && random.nextInt(150) == 0) {
        disturb(holder != null && random.nextInt(3) > 0 ? holder : anyReplica());
      } else if (now == FAULTS_END) {
        replicas.forEach(replica -> replica.isStopping |= replica instanceof ReleasedJobReplica);
      }
      elect();
      List.copyOf(replicas).forEach(JobReplica::tick);
    }
    ledger.requireAccounted(10_000, FAULTS_END);
    ledger.require(END - ledger.lastBegan < period + longestRun + 2_000, "the job has stopped");
  }

  private JobReplica anyReplica() {
    return replicas.get(random.nextInt(replicas.size()));
  }

  private void disturb(JobReplica victim) {
    long length = random.nextLong(500, 30_000);
    int kind = random.nextInt(hasAllFaults() ? 6 : 2);
    if (kind == 0 || scenario == Scenario.DEPLOYMENTS) {
      victim.isStopping = true;
      calmUntil = now + (scenario == Scenario.DEPLOYMENTS ? 3_000 : 0);
    } else if (scenario == Scenario.STARVED) {
      victim.starvedUntil = now + 60_000;
      calmUntil = victim.starvedUntil;
    } else if (scenario == Scenario.OUTAGES || kind == 2) {
      replicas.forEach(
          replica ->
              replica.cutOff(
                  3_000 + length + random.nextLong(10_000), scenario != Scenario.OUTAGES));
      calmUntil = now + length + 15_000;
    } else if (kind == 1) {
      replace(victim);
    } else if (kind == 3) {
      victim.freeze(length);
    } else if (kind == 4) {
      victim.cutOff(length, true);
    } else {
      long jump = random.nextLong(-30_000, 30_000);
      victim.jump(jump);
      after(length, () -> victim.jump(-jump));
    }
  }

  /** Ends a process at once, and starts another one, which shares its outage. */
  void replace(JobReplica ended) {
    replicas.remove(ended);
    ledger.killRunsOf(ended);
    start();
    replicas.get(replicas.size() - 1).cutUntil = ended.cutUntil;
  }

  boolean isLedBy(JobReplica replica) {
    return replica.equals(holder) && !replica.isStopping;
  }

  private void elect() {
    if (holder instanceof ReleasedJobReplica) {
      unmarkedUntil = now;
    }
    if (holder == null) {
      JobReplica candidate = anyReplica();
      if (candidate.isConnected()
          && !candidate.isStopping
          && (candidate instanceof RecordingJobReplica || now >= reservedUntil)) {
        holder = candidate;
        holder.steadySince = now;
        renewedAt = now;
        token++;
      }
    } else if (replicas.contains(holder) && holder.isConnected()) {
      renewedAt = now;
    } else if (now - renewedAt >= TTL) {
      holder = null;
    }
  }

  /** Returns the first violation in these seeds, or an empty text. */
  static String firstViolation(Scenario scenario, boolean allAreOld, int seeds) {
    for (int seed = 1; seed <= seeds; seed++) {
      try {
        new JobsTrial(scenario, allAreOld, seed).run();
      } catch (AssertionError violation) {
        return "seed " + seed + ": " + violation.getMessage();
      }
    }
    return "";
  }

  /** Runs seeds until a rule is broken, also in the world of a mutant. */
  public record Seeds(String scenario) implements Callable<String> {

    @Override
    public String call() {
      return firstViolation(Scenario.valueOf(scenario), false, 500);
    }
  }
}
