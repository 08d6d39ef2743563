package io.election.client.internal.elections;

import io.election.api.Election;
import io.election.api.Leader;
import io.election.api.Partitions;
import io.election.api.Registration;
import io.election.api.admin.Overview.HeldKeys;
import io.election.api.internal.KeyCounts;
import io.election.api.internal.KeyedNames;
import io.election.api.internal.LeaseControl;
import io.election.api.internal.LockMeter;
import io.election.api.internal.LockRefusals;
import io.election.api.internal.OpenLock;
import io.election.api.internal.PartitionGroup;
import io.election.api.lease.LeaseException;
import io.election.api.log.LogQueue;
import io.election.api.log.QueuedLogger;
import io.election.api.named.Client;
import io.election.api.named.ElectionName;
import io.election.api.named.LookalikeWarnings;
import io.election.api.thread.DaemonThreads;
import io.election.engine.loop.Container;
import io.election.tasks.internal.calls.DirectCall;
import io.election.tasks.internal.calls.HoldingCall;
import io.election.tasks.internal.calls.LockRequest;
import io.election.tasks.internal.calls.SetQueue;
import io.election.tasks.internal.calls.SeveralKeys;
import io.election.tasks.internal.work.ApplicationThreads;
import io.election.tasks.internal.work.ApplicationWork;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The elections in which a client takes part, each once, from the first to the last. */
public final class ClientElections implements LeaseControl {

  /** A listener that takes longer is told in the log. */
  private static final Duration PATIENCE_WITH_LISTENERS = Duration.ofSeconds(5);

  /** How long closing waits for the server, and for a keeper that is late. */
  private static final Duration PATIENCE_WHEN_CLOSING = Duration.ofSeconds(2);

  private final KeyCounts keys = new KeyCounts();
  private final SetQueue sets = new SetQueue();
  private final LookalikeWarnings lookalikes =
      new LookalikeWarnings(warning -> QueuedLogger.create().log(Level.WARNING, warning));

  private final Client client;
  private final LeaseKeeper keeper;
  private final KeyLists keyLists;
  private final ApplicationThreads threads;
  private final Duration drainTimeout;
  private final Container container;
  private final AtomicBoolean isClosing = new AtomicBoolean();
  private final CompletableFuture<Void> closed = new CompletableFuture<>();
  private volatile CompletableFuture<?> locksEnd = CompletableFuture.completedFuture(null);

  public ClientElections(
      Client client, LeaseKeeper keeper, Duration drainTimeout, Container container) {
    this.drainTimeout = drainTimeout;
    this.client = client;
    this.container = container;
    this.keeper = keeper;
    this.keyLists = new KeyLists(keeper, client);
    this.threads =
        new ApplicationThreads(
            "client", "client " + client.name(), keeper.clock, PATIENCE_WITH_LISTENERS, container);
    keeper.start();
  }

  /** Threads that keep no process alive, for what blocks until somebody answers. */
  public static ExecutorService requestThreads() {
    return Executors.newCachedThreadPool(DaemonThreads.factory("election-client-request"));
  }

  /** See {@link io.election.api.Elections#election}. */
  public LeasedElection election(String name) {
    lookalikes.check(KeyedNames.requireNoKey(ElectionName.check(name), "an election"));
    return keeper.demanded.enter(name, fresh(name));
  }

  private LeasedElection enter(String name) {
    return keeper.enter(name, fresh(name));
  }

  /** See {@link io.election.api.Elections#watch}. */
  public Election watch(String name) {
    return keeper.watches.open(ElectionName.check(name), fresh(name));
  }

  @Override
  public Election show(String name) {
    LeasedElection election = keeper.watch(ElectionName.check(name), fresh(name));
    // The status of a replica on a backend always has the leader. A cluster shows that itself.
    if (keeper instanceof BackendKeeper) {
      election.keepObserving();
    }
    return election;
  }

  private Supplier<LeasedElection> fresh(String name) {
    return () -> new LeasedElection(name, client, keeper, threads);
  }

  @Override
  public Election declareLock(String name) {
    lookalikes.check(KeyedNames.requireNoKey(ElectionName.check(name), "an election"));
    keeper.followed.pollsWatched = false;
    return demand(name).election;
  }

  /** See {@link io.election.api.Elections#runExclusively}. */
  public boolean runExclusively(String name, @Nullable Duration wait, Runnable task) {
    String stored = keys.admit(name);
    String description = DirectCall.describeTask(stored);
    try (LockRequest asked =
        SeveralKeys.request(
            stored,
            description,
            wait,
            sets,
            (each, left) -> DirectCall.request(open(each), description, left, false, null))) {
      return DirectCall.runTask(asked.await(), task);
    }
  }

  @Override
  public OpenLock open(String name) {
    DemandedNames.Demanded lock = demand(ElectionName.check(name));
    if (lock.isKept()) {
      lock.close();
      throw LockRefusals.lastingLeader(name);
    }
    keyLists.opened(name);
    return lock;
  }

  @Override
  public void measureLocks(LockMeter meter) {
    keeper.demanded.meter = meter;
    meter.watchOldest(this::oldestHoldNanos);
  }

  private long oldestHoldNanos() {
    List<HoldingCall> calls = keeper.demanded.holding();
    long now = keeper.clock.getAsLong();
    return calls.stream().mapToLong(call -> now - call.sinceNanos()).max().orElse(0);
  }

  @Override
  public void prepareLocks(BiConsumer<String, Election> preparation) {
    keeper.demanded.preparation = preparation;
  }

  @Override
  public CompletableFuture<?> keepLocksUntil(CompletableFuture<?> served) {
    locksEnd = served.thenCompose(now -> keeper.demanded.callsEnded());
    return CompletableFuture.anyOf(keeper.drainedAllButLocks, closed);
  }

  private DemandedNames.Demanded demand(String name) {
    return keeper.demanded.open(name, fresh(name), container);
  }

  @Override
  public String clientName() {
    return client.name();
  }

  @Override
  public Optional<Leader> holder(String name) throws LeaseException {
    return keeper.holdersOf(List.of(name), true).getOrDefault(name, Optional.empty());
  }

  @Override
  public boolean leads(String name) {
    return keeper.entered(name).filter(LeasedElection::isLeader).isPresent()
        || keeper.keepsForWork(name);
  }

  @Override
  public boolean drains(String name) {
    return keeper
        .entered(name)
        .map(LeasedElection::glance)
        .filter(glance -> glance.term() > 0 && !glance.leads())
        .isPresent();
  }

  @Override
  public void resign(String name) {
    keeper.entered(name).ifPresent(keeper::resign);
  }

  @Override
  public boolean resign(String name, long token) {
    return keeper.entered(name).map(election -> keeper.resign(election, token)).orElse(false);
  }

  @Override
  public HeldKeys heldKeys(String lock) throws LeaseException {
    return keyLists.of(lock);
  }

  @Override
  public HeldKeys ownKeys(String lock, LeaseException failure) {
    return keyLists.ownOf(lock, failure);
  }

  @Override
  public HeldKeys heldNames(Predicate<String> isWanted) {
    return keyLists.ofNames(isWanted);
  }

  @Override
  public void findLocksWithKeys() throws LeaseException {
    keyLists.findLocks();
  }

  @Override
  public Set<String> locksWithKeys() {
    return keyLists.locks();
  }

  /** See {@link io.election.api.Elections#leave}. */
  public void leave(String name) {
    keeper.watches.leave(name);
  }

  /** See {@link io.election.api.Elections#partitions}. */
  public Partitions partitions(String name, int count) {
    PartitionGroup asked = new PartitionGroup(name, count);
    lookalikes.check(KeyedNames.requireNoKey(name, "a group of partitions"));
    return keeper.partitions.open(
        asked,
        ordinal ->
            new LeasedPartitions(
                asked,
                ordinal,
                client.name(),
                keeper,
                new PartitionElections(asked, keeper, this::enter),
                this::awaitDrain));
  }

  private void awaitDrain(CompletableFuture<?> drained) {
    if (mayWait()) {
      // If a listener for trouble blocks the keeper, the leases run out.
      CompletableFuture<?> ended = CompletableFuture.anyOf(drained, closed);
      if (!endsWithin(ended, longestDrainNanos())) {
        endsWithin(ended, PATIENCE_WHEN_CLOSING.toNanos());
      }
    }
  }

  /** R3: a drain lasts for the lease that was shown, if that is longer than the timeout. */
  private long longestDrainNanos() {
    return Math.max(TimeUnit.NANOSECONDS.convert(drainTimeout), keeper.leaseNanos());
  }

  /** O10: the lease of the last lock ends within the drain timeout, if that is long enough. */
  @Override
  public long lockNanos() {
    long drainNanos = TimeUnit.NANOSECONDS.convert(drainTimeout);
    return Math.max(drainNanos - keeper.leaseNanos(), Math.min(drainNanos, keeper.leaseNanos()));
  }

  /** K4: a drain waits for work and for the keeper, so they must not wait for it. */
  private boolean mayWait() {
    return !ApplicationWork.isCalledByWork() && !keeper.isOwnThread();
  }

  /**
   * Drains all elections, and then ends the client. Another thread does that, so the caller need
   * not stay: it returns at once if the drain would wait for it (rule K4), or if it is interrupted.
   *
   * @param release tells the server after the drain that nothing is held any more
   * @param end frees the engine's resources, last of all
   */
  public void close(Supplier<CompletableFuture<?>> release, Runnable end) {
    keeper.partitions.close();
    if (locksEnd.isDone()) {
      keeper.drain();
    } else {
      keeper.drainAllButLocks();
    }
    if (!isClosing.getAndSet(true)) {
      keeper.asking.execute(() -> finish(release, end));
    }
    if (mayWait()) {
      endsWithin(closed, Long.MAX_VALUE);
    }
  }

  private void finish(Supplier<CompletableFuture<?>> release, Runnable end) {
    long patienceNanos = PATIENCE_WHEN_CLOSING.toNanos();
    try (threads) {
      endsWithin(locksEnd, lockNanos());
      keeper.drain();
      CompletableFuture<Void> drained = keeper.drained;
      // The keeper decides the deadline. If a listener for trouble blocks it, the leases run out.
      if (endsWithin(drained, longestDrainNanos()) || endsWithin(drained, patienceNanos)) {
        endsWithin(release.get(), patienceNanos);
      }
    } finally {
      try {
        keeper.close();
        end.run();
        // The JVM may exit next, and the JDK then removes the handlers of its log at once.
        LogQueue.shared().flush();
      } finally {
        closed.complete(null);
      }
    }
  }

  private static boolean endsWithin(CompletableFuture<?> future, long nanos) {
    try {
      future.get(nanos, TimeUnit.NANOSECONDS);
      return true;
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return false;
    } catch (ExecutionException | TimeoutException tooLate) {
      return false;
    }
  }

  public Registration observePartitions(Consumer<? super Partitions> observer) {
    return keeper.partitions.observe(observer);
  }
}
