package io.election.simulator;

import static io.election.simulator.SimulatedGroup.SECOND;
import static io.election.simulator.invariant.Violation.require;

import io.election.engine.Timings;
import io.election.simulator.SimulatedGroup.Server;
import io.election.simulator.invariant.Violation;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Workers hold their leases but cannot do their work (rules Q8 to Q12, K15, R3). */
public final class WorkersTrial {

  private static final long TTL = 5 * SECOND;
  private static final long MINUTE = 60 * SECOND;
  private static final int COUNT = 12;
  private static final String BILLING = "billing";

  static final Map<String, Consumer<WorkersTrial>> SCENARIOS =
      new TreeMap<>(
          Map.of(
              "sick", WorkersTrial::sickWorker,
              "lone", WorkersTrial::loneWorker,
              "common", WorkersTrial::commonFault,
              "poison", WorkersTrial::poisonPartition,
              "misplaced", WorkersTrial::partitionFailsOnOneWorker,
              "crashing", WorkersTrial::crashingWorker,
              "remainders", WorkersTrial::smallGroups,
              "slow", WorkersTrial::slowConnection,
              "shown", WorkersTrial::shortDrainTimeout));

  private final int seed;
  private final SplittableRandom random;
  private final SimulatedCluster cluster;
  private final SimulatedGroup group;

  private WorkersTrial(int seed, Server server) {
    this.seed = seed;
    random = new SplittableRandom(seed);
    Setting setting =
        Setting.uniform(3, Timings.DEFAULT, Duration.ofMillis(1), Duration.ofMillis(2));
    cluster = new SimulatedCluster(setting, random.split(), Onlookers.judging());
    group = new SimulatedGroup(server, cluster, TTL, random.split());
  }

  /** Runs the seeds of one scenario until one fails, and says which. */
  public static final class Seeds implements Callable<String> {

    private final String scenario;
    private final int seeds;

    /** Covers each kind of server, with and without workers that ignore marks. */
    public Seeds(String scenario) {
      this(scenario, 4);
    }

    Seeds(String scenario, int seeds) {
      this.scenario = scenario;
      this.seeds = seeds;
    }

    @Override
    public String call() {
      for (int seed = 1; seed <= seeds; seed++) {
        // Only the calls to a server of records can be delayed.
        Server server = seed % 2 == 1 || scenario.equals("slow") ? Server.RECORDS : Server.CLUSTER;
        try {
          SCENARIOS.get(scenario).accept(new WorkersTrial(seed, server));
        } catch (Violation violation) {
          return "seed " + seed + ": " + violation.getMessage();
        }
      }
      return SimulationHarness.ALL_HELD;
    }
  }

  private List<SimulatedWorker> start(int workers) {
    for (int worker = 0; worker < workers; worker++) {
      group.start(COUNT);
    }
    await("the shares are even", MINUTE, () -> group.isEven(COUNT));
    cluster.run(TTL + random.nextLong(TTL));
    return group.running();
  }

  private void startTwoOfAnyVersion() {
    start(2).get(0).ignoresMarks = seed % 4 >= 2;
  }

  private void await(String expected, long nanos, BooleanSupplier condition) {
    group.runUntil(condition, nanos);
    require(condition.getAsBoolean(), "not within %d s: %s", nanos / SECOND, expected);
  }

  private boolean areAllRead() {
    return group.running().stream().mapToLong(SimulatedWorker::reading).sum() == COUNT;
  }

  /** Runs for some minutes, and returns for how many seconds the condition did not hold. */
  private int secondsWithout(int minutes, BooleanSupplier condition) {
    int tenths = 0;
    for (int tenth = 0; tenth < 600 * minutes; tenth++) {
      cluster.run(SECOND / 10);
      tenths += condition.getAsBoolean() ? 0 : 1;
    }
    return (tenths + 9) / 10;
  }

  private SimulatedWorker startSick() {
    SimulatedWorker sick = group.start(COUNT);
    sick.fails = partition -> true;
    await("the newcomer has partitions", MINUTE, () -> sick.mine().size() > 1);
    return sick;
  }

  private void sickWorker() {
    startTwoOfAnyVersion();
    SimulatedWorker sick = startSick();
    await("Q9: healthy workers read all partitions", 10 * SECOND, this::areAllRead);
    require(sick.planner.failing().size() == 4, "Q8: %s fail", sick.planner.failing());
    int unread = secondsWithout(7, this::areAllRead);
    require(unread <= 20, "Q9: partitions are unread for %d s", unread);

    sick.fails = partition -> false;
    await(
        "Q9: a worker that has recovered has its share",
        2 * MINUTE,
        () -> group.isEven(COUNT) && sick.planner.trouble().isEmpty());
  }

  private void loneWorker() {
    SimulatedWorker sick = startSick();
    cluster.run(2 * MINUTE);
    require(group.moves == COUNT && group.isEven(COUNT), "Q8: a lone worker gives up");
    for (int round = 0; round < 2; round++) {
      SimulatedWorker healthy = group.start(COUNT);
      await("Q9: a healthy newcomer reads all partitions", 15 * SECOND, this::areAllRead);
      healthy.close();
      await("Q9: the last worker tries again", TTL, () -> sick.mine().size() == COUNT);
    }
  }

  private void commonFault() {
    List<SimulatedWorker> workers = start(3);
    long moves = group.moves;
    for (SimulatedWorker worker : workers) {
      worker.fails = partition -> true;
      cluster.run(random.nextLong(SECOND));
    }
    cluster.run(2 * MINUTE);
    require(group.moves == moves, "Q8: partitions move although all workers fail");
    workers.forEach(worker -> worker.fails = partition -> false);
    await(
        "Q8: no worker reports trouble",
        2 * MINUTE,
        () -> workers.stream().allMatch(worker -> worker.planner.trouble().isEmpty()));
  }

  private void poisonPartition() {
    startTwoOfAnyVersion();
    List<SimulatedWorker> workers = start(seed < 4 ? 1 : 1 + random.nextInt(COUNT));
    int poison = random.nextInt(COUNT);
    Map<String, Long> tokens = new TreeMap<>(group.tokens);
    tokens.remove("orders/" + poison);
    workers.forEach(worker -> worker.fails = partition -> partition == poison);
    cluster.run(4 * MINUTE);
    int unowned = secondsWithout(2, () -> group.shares().getSum() == COUNT);
    require(
        group.tokens.entrySet().containsAll(tokens.entrySet()),
        "Q10: healthy partitions have moved");
    require(unowned <= 60, "Q10: the partition is still passed around, free for %d s", unowned);
  }

  private void partitionFailsOnOneWorker() {
    startTwoOfAnyVersion();
    SimulatedWorker owner = start(1).get(2);
    int misplaced = owner.group.partitionOf(owner.mine().get(0)).orElseThrow();
    long moves = group.moves;
    owner.fails = partition -> partition == misplaced;
    await("Q10: another worker reads the partition", 20 * SECOND, this::areAllRead);
    require(group.moves == moves + 1, "Q10: %d partitions move", group.moves - moves);
    require(owner.planner.failing().equals(List.of(misplaced)), "Q8: it is not reported");
    int unread = secondsWithout(5, this::areAllRead);
    require(unread <= 40, "Q10: the partition is unread for %d s", unread);
  }

  private void crashingWorker() {
    start(2);
    long repairedAt = group.agenda.now() + 6 * MINUTE;
    restartUntil(repairedAt);
    int unread = secondsWithout(6, this::areAllRead);
    require(unread <= 60, "Q11: partitions are unread for %d of 360 s", unread);
    await(
        "Q11: the repaired worker has its share",
        3 * MINUTE,
        () -> group.running().size() == 3 && group.isEven(COUNT));
  }

  private void restartUntil(long repairedAt) {
    // A pod of a stateful set keeps its name.
    SimulatedWorker worker = seed % 4 >= 2 ? group.start("pod", COUNT) : group.start(COUNT);
    long lifeNanos = random.nextLong(SECOND);
    worker.onWork =
        () ->
            group.agenda.after(
                lifeNanos,
                () -> {
                  if (!worker.isGone() && group.agenda.now() < repairedAt) {
                    worker.kill();
                    group.agenda.after(random.nextLong(TTL), () -> restartUntil(repairedAt));
                  }
                });
  }

  private void smallGroups() {
    int[] shares = new int[4];
    for (int ordinal = 0; ordinal < 8; ordinal++) {
      SimulatedGroup small =
          new WorkersTrial(seed, group.hasCluster() ? Server.CLUSTER : Server.RECORDS).group;
      small.ordinal = ordinal;
      for (int worker = 0; worker < shares.length; worker++) {
        small.start(2);
        small.runUntil(() -> small.isEven(2), MINUTE);
        small.cluster.run(TTL);
      }
      Arrays.setAll(shares, worker -> shares[worker] + small.running().get(worker).mine().size());
    }
    require(
        IntStream.of(shares).allMatch(share -> share == 4),
        "Q12: the shares are %s",
        Arrays.toString(shares));
  }

  private SimulatedWorker startCandidate() {
    SimulatedWorker candidate = group.start(1);
    candidate.happen(
        () -> {
          candidate.planner.close();
          candidate.enter(BILLING);
        });
    return candidate;
  }

  private void slowConnection() {
    SimulatedWorker slow = startCandidate();
    await("it leads", MINUTE, () -> slow.holds(BILLING));
    // With the longer delay, each lease expires before its first renewal is answered.
    boolean expires = seed % 2 == 0;
    slow.delayNanos = expires ? 5 * SECOND / 2 : 2 * SECOND;
    if (!expires) {
      int idle = secondsWithout(5, () -> slow.token(BILLING) != 0);
      require(idle <= 40, "K15: a lone client does not lead for %d of 300 s", idle);
    }
    SimulatedWorker healthy = startCandidate();
    await(
        "K15: the healthy client leads",
        expires ? MINUTE : 4 * MINUTE,
        () -> healthy.holds(BILLING));
  }

  private void shortDrainTimeout() {
    group.drainNanos = SECOND / 10;
    group.nanosToStop = () -> MINUTE;
    SimulatedWorker worker = start(1).get(0);
    worker.close();
    cluster.run(TTL / 2);
    require(worker.holdsPartitions(), "R3: the drain ends before the lease that was shown");
    await("R3: the drain ends", TTL / 2, () -> !worker.holdsPartitions());
  }
}
