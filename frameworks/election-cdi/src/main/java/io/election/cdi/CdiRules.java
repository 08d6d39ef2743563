package io.election.cdi;

import static io.election.framework.calls.MessageRules.supertypes;

import io.election.api.Exclusive;
import io.election.api.Fenced;
import io.election.api.JobOptions;
import io.election.api.LeaderOnly.OnFollower;
import io.election.framework.calls.LeaderOnlyRules;
import io.election.framework.calls.PersistentTimers;
import io.election.framework.calls.SelfCalls;
import io.election.framework.calls.internal.KeyRules;
import io.election.framework.calls.internal.LockRules;
import io.election.framework.fence.ApplicationFences;
import io.election.framework.internal.GuardAnnotation;
import io.election.framework.internal.KeyMark;
import io.election.framework.jobs.JobDeclaration;
import jakarta.decorator.Decorator;
import jakarta.enterprise.context.BeforeDestroyed;
import jakarta.enterprise.context.Destroyed;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Shutdown;
import jakarta.enterprise.event.Startup;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.spi.AnnotatedField;
import jakarta.enterprise.inject.spi.AnnotatedMember;
import jakarta.enterprise.inject.spi.AnnotatedMethod;
import jakarta.enterprise.inject.spi.AnnotatedParameter;
import jakarta.enterprise.inject.spi.AnnotatedType;
import jakarta.enterprise.inject.spi.InterceptionFactory;
import jakarta.inject.Inject;
import java.lang.annotation.Annotation;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Refuses the guarded methods that a CDI container would silently get wrong. */
final class CdiRules {

  static final LeaderOnlyRules SHARED =
      new LeaderOnlyRules(CompletionStage.class.getName(), CompletableFuture.class.getName());

  /** The server fills such a field with an intercepted object. */
  private static final List<String> RESOURCES =
      List.of("jakarta.ejb.EJB", "jakarta.annotation.Resource");

  private CdiRules() {}

  /** Returns one line for each refused method of a bean class. */
  static List<String> problems(AnnotatedType<?> type, List<GuardedUse> uses) {
    List<String> problems = new ArrayList<>();
    for (GuardedUse use : uses) {
      reason(use)
          .or(use::whyNoLock)
          .map(use::refusal)
          .or(() -> SHARED.problemOfLock(use.bean(), use.method(), use.guard()))
          .or(() -> LockRules.severalLocks(use.bean(), use.method()))
          .or(() -> SHARED.problem(use.bean(), use.method(), use.onFollower()))
          .or(() -> problemOfDefault(use))
          .ifPresent(problems::add);
    }
    Class<?> bean = type.getJavaClass();
    LockRules.droppedGuards(bean, uses.stream().map(GuardedUse::method).toList())
        .forEach(problems::add);
    LockRules.misplacedOnClass(bean).forEach(problems::add);
    declaredMethods(bean)
        .filter(method -> !method.isAnnotationPresent(Exclusive.class))
        .filter(method -> !GuardAnnotation.locksOn(method).isEmpty())
        .filter(method -> uses.stream().noneMatch(use -> use.matches(method)))
        .forEach(
            method -> problems.add(LeaderOnlyRules.refusal(bean, method, LockRules.NOT_BOUND)));
    LockRules.waitsWithoutLock(
            bean,
            uses.stream().filter(use -> use.guard().isExclusive()).map(GuardedUse::method).toList())
        .forEach(problems::add);
    problems.addAll(
        KeyRules.unguardedMarks(
            bean,
            Stream.concat(uses.stream().map(GuardedUse::method), keyedByDelegate(type)).toList()));
    supertypes(bean)
        .flatMap(CdiRules::annotatedMethods)
        .filter(method -> Modifier.isAbstract(method.getModifiers()) || method.isDefault())
        // By name, since the parameters of a generic method differ from its implementation's.
        .filter(method -> uses.stream().noneMatch(use -> hasSameName(use, method)))
        .map(
            method ->
                LeaderOnlyRules.refusal(
                    method.getDeclaringClass(),
                    method,
                    "an implementation does not inherit the annotation; annotate the method in "
                        + bean.getName()))
        .forEach(problems::add);
    type.getMethods().stream()
        .filter(method -> method.isAnnotationPresent(JobOptions.class))
        .map(AnnotatedMethod::getJavaMember)
        .filter(method -> uses.stream().noneMatch(use -> use.isScheduled() && use.matches(method)))
        .forEach(
            method ->
                problems.add(JobDeclaration.misplaced(bean.getName() + "#" + method.getName())));
    supertypes(bean)
        .flatMap(CdiRules::declaredMethods)
        .filter(method -> GuardAnnotation.find(method, Fenced.class) != null)
        .filter(
            method ->
                uses.stream()
                    .noneMatch(
                        use ->
                            (Modifier.isAbstract(method.getModifiers())
                                    ? hasSameName(use, method)
                                    : use.matches(method))
                                && use.isFenced()))
        .map(method -> ApplicationFences.unguarded(LeaderOnlyRules.describe(bean, method)).reason())
        .forEach(problems::add);
    return problems;
  }

  /** See {@link LeaderOnlyRules#problemOfDefault}. */
  static Optional<String> problemOfDefault(GuardedUse use) {
    return use.isScheduled() || GuardedUse.isCalledByContainer(use.annotated())
        ? Optional.empty()
        : SHARED.problemOfDefault(use.bean(), use.method(), use.onFollower());
  }

  /** A mark on a decorated interface is for the decorated bean, which has a check of its own. */
  private static Stream<Method> keyedByDelegate(AnnotatedType<?> type) {
    return type.isAnnotationPresent(Decorator.class)
        ? KeyMark.allOf(type.getJavaClass()).stream()
            .map(KeyMark::method)
            .filter(method -> method.getDeclaringClass().isInterface())
        : Stream.empty();
  }

  /** See {@link SelfCalls#problems}. Two written names may expand to the same one. */
  static List<String> selfCalls(
      AnnotatedType<?> type, List<GuardedUse> uses, UnaryOperator<String> expanded) {
    Map<Method, String> elections = new HashMap<>();
    uses.forEach(use -> elections.put(use.method(), expanded.apply(use.guard().name())));
    List<Method> callbacks =
        type.getMethods().stream()
            .filter(GuardedUse::isCalledByContainer)
            .map(AnnotatedMethod::getJavaMember)
            .toList();
    return SelfCalls.problems(type.getJavaClass(), elections, callbacks);
  }

  private static boolean hasSameName(GuardedUse use, Method method) {
    return use.method().getName().equals(method.getName())
        && use.method().getParameterCount() == method.getParameterCount();
  }

  private static Optional<String> reason(GuardedUse use) {
    if (use.isCallback()) {
      return Optional.of(
          "the container calls it past all interceptors, so it would run on every replica; observe LeadershipAcquired instead");
    }
    if (use.annotated().getParameters().stream().anyMatch(CdiRules::observesStartOrStop)
        && !use.beginsScheduleAtStart()) {
      return Optional.of(
          "it observes the application's start or stop, when no replica leads; observe LeadershipAcquired or LeadershipLost instead");
    }
    if (use.method().isDefault()) {
      return Optional.of(
          "not every container intercepts a default method; override it, and annotate that method");
    }
    if (LeaderOnlyRules.isPublisher(use.method().getReturnType())) {
      return Optional.of(
          "its result begins to work at a subscription, when the lease may be over; return a CompletionStage");
    }
    if (OptionalApis.EJB && EjbTimers.hasPersistentSchedule(use.annotated())) {
      return Optional.of(
          "its timer is persistent, so it may fire on one replica only, which need not lead; write @Schedule(persistent = false)");
    }
    if (use.isTimeout()
        && !use.guard().isExclusive()
        && PersistentTimers.areCreatedBy(use.bean())) {
      return Optional.of(
          "its class creates a persistent timer, so it may fire on one replica only, which need not lead; create the timer on each replica with new TimerConfig(info, false), and cancel the stored one");
    }
    if (use.hasRunAt()
        && !use.guard().isExclusive()
        && use.guard().onFollower() == OnFollower.THROW) {
      return Optional.of(
          "an exception on a follower would end its runAt schedule for good; remove onFollower = THROW");
    }
    return Optional.empty();
  }

  private static boolean observesStartOrStop(AnnotatedParameter<?> parameter) {
    return parameter.isAnnotationPresent(Observes.class)
        && (parameter.getBaseType().equals(Startup.class)
            || parameter.getBaseType().equals(Shutdown.class)
            || Stream.of(
                    Initialized.Literal.APPLICATION,
                    BeforeDestroyed.Literal.APPLICATION,
                    Destroyed.Literal.APPLICATION)
                .anyMatch(parameter.getAnnotations()::contains));
  }

  /**
   * Refuses a producer of a guarded class, unless it can have the object from the container or from
   * an {@link InterceptionFactory}.
   */
  static Optional<String> producerProblem(AnnotatedMethod<?> annotated) {
    Method producer = annotated.getJavaMember();
    Class<?> product = producer.getReturnType();
    return unintercepted(annotated, product, producer.getParameterTypes())
        .findFirst()
        .map(
            method ->
                refusal(
                    product,
                    method,
                    LeaderOnlyRules.describe(producer.getDeclaringClass(), producer)));
  }

  /** The same for a producer field. */
  static Optional<String> producerProblem(AnnotatedField<?> annotated) {
    Field field = annotated.getJavaMember();
    Class<?> product = field.getType();
    return unintercepted(annotated, product)
        .findFirst()
        .map(
            method ->
                refusal(
                    product, method, field.getDeclaringClass().getName() + "." + field.getName()));
  }

  private static String refusal(Class<?> product, Method method, String producer) {
    return LeaderOnlyRules.refusal(
        product,
        method,
        producer
            + " produces its object, and products are not intercepted; make the class a bean, or use an InterceptionFactory");
  }

  private static boolean isInjected(AnnotatedField<?> field) {
    return field.isAnnotationPresent(Inject.class)
        || field.getAnnotations().stream()
            .anyMatch(each -> RESOURCES.contains(each.annotationType().getName()));
  }

  private static Stream<Method> unintercepted(
      AnnotatedMember<?> producer, Class<?> product, Class<?>... parameters) {
    boolean hasSource =
        Stream.concat(
                Stream.of(parameters),
                producer.getDeclaringType().getFields().stream()
                    .filter(CdiRules::isInjected)
                    .map(field -> field.getJavaMember().getType()))
            .anyMatch(
                source ->
                    product.isAssignableFrom(source)
                        || source == InterceptionFactory.class
                        || source == Instance.class);
    return hasSource
        ? Stream.empty()
        : supertypes(product)
            .flatMap(CdiRules::annotatedMethods)
            .sorted(Comparator.comparing(method -> LeaderOnlyRules.describe(product, method)));
  }

  private static Stream<Method> annotatedMethods(Class<?> type) {
    return GuardAnnotation.TYPES.stream().flatMap(kind -> annotatedMethods(type, kind));
  }

  private static Stream<Method> annotatedMethods(Class<?> type, Class<? extends Annotation> kind) {
    boolean hasAll = type.getDeclaredAnnotation(kind) != null;
    return declaredMethods(type).filter(method -> hasAll || method.isAnnotationPresent(kind));
  }

  private static Stream<Method> declaredMethods(Class<?> type) {
    try {
      return Stream.of(type.getDeclaredMethods()).filter(method -> !method.isSynthetic());
    } catch (NoClassDefFoundError ofLibrary) {
      // A library's class may name types of optional dependencies.
      return Stream.empty();
    }
  }
}
