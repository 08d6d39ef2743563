package io.election.simulator.keys;

import static io.election.simulator.keys.KeyWorld.MILLISECOND;
import static io.election.simulator.keys.KeyWorld.TTL;

import io.election.api.LockNames;
import io.election.api.internal.KeyedNames;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Replicas lock, fence and sweep keys, while they freeze, lose answers and crash. */
public final class KeysTrial {
  private static final String KEY = key(0);

  final KeyWorld world;
  final KeyLedger ledger;
  final LeaseRows.Table leases = new LeaseRows.Table();
  final FenceRows.Table fences = new FenceRows.Table();

  /** If not, the sweep sees only holders, as on etcd and Raft. */
  boolean sweepsRecords = true;

  /** Whether a refusal tells a call who holds its key. */
  boolean showsHolders;

  private final List<KeyReplica> replicas = new ArrayList<>();
  private boolean hasTransfers;
  private int started;
  private long longestWait;

  enum Scenario {
    RANDOM_FAULTS,
    STOPPED_CLOCKS,
    WITHOUT_RECORDS,
    SWEEP_BEFORE_INSERT,
    SWEEP_BEFORE_GUESS,
    LATE_RAISE,
    RETURNING_KEY,
    CRASH_WITH_MANY_KEYS,
    HOT_KEY,
    OPPOSITE_TRANSFERS,
    ONE_KEY_LOST,
    LATE_RAISE_OF_A_SET,
    SET_FREEZES_AFTER_ITS_CHECK,
    SETS_BEHIND_A_BUSY_KEY,
    CROWD_OF_SETS,
    TRANSFERS_WITH_FAULTS,
    TRANSFERS_WITH_STOPPED_CLOCKS
  }

  /** Runs one scenario in the world of a mutant. */
  public record Seeds(String scenario) implements Callable<String> {
    @Override
    public String call() {
      return firstViolation(Scenario.valueOf(scenario), 2_000);
    }
  }

  private KeysTrial(KeyWorld world) {
    this.world = world;
    this.ledger = new KeyLedger(world, replicas);
  }

  /** Returns the first violation, or an empty text. */
  static String firstViolation(Scenario scenario, int seeds) {
    for (int seed = 1; seed <= seeds; seed++) {
      try (KeyWorld world = new KeyWorld(seed)) {
        new KeysTrial(world).run(scenario);
      } catch (AssertionError violation) {
        return "seed " + seed + ": " + violation.getMessage();
      }
    }
    return "";
  }

  private void run(Scenario scenario) {
    ledger.hasSoundClocks =
        scenario != Scenario.STOPPED_CLOCKS && scenario != Scenario.TRANSFERS_WITH_STOPPED_CLOCKS;
    sweepsRecords = scenario != Scenario.WITHOUT_RECORDS;
    leases.readsWithWrites = world.random.nextInt(3) > 0;
    switch (scenario) {
      case RANDOM_FAULTS, STOPPED_CLOCKS, WITHOUT_RECORDS -> randomFaults();
      case SWEEP_BEFORE_INSERT -> {
        leases.isSql = world.random.nextBoolean();
        sweepBeforeInsert(start());
      }
      case SWEEP_BEFORE_GUESS -> sweepBeforeGuess();
      case LATE_RAISE -> lateRaise(frozen -> call(frozen, KEY));
      case LATE_RAISE_OF_A_SET ->
          lateRaise(frozen -> frozen.process.spawn(() -> frozen.incrementEach(keys(0), () -> {})));
      case RETURNING_KEY -> returningKey();
      case CRASH_WITH_MANY_KEYS -> crashWithManyKeys();
      case HOT_KEY -> hotKey();
      case OPPOSITE_TRANSFERS -> oppositeTransfers();
      case ONE_KEY_LOST -> oneKeyLost();
      case SETS_BEHIND_A_BUSY_KEY -> setsBehindABusyKey();
      case SET_FREEZES_AFTER_ITS_CHECK -> setFreezesAfterItsCheck();
      case CROWD_OF_SETS -> crowdOfSets();
      case TRANSFERS_WITH_FAULTS, TRANSFERS_WITH_STOPPED_CLOCKS -> {
        hasTransfers = true;
        drawServer();
        randomFaults();
      }
    }
  }

  private static String key(int number) {
    return LockNames.of("account", number);
  }

  private static String keys(Integer... numbers) {
    return LockNames.each("account", List.of(numbers));
  }

  /** Chooses how the server treats sets. */
  private void drawServer() {
    showsHolders = world.random.nextBoolean();
    fences.joinsRows = world.random.nextBoolean();
  }

  private KeyReplica start() {
    KeyReplica replica = new KeyReplica(this, "replica-" + started++);
    replica.process.stopsClock = !ledger.hasSoundClocks;
    replicas.add(replica);
    return replica;
  }

  private void crash(KeyReplica replica) {
    replica.process.isDead = true;
    replicas.remove(replica);
  }

  private void call(KeyReplica replica, String key) {
    replica.process.spawn(() -> noteWait(replica.increment(key, MILLISECOND)));
  }

  private void noteWait(long nanos) {
    longestWait = Math.max(longestWait, nanos);
  }

  private void randomFaults() {
    leases.isSql = sweepsRecords && world.random.nextInt(3) > 0;
    long end = 15 * TTL;
    for (int replica = 0; replica < 3; replica++) {
      startFaulty(end);
    }
    for (int crashes = world.random.nextInt(3); crashes > 0; crashes--) {
      world.after(
          world.random.nextLong(end),
          () -> {
            crash(replicas.get(world.random.nextInt(replicas.size())));
            startFaulty(end);
          });
    }
    world.pass(end);
    replicas.forEach(replica -> replica.process.faults = 0);
    // The last pause ends, and then the last wait for a dead holder.
    world.pass(12 * TTL);
    int before = ledger.commits;
    // Only a replica that uses the lock sweeps, and a new one has no failures behind it.
    call(start(), key(99));
    requireNothingLeft();
    world.require(ledger.commits > before, "a call of a new key fails");
  }

  private void startFaulty(long end) {
    KeyReplica replica = start();
    replica.process.faults = world.random.nextDouble(0.015);
    if (leases.isSql && world.random.nextInt(4) == 0) {
      // With so many names, it attaches its keys to a session.
      for (int name = 0; name < 8; name++) {
        replica.session.want("shards/" + started + "/" + name);
      }
      world.after(end - world.now + 6 * TTL, () -> crash(replica));
    }
    long longestRest = world.random.nextLong(TTL / 2, 3 * TTL);
    for (int thread = 0; thread < 2; thread++) {
      replica.process.spawn(
          () -> {
            while (world.now < end) {
              long work = world.random.nextLong(world.random.nextInt(8) == 0 ? TTL : TTL / 20);
              if (hasTransfers && world.random.nextInt(3) > 0) {
                replica.incrementEach(randomKeys(), () -> replica.process.sleep(work));
              } else {
                replica.increment(key(world.random.nextInt(3)), work);
              }
              replica.process.sleep(world.random.nextLong(longestRest));
            }
          });
    }
  }

  /** Y1: another grant and its sweep lie between a read and its insert. */
  private void sweepBeforeInsert(KeyReplica slow) {
    slow.process.before.put(
        "write",
        () -> {
          call(start(), KEY);
          // A replica's first key starts a sweep at once.
          world.after(TTL / 5, () -> call(start(), key(1)));
          slow.process.freeze(TTL / 2);
          world.require(ledger.count(KEY) == 1 && !leases.rows.containsKey(KEY), "no sweep");
        });
    call(slow, KEY);
    requireNothingLeft();
    world.require(ledger.count(KEY) == 2, "a call has failed");
  }

  /** Y9: the same for a replica that has just seen the floors, and so inserts without a read. */
  private void sweepBeforeGuess() {
    leases.readsWithWrites = true;
    KeyReplica slow = start();
    call(slow, key(2));
    world.pass(TTL / 10);
    sweepBeforeInsert(slow);
  }

  /** Y2: a raise that has timed out inserts the swept row again, just before the check. */
  private void lateRaise(Consumer<KeyReplica> caller) {
    KeyReplica frozen = start();
    frozen.process.before.put(
        "check",
        () -> {
          long token = frozen.token(KEY);
          call(start(), KEY);
          frozen.process.freeze(6 * TTL);
          world.require(ledger.count(KEY) == 1 && fences.rows.isEmpty(), "no sweep");
          fences.raise(KEY, token);
        });
    caller.accept(frozen);
    world.pass(7 * TTL);
    requireNothingLeft();
    world.require(ledger.count(KEY) == 1, "the frozen call has committed");
  }

  /** Y4. */
  private void returningKey() {
    leases.isSql = world.random.nextBoolean();
    List<KeyReplica> both = List.of(start(), start());
    for (int round = 0; round < 4; round++) {
      call(both.get(round % 2), KEY);
      requireNothingLeft();
    }
    world.require(ledger.count(KEY) == 4, "a call has failed");
    world.require(longestWait < TTL / 10, "a free key is not granted at once");
  }

  private void crashWithManyKeys() {
    KeyReplica holder = start();
    for (int number = 1; number <= 1_000; number++) {
      holder.session.want(key(number));
      fences.raise(key(number), 1);
    }
    holder.wake();
    world.pass(world.random.nextLong(TTL / 10, TTL));
    call(start(), KEY);
    world.pass(world.random.nextLong(2 * TTL));
    world.require(holder.token(key(1)) == 1 && fences.rows.size() >= 1_000, "held keys are swept");
    crash(holder);
    requireNothingLeft();
  }

  /** O9. A sweep between a waiter's read and its write would cost it one more turn. */
  private void hotKey() {
    sweepsRecords = false;
    for (KeyReplica replica : List.of(start(), start())) {
      for (int thread = 0; thread < 2; thread++) {
        replica.process.spawn(
            () -> {
              while (world.now < 3 * TTL) {
                noteWait(replica.increment(KEY, 5 * MILLISECOND));
              }
            });
      }
    }
    world.pass(3 * TTL);
    requireNothingLeft();
    world.require(
        longestWait < 300 * MILLISECOND, "a call waits " + longestWait / MILLISECOND + " ms");
  }

  /** Three draws from four keys, in any order. */
  private String randomKeys() {
    return LockNames.each("account", world.random.ints(3, 0, 4).boxed().toList());
  }

  /** Y7: without faults, no call is refused. */
  private void oppositeTransfers() {
    drawServer();
    leases.isSql = world.random.nextBoolean();
    for (KeyReplica replica : List.of(start(), start())) {
      for (int thread = 0; thread < 2; thread++) {
        replica.process.spawn(
            () -> {
              for (int call = 0; call < 10; call++) {
                world.require(
                    replica.incrementEach(randomKeys(), () -> replica.process.sleep(MILLISECOND)),
                    "a transfer is refused");
              }
            });
      }
    }
    world.pass(20 * TTL);
    requireNothingLeft();
    world.require(ledger.commits >= 40, "transfers are missing");
  }

  /** Y7: a successor changes one key, while the holder keeps the others. */
  private void oneKeyLost() {
    drawServer();
    String lost = key(world.random.nextInt(3));
    KeyReplica holder = start();
    Runnable work =
        () -> {
          holder.session.leave(lost, holder.process.nanos());
          holder.wake();
          call(start(), lost);
          holder.process.sleep(world.random.nextLong(TTL / 2, 6 * TTL));
          world.require(ledger.count(lost) == 1, "no successor");
        };
    holder.process.spawn(() -> holder.incrementEach(keys(0, 1, 2), work));
    world.pass(7 * TTL);
    requireNothingLeft();
    world.require(ledger.commits == 1, "a holder commits without one of its keys");
  }

  /** Y7: the check has locked each row, so the successor of any key waits for the commit. */
  private void setFreezesAfterItsCheck() {
    drawServer();
    String wanted = key(world.random.nextInt(3));
    KeyReplica frozen = start();
    frozen.process.before.put(
        "commit",
        () -> {
          call(start(), wanted);
          frozen.process.freeze(3 * TTL);
        });
    transfer(frozen, keys(0, 1, 2));
    world.pass(4 * TTL);
    requireNothingLeft();
    world.require(ledger.count(wanted) == 2, "a call has failed");
  }

  /** Y8: sets that wait for a key keep neither their later keys nor their places in the queue. */
  private void setsBehindABusyKey() {
    showsHolders = true;
    KeyReplica crowded = start();
    KeyReplica other = start();
    KeyReplica holder = world.random.nextBoolean() ? crowded : other;
    holder.process.spawn(() -> holder.increment(key(1), TTL));
    world.pass(TTL / 10);
    transfer(crowded, keys(0, 1, 2));
    transfer(crowded, keys(1, 3, 4));
    world.pass(TTL / 10);
    transfer(crowded, keys(5, 6, 7));
    transfer(other, keys(2, 3, 4));
    world.pass(TTL / 10);
    world.require(ledger.count(key(2)) == 1, "a call waits while it holds a later key");
    world.require(ledger.count(key(5)) == 1, "a call waits while it holds a place in the queue");
    world.pass(2 * TTL);
    requireNothingLeft();
    world.require(ledger.count(key(1)) == 3, "a call has failed");
  }

  /** Y8: all sets of free keys run, although the queue lasts longer than any wait for one key. */
  private void crowdOfSets() {
    KeyReplica replica = start();
    replica.process.extraLatency = 50 * MILLISECOND;
    int sets = 60;
    for (int set = 0; set < sets; set++) {
      transfer(replica, keys(3 * set, 3 * set + 1, 3 * set + 2));
    }
    while (ledger.commits < 3 * sets) {
      world.pass(TTL / 10);
      long held =
          IntStream.range(0, 3 * sets).filter(number -> replica.token(key(number)) > 0).count();
      world.require(held <= 30, "the replica holds " + held + " keys");
    }
    world.require(world.now > 7 * TTL, "the queue is too short for this test");
  }

  private void transfer(KeyReplica replica, String set) {
    replica.process.spawn(
        () -> world.require(replica.incrementEach(set, () -> {}), "a transfer is refused"));
  }

  /** The rows go within six ttls, and then the requests end. */
  private void requireNothingLeft() {
    world.pass(6 * TTL);
    world.require(fences.rows.isEmpty(), "fences are left");
    world.require(!sweepsRecords || leases.select(KeyedNames::isKey).isEmpty(), "leases are left");
    // A sweep that has failed may pause for so long.
    world.pass(32 * TTL);
    Function<KeyReplica, String> requests = replica -> replica.process.requests.toString();
    List<String> before = replicas.stream().map(requests).toList();
    world.pass(100 * TTL);
    world.require(
        before.equals(replicas.stream().map(requests).toList()), "an idle replica sends requests");
  }
}
