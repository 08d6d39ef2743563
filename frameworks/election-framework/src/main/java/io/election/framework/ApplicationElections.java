package io.election.framework;

import io.election.api.Election;
import io.election.api.Elections;
import io.election.api.Fenced;
import io.election.api.admin.ElectionAdmin;
import io.election.api.internal.ReenterableElections;
import io.election.api.internal.TestKit;
import io.election.api.log.QueuedLogger;
import io.election.engine.loop.Container;
import io.election.framework.calls.RefusedMethods;
import io.election.framework.calls.internal.ClientLocks;
import io.election.framework.calls.internal.Deliveries;
import io.election.framework.calls.internal.GuardDeclaration;
import io.election.framework.calls.internal.GuardedMethod;
import io.election.framework.calls.internal.JobTurns;
import io.election.framework.calls.internal.LeaderGuard;
import io.election.framework.calls.internal.LockGuard;
import io.election.framework.calls.internal.NameKinds;
import io.election.framework.fence.ApplicationFences;
import io.election.framework.internal.Backends;
import io.election.framework.internal.WeakValues;
import io.election.framework.internal.elections.RestartableElection;
import io.election.framework.internal.fakes.FakeLocks;
import io.election.framework.jobs.CodeScheduler;
import io.election.framework.jobs.CronTimer;
import io.election.framework.jobs.JobGuards;
import io.election.framework.jobs.JobThreadsKey;
import io.election.framework.jobs.RealReplicas;
import io.election.framework.jobs.SchedulerHost;
import io.election.framework.jobs.StagedEvents;
import io.election.framework.jobs.StagedFirings;
import io.election.member.keys.CampaignChoice;
import io.election.member.keys.Settings;
import io.election.member.keys.StartRefusedException;
import io.election.member.metrics.JobMetrics;
import io.election.member.metrics.internal.LockMeters;
import io.election.tasks.internal.JobListeners;
import io.election.tasks.internal.JobRecords;
import io.election.tasks.internal.ScheduledJob;
import io.election.tasks.internal.calls.CallStop;
import io.election.tasks.internal.calls.NameLock;
import io.election.tasks.internal.work.LeaderCalls;
import io.election.tasks.schedule.JobMachine;
import io.election.tasks.schedule.JobSpec;
import java.lang.System.Logger.Level;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The elections and guarded methods of one application, in any framework. It makes the runtime when
 * a bean first needs it. An application that brings its own election beans, as its tests may, has
 * none, and needs neither keys nor a data source. Safe for use by any thread.
 */
public final class ApplicationElections {

  private final Supplier<ElectionRuntime.Builder> description;
  private final ApplicationFences fences;
  private final TestEngine testEngine;
  private final FakeLocks fakes;
  private final ClientLocks locks;
  private final NameKinds kinds = new NameKinds();
  private final Deliveries deliveries = new Deliveries();
  private final JobListeners jobListeners = JobListeners.in(this::container);
  private final WeakValues<Election> lasting = new WeakValues<>();

  /** Keeps those that stand in annotations. One that only jobs in code have used may be freed. */
  private final Map<String, Election> declared = new ConcurrentHashMap<>();

  private final Map<String, CronTimer> timers = new ConcurrentHashMap<>();
  private final List<JobGuards> jobs = new CopyOnWriteArrayList<>();
  private final List<CodeScheduler> schedulers = new CopyOnWriteArrayList<>();

  /** The election of each job that the framework will declare later, by its method. */
  private final Map<String, String> foreseenJobs = new ConcurrentHashMap<>();

  /** A call keeps its election in this set. */
  private final Set<Election> guarding =
      Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

  /** Null before the first job, and outside tests and dev mode. */
  private final AtomicReference<@Nullable RealReplicas> replicas = new AtomicReference<>();

  private volatile boolean hasAskedForReplicas;

  /** Null before the first call of a job's method, since the answer needs the beans. */
  private volatile @Nullable Boolean isOrdinaryTest;

  /** The fake of a test that fires all jobs. */
  private volatile TestKit.@Nullable Scheduler fakeScheduler;

  // Guarded by this.
  private volatile @Nullable ElectionRuntime runtime;
  private Consumer<ElectionRuntime> latestStart = made -> {};

  /** Asks for the description of the runtime only when that is needed. */
  public ApplicationElections(Supplier<ElectionRuntime.Builder> description) {
    this.description = description;
    this.testEngine = new TestEngine(description, kinds);
    this.fakes = testEngine.fakes;
    this.locks = new ClientLocks(kinds);
    this.fences =
        new ApplicationFences(
            () -> description.get().surroundings(),
            () -> existing().filter(ElectionRuntime::isMember).isPresent());
  }

  /** Returns the fences, which need no runtime. */
  public ApplicationFences fences() {
    return fences;
  }

  /** Returns the meters of all locks. A runtime shows them in its metrics. */
  public LockMeters lockMeters() {
    return locks.meters();
  }

  /** Returns the uses of names. A framework adds a lock before it asks for that election. */
  public NameKinds kinds() {
    return kinds;
  }

  /** Returns the place where the start notes the message listeners. */
  public Deliveries deliveries() {
    return deliveries;
  }

  /**
   * O13: enters the locks, and refuses each use of their names that needs a lasting leader.
   *
   * @param entering returns the election of a name by way of {@link #declared}
   * @param foreseen the jobs that the framework has not declared yet
   */
  public void checkLocks(
      Consumer<String> entering, List<JobSpec> foreseen, RefusedMethods refusals) {
    for (String name : kinds.annotatedLocks()) {
      List<String> conflicts = kinds.conflicts(name);
      conflicts.forEach(refusals::add);
      if (conflicts.isEmpty()) {
        refusals.attempt(() -> entering.accept(name));
      }
    }
    known(foreseen).forEach(job -> refusals.attempt(() -> requireFit(job)));
  }

  private void requireFit(JobSpec job) {
    if (kinds.isExclusive(job.election())) {
      boolean hasStore =
          isSteered()
              || fakes.steers(job.election())
              || existing().filter(ElectionRuntime::locksLackJobStore).isEmpty();
      Optional<String> unfit = JobMachine.unfitForLock(job, hasStore);
      if (unfit.isPresent()) {
        throw new StartRefusedException("job %s %s", job.method(), unfit.get());
      }
    }
  }

  /**
   * J19 and J21: refuses the jobs that would lose firings. To be called once, before the jobs
   * start. It may wait for the job store.
   *
   * @param foreseen the jobs that the framework has not declared yet
   * @param injectsScheduler whether the application may schedule jobs in code later
   * @throws StartRefusedException with a line for each job
   */
  public void checkJobs(List<JobSpec> foreseen, BooleanSupplier injectsScheduler) {
    List<JobSpec> all = known(foreseen).toList();
    List<ScheduledJob> timers = jobs.stream().flatMap(JobGuards::jobs).toList();
    // The jobs of a lock have a rule of their own.
    List<JobSpec> ofLeaders =
        all.stream().filter(job -> !kinds.isExclusive(job.election())).toList();
    jobStart().ifPresent(start -> start.check(all, ofLeaders, timers, injectsScheduler));
  }

  /**
   * J19: refuses a job store that refuses the jobs. To be called once, after the start-up code of
   * the application, which may create the table. Jobs wait until then. It may wait for the job
   * store.
   *
   * @param foreseen the jobs that the framework has not declared yet
   * @throws StartRefusedException with the store's reason
   */
  public void checkJobStore(List<JobSpec> foreseen) {
    jobStart().ifPresent(start -> start.checkAccess(known(foreseen).toList()));
  }

  private Optional<JobStart> jobStart() {
    return existing()
        .filter(made -> made.campaign() != CampaignChoice.NEVER && !isSteered())
        .map(ElectionRuntime::jobStart);
  }

  /**
   * Logs what this application guards. To be called once, at the end of its start.
   *
   * @param foreseen the jobs that the framework has not declared yet
   * @param listeners the number of guarded message listeners
   * @param dashboard its place, if the application serves one
   */
  public void logStart(List<JobSpec> foreseen, int listeners, Optional<String> dashboard) {
    StartLine line =
        new StartLine(
            known(foreseen).map(job -> List.of(job.method(), job.name())).distinct().count(),
            kinds.annotatedLocks().size(),
            listeners,
            existing().flatMap(ElectionRuntime::idleDefault),
            dashboard);
    QueuedLogger.create().log(Level.INFO, line.text());
  }

  /** Returns whether a job is declared. */
  public boolean hasJobs() {
    return known(List.of()).findAny().isPresent();
  }

  private Stream<JobSpec> known(List<JobSpec> foreseen) {
    return Stream.of(
            foreseen.stream(),
            jobs.stream().flatMap(JobGuards::declared),
            schedulers.stream().flatMap(CodeScheduler::declared))
        .flatMap(all -> all);
  }

  private void makeExclusive(Elections all, String name) {
    Optional<String> obstacle =
        all instanceof ReenterableElections ours
            ? ours.makeExclusive(name)
            : Optional.of(
                "the application has an Elections bean of its own, which grants no locks to methods; remove that bean, or let it extend FakeElections in a test");
    if (obstacle.isPresent()) {
      throw new StartRefusedException("%s", kinds.refusal(name, obstacle.get()));
    }
  }

  /** Returns the runtime, which runs if the application does. */
  public ElectionRuntime runtime() {
    ElectionRuntime made;
    Consumer<ElectionRuntime> start;
    synchronized (this) {
      if (runtime != null) {
        return runtime;
      }
      made = description.get().locks(locks).afterDrain(this::interruptCalls).build();
      made.expectJobs(this::expectsJob);
      made.shareJobListeners(jobListeners);
      runtime = made;
      start = latestStart;
    }
    // Not under the lock: a start asks the framework for beans.
    try {
      start.accept(made);
      return made;
    } catch (RuntimeException refused) {
      // The next caller is refused too, and gets no election that never leads.
      synchronized (this) {
        runtime = null;
      }
      made.stop();
      throw refused;
    }
  }

  /** Returns the runtime, if a bean has needed it. */
  public Optional<ElectionRuntime> existing() {
    ElectionRuntime present = runtime;
    if (present != null) {
      // S7: callers and the loop of the jobs both ask.
      return Optional.of(present);
    }
    synchronized (this) {
      return Optional.ofNullable(runtime);
    }
  }

  /**
   * Returns the election of a name that stands in an annotation, and enters it at the first call.
   * After {@link Elections#leave} it does not lead. When {@link Elections#election} enters the name
   * again, it follows that election, with its tasks and listeners.
   *
   * @param all the application's bean
   * @throws StartRefusedException if the name is exclusive, and cannot be a lock
   */
  public Election declared(Elections all, String name) {
    if (kinds.annotatedLocks().contains(name)) {
      makeExclusive(all, name);
    }
    if (!(all instanceof ReenterableElections reenterable)) {
      return all.election(name);
    }
    Election known = declared.get(name);
    if (known == null) {
      known = lasting.get(name, () -> follow(reenterable, name));
      declared.put(name, known);
    }
    return known;
  }

  private WeakValues.Made<Election> follow(ReenterableElections all, String name) {
    // Evaluating it now would let old and new replicas lead different elections.
    if (name.matches(".*#\\{.*|\\{.*}")) {
      QueuedLogger.create()
          .log(
              Level.WARNING,
              "the election name '"
                  + name
                  + "' is taken literally; only ${key} and ${key:default} are expanded");
    }
    RestartableElection election =
        new RestartableElection(Container.NONE, () -> kinds.isExclusive(name));
    WeakReference<RestartableElection> weak = new WeakReference<>(election);
    UnaryOperator<Election> shown = UnaryOperator.identity();
    if (all instanceof TestKit.Locks ofTest) {
      fences.serveTest();
      shown = fake -> fakes.steered(ofTest, name, fake);
    }
    Consumer<Election> follower = attaching(weak, shown);
    all.follow(name, follower);
    return new WeakValues.Made<>(election, () -> all.unfollow(name, follower));
  }

  private static Consumer<Election> attaching(
      WeakReference<RestartableElection> weak, UnaryOperator<Election> shown) {
    return entered ->
        Optional.ofNullable(weak.get()).ifPresent(own -> own.attach(shown.apply(entered)));
  }

  /**
   * Builds the guard of a method that has passed the rules. It remembers what it has logged, so a
   * framework keeps one for each method of a bean class. A stop interrupts its calls after the
   * drain.
   *
   * @param entering returns the method's election; a named one by way of {@link #declared}
   * @param hooking is asked only if the method is fenced
   * @throws StartRefusedException if its name cannot be a lock, or it cannot be fenced
   */
  public GuardedMethod guard(
      GuardDeclaration method,
      Supplier<Election> entering,
      Supplier<ApplicationFences.Hooking> hooking) {
    // The start does not see every class, such as a servlet or a library without an index.
    kinds.add(method);
    Election election = entering.get();
    guarding.add(election);
    if (election instanceof TestKit) {
      fences.serveTest();
    }
    Fenced fenced = method.fenced();
    GuardedMethod.Around fence =
        fenced != null
            ? fences.around(
                method.method(), fenced, method.election(), method.rules(), hooking.get())
            : null;
    String name = method.election();
    if (!method.isExclusive() && !kinds.isExclusive(name)) {
      return new LeaderGuard(
          method,
          election,
          locks::absence,
          fence,
          new JobTurns(locks, this::container, this::isOrdinaryTest),
          deliveries);
    }
    return new LockGuard(
        method, election, locks::absence, fence, fakes.steers(name) ? fakes : locks);
  }

  private boolean isOrdinaryTest() {
    Boolean known = isOrdinaryTest;
    if (known == null) {
      known = fences.isOrdinaryTest();
      isOrdinaryTest = known;
    }
    return known;
  }

  private Container container() {
    return existing().map(ElectionRuntime::container).orElse(Container.NONE);
  }

  /** Returns a schedule of a method, by the key that its timers have. */
  public Optional<ScheduledJob> jobOf(Object method) {
    return jobs.stream().flatMap(guards -> guards.ofMethod(method).stream()).findFirst();
  }

  /** O1: makes the calls of a name respect the runs of a job that is not declared yet. */
  public void foreseeJob(String method, String name) {
    foreseenJobs.put(method, name);
  }

  /** Ends {@link #foreseeJob}, after the job was declared. */
  public void declaredJob(String method) {
    foreseenJobs.remove(method);
  }

  /** In the order in which a job passes these stages. It takes no lock. */
  private boolean expectsJob(String name) {
    return foreseenJobs.containsValue(name)
        || schedulers.stream().anyMatch(scheduler -> scheduler.expects(name::equals))
        || jobs.stream().anyMatch(guards -> guards.expects(name));
  }

  /** Leaves all firings to a test's fake. To be called before {@link #jobs}. */
  public void steerBy(TestKit.Scheduler fake) {
    fences.serveTest();
    fakeScheduler = fake;
  }

  /** Returns the listeners of all jobs, which need no runtime. */
  public JobListeners jobListeners() {
    return jobListeners;
  }

  /** Lets the listeners of a test's fake and those of the application hear the same events. */
  public void shareEventsWith(TestKit.Jobs fake) {
    new StagedEvents(jobListeners).shareWith(fake);
  }

  /** J31: lets the listeners of jobs finish, in the time that a stop has left. */
  public void drainJobEvents() {
    jobListeners.drain(existing().map(ElectionRuntime::drainTimeLeft).orElse(Duration.ZERO));
  }

  private boolean isSteered() {
    return fakeScheduler != null;
  }

  /**
   * Makes the guards of scheduled methods.
   *
   * @param metrics is asked when a job is declared
   */
  public JobGuards jobs(Settings settings, Supplier<JobMetrics> metrics) {
    JobGuards guards =
        new JobGuards(
            settings, metrics, this::jobRecords, fences::store, isSteered(), this::realReplicas);
    // Spring's child contexts have their own guards, and may write to one registry.
    jobs.stream().findFirst().ifPresent(guards::shareMetersOf);
    guards.sendEventsTo(jobListeners);
    jobs.add(guards);
    return guards;
  }

  private Optional<RealReplicas> realReplicas() {
    if (!hasAskedForReplicas) {
      // Not under the lock: the surroundings ask the framework for beans.
      fences.ofLoneRun().ifPresent(run -> replicas.compareAndSet(null, watchOf(run)));
      hasAskedForReplicas = true;
    }
    return Optional.ofNullable(replicas.get());
  }

  private static RealReplicas watchOf(ApplicationFences.Surroundings run) {
    Backends backends = new Backends(run.settings(), run.resources(), run.loader(), false);
    return new RealReplicas(run.defaultElection(), () -> backends.openHolders(RealReplicas.TTL));
  }

  /**
   * An election that the application brings has no records, nor has one before its start. A fake
   * has them only with a fake scheduler, or as a lock.
   */
  private Optional<JobRecords> jobRecords(Election election) {
    if (isSteered() || (election instanceof RestartableElection ours && ours.isSteeredLock())) {
      return Optional.of(testEngine.runtime().jobRecords());
    }
    return election instanceof RestartableElection && LeaderCalls.of(election) != null
        ? existing()
            .map(
                made ->
                    NameLock.isExclusive(election) ? made.jobRecordsOfLocks() : made.jobRecords())
        : Optional.empty();
  }

  /** J27: makes a timer whose name is not known yet. */
  public CronTimer cronTimer(Supplier<Optional<String>> name) {
    // X9: a test or dev mode that elects alone must not take a firing away from real replicas.
    return new CronTimer(
        name,
        () ->
            existing()
                .filter(_ -> realReplicas().isEmpty())
                .map(ElectionRuntime::jobRecordsOfTimers));
  }

  /** Returns the timer of this name, which is the same on all replicas. */
  public CronTimer cronTimer(String name) {
    return timers.computeIfAbsent(name, _ -> cronTimer(() -> Optional.of(name)));
  }

  /** Makes the scheduler of jobs in code. A stop interrupts their runs after the drain. */
  public CodeScheduler scheduler(Settings settings, JobGuards guards, SchedulerHost host) {
    JobThreadsKey.warnIfIgnored(settings, host);
    CodeScheduler scheduler =
        new CodeScheduler(
            guards,
            host,
            name -> {
              boolean isAnnotated = declared.containsKey(name);
              Election election = host.election(name);
              if (!isAnnotated) {
                declared.remove(name);
              }
              guarding.add(election);
              return new CodeScheduler.Entered(
                  election,
                  SchedulerMark.of(name, election),
                  () -> existing().ifPresent(made -> made.rejoin(name)));
            },
            this::jobRecords,
            this::requireFit);
    schedulers.add(scheduler);
    Optional.ofNullable(fakeScheduler)
        .ifPresent(
            fake ->
                fake.steer(
                    scheduler,
                    new StagedFirings(jobs, admin(), new StagedEvents(jobListeners))::fire));
    return scheduler;
  }

  /** Returns the operator's interface. It makes no runtime. */
  public ElectionAdmin admin() {
    return new RuntimeAdmin(
        () ->
            isSteered()
                ? testEngine.runtime().running()
                : existing().flatMap(ElectionRuntime::running),
        jobs);
  }

  /** Returns the scheduled methods that are overdue or cannot run (rule J12). */
  public List<String> overdueJobs() {
    return jobs.stream().flatMap(guards -> guards.overdue().stream()).toList();
  }

  /** Stops the guarded calls that have outlasted the last drain (rule R3). */
  public void interruptCalls() {
    CallStop.stopAll(guarding);
  }

  /** See {@link ElectionRuntime#startLocks}. */
  public void startLocks() {
    start(ElectionRuntime::startLocks);
  }

  /** Starts the runtime, now or when it is made. */
  public void start() {
    fences.requireTable();
    start(ElectionRuntime::start);
  }

  private void start(Consumer<ElectionRuntime> start) {
    locks.setStopping(false);
    testEngine.start();
    Optional.ofNullable(replicas.get()).ifPresent(RealReplicas::start);
    setStart(start).ifPresent(start);
  }

  /** See {@link ElectionRuntime#beginStop}. */
  public void beginStop() {
    setStopped().ifPresent(ElectionRuntime::beginStop);
  }

  /** See {@link ElectionRuntime#stopAllButLocks}. */
  public void stopAllButLocks() {
    // An observer of the shutdown may be the first bean that needs the runtime.
    setStopped(ElectionRuntime::startLocksOfStop).ifPresent(ElectionRuntime::stopAllButLocks);
  }

  /** The same ahead of {@link #suspend}. */
  public void suspendAllButLocks() {
    setStopped().ifPresent(ElectionRuntime::suspendAllButLocks);
  }

  /** Stops, but keeps the stages of {@link Election#whenLeader} for the next start. */
  public void suspend() {
    setStopped().ifPresent(ElectionRuntime::suspend);
    drainJobEvents();
  }

  /** See {@link ElectionRuntime#stop}. */
  public void stop() {
    setStopped().ifPresent(ElectionRuntime::stop);
    testEngine.stop();
    drainJobEvents();
    fences.close();
  }

  private Optional<ElectionRuntime> setStopped() {
    return setStopped(made -> {});
  }

  private Optional<ElectionRuntime> setStopped(Consumer<ElectionRuntime> lateStart) {
    schedulers.forEach(CodeScheduler::warnOfUnaskedExit);
    locks.setStopping(true);
    Optional.ofNullable(replicas.get()).ifPresent(RealReplicas::stop);
    return setStart(lateStart);
  }

  private synchronized Optional<ElectionRuntime> setStart(Consumer<ElectionRuntime> start) {
    latestStart = start;
    return existing();
  }
}
