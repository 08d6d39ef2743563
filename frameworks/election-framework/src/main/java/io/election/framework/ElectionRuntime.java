package io.election.framework;

import io.election.api.Election;
import io.election.api.ElectionMonitor;
import io.election.api.Elections;
import io.election.api.Engine;
import io.election.api.MembersControl;
import io.election.api.Registration;
import io.election.api.admin.AdminException;
import io.election.api.lease.ApplicationResources;
import io.election.api.log.QueuedLogger;
import io.election.api.named.ElectionName;
import io.election.engine.loop.Container;
import io.election.framework.admin.LeaderAdmin;
import io.election.framework.calls.internal.ClientLocks;
import io.election.framework.calls.internal.NameKinds;
import io.election.framework.fence.ApplicationFences;
import io.election.framework.internal.Backends;
import io.election.framework.internal.NodeHost;
import io.election.framework.internal.elections.Candidacy;
import io.election.framework.internal.elections.HealthObstacle;
import io.election.framework.internal.elections.MemberObstacles;
import io.election.framework.internal.elections.RestartableBackendElections;
import io.election.framework.internal.elections.RestartableElection;
import io.election.framework.internal.elections.RestartableElections;
import io.election.framework.internal.elections.RuntimeMembers;
import io.election.framework.internal.elections.RuntimeMonitor;
import io.election.framework.internal.elections.UsedElections;
import io.election.framework.internal.modes.ClientKeys;
import io.election.framework.internal.modes.MemoryJobs;
import io.election.framework.internal.modes.Mode;
import io.election.framework.internal.modes.Openings;
import io.election.framework.internal.modes.Participant;
import io.election.framework.internal.modes.QuarkusOnlyKeys;
import io.election.framework.jobs.JobStoreChoice;
import io.election.member.keys.CampaignChoice;
import io.election.member.keys.KeySource;
import io.election.member.keys.Settings;
import io.election.member.keys.StartRefusedException;
import io.election.member.metrics.Instruments;
import io.election.member.runtime.EngineMonitor;
import io.election.member.runtime.RepeatedLook;
import io.election.tasks.internal.GivesWay;
import io.election.tasks.internal.JobDriver;
import io.election.tasks.internal.JobListeners;
import io.election.tasks.internal.JobRecords;
import io.election.tasks.internal.work.LeaderCalls;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Takes part in elections for one application, in the mode that its keys choose: on its database,
 * on another backend, as a client of a cluster, or as a member. It can be stopped and started
 * again; {@link #election}, {@link #elections} and {@link #monitor} stay the same objects. Safe for
 * use by any thread.
 */
public final class ElectionRuntime {

  private final Supplier<Participant> opening;
  private final Supplier<Instruments.Factory> metrics;
  private final Runnable afterDrain;
  private final LeaderCalls otherWork;
  private final boolean keepsHistory;
  private final Duration drainTimeout;
  private final Duration cancelledCallTime;
  private final ClientLocks locks;
  private final String defaultName;
  private final CampaignChoice campaign;
  private final boolean isMember;
  private final Settings settings;
  private final boolean isTestOrDevMode;

  /** Whether the keys alone show that there is no job store. */
  private final boolean isWithoutJobStore;

  /** The same for production, which may have another engine than a test in this process. */
  private final BooleanSupplier keysShowNoJobStore;

  private final boolean hasJobsOnEngine;
  private final Optional<BooleanSupplier> healthCheck;
  private final Container container;
  private final RestartableElection election;
  private final RestartableElections elections;
  private final UsedElections used;
  private final ElectionMonitor monitor;
  private volatile ElectionMonitor latestMonitor;

  /** Those of the latest start, if that is of a test or dev mode, and has no job store. */
  private volatile @Nullable MemoryJobs memoryJobs;

  // Guarded by this.
  private final List<Registration> watches = new ArrayList<>();
  private boolean showsDefault;
  private boolean campaigns;
  private boolean hasCampaigned;
  private @Nullable Participant participant;
  private @Nullable ShutdownDrain drain;

  private ElectionRuntime(
      Builder builder, Openings openings, Mode mode, Supplier<Participant> opening) {
    this.settings = openings.settings();
    String engine =
        mode == Mode.DATABASE || builder.isInProcess
            ? "jdbc"
            : settings.otherEngine().orElse("raft");
    this.opening =
        openings.needsDatabaseJobs(engine)
            ? openings.withDatabaseJobs(opening, name -> electionsByMark(name, mode))
            : opening;
    this.keepsHistory = settings.flag("election.schedule.history");
    this.drainTimeout = settings.drainTimeout();
    this.cancelledCallTime = settings.cancelledCallTime();
    this.locks = builder.locks;
    this.defaultName = ClientKeys.electionOf(builder.application);
    // A host interrupts calls itself, after its server has waited for requests.
    this.afterDrain = builder.host == null ? builder.afterDrain : () -> {};
    this.otherWork = builder.otherWork;
    this.showsDefault = builder.host == null;
    this.container = builder.container;
    this.election = new RestartableElection(builder.container);
    this.elections =
        mode == Mode.BACKEND && builder.host != null
            ? new RestartableBackendElections(locks, builder.container)
            : new RestartableElections(locks, builder.container);
    CampaignChoice written = CampaignChoice.of(settings);
    // A test has no other replica, and often calls its jobs with scheduling off.
    this.campaign =
        builder.isInProcess && written != CampaignChoice.NEVER ? CampaignChoice.ALWAYS : written;
    this.isMember = mode == Mode.MEMBER;
    this.healthCheck =
        builder.isInProcess
            ? Optional.empty()
            : HealthObstacle.check(settings, builder.healthCheck, isMember);
    this.isTestOrDevMode = builder.isTestOrDevMode || builder.isInProcess;
    JobStoreChoice store = JobStoreChoice.of(settings);
    this.isWithoutJobStore =
        store == JobStoreChoice.NONE
            || (store == JobStoreChoice.AUTO && (isMember || mode == Mode.CLIENT));
    this.keysShowNoJobStore =
        () ->
            isWithoutJobStore
                || (builder.isInProcess
                    && store == JobStoreChoice.AUTO
                    && Mode.namesRaft(builder.keys, settings));
    this.hasJobsOnEngine = !openings.needsDatabaseJobs(engine);
    locks.configure(settings, defaultName);
    elections.staysOut = campaign == CampaignChoice.NEVER;
    // Named elections need a leader among the members, whether it has work or not.
    if (isMember || campaign == CampaignChoice.ALWAYS) {
      election.candidacy.begin();
    }
    this.latestMonitor =
        new EngineMonitor(
            () -> new Engine("none", "the application has not started"),
            Optional::empty,
            builder.application,
            0,
            new RestartableElection(builder.container));
    this.used = new UsedElections(defaultName, election, elections);
    election.candidacy.onUse = used::refresh;
    elections.onChange = used::refresh;
    this.monitor = new RuntimeMonitor(() -> latestMonitor, election::leader, used);
    this.metrics = builder.metrics;
  }

  Container container() {
    return container;
  }

  /**
   * Begins to describe a runtime.
   *
   * @param application names the default election, unless the replicas are members
   */
  public static Builder builder(KeySource keys, String application) {
    return new Builder(keys, ClientKeys.applicationName(Settings.unchecked(keys), application));
  }

  /** Returns the default election: that between the replicas of this application. */
  public Election election() {
    return election;
  }

  /** Returns in which elections this replica campaigns. */
  public CampaignChoice campaign() {
    return campaign;
  }

  /** Returns the named elections. */
  public Elections elections() {
    return elections;
  }

  /** Returns {@code election.cancelled-call-time}, or its default. */
  public Duration cancelledCallTime() {
    return cancelledCallTime;
  }

  void expectJobs(Predicate<String> expectsJob) {
    elections.expectsJob = expectsJob;
  }

  /** To be called before the start. */
  void shareJobListeners(JobListeners listeners) {
    elections.jobListeners = listeners;
  }

  void rejoin(String name) {
    elections.rejoin(name);
  }

  /** Returns where the latest start keeps the records of jobs. */
  JobRecords jobRecords() {
    return new JobRecords(defaultName, elections.jobs, false);
  }

  /** The same for the claims of a timer that is no job. */
  JobRecords jobRecordsOfTimers() {
    return new JobRecords(defaultName, elections.jobs.filter(any -> !isWithoutJobStore), false);
  }

  /** The same for the jobs of an exclusive name. */
  JobRecords jobRecordsOfLocks() {
    MemoryJobs memory = memoryJobs;
    Optional<JobDriver> driver =
        memory != null
            ? Optional.of(memory.driver())
            : elections.jobs.filter(any -> !isWithoutJobStore);
    return new JobRecords(defaultName, driver, false);
  }

  /** Returns whether such jobs are known to have no store. A backend shows that when it opens. */
  synchronized boolean locksLackJobStore() {
    return !isTestOrDevMode
        && (isWithoutJobStore || (participant != null && participant.jobs().isEmpty()));
  }

  /** Returns what the jobs find at this start. A backend shows its store when it opens. */
  synchronized JobStart jobStart() {
    Optional<Participant> opened = Optional.ofNullable(participant);
    boolean lacksStore =
        keysShowNoJobStore.getAsBoolean() || opened.filter(any -> any.jobs().isEmpty()).isPresent();
    return new JobStart(settings, opened, lacksStore, hasJobsOnEngine, isTestOrDevMode);
  }

  /** Returns whether the default election is that of embedded members. */
  boolean isMember() {
    return isMember;
  }

  /** Among members, the default election differs from a named one with the application's name. */
  private Map<String, Election> electionsByMark(String name, Mode mode) {
    Map<String, Election> found = new HashMap<>();
    elections.ifEntered(name).ifPresent(named -> found.put("leader of " + name, named));
    if (name.equals(defaultName)) {
      found.putIfAbsent(
          (mode == Mode.MEMBER ? "leading member of " : "leader of ") + name, election);
    }
    return found;
  }

  /** Returns the elections that need a leader. */
  public UsedElections used() {
    return used;
  }

  /** Returns the monitor of the default election. */
  public ElectionMonitor monitor() {
    return monitor;
  }

  /** Returns the control of the members. It refuses while this replica is not a running member. */
  public MembersControl members() {
    return new RuntimeMembers(this::runningMembers);
  }

  private synchronized Optional<MembersControl> runningMembers() {
    return participant == null ? Optional.empty() : participant.members();
  }

  /**
   * O10: grants locks from now on, and leaves all campaigns to {@link #start}. A member's node
   * campaigns as soon as it runs, so it waits for that start unless the application has locks.
   *
   * @throws StartRefusedException as {@link #start} does
   */
  public void startLocks() {
    if (!isMember || locks.kinds().hasLocks()) {
      finishEarlierStop();
      openLocks();
      locks.meters().showIn(metrics.get());
    }
  }

  /** Grants locks to an application that is stopping. A member would begin to campaign. */
  void startLocksOfStop() {
    if (!isMember) {
      openLocks();
    }
  }

  private void finishEarlierStop() {
    ShutdownDrain earlier;
    synchronized (this) {
      earlier = drain;
    }
    if (earlier != null) {
      earlier.finish();
    }
  }

  /**
   * Begins to take part, unless it does already. The server need not answer yet.
   *
   * @throws StartRefusedException if a key, the data source or a member's port cannot be used
   */
  public void start() {
    finishEarlierStop();
    if (open()) {
      // Not under the lock: the framework may take its own locks to find the metrics.
      Instruments.Factory meters = metrics.get();
      locks.meters().showIn(meters);
      used.observeNames(meters::showNames);
      // A member registers the other meters itself.
      if (!isMember) {
        meters.showReplica(Candidacy.passive(monitor));
        elections.observePartitions(meters::showPartitions);
        used.observeDefault(() -> meters.showDefaultElection(Candidacy.passive(monitor)));
      }
    }
  }

  private synchronized Participant openLocks() {
    Participant opened = participant;
    if (opened == null) {
      opened = opening.get();
      if (isTestOrDevMode && (isWithoutJobStore || opened.jobs().isEmpty())) {
        MemoryJobs memory = new MemoryJobs(settings);
        opened = memory.addTo(opened);
        memoryJobs = memory;
      }
      participant = opened;
      // Before any election can lead, or a job would run without its record.
      opened.jobs().filter(driver -> keepsHistory).ifPresent(JobDriver::keepHistory);
      opened.jobs().ifPresent(driver -> driver.sendEventsTo(elections.jobListeners));
      elections.jobs = opened.jobs();
      elections.attachLocks(opened.elections());
    }
    return opened;
  }

  /** Returns whether this is the first start. */
  private synchronized boolean open() {
    if (campaigns) {
      return false;
    }
    Participant opened = openLocks();
    watchObstacles(opened);
    campaigns = true;
    if (showsDefault) {
      attach(opened);
    }
    elections.attach(opened.elections());
    if (campaign == CampaignChoice.NEVER) {
      QueuedLogger.create().log(Level.INFO, "this replica leads nothing: election.campaign=never");
    }
    boolean isFirst = !hasCampaigned;
    hasCampaigned = true;
    return isFirst;
  }

  /** Returns the name of the default election, if this replica will campaign at its first use. */
  Optional<String> idleDefault() {
    boolean isIdle = Candidacy.isIdle(election) && elections.ifEntered(defaultName).isEmpty();
    return Optional.of(defaultName).filter(_ -> isIdle && campaign != CampaignChoice.NEVER);
  }

  private void watchObstacles(Participant opened) {
    LeaderAdmin.OwnNode node = opened.leaders().node();
    if (node != null) {
      MemberObstacles obstacles = new MemberObstacles(node);
      election.node = obstacles;
      watches.add(obstacles::close);
    }
    if (healthCheck.isPresent()) {
      HealthObstacle health = new HealthObstacle(healthCheck.get(), this::leasedElections);
      RepeatedLook looks = new RepeatedLook("election-health-of-names", health::look);
      looks.start();
      watches.add(looks::close);
      locks.refuseWhile(health::cause);
      watches.add(() -> locks.refuseWhile(Optional::empty));
    }
  }

  private Set<GivesWay> leasedElections() {
    return Stream.concat(Stream.of(election), elections.entered().stream())
        .flatMap(each -> each.leased().stream())
        .collect(Collectors.toSet());
  }

  /** Shows the default election from now on. Only a {@linkplain Builder#host host} has to ask. */
  public synchronized ElectionRuntime showDefault() {
    if (!showsDefault && participant != null && campaigns) {
      attach(participant);
    }
    showsDefault = true;
    return this;
  }

  private void attach(Participant opened) {
    Participant.Entered entered = opened.watch().get();
    // First, since listeners may ask the monitor.
    latestMonitor = entered.monitor();
    election.attach(entered.election());
    if (!isMember && campaign != CampaignChoice.NEVER) {
      election.candidacy.enterBy(() -> opened.elections().get().election(defaultName));
    }
  }

  /**
   * Begins a stop and returns at once: this replica stops campaigning, {@code isLeader()} turns
   * false, tasks are interrupted, and no firing begins. Its leases are renewed, and locks are
   * granted, until {@link #stop}, at most for {@code election.drain-timeout}.
   */
  public void beginStop() {
    beginStop(RestartableElection::stopWaiting);
  }

  private synchronized @Nullable ShutdownDrain beginStop(Consumer<RestartableElection> waits) {
    watches.forEach(Registration::close);
    watches.clear();
    election.candidacy.enterBy(() -> {});
    List<RestartableElection> all = new ArrayList<>(elections.detach());
    all.add(election);
    all.forEach(waits);
    if (participant != null) {
      // A member would open its client only for this.
      boolean keepsLocks = !isMember || elections.usesLocks();
      drain = new ShutdownDrain(participant, all, keepsLocks, this::otherWorkEnded, afterDrain);
      participant = null;
      campaigns = false;
    }
    return drain;
  }

  private CompletableFuture<Void> otherWorkEnded() {
    return elections.usesLocks() ? otherWork.ended() : CompletableFuture.completedFuture(null);
  }

  /** Returns whether the application has declared a lock, or has run an exclusive task. */
  public boolean usesLocks() {
    return elections.usesLocks();
  }

  /** Returns how much longer a stop that has begun grants locks at most. */
  public synchronized Duration lockTimeLeft() {
    return drain == null ? Duration.ZERO : drain.lockTimeLeft();
  }

  /** Returns what the latest stop has left of {@code election.drain-timeout}. */
  synchronized Duration drainTimeLeft() {
    return drain == null ? Duration.ZERO : drain.timeLeft(drainTimeout);
  }

  /**
   * Drains like {@link #stop}, for an application that goes on after that, as its server and its
   * observers of the shutdown do. Locks last until that stop. A member's last only as long as its
   * running work, since its node must hand over before.
   */
  public void stopAllButLocks() {
    stopAllButLocks(RestartableElection::stopWaiting);
  }

  private void stopAllButLocks(Consumer<RestartableElection> waits) {
    ShutdownDrain begun = beginStop(waits);
    if (begun != null && isMember) {
      begun.finish();
    } else if (begun != null) {
      begun.awaitWork(drainTimeout);
    }
  }

  /** Returns whether a stop has begun, and still grants locks. */
  public synchronized boolean keepsLocks() {
    return drain != null && drain.isInFirstPhase();
  }

  /**
   * Waits for running calls and tasks, releases all leases, and interrupts the calls that remain.
   * {@code election.drain-timeout} limits the wait, counted from {@link #beginStop}, which this
   * method includes.
   */
  public void stop() {
    stop(RestartableElection::stopWaiting);
  }

  private void stop(Consumer<RestartableElection> waits) {
    ShutdownDrain begun = beginStop(waits);
    if (begun != null) {
      begun.finish();
    }
  }

  void suspendAllButLocks() {
    stopAllButLocks(RestartableElection::expectRestart);
  }

  void suspend() {
    stop(RestartableElection::expectRestart);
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
    try {
      RuntimeAdmin.require(running()).transfer(defaultName, target, null);
    } catch (AdminException failure) {
      throw failure.kind() == AdminException.Kind.UNAVAILABLE
          ? new IllegalStateException(failure.getMessage(), failure)
          : new IllegalArgumentException(failure.getMessage(), failure);
    }
  }

  synchronized Optional<RuntimeAdmin.Running> running() {
    return Optional.ofNullable(participant)
        .map(
            present ->
                new RuntimeAdmin.Running(
                    present,
                    Optional.ofNullable(memoryJobs).flatMap(MemoryJobs::existing).or(present::jobs),
                    elections,
                    used,
                    locks.meters(),
                    hasJobsOnEngine,
                    keepsHistory,
                    drainTimeout));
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
    private ClientLocks locks = new ClientLocks(new NameKinds());
    private Runnable afterDrain = () -> {};
    private LeaderCalls otherWork = new LeaderCalls();
    private @Nullable NodeHost host;
    private Supplier<Instruments.Factory> metrics = () -> Instruments.Factory.NONE;
    private @Nullable BooleanSupplier healthCheck;
    private boolean isInProcess;
    private boolean isTestOrDevMode;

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

    /**
     * Sets the work for which the framework does not wait before its beans end. If the application
     * uses locks, a stop grants them until that work has ended.
     */
    public Builder otherWork(LeaderCalls running) {
      this.otherWork = running;
      return this;
    }

    /** Sets the locks, which outlast a runtime whose start is refused. */
    Builder locks(ClientLocks shared) {
      this.locks = shared;
      return this;
    }

    /** Sets what a stop runs when no lease covers any work. */
    Builder afterDrain(Runnable action) {
      this.afterDrain = action;
      return this;
    }

    /**
     * Leaves the node, and the choice between a member and a client, to a host. The default
     * election then waits for {@link #showDefault}, and a backend that is a bean hides a service.
     */
    public Builder host(NodeHost host) {
      this.host = host;
      return this;
    }

    /** Sets the metrics. The supplier is not asked before the start. */
    public Builder metrics(Supplier<Instruments.Factory> metrics) {
      this.metrics = metrics;
      return this;
    }

    /** Sets the check for {@code election.resign-when-unhealthy}. */
    public Builder healthCheck(BooleanSupplier healthy) {
      this.healthCheck = healthy;
      return this;
    }

    /** Says whether the jobs of exclusive names may keep their records in memory. */
    public Builder isTestOrDevMode(boolean isTestOrDevMode) {
      this.isTestOrDevMode = isTestOrDevMode;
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
      Openings openings =
          new Openings(
              ClientKeys.electionOf(application),
              settings,
              container,
              new Backends(settings, resources, loader, host != null));
      if (host != null) {
        return hosted(host, settings, openings);
      }
      QuarkusOnlyKeys.warn(settings);
      ClientKeys client = new ClientKeys(settings);
      if (isInProcess) {
        checkName(openings.name());
        return new ElectionRuntime(this, openings, Mode.BACKEND, openings.inProcess(client));
      }
      Mode mode = Mode.choose(keys, settings, hasDataSource);
      if (mode != Mode.MEMBER) {
        checkName(openings.name());
        settings.warnings().forEach(warning -> QueuedLogger.create().log(Level.WARNING, warning));
      }
      Supplier<Participant> opening =
          switch (mode) {
            case BACKEND ->
                openings.onBackend(client, settings.otherEngine().orElseThrow(), () -> 0);
            case DATABASE -> openings.onSharedDatabase(client, mayBeInMemory);
            case CLIENT -> openings.asClient(client);
            case MEMBER -> openings.asMember(keys, metrics, healthCheck);
          };
      return new ElectionRuntime(this, openings, mode, opening);
    }

    ApplicationFences.Surroundings surroundings() {
      return new ApplicationFences.Surroundings(
          ClientKeys.electionOf(application),
          Settings.unchecked(keys),
          resources,
          loader,
          isInProcess);
    }

    /** Describes the {@link TestEngine} of this application. No key of a server applies to it. */
    Builder behindFakes() {
      Map<String, String> kept = new HashMap<>();
      for (String key :
          List.of("election.campaign", "election.call-wait", "election.schedule.history")) {
        Optional.ofNullable(keys.value(key)).ifPresent(value -> kept.put(key, value));
      }
      return new Builder(KeySource.of(kept), application).container(container).inProcess();
    }

    private ElectionRuntime hosted(NodeHost host, Settings settings, Openings openings) {
      if (host.hasNode()) {
        return new ElectionRuntime(this, openings, Mode.MEMBER, openings.asHostedMember(host));
      }
      ClientKeys client = new ClientKeys(settings);
      Optional<String> engine = settings.otherEngine();
      if (engine.isEmpty()) {
        return new ElectionRuntime(this, openings, Mode.CLIENT, openings.asClient(client));
      }
      IntSupplier id = () -> settings.nodeId().orElse(0);
      return new ElectionRuntime(
          this, openings, Mode.BACKEND, openings.onBackend(client, engine.get(), id));
    }

    private void checkName(String name) {
      try {
        ElectionName.check(name);
      } catch (IllegalArgumentException unusable) {
        throw new StartRefusedException(
            unusable,
            "the application's name '%s' cannot name its election: %s",
            application,
            unusable.getMessage());
      }
    }
  }
}
