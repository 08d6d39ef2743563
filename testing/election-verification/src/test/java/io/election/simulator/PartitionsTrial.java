package io.election.simulator;

import static io.election.simulator.SimulatedGroup.SECOND;
import static io.election.simulator.invariant.Violation.require;

import io.election.api.ElectionControl;
import io.election.api.named.NamedRequest;
import io.election.simulator.SimulatedGroup.Server;
import io.election.simulator.invariant.Violation;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Workers with two different counts come and go while everything fails. Then everything is mended,
 * and workers join, leave, die and get stuck one at a time (rules Q1 to Q5).
 */
public final class PartitionsTrial {

  /** With more drift, a lease may end during a change of leader that takes a fifth of the ttl. */
  private static final double STRICT_DRIFT = 0.2;

  private final SplittableRandom random;
  private final SimulatedCluster cluster;
  private final SimulatedGroup group;
  private final long ttlNanos;
  private final int count;
  private final int otherCount;

  /** Whether several workers have the same name. */
  private final boolean sharesNames;

  /**
   * Whether the calm steps allow no needless move. A rough trial keeps the full drift, and a worker
   * may leave after a short stay. Both cause further moves (Q5, Q11), which {@link #hasMoved}
   * bounds.
   */
  private final boolean isStrict;

  private PartitionsTrial(long seed, boolean isStrict) {
    this.isStrict = isStrict;
    random = new SplittableRandom(seed);
    Setting setting = Setting.drawn(random);
    while (setting.timeoutMinNanos() < SECOND / 5
        || setting.timeoutMaxNanos() > SECOND
        || setting.size() > 3
        || (isStrict && seed % 2 == 0 && setting.timings().maxClockDrift() > STRICT_DRIFT)) {
      setting = Setting.drawn(random);
    }
    cluster = new SimulatedCluster(setting, random.split(), Onlookers.judging());
    ttlNanos = random.nextBoolean() ? 2 * SECOND : 5 * SECOND;
    group =
        new SimulatedGroup(
            seed % 2 == 0 ? Server.CLUSTER : Server.RECORDS, cluster, ttlNanos, random.split());
    count = 1 + random.nextInt(16);
    otherCount = random.nextBoolean() && count > 1 ? count / 2 : 2 * count;
    sharesNames = random.nextInt(4) == 0;
  }

  /** Runs seeds until one fails, and says which; also in the world of a mutant. */
  public static final class Seeds implements Callable<String> {

    private final int seeds;

    /** As many as a mutant may need. */
    public Seeds() {
      this(1_000);
    }

    Seeds(int seeds) {
      this.seeds = seeds;
    }

    @Override
    public String call() {
      for (int seed = 1; seed <= seeds; seed++) {
        try {
          new PartitionsTrial(seed, true).run();
          if (seed % 8 >= 6) {
            new PartitionsTrial(seed, false).run();
          }
        } catch (Violation violation) {
          return "seed " + seed + ": " + violation.getMessage();
        }
      }
      return SimulationHarness.ALL_HELD;
    }
  }

  private void run() {
    breakEverything();
    if (isStrict && !group.hasCluster()) {
      // Each worker decides by its own clock when a record has expired. A much faster one adopts
      // partitions (Q5) before the others see them free.
      group.limitDrift(STRICT_DRIFT);
    }
    group.running().stream()
        .filter(worker -> worker.group.count() != count)
        .forEach(SimulatedWorker::close);
    while (group.running().size() < 2) {
      start(count);
    }
    // Longer than an adopted partition is kept at first, and a second time. The twin of a working
    // process counts as a worker during its probation, so its share may be kept a third time.
    settle("the faults", (sharesNames ? 88 : 40) * ttlNanos);
    requireNoMove("nothing happens", () -> {});
    join();
    leave(SimulatedWorker::close);
    join();
    leave(SimulatedWorker::kill);
    disagree();
    if (group.hasCluster()) {
      changeLeader();
    }
    getStuck();
    goBlind();
    changeCount();
  }

  private SimulatedWorker start(int expected) {
    // Names say which count holds partitions, so two counts do not share one.
    return sharesNames
        ? group.start("twin-" + expected + "-" + random.nextInt(2), expected)
        : group.start(expected);
  }

  private SimulatedWorker any() {
    List<SimulatedWorker> running = group.running();
    return running.isEmpty() ? start(count) : running.get(random.nextInt(running.size()));
  }

  private void breakEverything() {
    group.nanosToStop = () -> random.nextInt(3) == 0 ? random.nextLong(4 * ttlNanos) : 0;
    Chaos chaos = new Chaos(cluster, random.split());
    if (group.hasCluster()) {
      chaos.begin();
    }
    group.network.disturb(random.nextDouble(0.1), random.nextDouble(0.1), 0.03, 2 * ttlNanos);
    for (int step = 0; step < 40; step++) {
      strike();
      cluster.run(random.nextLong(random.nextBoolean() ? SECOND / 200 : 2 * ttlNanos));
    }
    if (group.hasCluster()) {
      chaos.end();
    }
    group.network.disturb(0, 0, 0, 0);
    group.nanosToStop = () -> random.nextLong(SECOND / 10);
    cluster.run(4 * ttlNanos);
    if (group.hasCluster()) {
      Convergence.await(cluster, ChaosTrial.TIMEOUTS_TO_CONVERGE);
    }
  }

  private void strike() {
    SimulatedWorker worker = any();
    long nanos = random.nextLong(4 * ttlNanos);
    switch (random.nextInt(12)) {
      case 0 -> worker.kill();
      case 1, 2 -> worker.close();
      case 3, 4 -> {
        worker.standStill();
        group.agenda.after(nanos, worker::goOn);
      }
      case 5 -> cutOff(worker, nanos);
      case 6 -> group.running().forEach(each -> cutOff(each, nanos));
      case 7 -> {
        String name = worker.group.partition(random.nextInt(worker.group.count()));
        cluster.leader().ifPresent(node -> node.ask(new NamedRequest.Revoke(name), answer -> {}));
      }
      case 8 -> start(otherCount);
      default -> start(count);
    }
  }

  private void cutOff(SimulatedWorker worker, long nanos) {
    worker.isCutOff = true;
    group.agenda.after(nanos, () -> worker.isCutOff = false);
  }

  private void settle(String event, long longestNanos) {
    cluster.run(3 * ttlNanos + 4 * SECOND);
    group.runUntil(() -> group.hasQuotas(count), longestNanos);
    require(
        group.shares().getSum() == count,
        "Q3: after %s, %d of %d partitions have an owner",
        event,
        group.shares().getSum(),
        count);
    require(group.hasQuotas(count), "Q2: after %s, the shares are %s", event, group.shares());
    // The next step begins without a probation, which lasts 32 times the patience at most.
    BooleanSupplier isOpen =
        () -> group.running().stream().noneMatch(SimulatedWorker::makesNewcomersWait);
    group.runUntil(isOpen, 32 * ttlNanos);
    require(isOpen.getAsBoolean(), "Q11: after %s, the probation does not end", event);
  }

  private void settle(String event) {
    settle(event, isStrict ? 0 : 40 * ttlNanos);
  }

  private boolean hasMoved(long partitions, long movesBefore) {
    return isStrict
        ? group.moves - movesBefore == partitions
        : hasMovedAtMostTwiceMore(partitions, movesBefore);
  }

  /** Beyond the needed moves, each partition may be adopted once, and given back. */
  private boolean hasMovedAtMostTwiceMore(long partitions, long movesBefore) {
    long needless = group.moves - movesBefore - partitions;
    return needless >= 0 && needless <= 2L * count;
  }

  private void requireNoMove(String event, Runnable action) {
    long before = group.moves;
    action.run();
    settle(event);
    require(hasMoved(0, before), "%d partitions move when %s", group.moves - before, event);
  }

  private void join() {
    long before = group.moves;
    SimulatedWorker newcomer = start(count);
    settle("a join");
    require(
        hasMoved(newcomer.mine().size(), before),
        "Q4: a join moves %d partitions, and the newcomer gets %d",
        group.moves - before,
        newcomer.mine().size());
  }

  private void leave(Consumer<SimulatedWorker> end) {
    if (isStrict && group.running().size() > count) {
      // Q11: the end of a short stay would also make the workers without a partition wait.
      cluster.run(6 * ttlNanos);
    }
    SimulatedWorker leaver = any();
    int owned = leaver.mine().size();
    long before = group.moves;
    end.accept(leaver);
    settle("a worker has left");
    require(
        hasMoved(owned, before),
        "Q3: %d partitions move when a worker with %d leaves",
        group.moves - before,
        owned);
  }

  private void disagree() {
    requireNoMove(
        "a worker has another count",
        () -> {
          SimulatedWorker rival = start(otherCount);
          cluster.run(3 * ttlNanos);
          require(
              rival.planner.trouble().orElse("").contains("expects " + count),
              "Q1: a worker with another count does not say so");
          rival.close();
        });
  }

  /** A new leader of the cluster has an incomplete list at first. */
  private void changeLeader() {
    long before = group.moves;
    SimulatedNode leader = cluster.leader().orElseThrow();
    leader.stopWorkAfter(() -> 0);
    if (random.nextBoolean()) {
      leader.steer(ElectionControl::resign);
    } else {
      leader.crash();
    }
    long nanos =
        group.runUntil(() -> cluster.leader().filter(next -> next != leader).isPresent(), ttlNanos);
    leader.startIfDown();
    Convergence.await(cluster, ChaosTrial.TIMEOUTS_TO_CONVERGE);
    settle("a change of leader", 4 * ttlNanos);
    require(
        nanos > ttlNanos / 5 ? hasMovedAtMostTwiceMore(0, before) : hasMoved(0, before),
        "Q4: %d partitions move when the cluster's leader changes",
        group.moves - before);
  }

  private void getStuck() {
    SimulatedWorker stuck = start(count);
    stuck.isStuck = true;
    cluster.run(3 * ttlNanos + 3 * SECOND);
    group.runUntil(() -> group.shares().getSum() == count, 3 * ttlNanos);
    require(group.shares().getSum() == count, "Q5: nobody takes the share of a stuck worker");
    long before = group.moves;
    cluster.run(ttlNanos);
    require(
        group.moves == before && group.shares().getSum() == count,
        "Q5: an adopted partition is not kept");
    stuck.isStuck = false;
    settle("a stuck worker has recovered", 16 * ttlNanos);
  }

  private void goBlind() {
    SimulatedWorker blind = any();
    blind.isBlind = true;
    cluster.run(3 * ttlNanos + 2 * SECOND);
    int others = group.running().size() - 1;
    for (SimulatedWorker worker : group.running()) {
      require(
          worker == blind
              ? worker.planner.trouble().isPresent()
              : worker.planner.workers() == others,
          "Q5: a worker that cannot read the owners keeps its slot, or does not say so");
    }
    blind.isBlind = false;
    cluster.run(2 * SECOND);
    settle("a worker can read again");
  }

  /** The new workers wait for the last task of the old ones, and for a worker that was frozen. */
  private void changeCount() {
    group.nanosToStop = () -> random.nextLong(2 * ttlNanos);
    SimulatedWorker frozen = any();
    frozen.standStill();
    group.running().stream().filter(old -> old != frozen).forEach(SimulatedWorker::close);
    start(otherCount);
    start(otherCount);
    cluster.run(4 * ttlNanos + 4 * SECOND);
    frozen.goOn();
    cluster.run(2 * ttlNanos);
    frozen.close();
    group.runUntil(() -> group.isEven(otherCount), 6 * ttlNanos);
    require(group.isEven(otherCount), "Q1: the workers of a new count have %s", group.shares());
  }
}
