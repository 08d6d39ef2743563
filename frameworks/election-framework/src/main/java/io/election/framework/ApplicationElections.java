package io.election.framework;

import io.election.api.Election;
import io.election.api.Elections;
import io.election.api.LeaderOnly.OnFollower;
import io.election.api.admin.ElectionAdmin;
import io.election.api.internal.ReenterableElections;
import io.election.api.log.QueuedLogger;
import io.election.engine.loop.Container;
import io.election.framework.calls.LeaderOnlyMethod;
import io.election.framework.calls.LeaderOnlyRules;
import io.election.framework.fence.ApplicationFences;
import io.election.framework.jobs.CodeScheduler;
import io.election.framework.jobs.JobGuards;
import io.election.framework.jobs.SchedulerHost;
import io.election.member.keys.Settings;
import io.election.member.metrics.JobMetrics;
import io.election.tasks.GuardedCall;
import io.election.tasks.LeaderCalls;
import io.election.tasks.internal.JobRecords;
import java.lang.System.Logger.Level;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The elections and guarded methods of one application, in any framework. It makes the runtime when
 * a bean first needs it. An application that brings its own election beans, as its tests may, has
 * none, and needs neither keys nor a data source. Safe for use by any thread.
 */
public final class ApplicationElections {

  private final Supplier<ElectionRuntime.Builder> description;
  private final ApplicationFences fences;
  private final Map<String, Election> declared = new ConcurrentHashMap<>();
  private final List<JobGuards> jobs = new CopyOnWriteArrayList<>();
  private final Set<Election> guarding = ConcurrentHashMap.newKeySet();

  // Guarded by this.
  private @Nullable ElectionRuntime runtime;
  private boolean isRunning;

  /** Asks for the description of the runtime only when that is needed. */
  public ApplicationElections(Supplier<ElectionRuntime.Builder> description) {
    this.description = description;
    this.fences =
        new ApplicationFences(
            () -> description.get().surroundings(),
            () -> existing().filter(ElectionRuntime::isMember).isPresent());
  }

  /** Returns the fences, which need no runtime. */
  public ApplicationFences fences() {
    return fences;
  }

  /** Returns the runtime, which runs if the application does. */
  public ElectionRuntime runtime() {
    ElectionRuntime made;
    synchronized (this) {
      if (runtime != null) {
        return runtime;
      }
      made = description.get().afterDrain(this::interruptCalls).build();
      runtime = made;
      if (!isRunning) {
        return made;
      }
    }
    // Not under the lock: a start asks the framework for beans.
    try {
      made.start();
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
  public synchronized Optional<ElectionRuntime> existing() {
    return Optional.ofNullable(runtime);
  }

  /**
   * Returns the election of a name that stands in an annotation, and enters it at the first call.
   * After {@link Elections#leave} it does not lead. When {@link Elections#election} enters the name
   * again, it follows that election, with its tasks and listeners.
   *
   * @param all the application's bean
   */
  public Election declared(Elections all, String name) {
    if (!(all instanceof ReenterableElections reenterable)) {
      return all.election(name);
    }
    Election known = declared.get(name);
    if (known != null) {
      return known;
    }
    // Evaluating it now would let old and new replicas lead different elections.
    if (name.matches(".*#\\{.*|\\{.*}")) {
      QueuedLogger.create()
          .log(
              Level.WARNING,
              "the election name '"
                  + name
                  + "' is taken literally; only ${key} and ${key:default} are expanded");
    }
    RestartableElection lasting = new RestartableElection(Container.NONE);
    reenterable.follow(name, lasting::attach);
    return Objects.requireNonNullElse(declared.putIfAbsent(name, lasting), lasting);
  }

  /**
   * Guards a method that has passed the rules. A stop interrupts its calls after the drain.
   *
   * @param name the expanded name of the election, for messages; empty for the default election
   */
  public LeaderOnlyMethod guard(
      Method method, OnFollower onFollower, String name, Election election, LeaderOnlyRules rules) {
    guarding.add(election);
    return new LeaderOnlyMethod(method, onFollower, name, election, rules);
  }

  /**
   * Makes the guards of scheduled methods.
   *
   * @param metrics is asked when a job is declared
   */
  public JobGuards jobs(Settings settings, Supplier<JobMetrics> metrics) {
    JobGuards guards = new JobGuards(settings, metrics, this::jobRecords, fences::store);
    jobs.add(guards);
    return guards;
  }

  /**
   * An election that the application brings or fakes has no records, nor has one before its start.
   */
  private Optional<JobRecords> jobRecords(Election election) {
    return election instanceof RestartableElection && LeaderCalls.of(election) != null
        ? existing().map(ElectionRuntime::jobRecords)
        : Optional.empty();
  }

  /** Makes the scheduler of jobs in code. A stop interrupts their runs after the drain. */
  public CodeScheduler scheduler(Settings settings, JobGuards guards, SchedulerHost host) {
    return new CodeScheduler(
        guards,
        host,
        name -> {
          Election election = host.election(name);
          guarding.add(election);
          return new CodeScheduler.Entered(
              election,
              SchedulerMark.of(name, election, settings),
              () -> existing().ifPresent(made -> made.rejoin(name)));
        },
        this::jobRecords);
  }

  /** Returns the operator's interface. It makes no runtime. */
  public ElectionAdmin admin() {
    return new RuntimeAdmin(() -> existing().flatMap(ElectionRuntime::running), jobs);
  }

  /** Returns the scheduled methods that are overdue or cannot run (rule J12). */
  public List<String> overdueJobs() {
    return jobs.stream().flatMap(guards -> guards.overdue().stream()).toList();
  }

  /** Interrupts the guarded calls that have outlasted the last drain (rule R3). */
  public void interruptCalls() {
    GuardedCall.interruptAll(guarding);
  }

  /** Starts the runtime, now or when it is made. */
  public void start() {
    fences.requireTable();
    setRunning(true).ifPresent(ElectionRuntime::start);
  }

  /** See {@link ElectionRuntime#beginStop}. */
  public void beginStop() {
    setRunning(false).ifPresent(ElectionRuntime::beginStop);
  }

  /** Stops, but keeps the stages of {@link Election#whenLeader} for the next start. */
  public void suspend() {
    setRunning(false).ifPresent(ElectionRuntime::suspend);
  }

  /** See {@link ElectionRuntime#stop}. */
  public void stop() {
    setRunning(false).ifPresent(ElectionRuntime::stop);
    fences.close();
  }

  private synchronized Optional<ElectionRuntime> setRunning(boolean runs) {
    isRunning = runs;
    return existing();
  }
}
