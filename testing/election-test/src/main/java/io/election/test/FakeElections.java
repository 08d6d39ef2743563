package io.election.test;

import io.election.api.Election;
import io.election.api.Elections;
import io.election.api.JobRunEvent;
import io.election.api.Leader;
import io.election.api.NotLeaderException;
import io.election.api.Partitions;
import io.election.api.Registration;
import io.election.api.internal.KeyCounts;
import io.election.api.internal.KeyedNames;
import io.election.api.internal.LockRefusals;
import io.election.api.internal.PartitionGroup;
import io.election.api.internal.ReenterableElections;
import io.election.api.internal.TestKit;
import io.election.api.internal.keys.KeyEncoding;
import io.election.api.internal.keys.KeySets;
import io.election.api.named.ElectionName;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Named elections that a test decides, each on its own. Of each, this is node 1 of three, as in
 * every {@link FakeElection}.
 *
 * <p>In a {@code @QuarkusTest} it decides {@code @Named} elections and {@code @LeaderOnly("…")}:
 *
 * <pre>{@code
 * @Mock
 * @Singleton
 * public class TestElections extends FakeElections {}
 * }</pre>
 */
public class FakeElections implements Elections, ReenterableElections, TestKit.Locks {

  private final Map<String, FakeElection> elections = new ConcurrentHashMap<>();
  private final Map<String, FakeElection> pinned = new ConcurrentHashMap<>();
  private final Map<String, List<Consumer<Election>>> followers = new ConcurrentHashMap<>();
  private final Map<String, FakeRun> latestRuns = new HashMap<>();
  private final Map<String, FakeLock> locks = new ConcurrentHashMap<>();
  private final KeyCounts keys = new KeyCounts();
  private final Set<String> runningJobs = ConcurrentHashMap.newKeySet();
  private final Map<String, FakePartitions> groups = new ConcurrentHashMap<>();
  private final List<Consumer<? super Partitions>> observers = new CopyOnWriteArrayList<>();
  private final Set<String> exclusive = ConcurrentHashMap.newKeySet();
  private final RunListeners runListeners = new RunListeners();
  private volatile boolean hasOutage;
  private volatile Function<String, Optional<Elections>> engine = name -> Optional.empty();

  /**
   * The election of this name, the same one until it is left. It then begins anew, and the methods
   * and observers that name it follow it again.
   */
  @Override
  public FakeElection election(String name) {
    FakeElection entered;
    synchronized (this) {
      entered = elections.get(name);
      if (entered != null) {
        return entered;
      }
      entered = pinned.getOrDefault(name, new FakeElection());
      entered.reset();
      elections.put(name, entered);
    }
    for (Consumer<Election> follower : followers.getOrDefault(name, List.of())) {
      follower.accept(entered);
    }
    return entered;
  }

  /** Returns the same fake as {@link #election}, so the test decides what a watcher sees. */
  @Override
  public FakeElection watch(String name) {
    return election(ElectionName.check(name));
  }

  /**
   * Nobody holds this name from now on. Its exclusive tasks, {@code @Exclusive} methods and jobs
   * take turns, as in production. An {@code @Exclusive} name is free at first. The name of a lock
   * with keys frees all of them.
   *
   * @throws IllegalStateException if it is one key of a lock that is occupied as a whole
   */
  public void freeLock(String name) {
    KeySets.namesIn(name).forEach(this::free);
  }

  private void free(String name) {
    String stored = ElectionName.check(KeyEncoding.stored(name));
    if (holderOfAllKeys(stored).isPresent()) {
      throw new IllegalStateException(
          stored
              + " cannot be freed, because the test has occupied all keys of "
              + KeyedNames.lockOf(stored)
              + "; free that lock, and occupy single keys");
    }
    election(stored).nobodyLeads();
    elections.forEach(
        (each, election) -> {
          if (KeyedNames.isKey(each) && KeyedNames.lockOf(each).equals(stored)) {
            election.nobodyLeads();
          }
        });
  }

  /**
   * Another replica holds this name until {@link #freeLock}. Its calls are skipped without a wait,
   * or refused with the reason {@link NotLeaderException.Reason#BUSY}. The name of a lock with keys
   * occupies all of them, and one of {@link io.election.api.LockNames} only its keys.
   */
  public void occupyLock(String name) {
    KeySets.namesIn(name)
        .forEach(each -> election(ElectionName.check(KeyEncoding.stored(each))).leaderIs(2));
  }

  /**
   * The server is down until {@link #endOutage}, so nobody leads a name or occupies a lock any
   * more. Each call of a lock throws at once with the reason {@link
   * NotLeaderException.Reason#OUTAGE}, even if it would skip a busy lock. No job under a lock runs,
   * and neither does {@link #runOnce}. The default election has a fake of its own.
   *
   * @since 2.0.0
   */
  public void beginOutage() {
    hasOutage = true;
    elections.values().forEach(FakeElection::nobodyLeads);
  }

  /**
   * The server grants locks again.
   *
   * @since 2.0.0
   */
  public void endOutage() {
    hasOutage = false;
  }

  /**
   * Nobody leads any name, all locks are free, and an outage ends: the way back between two tests.
   */
  public void nobodyLeads() {
    endOutage();
    elections.values().forEach(FakeElection::nobodyLeads);
  }

  /** Serves the framework layers. A test does not need it. */
  @Override
  public boolean hasOutage() {
    return hasOutage;
  }

  /** Serves the framework layers. A test does not need it. */
  @Override
  public Optional<Leader> holderOf(String key) {
    return Optional.ofNullable(elections.get(key))
        .flatMap(FakeElection::leader)
        .or(() -> holderOfAllKeys(key));
  }

  private Optional<Leader> holderOfAllKeys(String name) {
    return KeyedNames.isKey(name) ? otherHolderOf(KeyedNames.lockOf(name)) : Optional.empty();
  }

  private Optional<Leader> otherHolderOf(String name) {
    return Optional.ofNullable(elections.get(name))
        .filter(election -> !election.isLeader())
        .flatMap(FakeElection::leader);
  }

  /** Serves the framework layers. A test does not need it. */
  @Override
  public void grantLocksBy(Function<String, Optional<Elections>> source) {
    engine = source;
  }

  /** Serves the framework layers. A test does not need it. */
  @Override
  public void follow(String name, Consumer<Election> entered) {
    entered.accept(Objects.requireNonNullElseGet(pinned.get(name), () -> election(name)));
    followers.computeIfAbsent(name, first -> new CopyOnWriteArrayList<>()).add(entered);
  }

  /** Serves the framework layers. A test does not need it. */
  @Override
  public void unfollow(String name, Consumer<Election> entered) {
    followers.computeIfPresent(
        name, (same, all) -> all.remove(entered) && all.isEmpty() ? null : all);
  }

  /** Serves the framework layers. A test does not need it. */
  @Override
  public Optional<String> makeExclusive(String name) {
    exclusive.add(name);
    return Optional.empty();
  }

  /** Serves the framework layers. A test does not need it. */
  @Override
  public Election pin(String name) {
    FakeElection election = election(name);
    pinned.put(name, election);
    return election;
  }

  /** The group of this name, the same one until it is closed. This worker owns nothing at first. */
  @Override
  public FakePartitions partitions(String name, int count) {
    PartitionGroup asked = new PartitionGroup(name, count);
    FakePartitions fresh = new FakePartitions(asked, closed -> groups.remove(name, closed));
    FakePartitions present = groups.putIfAbsent(name, fresh);
    if (present != null) {
      new PartitionGroup(name, present.count()).requireCount(count);
      return present;
    }
    observers.forEach(observer -> observer.accept(fresh));
    return fresh;
  }

  @Override
  public Registration observePartitions(Consumer<? super Partitions> observer) {
    observers.add(observer);
    groups.values().forEach(observer);
    return () -> observers.remove(observer);
  }

  /**
   * Runs the task in a {@link FakeRun}, unless the job runs or has had this due time or a later
   * one.
   */
  @Override
  public boolean runOnce(String id, Instant due, Runnable task) {
    FakeRun run = new FakeRun(id, due);
    if (hasOutage) {
      return false;
    }
    synchronized (latestRuns) {
      FakeRun latest = latestRuns.get(id);
      if ((latest != null && !due.isAfter(latest.due().orElseThrow())) || !runningJobs.add(id)) {
        return false;
      } else if (latest != null) {
        run.withPreviousDue(latest.due().orElseThrow()).withToken(latest.token() + 1);
      }
      latestRuns.put(id, run);
    }
    runListeners.run(
        run,
        task,
        () -> {
          run.loseLease();
          runningJobs.remove(id);
        });
    return true;
  }

  /**
   * The listener hears of each run of {@link #runOnce} before that method returns. If this fake is
   * a bean, it also hears of the application's other jobs.
   */
  @Override
  public Registration subscribeToJobs(Consumer<? super JobRunEvent> listener) {
    return runListeners.subscribe(listener);
  }

  /** Serves the framework layers. A test does not need it. */
  @Override
  public void shareEventsWith(
      Function<Consumer<JobRunEvent>, Registration> subscribe, Consumer<JobRunEvent> send) {
    runListeners.join(subscribe, send);
  }

  /**
   * Runs the task in a {@link FakeRun}, unless another thread runs one of this name, or the test
   * has made another node the leader of its {@linkplain #election election}.
   *
   * @throws IllegalStateException if a {@code @LeaderOnly} method, an observer or a job in code
   *     uses the name as an election, or if other calls take its lock with another number of parts
   */
  @Override
  public boolean runExclusively(String name, Runnable task) {
    return engineOf(name)
        .map(real -> real.runExclusively(name, task))
        .orElseGet(() -> runLocked(keys.admit(name), Duration.ZERO, task));
  }

  /** The same, and waits for another thread's task for up to this time. */
  @Override
  public boolean runExclusively(String name, Duration wait, Runnable task) {
    if (wait.isNegative()) {
      throw new IllegalArgumentException("the wait for " + name + " must not be negative");
    }
    return engineOf(name)
        .map(real -> real.runExclusively(name, wait, task))
        .orElseGet(() -> runLocked(keys.admit(name), wait, task));
  }

  /** The application's engine grants a set of keys only if it grants each. */
  private Optional<Elections> engineOf(String name) {
    return KeySets.namesIn(KeyEncoding.stored(name)).stream()
        .map(engine)
        .reduce((earlier, next) -> earlier.isPresent() ? next : earlier)
        .flatMap(Function.identity());
  }

  private boolean runLocked(String name, Duration wait, Runnable task) {
    List<String> names = KeySets.namesIn(name);
    return names.stream().allMatch(this::isLeftToUs)
        && FakeLock.runUnder(
            names.stream()
                .map(each -> locks.computeIfAbsent(each, first -> new FakeLock()))
                .toList(),
            wait,
            () -> new FakeRun(KeySets.shown(name), Instant.now()).run(task));
  }

  private boolean isLeftToUs(String name) {
    FakeElection entered = elections.get(ElectionName.check(name));
    if (entered != null && followers.containsKey(name) && !exclusive.contains(name)) {
      throw LockRefusals.lastingLeader(name);
    }
    if (hasOutage) {
      throw new NotLeaderException(
          "the exclusive task of " + name + " does not run: the test has begun an outage",
          null,
          NotLeaderException.Reason.OUTAGE);
    }
    return otherHolderOf(name).isEmpty() && holderOfAllKeys(name).isEmpty();
  }

  @Override
  public void leave(String name) {
    FakeElection left = elections.remove(name);
    if (left != null) {
      left.stop();
    }
  }
}
