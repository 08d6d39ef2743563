package io.election.framework;

import io.election.api.Election;
import io.election.api.ElectionMonitor;
import io.election.api.Elections;
import io.election.api.Engine;
import io.election.api.lease.ApplicationResources;
import io.election.api.lease.LeaseBackendProvider;
import io.election.api.log.QueuedLogger;
import io.election.engine.loop.Container;
import io.election.framework.calls.RunningCalls;
import io.election.member.keys.KeySource;
import io.election.member.keys.Settings;
import io.election.member.keys.StartRefusedException;
import io.election.member.metrics.Instruments;
import io.election.member.runtime.EngineMonitor;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Takes part in elections for one application, in the mode that its keys choose: on its database,
 * on another backend, as a client of a cluster, or as a member. It can be stopped and started
 * again; {@link #election}, {@link #elections} and {@link #monitor} stay the same objects. Safe for
 * use by any thread.
 */
public final class ElectionRuntime {

  private final Supplier<Opening> preparation;
  private final Supplier<Instruments.Factory> replicaMetrics;
  private final RunningCalls running;
  private final RestartableElection election;
  private final RestartableElections elections;
  private final ElectionMonitor monitor;
  private volatile ElectionMonitor latestMonitor;

  /** The part of the start that {@link #beginStart} has left. Written under this lock. */
  private volatile @Nullable Runnable restOfStart;

  // Guarded by this.
  private @Nullable Participant participant;
  private @Nullable ShutdownDrain drain;

  private ElectionRuntime(Builder builder, Supplier<Opening> preparation, boolean isMember) {
    this.preparation = preparation;
    this.running = builder.running;
    this.election = new RestartableElection(builder.container);
    this.elections = new RestartableElections(builder.container);
    this.latestMonitor =
        new EngineMonitor(
            () -> new Engine("none", "the application has not started"),
            Optional::empty,
            builder.application,
            0,
            new RestartableElection(builder.container));
    this.monitor = new RuntimeMonitor(this::startedMonitor);
    // A member registers its meters itself.
    this.replicaMetrics = isMember ? () -> Instruments.Factory.NONE : builder.metrics;
  }

  private ElectionMonitor startedMonitor() {
    if (restOfStart != null) {
      finishStart();
    }
    return latestMonitor;
  }

  private void show(Instruments.Factory metrics) {
    metrics.showReplica(monitor);
    elections.observePartitions(metrics::showPartitions);
  }

  /**
   * Begins to describe a runtime.
   *
   * @param application names the default election, unless the replicas are members
   */
  public static Builder builder(KeySource keys, String application) {
    return new Builder(keys, application);
  }

  /** Returns the default election: that between the replicas of this application. */
  public Election election() {
    return election;
  }

  /** Returns the named elections. */
  public Elections elections() {
    return elections;
  }

  /**
   * Returns the election of a name that stands in an annotation, and enters it at the first call.
   * After {@link Elections#leave} it does not lead. When {@link Elections#election} enters the name
   * again, it follows that election, with its tasks and listeners.
   */
  public Election declaredElection(String name) {
    return elections.declared(name);
  }

  /** Returns the monitor of the default election. */
  public ElectionMonitor monitor() {
    return monitor;
  }

  /** Looks at the default election. */
  public ElectionHealth health() {
    return ElectionHealth.of(monitor);
  }

  /**
   * Begins to take part, unless it does already. The server need not answer yet.
   *
   * @throws StartRefusedException if a key, the data source or a member's port cannot be used
   */
  public void start() {
    beginStart();
    finishStart();
  }

  /**
   * Does the part of {@link #start} that can be refused. If the backend can be {@linkplain
   * LeaseBackendProvider#prepare checked} without opening it, the rest is left to {@link
   * #finishStart}, or to the first use of {@link #monitor} or {@link #transfer}.
   *
   * @return whether a part is left
   * @throws StartRefusedException as {@link #start} does
   */
  public boolean beginStart() {
    ShutdownDrain earlier;
    synchronized (this) {
      earlier = drain;
    }
    if (earlier != null) {
      earlier.finish();
    }
    return prepare(earlier == null);
  }

  private synchronized boolean prepare(boolean isFirst) {
    if (participant == null && restOfStart == null) {
      Opening opening = preparation.get();
      // Not in the rest: the framework may take its own locks to find the metrics.
      Instruments.Factory metrics = isFirst ? replicaMetrics.get() : null;
      if (opening.isChecked()) {
        restOfStart = () -> open(opening, metrics);
      } else {
        open(opening, metrics);
      }
    }
    return restOfStart != null;
  }

  /** Does the part that {@link #beginStart} has left, unless a stop came first. */
  public synchronized void finishStart() {
    Runnable rest = restOfStart;
    if (rest != null) {
      rest.run();
    }
  }

  private synchronized void open(Opening opening, Instruments.@Nullable Factory metrics) {
    Participant opened = opening.participant().get();
    participant = opened;
    latestMonitor = opened.monitor();
    // Listeners and meters may ask the monitor from here on.
    restOfStart = null;
    election.attach(opened.election());
    elections.attach(opened.elections());
    if (metrics != null) {
      show(metrics);
    }
  }

  /**
   * Begins a stop and returns at once: this replica stops campaigning, {@code isLeader()} turns
   * false, and tasks are interrupted. Its leases are renewed until {@link #stop}, at most for
   * {@code election.drain-timeout}.
   */
  public synchronized void beginStop() {
    restOfStart = null;
    List<RestartableElection> all = new ArrayList<>(elections.detach());
    all.add(election);
    all.forEach(RestartableElection::stopWaiting);
    if (participant != null) {
      drain = new ShutdownDrain(participant, all, running);
      participant = null;
    }
  }

  /**
   * Waits for running calls and tasks, releases all leases, and interrupts the calls that remain.
   * {@code election.drain-timeout} limits the wait, counted from {@link #beginStop}, which this
   * method includes.
   */
  public void stop() {
    ShutdownDrain begun;
    synchronized (this) {
      beginStop();
      begun = drain;
    }
    if (begun != null) {
      begun.finish();
    }
  }

  /**
   * Hands the default election over. A member returns when the target leads; on a backend the
   * target leads a moment later, if it is there.
   *
   * @param target the id of a member, or the {@code election.client.name} of a replica
   * @throws IllegalArgumentException if the request is refused; the message is one line for people
   * @throws IllegalStateException if the runtime or its server is not running
   */
  public void transfer(String target) {
    Participant present;
    synchronized (this) {
      finishStart();
      present = participant;
    }
    if (present == null) {
      throw new IllegalStateException("the application takes no part in elections at present");
    }
    present.transfer().accept(target);
  }

  /** Describes a runtime. Not safe for use by several threads. */
  public static final class Builder {

    private final KeySource keys;
    private final String application;
    private ApplicationResources resources = ApplicationResources.NONE;
    private boolean hasDataSource;
    private boolean mayBeInMemory = true;
    private Container container = Container.NONE;
    private ClassLoader loader = ElectionRuntime.class.getClassLoader();
    private RunningCalls running = new RunningCalls();
    private Supplier<Instruments.Factory> metrics = () -> Instruments.Factory.NONE;
    private @Nullable BooleanSupplier healthCheck;
    private boolean isInProcess;

    private Builder(KeySource keys, String application) {
      this.keys = keys;
      this.application = application;
    }

    /** Sets where a backend finds its data source or client. It is asked at each start. */
    public Builder resources(ApplicationResources resources) {
      this.resources = resources;
      return this;
    }

    /** Says whether the resources have a data source, which decides if no key chooses a mode. */
    public Builder hasDataSource(boolean hasDataSource) {
      this.hasDataSource = hasDataSource;
      return this;
    }

    /**
     * Says whether that data source may be a database in memory, which is refused. If not, the
     * start waits for no connection.
     */
    public Builder mayBeInMemory(boolean mayBeInMemory) {
      this.mayBeInMemory = mayBeInMemory;
      return this;
    }

    /** Sets what runs listeners and tasks with the context that they expect. */
    public Builder container(Container container) {
      this.container = container;
      return this;
    }

    /** Sets where backends, stores and transports are found. */
    public Builder classLoader(ClassLoader loader) {
      this.loader = loader;
      return this;
    }

    /** Sets the {@code @LeaderOnly} calls that a stop interrupts after its drain. */
    public Builder runningCalls(RunningCalls running) {
      this.running = running;
      return this;
    }

    /** Sets the metrics. The supplier is not asked before the start. */
    public Builder metrics(Supplier<Instruments.Factory> metrics) {
      this.metrics = metrics;
      return this;
    }

    /** Sets the check that a member asks under {@code election.resign-when-unhealthy}. */
    public Builder healthCheck(BooleanSupplier healthy) {
      this.healthCheck = healthy;
      return this;
    }

    /** For an application's tests: no server is asked, and this replica wins every election. */
    public Builder inProcess() {
      this.isInProcess = true;
      return this;
    }

    /**
     * Chooses the mode. Nothing is opened before {@link #start}.
     *
     * @throws StartRefusedException if a key cannot be used, or nothing can decide who leads
     */
    public ElectionRuntime build() {
      Settings settings = Settings.of(keys);
      ClientKeys client = new ClientKeys(settings);
      Openings openings = new Openings(application, settings, client, container, loader);
      if (isInProcess) {
        return new ElectionRuntime(this, openings.inProcess(), false);
      }
      Mode mode = Mode.choose(keys, settings, hasDataSource);
      if (mode != Mode.MEMBER) {
        settings.warnings().forEach(warning -> QueuedLogger.create().log(Level.WARNING, warning));
      }
      Supplier<Opening> preparation =
          switch (mode) {
            case BACKEND -> openings.onBackend(settings.otherEngine().orElseThrow(), resources);
            case DATABASE -> openings.onSharedDatabase(resources, mayBeInMemory);
            case CLIENT -> openings.asClient();
            case MEMBER -> openings.asMember(keys, metrics, healthCheck);
          };
      return new ElectionRuntime(this, preparation, mode == Mode.MEMBER);
    }
  }
}
