package io.election.simulator.jobs;

import io.election.api.lease.JobRecord;
import io.election.tasks.schedule.JobEvent;
import io.election.tasks.schedule.JobMachine;
import io.election.tasks.schedule.JobSchedule;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/**
 * Runs jobs on three replicas, with the product's machine, driver, call and fence (rules J1 to J32,
 * X4). The faults end after a while, and each job must then run again. {@link JobLedger} judges as
 * a user would.
 */
public final class JobsTrial {

  static final long FAULTS_END = 400_000;
  private static final long END = FAULTS_END + 220_000;

  /** A leader without a fault has claimed, or reported, a firing after this time. */
  private static final long PROMPT = 2_500;

  /** Says which replicas use the name as a lock. */
  enum Demand {
    NONE,
    ALL,
    /** Also with direct calls. */
    CALLS,
    /** Each new replica may use the name as a lock or not, and there are direct calls. */
    SOME
  }

  private final Demand demand;
  private final JobScenario scenario;
  private final boolean haveRecords;
  final JobWorld world;
  private final SplittableRandom random;
  private final long period;
  private final long longestRun;
  private final List<JobPlan> plans;

  /** The jobs that were added while the trial ran, each with that time. */
  private final Map<JobPlan, Long> added = new LinkedHashMap<>();

  private long seenPausedAt;

  JobsTrial(JobScenario scenario, Demand demand, boolean haveRecords, long seed) {
    this.demand = demand;
    this.scenario = scenario;
    this.haveRecords = haveRecords;
    world = new JobWorld(seed);
    world.hasShortTurns = seed % 2 == 0;
    random = world.random;
    period =
        scenario == JobScenario.FREQUENT
            ? 200
            : random.nextLong(1, random.nextBoolean() ? 4 : 20) * 2_000;
    boolean mayBeLong = scenario.hasFaultsOfMachines() && scenario != JobScenario.FREQUENT;
    longestRun =
        scenario == JobScenario.OUTAGES || (mayBeLong && random.nextBoolean()) ? 45_000 : 500;
    JobPlan cron = JobPlan.cron("job", period);
    plans =
        switch (scenario) {
          case DEPLOYMENTS, OUTAGES, MIXED, STARVED, REFUSALS, RENAMES, ADDITIONS -> List.of(cron);
          case FAILURES -> List.of(withOptions(cron).retryingFailures(random.nextInt(1, 4), 500));
          case FAULTS, OPERATORS, RESTORES, MOVES, OPTIONS -> List.of(withOptions(cron));
          case LIMITS ->
              List.of(
                  (random.nextInt(4) == 0 ? JobPlan.rate("job", period) : cron)
                      .retryingFailures(random.nextInt(3), 500L * random.nextInt(2))
                      .limitedTo(random.nextLong(300, 8_000)));
          case NAMESAKES -> List.of(withOptions(cron), cron.namesake());
          case ZONES -> List.of(inZone(0));
          case CHANGES -> List.of(JobPlan.cron("job", 2 * period));
          case INTERVAL, FREQUENT -> List.of(JobPlan.rate("job", period));
          case SLOW -> List.of(cron, JobPlan.cron("second", period), JobPlan.cron("third", period));
          case SIBLINGS ->
              List.of(cron.retrying(), JobPlan.cron("second", 2 * period).as("job", "2"));
          case TURNS ->
              random.nextBoolean()
                  ? List.of(withOptions(cron))
                  : List.of(cron, JobPlan.cron("second", 2 * period).as("job", "2"));
          case TENANTS -> List.of(cron);
          case RUN_ONCE -> List.of(JobPlan.of("job", JobSchedule.Stated.RUN_ONCE, period));
          case EVERYTHING ->
              List.of(withOptions(cron), withOptions(JobPlan.rate("second", period)));
        };
  }

  /** The zones differ by whole periods of a frequent job, and by parts of that of a rare one. */
  private JobPlan inZone(int number) {
    long step = isRare() ? 2_000 : period;
    return JobPlan.zoned(
        "job",
        ZoneOffset.ofTotalSeconds((int) (number * step / 1_000)),
        isRare() ? 40_000 : period,
        0);
  }

  private boolean isRare() {
    return period % 4_000 == 0;
  }

  /** Names each firing of a rare job by its time of day, in whichever zone it has run. */
  private void requireEachFiringOnce(JobPlan plan) {
    List<Long> days =
        world.ledger("job").runs.stream()
            .map(run -> Math.floorDiv(run.due - 1, plan.period()))
            .toList();
    for (int run = 1; run < days.size(); run++) {
      world.require(days.get(run) > days.get(run - 1), "Once: a firing runs in two zones");
      world.require(days.get(run) == days.get(run - 1) + 1, "Accounted: a zone loses a firing");
    }
  }

  private JobPlan withOptions(JobPlan plan) {
    return plan.with(
        Duration.ofSeconds(random.nextBoolean() ? random.nextInt(5) : 600),
        random.nextInt(2),
        random.nextInt(5) == 0);
  }

  /** The role matters only for namesakes. */
  private JobReplica start(IdealElection role) {
    boolean isDisturbed = world.now > 0 && world.now < FAULTS_END;
    boolean drifts = scenario.hasFaultsOfMachines();
    boolean moves = scenario == JobScenario.MOVES && world.now > 0 && random.nextInt(3) > 0;
    JobReplica replica =
        new JobReplica(
            world,
            scenario == JobScenario.NAMESAKES ? role : moves ? world.billing : world.shop,
            haveRecords && !(scenario == JobScenario.MIXED && isDisturbed && random.nextBoolean()),
            drifts || scenario == JobScenario.MIXED ? random.nextLong(JobWorld.MAX_SKEW) : 0,
            drifts ? random.nextLong(976_000, 1_024_000) : 1_000_000);
    boolean wantsLock =
        replica.hasRecords
            && demand != Demand.NONE
            && (demand != Demand.SOME || random.nextBoolean());
    if (wantsLock) {
      replica.servesFor = hasCalls() ? 2_000 : 0;
    }
    if (scenario == JobScenario.STARVED
        || scenario == JobScenario.EVERYTHING
        || !replica.hasRecords) {
      replica.freeThreads = scenario == JobScenario.EVERYTHING ? random.nextInt(1, 3) : 1;
    }
    if (isDisturbed && scenario.faults().contains(JobFault.REFUSAL)) {
      replica.refusedUntil = world.now + random.nextLong(10_000);
    }
    List<JobPlan> own = plansOf(role, isDisturbed);
    // The start refuses a lock with any other job.
    if (wantsLock
        && own.stream()
            .allMatch(
                plan -> plan.isRunOnce() || JobMachine.unfitForLock(plan.spec(), true).isEmpty())) {
      replica.onDemand();
    }
    return replica.declare(own.toArray(JobPlan[]::new));
  }

  private List<JobPlan> plansOf(IdealElection role, boolean isDisturbed) {
    if (scenario == JobScenario.CHANGES && isDisturbed) {
      return random.nextInt(5) == 0
          ? List.of()
          : List.of(withOptions(JobPlan.cron("job", random.nextInt(1, 3) * period)));
    } else if (scenario == JobScenario.ZONES) {
      return List.of(inZone(random.nextInt(10)));
    } else if (scenario == JobScenario.RENAMES && random.nextBoolean()) {
      return List.of(plans.get(0).as("job", "eu"));
    } else if (scenario == JobScenario.OPTIONS) {
      return List.of(
          withOptions(plans.get(0)).retryingFailures(random.nextInt(3), 500L * random.nextInt(2)));
    } else if (scenario == JobScenario.NAMESAKES) {
      return List.of(plans.get(role.equals(world.shop) ? 0 : 1));
    }
    return Stream.concat(plans.stream(), added.keySet().stream()).toList();
  }

  void run() {
    world.store.losesAnswers = scenario.hasFaultsOfMachines();
    world.store.mostLatency =
        scenario == JobScenario.SLOW ? 700 : scenario.hasFaultsOfMachines() ? 100 : 50;
    world.store.concurrency = random.nextBoolean() ? 3 : 8;
    world.ledger("job").expectsRetries =
        scenario == JobScenario.FAULTS || scenario == JobScenario.SIBLINGS;
    world.sharesFormerRecords = scenario != JobScenario.NAMESAKES;
    world.tenants = scenario == JobScenario.TENANTS ? 3 : 1;
    world.listenerTime = scenario == JobScenario.FAILURES ? 700 : 0;
    world.onRun = this::choose;
    // The new process shares the outage of the old one.
    world.onExit = ended -> start(ended.enters).cutUntil = ended.cutUntil;
    for (int count = 0; count < 3; count++) {
      start(world.shop);
    }
    for (int count = 0; scenario == JobScenario.NAMESAKES && count < 2; count++) {
      start(world.billing);
    }
    JobDisturbances disturbances = new JobDisturbances(world, scenario);
    disturbances.until(FAULTS_END);
    world.every(500, this::watch);
    if (hasCalls()) {
      world.every(1_700, this::callDirectly);
    }
    if (scenario == JobScenario.TURNS && demand == Demand.NONE) {
      world.every(700, this::callJob);
    }
    if (scenario == JobScenario.ADDITIONS) {
      world.every(37_000, this::addJob);
    }
    world.runUntil(FAULTS_END);

    world.store.losesAnswers = false;
    world.replicas.stream()
        .filter(replica -> (haveRecords && !replica.hasRecords) || replica.timers.isEmpty())
        .forEach(JobReplica::stop);
    world.every(
        10_000,
        () -> {
          disturbances.resume();
          disturbances.abandon(
              record ->
                  world.ledger("job").running.stream()
                      .anyMatch(
                          run ->
                              run.length == END
                                  && (!run.lease.isAbandoned()
                                      || record.run().id().endsWith("earlier"))));
        });
    world.runUntil(END);
    world.calls.requireNothingLeft();
    world.listeners.requireHeard();
    if (scenario == JobScenario.DEPLOYMENTS || scenario == JobScenario.ZONES) {
      world.require(
          world.ledger("job").reports.stream()
              .noneMatch(
                  report ->
                      report instanceof JobEvent.Missed
                          || report instanceof JobEvent.MissedUnrecorded
                          || report instanceof JobEvent.LeftToUnmarked
                          || report instanceof JobEvent.Abandoned),
          "a deployment loses a firing");
    }
    added.forEach(this::requireOwedFromItsAddition);
    for (JobPlan plan : plans) {
      JobLedger ledger = world.ledger(plan.ledger());
      if (scenario == JobScenario.ZONES && isRare()) {
        requireEachFiringOnce(plan);
      } else if (plan.spec().schedule().isShared() && !plan.isRunOnce()) {
        ledger.requireAccounted(plan.period(), 10_000, FAULTS_END);
      }
      // On a shared thread, both the timer and a demand of the other job may be ahead in the queue.
      int runsAhead = scenario == JobScenario.EVERYTHING ? 3 : plans.size();
      long slack =
          scenario == JobScenario.ZONES ? 20_000 : scenario == JobScenario.SLOW ? 6_000 : 2_000;
      world.require(
          END - ledger.lastBegan() < plan.period() + runsAhead * longestRun + slack,
          "Live: the job has stopped");
    }
  }

  private void addJob() {
    if (world.now < FAULTS_END) {
      JobPlan plan = JobPlan.cron("added-" + world.now, 60_000, world.now + 3_000).inCode();
      added.put(plan, world.now);
      world.replicas.forEach(replica -> replica.declare(plan));
    }
  }

  /** Only the replicas that have scheduled a job know that time, until it has a record. */
  private void requireOwedFromItsAddition(JobPlan plan, long at) {
    JobLedger ledger = world.ledger(plan.ledger());
    if (ledger.creator.startedAt <= at) {
      ledger.requireAccounted(at + 3_000);
    }
  }

  private boolean hasCalls() {
    // The calls of two names would not exclude each other.
    return (demand == Demand.CALLS || demand == Demand.SOME)
        && scenario != JobScenario.MOVES
        && scenario != JobScenario.NAMESAKES;
  }

  private void callDirectly() {
    JobReplica replica = world.replicas.get(random.nextInt(world.replicas.size()));
    if (replica.isOnDemand() && world.now < FAULTS_END && random.nextInt(3) == 0) {
      long length = random.nextLong(random.nextInt(5) == 0 ? longestRun : 200);
      world.calls.call(replica, CallPlan.any(random, length, scenario == JobScenario.OPERATORS));
    }
  }

  private void callJob() {
    JobReplica replica = world.replicas.get(random.nextInt(world.replicas.size()));
    long length = random.nextLong(random.nextInt(10) == 0 ? 5_000 : 500);
    if (world.now < FAULTS_END) {
      replica.process.later(0, () -> world.callsOfJobs.call(replica, length));
    }
  }

  private void choose(JobRun run) {
    run.length = random.nextLong(longestRun);
    if (scenario.hasFaultsOfMachines()) {
      run.asksMayWork = random.nextInt(4) == 0;
      run.callsInnerMethod = random.nextInt(8) == 0;
      run.isFenced = random.nextBoolean();
      boolean failsOften = scenario == JobScenario.FAILURES || scenario == JobScenario.OPTIONS;
      run.fails = random.nextInt(failsOften ? 2 : 20) == 0;
      run.endsInInnerCall = hasCalls() && !run.fails && random.nextInt(4) == 0;
    }
    if (scenario == JobScenario.OPERATORS && world.now < FAULTS_END && random.nextInt(15) == 0) {
      run.length = END;
    }
    if (scenario == JobScenario.LIMITS) {
      long limit = run.plan.spec().timeout().toMillis();
      run.heedsInterrupt = random.nextInt(3) == 0;
      run.length =
          switch (random.nextInt(world.now < FAULTS_END ? 4 : 1)) {
            case 0 -> random.nextLong(Math.min(limit, longestRun));
            case 1 -> limit + random.nextLong(-3, 4);
            case 2 -> limit + random.nextLong(period);
            default -> random.nextLong(100_000);
          };
    }
    checkTiming(run, world.ledger("job"));
  }

  private void checkTiming(JobRun run, JobLedger ledger) {
    JobRun last = ledger.runs.isEmpty() ? null : ledger.runs.get(ledger.runs.size() - 1);
    if (scenario == JobScenario.DEPLOYMENTS) {
      // A firing waits for a direct call.
      world.require(
          world.now - run.due <= (hasCalls() ? 2_000 : 1_000),
          "a firing is more than a second late");
      world.require(last == null || run.due == last.due + period, "a deployment loses a firing");
      world.require(
          ledger.writes <= 2 * ledger.runs.size() + 2, "a short run costs more than two writes");
    } else if (scenario == JobScenario.INTERVAL && last != null) {
      world.require(
          world.now - last.began >= period - 1_200, "two runs are less than an interval apart");
    } else if (scenario == JobScenario.FREQUENT) {
      world.require(ledger.writes <= 20 + world.now / 500, "the writes grow with the firings");
    } else if (scenario == JobScenario.OUTAGES
        && last != null
        && haveRecords
        && !last.replica.process.isDead) {
      world.require(run.due > last.due + last.length, "a firing that fell into a run is caught up");
    }
  }

  private void watch() {
    JobLedger ledger = world.ledger("job");
    JobRecord stored = world.store.record("shop/job");
    seenPausedAt = stored != null && stored.paused() ? world.now : seenPausedAt;
    ledger.running.stream().filter(run -> run.isReportedAtLimit).forEach(this::checkMakesWay);
    for (JobReplica replica : world.replicas) {
      if (!replica.hasRecords || replica.isStopping) {
        continue;
      }
      if (scenario == JobScenario.STARVED) {
        long waited = world.now - Math.max(lastClaimed(), replica.steadySince) - period;
        world.require(
            waited < 4 * JobWorld.TTL || replica.timers.get(0).job.problem().isPresent(),
            "an overdue job is not reported");
      } else if (scenario == JobScenario.DEPLOYMENTS) {
        world.require(
            replica.timers.get(0).job.problem().isEmpty(), "a punctual job is reported as overdue");
      } else if ((replica.election.isLeader() || replica.isOnDemand())
          && (scenario == JobScenario.FAULTS
              || scenario == JobScenario.OUTAGES
              || scenario == JobScenario.MIXED)) {
        checkPrompt(replica, ledger);
      }
    }
  }

  /** A timed-out run may keep its lease only while no further firing is due. */
  private void checkMakesWay(JobRun run) {
    JobRecord record = world.store.record("shop/job");
    JobReplica runner = run.replica;
    long since =
        Math.max(
            Math.max(runner.steadySince, run.began + run.plan.spec().timeout().toMillis()),
            Math.max(runner.cutUntil, runner.isolatedUntil));
    world.require(
        world.now - Math.max(since, seenPausedAt) < 2 * JobWorld.TTL
            || record.run() == null
            || !run.claim.equals(record.claim())
            || record.nextDue() == null
            || runner.process.millis() - record.nextDue().toEpochMilli() < 2 * JobWorld.TTL,
        "Limited: a timed-out run keeps the next firing from running");
  }

  private long lastClaimed() {
    JobRecord record = world.store.record("shop/job");
    return record == null || record.claim() == null ? 0 : record.claim().started().toEpochMilli();
  }

  private void checkPrompt(JobReplica leader, JobLedger ledger) {
    JobRecord record = world.store.record("shop/job");
    // On demand, a firing also waits for the calls, and for another holder of the name.
    boolean waits =
        leader.isOnDemand()
            && (world.calls.isAtWork() || (world.shop.holder != null && !leader.election.holds()));
    if (waits
        || !leader.isConnected()
        || record == null
        || record.run() != null
        || !leader.driver.isIdle()) {
      leader.steadySince = Math.max(leader.steadySince, world.now);
    } else if (world.now - leader.steadySince > PROMPT) {
      long limit = leader.process.millis() - PROMPT;
      ledger.requireAccounted(period, Math.max(10_000, limit - period), limit);
    }
  }

  /** Returns the first violation in these seeds, or an empty text. */
  static String firstViolation(
      JobScenario scenario, Demand demand, boolean haveRecords, int seeds) {
    long first = Long.getLong("jobs.first", 1);
    for (long seed = first; seed < first + seeds; seed++) {
      try {
        new JobsTrial(scenario, demand, haveRecords, seed).run();
      } catch (AssertionError violation) {
        return "seed " + seed + ": " + violation.getMessage();
      }
    }
    return "";
  }

  /**
   * Runs seeds until a rule is broken, also in the world of a mutant. A slash and a {@link Demand}
   * may follow the scenario.
   */
  public record Seeds(String scenario) implements Callable<String> {
    @Override
    public String call() {
      String[] words = (scenario + "/NONE").split("/", -1);
      return firstViolation(JobScenario.valueOf(words[0]), Demand.valueOf(words[1]), true, 500);
    }
  }
}
