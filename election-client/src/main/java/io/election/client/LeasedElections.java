package io.election.client;

import io.election.api.Election;
import io.election.api.JobRunEvent;
import io.election.api.Partitions;
import io.election.api.Registration;
import io.election.api.internal.LeaderMarks;
import io.election.api.lease.BackendElections;
import io.election.api.lease.JobStore;
import io.election.api.lease.LeaseBackend;
import io.election.api.lease.LeaseException;
import io.election.api.lease.Owner;
import io.election.api.lease.TokenFloor;
import io.election.api.log.QueuedLogger;
import io.election.api.named.Client;
import io.election.client.internal.elections.BackendKeeper;
import io.election.client.internal.elections.ClientElections;
import io.election.client.internal.elections.ClientOptions;
import io.election.client.internal.elections.LeasedElection;
import io.election.client.lease.LeaseSession;
import io.election.engine.loop.Container;
import io.election.tasks.internal.JobDriver;
import io.election.tasks.internal.JobListeners;
import io.election.tasks.internal.JobThreads;
import io.election.tasks.internal.SingleFiring;
import io.election.tasks.internal.work.SuspensionAwareClock;
import io.election.tasks.schedule.JobRunner;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Takes part in named elections that a server decides which runs anyway, such as a database. There
 * is no cluster of ours:
 *
 * <pre>{@code
 * try (LeasedElections elections = LeasedElections.on(clock -> new RecordBackend(table, clock)).open()) {
 *   Election billing = elections.election("billing");
 *   billing.runAsLeader(leadership -> sendInvoices(leadership.term()));
 *   …
 * }
 * }</pre>
 *
 * <p>It asks the server a few times in each ttl, and never gives up. If nothing renews its lease in
 * time, {@link Election#isLeader} is false before anybody else leads, and its tasks are interrupted
 * before that. Its threads keep no process alive. Safe for use by any thread.
 */
public final class LeasedElections implements BackendElections, AutoCloseable {

  /** In less, a leader that only pauses would be replaced all the time. */
  public static final Duration SHORTEST_TTL = Duration.ofSeconds(1);

  private static final Logger LOG = QueuedLogger.create();

  final LeaseBackend backend;
  private final BackendKeeper keeper;
  private final ExecutorService asking = ClientElections.requestThreads();
  final ClientElections participation;
  private final Duration drainTimeout;
  final Optional<JobDriver> jobs;
  private final JobListeners listeners;

  LeasedElections(
      LeaseBackend backend,
      Optional<JobStore> jobStore,
      Client client,
      Duration ttl,
      double maxClockDrift,
      Duration drainTimeout,
      LongSupplier clock,
      Container container) {
    this.backend = backend;
    this.drainTimeout = drainTimeout;
    LeaderMarks marks = LeaderMarks.of(backend);
    JobRunner runner =
        new JobRunner(client.name(), ttl, maxClockDrift, () -> UUID.randomUUID().toString());
    this.jobs = jobStore.map(store -> new JobDriver(store, marks, runner, new JobThreads(clock)));
    JobListeners audience = JobListeners.in(() -> container);
    this.listeners = audience;
    jobs.ifPresent(driver -> driver.sendEventsTo(audience));
    String mark = jobs.isPresent() ? LeaderMarks.INSTANCE_PREFIX : "";
    Owner owner = new Owner(client.name(), client.address(), mark + UUID.randomUUID());
    this.keeper =
        new BackendKeeper(
            new LeaseSession(owner, ttl, maxClockDrift, backend.callPolicy()),
            client,
            drainTimeout,
            clock,
            backend,
            asking);
    this.participation = new ClientElections(client, keeper, drainTimeout, container);
  }

  /**
   * Begins to describe a client.
   *
   * @param backend opens the server's side with the clock by which leases are counted, in
   *     nanoseconds; it is closed with the client
   */
  public static Builder on(Function<LongSupplier, LeaseBackend> backend) {
    return new Builder((clock, ttl) -> backend.apply(clock));
  }

  /**
   * Begins to describe a client whose backend needs to know the ttl.
   *
   * @param backend opens the server's side with the clock by which leases are counted, in
   *     nanoseconds, and with the {@linkplain Builder#ttl ttl}; it is closed with the client
   */
  public static Builder using(BiFunction<LongSupplier, Duration, LeaseBackend> backend) {
    return new Builder(backend);
  }

  /** What a client is to be like. */
  public static final class Builder {

    private final BiFunction<LongSupplier, Duration, LeaseBackend> backend;
    private final ClientOptions options = new ClientOptions();
    private boolean keepsJobRecords = true;
    private double maxClockDrift = 0.05;
    private long tokenFloor = TokenFloor.NONE;

    private Builder(BiFunction<LongSupplier, Duration, LeaseBackend> backend) {
      this.backend = backend;
    }

    /**
     * For how long a name has no leader after the process that led it has crashed. Five seconds
     * unless this is called.
     *
     * @throws IllegalArgumentException if it is shorter than {@link #SHORTEST_TTL}
     */
    public Builder ttl(Duration ttl) {
      if (ttl.compareTo(SHORTEST_TTL) < 0) {
        throw new IllegalArgumentException(
            "write 1s or more; in less, a leader that only pauses would be replaced all the time");
      }
      options.ttl = ttl;
      return this;
    }

    /**
     * The largest relative error between two machines' clock rates that the lease allows for. 0.05
     * unless this is called.
     *
     * @throws IllegalArgumentException if it is negative, or 0.5 or more
     */
    public Builder maxClockDrift(double share) {
      if (!(share >= 0 && share < 0.5)) {
        throw new IllegalArgumentException(
            "the clock drift must be a fraction from 0 to less than 0.5, like 0.05");
      }
      this.maxClockDrift = share;
      return this;
    }

    /**
     * How long a name is kept for work that has not stopped, after {@code close}, {@code leave}, a
     * transfer, or a task that fails with {@code OnFailure.RESIGN}. At this limit the client logs a
     * warning and releases the name, but not before the lease that the work was shown has ended. 25
     * seconds unless this is called.
     *
     * @throws IllegalArgumentException if it is negative
     */
    public Builder drainTimeout(Duration timeout) {
      options.drainTimeout(timeout);
      return this;
    }

    /** What others see as the leader's id; the host and the process id unless this is called. */
    public Builder name(String name) {
      options.name = name;
      return this;
    }

    /** Sets the address that {@link Election#leader} shows to others; empty by default. */
    public Builder address(String address) {
      options.address = address;
      return this;
    }

    /**
     * A number that all later tokens exceed, of every name. The server stores it when this client
     * first asks for a name, and never lowers it.
     *
     * @throws IllegalArgumentException if it is negative, or above {@link TokenFloor#HIGHEST}
     */
    public Builder tokenFloor(long floor) {
      this.tokenFloor = TokenFloor.check(floor);
      return this;
    }

    /** Leaves the backend's job store unused, and this client's leases unmarked. */
    public Builder withoutJobStore() {
      this.keepsJobRecords = false;
      return this;
    }

    /** What runs listeners and tasks; needed only where an application has such a one. */
    public Builder container(Container container) {
      options.container = container;
      return this;
    }

    /** Sets the client going. It returns at once, whether the server answers or not. */
    public LeasedElections open() {
      Client client = options.client();
      LongSupplier clock = new SuspensionAwareClock();
      LeaseBackend opened = backend.apply(clock, options.ttl);
      try {
        opened.raiseTokenFloor(tokenFloor);
      } catch (IllegalArgumentException unreachable) {
        opened.close();
        throw unreachable;
      }
      // The engine's limits follow the semicolon. The status shows them.
      String store = opened.description().split(";", 2)[0];
      LOG.log(
          Level.INFO,
          () ->
              "client "
                  + client.name()
                  + ": keeps its leases in "
                  + store
                  + " (ttl "
                  + options.ttl.toMillis()
                  + " ms)");
      return new LeasedElections(
          opened,
          keepsJobRecords ? opened.jobStore() : Optional.empty(),
          client,
          options.ttl,
          maxClockDrift,
          options.drainTimeout(),
          clock,
          options.container);
    }
  }

  /**
   * {@inheritDoc}
   *
   * @throws IllegalStateException if this client is closed
   */
  @Override
  public Election election(String name) {
    return participation.election(name);
  }

  @Override
  public Election observedElection(String name) {
    LeasedElection election = participation.election(name);
    election.keepObserving();
    return election;
  }

  @Override
  public String description() {
    return backend.description();
  }

  @Override
  public Optional<String> trouble() {
    return keeper.trouble();
  }

  /**
   * Returns whether the current {@link #trouble} is {@linkplain LeaseException#permanent
   * permanent}, or the server has not answered since an {@link Error} in this client. A health
   * check should then be down. Never blocks.
   */
  public boolean hasPermanentFault() {
    return keeper.hasPermanentFault();
  }

  @Override
  public boolean runOnce(String id, Instant due, Runnable task) {
    return SingleFiring.run(jobs.orElseThrow(SingleFiring::noStore), id, due, task);
  }

  @Override
  public Registration subscribeToJobs(Consumer<? super JobRunEvent> listener) {
    return listeners.subscribe(listener);
  }

  @Override
  public Election watch(String name) {
    return participation.watch(name);
  }

  @Override
  public boolean runExclusively(String name, Runnable task) {
    return participation.runExclusively(name, null, task);
  }

  @Override
  public boolean runExclusively(String name, Duration wait, Runnable task) {
    return participation.runExclusively(name, Objects.requireNonNull(wait, "wait"), task);
  }

  @Override
  public void leave(String name) {
    participation.leave(name);
  }

  @Override
  public Partitions partitions(String name, int count) {
    return participation.partitions(name, count);
  }

  @Override
  public Registration observePartitions(Consumer<? super Partitions> observer) {
    return participation.observePartitions(observer);
  }

  /**
   * Asks whoever leads this name to hand over to another one. Returns when the server has been
   * told; the other one leads a moment later, if it is there.
   *
   * @param candidate the name of that client
   * @throws LeaseException if the server could not be told
   */
  public void transfer(String name, String candidate) throws LeaseException {
    backend.prefer(name, candidate);
  }

  /**
   * The same, but only while the grant with this token lasts.
   *
   * @return false if that grant has ended, and nothing was changed
   * @since 2.0.0
   */
  public boolean transfer(String name, String candidate, long token) throws LeaseException {
    return backend.prefer(name, candidate, token);
  }

  /**
   * Leaves all elections. {@link Election#isLeader} turns false and tasks are interrupted. Each
   * name is renewed until its work has stopped, at most for the {@linkplain Builder#drainTimeout
   * drain timeout}, and is then released. The listeners of jobs get the rest of that time.
   *
   * <p>Returns when that is done, also if another thread has called it first. A task, a listener, a
   * {@code @LeaderOnly} call and an interrupted thread return at once, and the drain goes on.
   */
  @Override
  public void close() {
    long began = System.nanoTime();
    jobs.ifPresent(JobDriver::beginStop);
    participation.close(this::released, this::disconnect);
    listeners.drain(drainTimeout.minusNanos(System.nanoTime() - began));
  }

  private CompletableFuture<?> released() {
    CompletableFuture<Void> released = new CompletableFuture<>();
    keeper.execute(() -> keeper.releasedAll().thenRun(() -> released.complete(null)));
    return released;
  }

  private void disconnect() {
    jobs.ifPresent(driver -> driver.close(drainTimeout));
    asking.shutdown();
    backend.close();
  }
}
