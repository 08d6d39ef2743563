package io.election.spring.internal.guard;

import io.election.api.Exclusive;
import io.election.api.Fenced;
import io.election.api.JobOptions;
import io.election.api.named.ElectionName;
import io.election.framework.calls.LeaderOnlyRules;
import io.election.framework.calls.NameTemplate;
import io.election.framework.calls.RefusedMethods;
import io.election.framework.calls.SelfCalls;
import io.election.framework.calls.internal.GuardDeclaration;
import io.election.framework.calls.internal.KeyRules;
import io.election.framework.calls.internal.LockRules;
import io.election.framework.fence.ApplicationFences;
import io.election.framework.internal.GuardAnnotation;
import io.election.framework.jobs.JobDeclaration;
import io.election.member.keys.Settings;
import io.election.member.keys.StartRefusedException;
import io.election.spring.internal.EnvironmentKeys;
import io.election.tasks.schedule.JobSchedule;
import io.election.tasks.schedule.JobSpec;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.Schedules;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Finds the {@code @LeaderOnly} and {@code @Exclusive} methods of bean classes. The first look at a
 * class refuses each use that would not work.
 */
public final class GuardedMethods {

  /** Most beans are from these libraries, and reading their methods would slow the start. */
  private static final List<String> LIBRARIES =
      List.of(
          "java.",
          "org.springframework.",
          "io.micrometer.",
          "com.zaxxer.",
          "com.fasterxml.",
          "tools.jackson.");

  /** People try the starter in Spring's sample applications, such as PetClinic. */
  private static final String SAMPLES = "org.springframework.samples.";

  private final ConfigurableEnvironment environment;
  private final ListableBeanFactory beans;
  private final Map<Class<?>, Map<Method, GuardDeclaration>> known = new ConcurrentHashMap<>();

  public GuardedMethods(ConfigurableEnvironment environment, ListableBeanFactory beans) {
    this.beans = beans;
    this.environment = environment;
  }

  public static boolean isOfLibrary(Class<?> type) {
    for (String library : LIBRARIES) {
      if (type.getName().startsWith(library)) {
        return !type.getName().startsWith(SAMPLES);
      }
    }
    return false;
  }

  private static boolean isFenced(Method method) {
    return AnnotatedElementUtils.hasAnnotation(method, Fenced.class);
  }

  public static boolean isScheduled(Method method) {
    return AnnotatedElementUtils.isAnnotated(method, Scheduled.class)
        || AnnotatedElementUtils.isAnnotated(method, Schedules.class);
  }

  /** Finds {@code @KafkaListener} and its like, whose libraries may be absent. */
  public static boolean isListener(AnnotatedElement element) {
    return MergedAnnotations.from(element, SearchStrategy.TYPE_HIERARCHY).stream()
        .anyMatch(annotation -> annotation.getType().getName().endsWith("Listener"));
  }

  public static boolean isJob(Method method) {
    return isScheduled(method) && !isListener(method);
  }

  static StartRefusedException refusal(String method, String reason) {
    return new StartRefusedException("%s", LeaderOnlyRules.refusal(method, reason));
  }

  /**
   * Returns the guarded methods of a class.
   *
   * @throws StartRefusedException if one of them is refused; it lists those of all beans
   */
  public Map<Method, GuardDeclaration> of(Class<?> type) {
    return isOfLibrary(type)
        ? Map.of()
        : known.computeIfAbsent(ClassUtils.getUserClass(type), this::scanOrRefuse);
  }

  /** Returns the use for a method that may be declared by an interface or a superclass. */
  public @Nullable GuardDeclaration find(Method method, Class<?> type) {
    Map<Method, GuardDeclaration> uses = of(type);
    if (uses.isEmpty()) {
      return null;
    }
    GuardDeclaration use = uses.get(AopUtils.getMostSpecificMethod(method, type));
    if (use == null) {
      use = uses.get(method);
    }
    // The key of an inherited method is its bridge, if the compiler has put one into the class.
    return use != null
        ? use
        : uses.get(ClassUtils.getMostSpecificMethod(method, ClassUtils.getUserClass(type)));
  }

  public Settings settings() {
    return Settings.unchecked(new EnvironmentKeys(environment));
  }

  public JobSpec declaration(GuardDeclaration use, String qualifier, JobSchedule schedule) {
    return JobDeclaration.of(
        use.jobName(), use.election(), qualifier, schedule, options(use), this::key);
  }

  public Duration retryDelay(GuardDeclaration use) {
    return JobDeclaration.retryDelay(options(use), this::key);
  }

  private static @Nullable JobOptions options(GuardDeclaration use) {
    return AnnotatedElementUtils.findMergedAnnotation(use.method(), JobOptions.class);
  }

  private Optional<String> key(String name) {
    return Optional.ofNullable(environment.getProperty(name));
  }

  private Map<Method, GuardDeclaration> scanOrRefuse(Class<?> bean) {
    RefusedMethods refusals = new RefusedMethods();
    Map<Method, GuardDeclaration> uses = scan(bean, refusals);
    requireNone(refusals);
    if (uses.keySet().stream()
        .map(SpringRules::advisedType)
        .anyMatch(type -> type.equals(SpringRules.MONO) || type.equals(SpringRules.FLUX))) {
      // The application's beans are made before Spring Boot adds its own hook.
      FatalErrors.watchSchedulers();
    }
    return uses;
  }

  /** Fails the start if there are refusals, and adds those of each bean's declared type. */
  public void requireNone(RefusedMethods refusals) {
    if (refusals.isEmpty()) {
      return;
    }
    for (String name : beans.getBeanDefinitionNames()) {
      try {
        Class<?> type = beans.getType(name, false);
        if (type != null && !isOfLibrary(type)) {
          for (GuardDeclaration use : scan(ClassUtils.getUserClass(type), refusals).values()) {
            if (use.isFenced()) {
              refusals.attempt(() -> ApplicationFences.requireBlocking(use.method(), use.rules()));
            }
          }
        }
      } catch (BeansException | IllegalStateException | LinkageError unloadable) {
        // Spring reports this bean itself, once the others are corrected.
      }
    }
    refusals.throwAny();
  }

  private Map<Method, GuardDeclaration> scan(Class<?> bean, RefusedMethods refusals) {
    GuardAnnotation ofClass = guard(bean);
    Map<Method, GuardAnnotation> annotated =
        MethodIntrospector.selectMethods(
            bean,
            (MethodIntrospector.MetadataLookup<GuardAnnotation>)
                method -> {
                  GuardAnnotation found = annotation(bean, method, ofClass, refusals);
                  if (found == null && isFenced(method)) {
                    refusals.add(
                        ApplicationFences.unguarded(LeaderOnlyRules.describe(bean, method))
                            .reason());
                  }
                  return found;
                });
    KeyRules.unguardedMarks(bean, annotated.keySet()).forEach(refusals::add);
    Map<Method, GuardDeclaration> uses = new LinkedHashMap<>();
    annotated.entrySet().stream()
        .sorted(Map.Entry.comparingByKey(Comparator.comparing(Method::toString)))
        .forEach(
            found ->
                refusals.attempt(
                    () -> uses.put(found.getKey(), use(bean, found.getKey(), found.getValue()))));
    // A wrong option fails the start even if its bean is lazy or its schedule is switched off.
    uses.values()
        .forEach(use -> refusals.attempt(() -> declaration(use, "", new JobSchedule.Local(true))));
    // A bean of an abstract type is checked by its class, which may add the lock.
    if (!Modifier.isAbstract(bean.getModifiers())) {
      List<Method> locked =
          annotated.keySet().stream()
              .filter(method -> Objects.requireNonNull(annotated.get(method)).isExclusive())
              .toList();
      LockRules.waitsWithoutLock(bean, locked).forEach(refusals::add);
    }
    LockRules.misplacedOnClass(bean).forEach(refusals::add);
    RepositoryRules.problems(bean, uses.values()).forEach(refusals::add);
    for (GuardDeclaration use : uses.values()) {
      ResilienceRules.warn(use, uses.values());
      LockRules.severalLocks(bean, use.method(), locksOf(use)).ifPresent(refusals::add);
    }
    Map<Method, String> elections = new LinkedHashMap<>();
    uses.forEach((method, use) -> elections.put(method, use.election()));
    // A refused method would look like an unguarded caller.
    if (uses.size() == annotated.size()) {
      SelfCalls.problems(bean, elections, List.of(), GuardedMethods::isFenced)
          .forEach(refusals::add);
    }
    return uses;
  }

  /** Returns the locks that stand together with the one that counts. */
  private static List<String> locksOf(GuardDeclaration use) {
    boolean isOfClass = guard(use.method()) == null;
    MergedAnnotations found =
        MergedAnnotations.from(
            isOfClass ? use.bean() : use.method(), SearchStrategy.TYPE_HIERARCHY);
    MergedAnnotation<Exclusive> taken = found.get(Exclusive.class);
    return isOfClass && taken.isDirectlyPresent()
        ? List.of()
        : found.stream(Exclusive.class)
            .filter(lock -> lock.getAggregateIndex() == taken.getAggregateIndex())
            .map(lock -> lock.getString("value"))
            .toList();
  }

  private static @Nullable GuardAnnotation guard(AnnotatedElement element) {
    return GuardAnnotation.TYPES.stream()
        .flatMap(
            type ->
                GuardAnnotation.of(AnnotatedElementUtils.findMergedAnnotation(element, type))
                    .stream())
        .findFirst()
        .orElse(null);
  }

  private static @Nullable GuardAnnotation annotation(
      Class<?> bean, Method method, @Nullable GuardAnnotation ofClass, RefusedMethods refusals) {
    GuardAnnotation own = guard(method);
    if (AnnotatedElementUtils.hasAnnotation(method, JobOptions.class)
        && ((own == null && ofClass == null) || !isScheduled(method))) {
      refusals.add(
          "@JobOptions on "
              + bean.getName()
              + "#"
              + method.getName()
              + " cannot be used: the method needs @Scheduled, and also @LeaderOnly or @Exclusive");
    }
    if (own != null || ofClass == null) {
      return own;
    }
    // The annotation of a class covers the methods that other beans or the scheduler call.
    boolean isInternal =
        (method.getModifiers() & (Modifier.PRIVATE | Modifier.STATIC)) != 0
            || ReflectionUtils.isObjectMethod(method)
            || SpringRules.isCallback(bean, method);
    return isInternal && !isScheduled(method) ? null : ofClass;
  }

  private GuardDeclaration use(Class<?> bean, Method method, GuardAnnotation annotation) {
    Optional<String> problem = SpringRules.problem(bean, method, annotation);
    if (problem.isPresent()) {
      throw new StartRefusedException("%s", problem.get());
    }
    String written = annotation.name();
    try {
      String name = NameTemplate.expand(written, this::key);
      return GuardDeclaration.read(
          bean,
          method,
          new GuardAnnotation(
              name.isEmpty() ? "" : ElectionName.check(name),
              SpringRules.onFollower(bean, method, annotation),
              annotation.isExclusive()),
          type -> AnnotatedElementUtils.findMergedAnnotation(method, type),
          SpringRules.of(bean, method),
          this::key);
    } catch (IllegalArgumentException unusable) {
      throw new StartRefusedException(
          unusable,
          "%s names the election '%s': %s",
          LeaderOnlyRules.describe(bean, method),
          written,
          unusable.getMessage());
    }
  }
}
