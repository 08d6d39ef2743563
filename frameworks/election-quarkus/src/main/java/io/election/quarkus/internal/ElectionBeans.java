package io.election.quarkus.internal;

import io.election.api.Election;
import io.election.api.Elections;
import io.election.api.admin.ElectionAdmin;
import io.election.api.internal.ReenterableElections;
import io.election.api.internal.TestKit;
import io.election.api.thread.DaemonThreads;
import io.election.engine.loop.Container;
import io.election.framework.ApplicationElections;
import io.election.framework.ElectionRuntime;
import io.election.framework.calls.NameTemplate;
import io.election.framework.calls.RefusedMethods;
import io.election.framework.calls.internal.GuardDeclaration;
import io.election.framework.calls.internal.GuardedMethod;
import io.election.framework.calls.internal.NameKinds;
import io.election.framework.fence.ApplicationFences;
import io.election.framework.fence.JtaHook;
import io.election.framework.internal.FenceRows;
import io.election.framework.internal.GuardAnnotation;
import io.election.framework.internal.JobObservers;
import io.election.framework.internal.elections.UsedElections;
import io.election.framework.jobs.CodeScheduler;
import io.election.framework.jobs.CronTimer;
import io.election.framework.jobs.JobGuards;
import io.election.framework.jobs.SchedulerHost;
import io.election.member.keys.Settings;
import io.election.member.metrics.Instruments;
import io.election.member.metrics.JobMetrics;
import io.election.tasks.internal.work.LeaderCalls;
import io.quarkus.arc.Arc;
import io.quarkus.arc.InjectableBean;
import io.quarkus.arc.Subclass;
import io.quarkus.vertx.http.runtime.CurrentVertxRequest;
import io.smallrye.common.annotation.Identifier;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Default;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.literal.NamedLiteral;
import jakarta.inject.Singleton;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.eclipse.microprofile.config.Config;
import org.jspecify.annotations.Nullable;

/** Connects the beans of a Quarkus application to the runtime that all frameworks share. */
@Singleton
public class ElectionBeans {

  /** The priority at which a shutdown ends the locks: after the application's own observers. */
  public static final int END_OF_LOCKS = Integer.MAX_VALUE - 1;

  private final ApplicationElections application;
  private final LeaderCalls plainFirings = new LeaderCalls();
  private final Config config;
  private final Instance<Election> elections;
  private final Instance<Elections> named;
  private final Instance<TestKit.Scheduler> fakeScheduler;
  private final Queue<Consumer<UsedElections>> waiting = new ArrayDeque<>();
  private final Map<Use, GuardedMethod> methods = new ConcurrentHashMap<>();
  private @Nullable JobGuards guards;
  private volatile @Nullable CodeScheduler inCode;
  private volatile boolean hasStopped;
  private volatile boolean hasDefaultJobInCode;

  /** An inherited method may have another annotation in each bean. */
  private record Use(Class<?> bean, Method method, GuardAnnotation annotation) {}

  ElectionBeans(
      Instance<ElectionRuntime.Builder> description,
      Config config,
      @Any Instance<Election> elections,
      Instance<Elections> named,
      Instance<NameUses> nameUses,
      Instance<TestKit.Scheduler> fakeScheduler,
      Instance<FenceRows> rows,
      Instance<FoundListeners> listeners) {
    this.application = new ApplicationElections(() -> description.get().otherWork(plainFirings));
    this.config = config;
    this.elections = elections;
    this.named = named;
    this.fakeScheduler = fakeScheduler;
    application.fences().chooseRowsBy(() -> hasOwnElection() ? FenceRows.SHARED : rows.get());
    nameUses.forEach(this::addNames);
    listeners.forEach(found -> found.addTo(application.deliveries()));
    // An election works as soon as it is injected, so the start may wait for whenLeader().
    application.start();
  }

  /** O13: notes the locks before any bean can enter their names. */
  private void addNames(NameUses uses) {
    NameKinds names = application.kinds();
    if (!uses.exclusive().isEmpty()) {
      expanding(uses.exclusive(), (name, place) -> names.addGuarded(name, true, place));
      expanding(uses.leaderOnly(), (name, place) -> names.addGuarded(name, false, place));
      expanding(uses.lasting(), names::addLasting);
    }
  }

  private void expanding(Map<String, String> places, BiConsumer<String, String> action) {
    for (Map.Entry<String, String> use : places.entrySet()) {
      try {
        action.accept(expanded(use.getKey()), use.getValue());
      } catch (IllegalArgumentException unusable) {
        // The extension's check of the names refuses the start.
      }
    }
  }

  /** See {@link ApplicationElections#checkLocks}. */
  public void checkLocks(RefusedMethods refusals) {
    application.checkLocks(name -> application.declared(named.get(), name), List.of(), refusals);
  }

  /** See {@link ApplicationElections#checkJobs}. */
  public void checkJobs(boolean injectsScheduler) {
    if ((injectsScheduler || application.hasJobs()) && !hasOwnElection() && !hasOwnElections()) {
      // A job asks for its election only when it starts.
      runtime();
    }
    application.checkJobs(List.of(), () -> injectsScheduler);
  }

  /** See {@link ApplicationElections#checkJobStore}. */
  public void checkJobStore() {
    application.checkJobStore(List.of());
  }

  /** See {@link ApplicationElections#logStart}. */
  public void logStart(Optional<String> dashboard) {
    application.logStart(List.of(), 0, dashboard);
  }

  private boolean hasOwnElections() {
    return named.isResolvable()
        && !((InjectableBean<?>) named.getHandle().getBean()).isDefaultBean();
  }

  /** Returns the runtime, and starts it at the first call. */
  public synchronized ElectionRuntime runtime() {
    ElectionRuntime runtime = application.runtime();
    while (!waiting.isEmpty()) {
      waiting.remove().accept(runtime.used());
    }
    return runtime;
  }

  /** Passes on the elections that need a leader, now or when a bean first needs the runtime. */
  public synchronized void withUsedElections(Consumer<UsedElections> action) {
    application
        .existing()
        .map(ElectionRuntime::used)
        .ifPresentOrElse(action, () -> waiting.add(action));
  }

  /** Records the meters of locks from now on. */
  public void showLocks(Instruments.Factory metrics) {
    application.lockMeters().showIn(metrics);
  }

  /** Returns whether the application has replaced the default election, as its tests may. */
  public boolean hasOwnElection() {
    InjectableBean<?> bean = bean("");
    return !bean.isDefaultBean()
        || !bean.getBeanClass().getPackageName().equals("io.election.quarkus");
  }

  /**
   * Returns the election of an annotation, for guards and observers.
   *
   * @param written the name before it is expanded; empty for the default election
   */
  public Election election(String written) {
    // First, because making the bean pins its name; a pinned name that was left stays out.
    Election election = select(written).get();
    return isOfExtension(written) && named.get() instanceof ReenterableElections
        ? application.declared(named.get(), expanded(written))
        : election;
  }

  /**
   * Returns the guard of a method that has passed the rules. All objects of a bean share it.
   *
   * @param target null for a static method
   */
  public GuardedMethod guard(@Nullable Object target, Method method, GuardAnnotation annotation) {
    Class<?> type = target == null ? method.getDeclaringClass() : target.getClass();
    Use use = new Use(target instanceof Subclass ? type.getSuperclass() : type, method, annotation);
    GuardedMethod guard = methods.get(use);
    // Not computeIfAbsent: making the election's bean may call another guarded method.
    if (guard == null) {
      // The start has checked the transaction, with the interceptor bindings of the build.
      guard =
          application
              .guard(
                  declaration(use), () -> election(annotation.name()), () -> JtaHook.hooking(true))
              .ofJob(() -> application.jobOf(method))
              .withRequests(ElectionBeans::isInRequest);
      guard = Objects.requireNonNullElse(methods.putIfAbsent(use, guard), guard);
    }
    return guard;
  }

  /** Only the request scope of a real request has a routing context. */
  private static boolean isInRequest() {
    return Arc.container().requestContext().isActive()
        && Arc.container().instance(CurrentVertxRequest.class).get().getCurrent() != null;
  }

  /** Checks a guarded method before its first call. */
  public void declare(Class<?> bean, Method method, GuardAnnotation annotation) {
    application.kinds().add(declaration(new Use(bean, method, annotation)));
  }

  private GuardDeclaration declaration(Use use) {
    return GuardDeclaration.read(
        use.bean(),
        use.method(),
        use.annotation().withName(name(use.annotation().name())),
        kind -> GuardAnnotation.find(use.method(), kind),
        BuildRules.GUARDED,
        this::key);
  }

  /** See {@link GuardDeclaration#waitOf}. */
  public @Nullable Duration waitOf(String method, String written) {
    return GuardDeclaration.waitOf(method, written, this::key);
  }

  private Optional<String> key(String name) {
    return config.getOptionalValue(name, String.class);
  }

  /** Returns the fences of guarded methods. */
  public ApplicationFences fences() {
    return application.fences();
  }

  /** See {@link ApplicationElections#cronTimer(String)}. */
  public CronTimer cronTimer(String name) {
    return application.cronTimer(name);
  }

  /** Returns the name of an annotation's election, with its expressions expanded. */
  public String name(String written) {
    return isOfExtension(written) ? expanded(written) : written;
  }

  /** Tells the application's observers and the fakes of a test about the runs of jobs. */
  public void publishJobEvents(Container container, Iterable<TestKit.Jobs> fakes) {
    JobObservers.relay(application.jobListeners(), Arc.container().beanManager(), container);
    fakes.forEach(application::shareEventsWith);
  }

  /** Returns whether a test fires the jobs. */
  public boolean hasFakeScheduler() {
    return fakeScheduler.isResolvable();
  }

  /** Returns the guards of all jobs, and makes them at the first call. */
  public synchronized JobGuards jobs(Settings settings, JobMetrics metrics) {
    if (guards == null) {
      if (hasFakeScheduler()) {
        application.steerBy(fakeScheduler.get());
      }
      guards = application.jobs(settings, () -> metrics);
    }
    return guards;
  }

  /** See {@link ApplicationElections#scheduler}. */
  public CodeScheduler scheduler(Settings settings, JobGuards jobs, SchedulerHost host) {
    CodeScheduler made = application.scheduler(settings, jobs, host);
    inCode = made;
    return made;
  }

  /** Like {@link #election}, for a name that need not stand in any annotation. */
  public Election electionInCode(String name) {
    if (name.isEmpty()) {
      hasDefaultJobInCode = true;
    }
    return select(name).isUnsatisfied() ? application.declared(named.get(), name) : election(name);
  }

  /** Returns whether a job in code has used the default election, which the build cannot see. */
  public boolean hasDefaultJobInCode() {
    return hasDefaultJobInCode;
  }

  /** Returns whether the application has entered this named election, or guards a method by it. */
  public boolean usesNamedElection(String name) {
    return application.kinds().isElection(name);
  }

  /** Returns the operator's interface. A replica without work may have needed no runtime yet. */
  public ElectionAdmin admin() {
    if (!hasOwnElection()) {
      runtime();
    }
    return application.admin();
  }

  /** See {@link ApplicationElections#overdueJobs}. */
  public List<String> overdueJobs() {
    return application.overdueJobs();
  }

  /** See {@link ElectionRuntime#stopAllButLocks}. */
  public void stopAllButLocks() {
    application.stopAllButLocks();
  }

  /** See {@link ElectionRuntime#keepsLocks}. */
  public boolean keepsLocks() {
    return application.existing().filter(ElectionRuntime::keepsLocks).isPresent();
  }

  /** See {@link ElectionRuntime#usesLocks}. */
  public boolean usesLocks() {
    return application.existing().filter(ElectionRuntime::usesLocks).isPresent();
  }

  /** O10: keeps the locks for a firing that is no job, until the result is completed. */
  public CompletableFuture<Void> beginPlainFiring() {
    return plainFirings.begin("a @LeaderOnly call");
  }

  /** See {@link ElectionRuntime#lockTimeLeft}. */
  public Duration lockTimeLeft() {
    return application.existing().map(ElectionRuntime::lockTimeLeft).orElse(Duration.ZERO);
  }

  /** Drains all work and releases all leases. A member's node keeps running. */
  public void stop() {
    hasStopped = true;
    application.stop();
  }

  /**
   * Stops like an ordinary shutdown, but on a daemon thread, and returns at once. That thread looks
   * up no bean, so the container may close meanwhile.
   */
  public void stopInBackground() {
    hasStopped = true;
    DaemonThreads.named("election-failed-start", this::stopWithJobs).start();
  }

  private void stopWithJobs() {
    stop();
    interruptCalls();
    Optional.ofNullable(inCode).ifPresent(CodeScheduler::stop);
    existingJobs().ifPresent(JobGuards::close);
  }

  private synchronized Optional<JobGuards> existingJobs() {
    return Optional.ofNullable(guards);
  }

  /** Returns whether a stop has begun to release the leases. */
  public boolean hasStopped() {
    return hasStopped;
  }

  /** Returns the instance of a singleton without creating it. */
  public static <T> Optional<T> existing(Instance<T> singleton) {
    return Optional.ofNullable(
        Arc.container().getActiveContext(Singleton.class).get(singleton.getHandle().getBean()));
  }

  /** Interrupts the guarded calls that have outlasted the drain. */
  public void interruptCalls() {
    application.interruptCalls();
  }

  private boolean isOfExtension(String written) {
    InjectableBean<?> bean = bean(written);
    return bean.getKind() == InjectableBean.Kind.SYNTHETIC
        && bean.getQualifiers().contains(Identifier.Literal.of(written));
  }

  private String expanded(String written) {
    return NameTemplate.expand(written, this::key);
  }

  private InjectableBean<?> bean(String written) {
    return (InjectableBean<?>) select(written).getHandle().getBean();
  }

  private Instance<Election> select(String written) {
    return elections.select(
        written.isEmpty() ? Default.Literal.INSTANCE : NamedLiteral.of(written));
  }
}
