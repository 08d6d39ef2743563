package io.election.cdi;

import io.election.api.Election;
import io.election.api.ElectionMonitor;
import io.election.api.Elections;
import io.election.api.JobOptions;
import io.election.api.LeaderScheduler;
import io.election.api.MembersControl;
import io.election.api.Registration;
import io.election.api.admin.ElectionAdmin;
import io.election.api.internal.TestKit;
import io.election.api.log.LogQueue;
import io.election.api.log.QueuedLogger;
import io.election.api.named.ElectionName;
import io.election.framework.ApplicationElections;
import io.election.framework.ElectionRuntime;
import io.election.framework.calls.LeaderOnlyRules;
import io.election.framework.calls.NameTemplate;
import io.election.framework.calls.RefusedMethods;
import io.election.framework.calls.internal.GuardDeclaration;
import io.election.framework.calls.internal.GuardedMethod;
import io.election.framework.calls.internal.NameKinds;
import io.election.framework.fence.ApplicationFences;
import io.election.framework.internal.GuardAnnotation;
import io.election.framework.internal.JobObservers;
import io.election.framework.internal.ObserverEvents;
import io.election.framework.internal.elections.Candidacy;
import io.election.framework.jobs.CodeScheduler;
import io.election.framework.jobs.CronTimer;
import io.election.framework.jobs.JobDeclaration;
import io.election.framework.jobs.JobGuards;
import io.election.framework.jobs.JobThreadsKey;
import io.election.member.keys.KeySource;
import io.election.member.keys.Settings;
import io.election.member.metrics.Instruments;
import io.election.tasks.schedule.JobSchedule;
import io.election.tasks.schedule.JobSpec;
import jakarta.enterprise.inject.Default;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.literal.NamedLiteral;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.InterceptionType;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The elections of one deployment. */
final class CdiApplication {

  private final Discovery found;
  private final BeanManager beans;
  private final ClassLoader loader;
  private final KeySource keys;
  private final ServerContainer container;
  private final ServerSuspension suspension;
  private final ApplicationElections application = new ApplicationElections(this::describe);
  private final Map<Class<?>, List<GuardedUse>> uses;
  private final Map<Target, MethodGuard> guards = new ConcurrentHashMap<>();

  // Guarded by this.
  private final Map<String, MethodGuard> guardsByMethod = new HashMap<>();
  private final List<Registration> subscriptions = new ArrayList<>();
  private @Nullable JobGuards jobs;
  private @Nullable CodeScheduler scheduler;
  private boolean hasStarted;
  private boolean hasStopped;

  private record Target(Class<?> type, Method method) {}

  CdiApplication(Discovery found, BeanManager beans, ClassLoader loader) {
    this.found = found;
    this.beans = beans;
    this.loader = loader;
    this.uses = found.uses();
    this.keys =
        OptionalApis.CONFIG ? MicroProfileKeys.orPlain(loader) : PlainKeys.ofThisProcess(loader);
    this.container = new ServerContainer(beans, loader);
    this.suspension = new ServerSuspension(application, container);
  }

  /** Returns the beans of our API that the application does not have itself. */
  List<Bean<?>> missingBeans() {
    List<Bean<?>> missing = new ArrayList<>();
    addDefault(missing, Election.class, () -> runtime().election());
    addDefault(missing, Elections.class, () -> runtime().elections());
    addDefault(missing, ElectionMonitor.class, () -> runtime().monitor());
    addDefault(missing, MembersControl.class, () -> runtime().members());
    addDefault(missing, ElectionAdmin.class, this::admin);
    addDefault(missing, LeaderScheduler.class, this::scheduler);
    for (String written : found.names().keySet()) {
      if (!found.hasOwn(written)) {
        missing.add(
            new ApiBean<>(Election.class, NamedLiteral.of(written), () -> election(written)));
      }
    }
    return missing;
  }

  private <T> void addDefault(List<Bean<?>> missing, Class<T> type, Supplier<T> instance) {
    if (!found.hasOwn(type)) {
      missing.add(new ApiBean<>(type, Default.Literal.INSTANCE, instance));
    }
  }

  /** Returns one line for each use that is refused. */
  RefusedMethods refusals() {
    RefusedMethods problems = new RefusedMethods();
    found.problems(keys, this::expandedIfUsable, application.deliveries()).forEach(problems::add);
    for (Map.Entry<String, String> name : found.names().entrySet()) {
      try {
        addUses(name.getKey());
      } catch (IllegalArgumentException unusable) {
        problems.add(
            name.getValue()
                + " names the election '"
                + name.getKey()
                + "': "
                + unusable.getMessage());
      }
    }
    uses.values().stream()
        .flatMap(List::stream)
        .filter(use -> !isIntercepted(use))
        .map(
            use ->
                use.refusal(
                    "the container has not enabled the interceptor, so it would run on every replica; see whether an extension vetoes "
                        + use.interceptor().getName()))
        .forEach(problems::add);
    for (GuardedUse use : uses.values().stream().flatMap(List::stream).toList()) {
      problems.attempt(() -> application.kinds().add(declaration(use)));
      if (use.isScheduled()) {
        problems.attempt(() -> declaration(use, "", "", new JobSchedule.Local(false)));
      }
      if (use.isFenced()) {
        problems.attempt(() -> ApplicationFences.requireBlocking(use.method(), CdiRules.SHARED));
      }
    }
    return problems;
  }

  /** O13: notes the uses of a name before any bean exists. */
  private void addUses(String written) {
    String name = expanded(written);
    found.lastingUse(written).ifPresent(place -> application.kinds().addLasting(name, place));
    uses.values().stream()
        .flatMap(List::stream)
        .filter(use -> use.guard().name().equals(written))
        .sorted(Comparator.comparing(GuardedUse::description))
        .forEach(
            use ->
                application.kinds().addGuarded(name, use.guard().isExclusive(), use.description()));
  }

  private JobSpec declaration(
      GuardedUse use, String election, String qualifier, JobSchedule schedule) {
    return JobDeclaration.of(
        use.bean().getName() + "#" + use.method().getName(),
        election,
        qualifier,
        schedule,
        use.annotated().getAnnotation(JobOptions.class),
        this::key);
  }

  private Optional<String> key(String name) {
    return Optional.ofNullable(keys.value(name));
  }

  private boolean isIntercepted(GuardedUse use) {
    return beans.resolveInterceptors(InterceptionType.AROUND_INVOKE, use.binding()).stream()
        .anyMatch(interceptor -> interceptor.getBeanClass() == use.interceptor());
  }

  private String expanded(String written) {
    return written.isEmpty() || found.hasOwn(written)
        ? written
        : ElectionName.check(
            NameTemplate.expand(written, key -> Optional.ofNullable(keys.value(key))));
  }

  private String expandedIfUsable(String written) {
    try {
      return expanded(written);
    } catch (IllegalArgumentException refusedElsewhere) {
      return written;
    }
  }

  /** Returns our own elections without a proxy, which would hide that they wait for calls. */
  private Election election(String written) {
    if (written.isEmpty()) {
      return found.hasOwn(Election.class) ? bean(Election.class) : runtime().election();
    }
    if (found.hasOwn(written)) {
      return beans.createInstance().select(Election.class, NamedLiteral.of(written)).get();
    }
    return application.declared(elections(), expanded(written));
  }

  private Elections elections() {
    return found.hasOwn(Elections.class) ? bean(Elections.class) : runtime().elections();
  }

  private ElectionAdmin admin() {
    if (!found.hasOwn(Election.class)) {
      runtime();
    }
    return application.admin();
  }

  private <T> T bean(Class<T> type) {
    return beans.createInstance().select(type).get();
  }

  private synchronized ElectionRuntime runtime() {
    return application.runtime();
  }

  private ElectionRuntime.Builder describe() {
    ServerResources resources =
        new ServerResources(beans, keys, level -> container.isolation = level);
    return ElectionRuntime.builder(keys, resources.applicationName())
        .resources(resources)
        .hasDataSource(resources.hasDataSource())
        .container(container)
        .classLoader(loader)
        .metrics(this::metrics);
  }

  private Instruments.Factory metrics() {
    return OptionalApis.MICROMETER ? RegistryBean.metrics(beans) : Instruments.Factory.NONE;
  }

  /**
   * Returns the guard of an intercepted method.
   *
   * @throws IllegalStateException if the annotation is not found; the method must not run then
   */
  MethodGuard guard(Object target, Method method) {
    Target key = new Target(target.getClass(), method);
    MethodGuard guard = guards.get(key);
    if (guard == null) {
      guard = guard(use(key));
      guards.put(key, guard);
    }
    return guard;
  }

  CronTimer cronTimer(String name) {
    return application.cronTimer(name);
  }

  /** The class of a target may be a subclass that the container made. */
  static Class<?> beanClass(Class<?> ofTarget) {
    Class<?> type = ofTarget;
    while (type.isSynthetic() || type.getName().contains("$$")) {
      type = Objects.requireNonNull(type.getSuperclass());
    }
    return type;
  }

  private GuardedUse use(Target target) {
    Class<?> type = beanClass(target.type());
    // Servlets, message-driven beans and the objects of an InterceptionFactory are not discovered.
    List<GuardedUse> ofClass = uses.get(type);
    if (ofClass == null) {
      ofClass = GuardedUse.allOf(beans.createAnnotatedType(type), beans);
    }
    String name = LeaderOnlyRules.describe(type, target.method());
    return ofClass.stream()
        .filter(use -> use.matches(target.method()))
        .findFirst()
        .orElseThrow(
            () ->
                new IllegalStateException(
                    name
                        + " is intercepted as @LeaderOnly, but its annotation is not found; annotate the method itself"));
  }

  private synchronized MethodGuard guard(GuardedUse use) {
    String id = use.bean().getName() + " " + use.method();
    MethodGuard guard = guardsByMethod.get(id);
    if (guard == null) {
      String written = use.guard().name();
      GuardedMethod method =
          application
              .guard(
                  declaration(use),
                  () -> election(written),
                  () -> found.fences.hooking(use, Settings.unchecked(keys), beans))
              .ofJob(() -> application.jobOf(keyOfJobs(use)));
      Election election = method.election();
      if (use.isOfEjb()) {
        // No interceptor can tell its own transaction from that of its caller.
        container.outerTransactions.exempt(method.description());
      }
      guard =
          new MethodGuard(
              use, election, method, (number, schedule) -> job(use, election, number, schedule));
      guardsByMethod.put(id, guard);
    }
    return guard;
  }

  private GuardDeclaration declaration(GuardedUse use) {
    GuardAnnotation written = use.guard();
    return GuardDeclaration.read(
        use.bean(),
        use.method(),
        new GuardAnnotation(
            expandedIfUsable(written.name()), use.onFollower(), written.isExclusive()),
        use::annotation,
        CdiRules.SHARED,
        this::key);
  }

  private static Object keyOfJobs(GuardedUse use) {
    return List.of(use.bean(), use.method());
  }

  private ServerJob job(GuardedUse use, Election election, int number, JobSchedule schedule) {
    String name = use.method().getName();
    boolean isOverloaded =
        use.method().getParameterCount() > 0
            && GuardedUse.allOf(beans.createAnnotatedType(use.bean()), beans).stream()
                .anyMatch(
                    each ->
                        each.isScheduled()
                            && each.method().getName().equals(name)
                            && !use.matches(each.method()));
    JobSpec job =
        declaration(
            use,
            expanded(use.guard().name()),
            (isOverloaded ? Arrays.toString(use.method().getParameterTypes()) : "")
                + (number == 1 ? "" : number),
            schedule);
    return new ServerJob(
        jobs(),
        job,
        JobDeclaration.retryDelay(use.annotated().getAnnotation(JobOptions.class), this::key),
        keyOfJobs(use),
        election,
        container,
        schedule instanceof JobSchedule.Cron
            ? found.view(use.bean()).flatMap(view -> use.businessCall(view, beans)).orElse(null)
            : null);
  }

  /** Returns the monitor for health checks, which must not begin a campaign. */
  ElectionMonitor monitor() {
    return found.hasOwn(ElectionMonitor.class)
        ? bean(ElectionMonitor.class)
        : Candidacy.passive(application.existing().orElseGet(this::runtime).monitor());
  }

  List<String> overdueJobs() {
    return application.overdueJobs();
  }

  private synchronized JobGuards jobs() {
    if (jobs == null) {
      Instance<TestKit.Scheduler> fake = beans.createInstance().select(TestKit.Scheduler.class);
      if (fake.isResolvable()) {
        application.steerBy(fake.get());
      }
      JobThreadsKey.read(Settings.unchecked(keys)).ifPresent(container::limitJobs);
      jobs = application.jobs(Settings.of(keys), this::metrics);
    }
    return jobs;
  }

  private synchronized CodeScheduler scheduler() {
    if (scheduler == null) {
      scheduler =
          application.scheduler(
              Settings.unchecked(keys), jobs(), new ServerSchedulerHost(container, this::election));
    }
    return scheduler;
  }

  void startBegins() {
    container.startBegins();
  }

  /**
   * Enters all elections that the application names. Each module of an EAR may report a start.
   *
   * @throws StartRefusedException if a key cannot be used, or nothing can decide who leads
   */
  void start() {
    // Not under the lock, since it may drain.
    if (startOnce()) {
      suspension.watch();
      FailedDeployment.watch(loader, this::stop);
    }
  }

  private synchronized boolean startOnce() {
    container.startEnds();
    if (hasStarted || hasStopped) {
      return false;
    }
    try {
      subscriptions.add(JobObservers.relay(application.jobListeners(), beans, container));
      beans.createInstance().select(TestKit.Jobs.class).forEach(application::shareEventsWith);
      checkLocks();
      publishEvents("");
      if (found.usesDefault()) {
        Candidacy.use(election(""));
      }
      found.names().keySet().forEach(this::publishEvents);
      RefusedMethods refusals = new RefusedMethods();
      uses.values().forEach(all -> all.forEach(use -> refusals.attempt(() -> guard(use))));
      refusals.throwAny();

      JobGuards declared = jobs();
      suspension.start();
      application.checkJobStore(List.of());
      application.checkJobs(List.of(), found::injectsScheduler);
      declared.start();
      scheduler().start();
      application.logStart(List.of(), 0, Optional.empty());
      hasStarted = true;
      return true;
    } catch (RuntimeException refused) {
      stop();
      throw refused;
    }
  }

  private void checkLocks() {
    NameKinds locks = application.kinds();
    RefusedMethods refusals = new RefusedMethods();
    uses.values().stream()
        .flatMap(List::stream)
        .filter(use -> use.isScheduled() && locks.isExclusive(expanded(use.guard().name())))
        // Making the guard declares its jobs.
        .forEach(use -> refusals.attempt(() -> guard(use)));
    application.checkLocks(name -> application.declared(elections(), name), List.of(), refusals);
    refusals.throwAny();
  }

  private void publishEvents(String written) {
    ObserverEvents observers =
        new ObserverEvents(
            beans,
            written.isEmpty() ? Default.Literal.INSTANCE : NamedLiteral.of(written),
            container,
            work -> container.newThread("election-async-observers", work).start(),
            (line, failure) -> QueuedLogger.create().log(System.Logger.Level.ERROR, line, failure));
    subscriptions.add(
        Candidacy.relay(
            election(written), observers, observers.followsLeader(Candidacy::readsEvents)));
  }

  /** Drains, and grants locks until {@link #stop}. */
  void stopAllButLocks() {
    synchronized (this) {
      if (hasStopped) {
        return;
      }
    }
    application.stopAllButLocks();
  }

  /** Waits for running calls, releases the leases, and ends all threads. */
  void stop() {
    boolean wasWatching;
    synchronized (this) {
      if (hasStopped) {
        return;
      }
      hasStopped = true;
      wasWatching = hasStarted;
    }
    if (wasWatching) {
      suspension.close();
    }
    // Not under the lock: the calls that drain may need it.
    application.stop();
    synchronized (this) {
      subscriptions.forEach(Registration::close);
      if (scheduler != null) {
        scheduler.stop();
      }
      if (jobs != null) {
        jobs.close();
      }
    }
    LogQueue.shared().flushAndEndThread();
  }
}
