package io.election.cdi;

import io.election.api.Election;
import io.election.api.ElectionMonitor;
import io.election.api.Elections;
import io.election.api.LeaderScheduler;
import io.election.api.MembersControl;
import io.election.api.admin.ElectionAdmin;
import io.election.api.log.QueuedLogger;
import io.election.framework.calls.ListenerCalls;
import io.election.framework.calls.ListenerCalls.Callee;
import io.election.framework.calls.MessageRules;
import io.election.framework.calls.internal.Deliveries;
import io.election.framework.internal.elections.Candidacy;
import io.election.member.keys.KeySource;
import jakarta.enterprise.inject.Default;
import jakarta.enterprise.inject.spi.AnnotatedField;
import jakarta.enterprise.inject.spi.AnnotatedMethod;
import jakarta.enterprise.inject.spi.AnnotatedType;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.InjectionPoint;
import jakarta.enterprise.inject.spi.ObserverMethod;
import jakarta.inject.Named;
import java.lang.annotation.Annotation;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Collects what the container discovers about the application's use of elections. A container may
 * report from several threads.
 */
final class Discovery {

  final CdiFences fences = new CdiFences();

  private final Map<Class<?>, List<GuardedUse>> uses = new HashMap<>();

  private final Set<AnnotatedType<?>> guardedTypes = new HashSet<>();

  /** The beans that have their own class as a type. On Payara, our bean manager finds no EJB. */
  private final Map<Class<?>, Bean<?>> views = new HashMap<>();

  private final Set<String> problems = new TreeSet<>();

  /** All bean classes, also the unguarded and the message-driven ones. */
  private final Map<Class<?>, List<GuardedUse>> classes = new HashMap<>();

  /** Includes the methods of servlets and of other components that are no beans. */
  private final List<GuardedUse> ofComponents = new ArrayList<>();

  /** The names of elections as they are written, each with a place where it stands. */
  private final Map<String, String> names = new TreeMap<>();

  /** The names that are injected or observed, and so need a lasting leader, each with a place. */
  private final Map<String, String> lastingNames = new TreeMap<>();

  private final Set<Type> ownDefaults = new HashSet<>();
  private final Set<String> ownNames = new HashSet<>();
  private boolean usesDefault;
  private boolean injectsScheduler;
  private boolean hasSeenCopy;

  synchronized void addBean(Bean<?> bean) {
    if (bean instanceof ApiBean) {
      return;
    } else if (bean.getClass().getName().equals(ApiBean.class.getName()) && !hasSeenCopy) {
      // This is no refusal, since an application that injects none of our beans may work.
      hasSeenCopy = true;
      QueuedLogger.create()
          .log(
              System.Logger.Level.ERROR,
              "several modules of this EAR have Election's jars, and the server mixes up their beans; move them to the EAR's lib/");
    }
    if (bean.getName() != null && bean.getTypes().contains(Election.class)) {
      ownNames.add(bean.getName());
    } else if (bean.getQualifiers().contains(Default.Literal.INSTANCE)) {
      Stream.of(
              Election.class,
              Elections.class,
              ElectionMonitor.class,
              MembersControl.class,
              LeaderScheduler.class,
              ElectionAdmin.class)
          .filter(bean.getTypes()::contains)
          .forEach(ownDefaults::add);
    }
  }

  synchronized void addClass(Bean<?> bean, AnnotatedType<?> type, BeanManager beans) {
    if (isOurInterceptor(type)) {
      return;
    }
    List<GuardedUse> ofClass = GuardedUse.allOf(type, beans);
    classes.put(type.getJavaClass(), ofClass);
    problems.addAll(CdiRules.problems(type, ofClass));
    if (!ofClass.isEmpty()) {
      uses.put(type.getJavaClass(), ofClass);
      guardedTypes.add(type);
      if (bean.getTypes().contains(type.getJavaClass())) {
        views.put(type.getJavaClass(), bean);
      }
    }
    for (GuardedUse use : ofClass) {
      if (!use.guard().name().isEmpty()) {
        names.putIfAbsent(use.guard().name(), use.description());
      }
    }
  }

  private static boolean isOurInterceptor(AnnotatedType<?> type) {
    return type.getJavaClass() == GuardInterceptor.class
        || type.getJavaClass() == LockInterceptor.class;
  }

  synchronized void addMessageDriven(AnnotatedType<?> type, BeanManager beans) {
    classes.put(type.getJavaClass(), GuardedUse.allOf(type, beans));
  }

  synchronized void addProducer(AnnotatedMethod<?> producer) {
    CdiRules.producerProblem(producer).ifPresent(problems::add);
  }

  synchronized void addProducer(AnnotatedField<?> producer) {
    CdiRules.producerProblem(producer).ifPresent(problems::add);
  }

  synchronized void addInjection(InjectionPoint point) {
    String member = point.getMember().getName();
    String place = point.getMember().getDeclaringClass().getName() + "." + member;
    nameAmong(point.getQualifiers())
        .ifPresent(name -> addLasting(name.isEmpty() ? member : name, place));
  }

  private void addLasting(String name, String place) {
    names.putIfAbsent(name, place);
    lastingNames.putIfAbsent(name, place);
  }

  /** Returns the place where a name is injected or observed, or has a bean of the application. */
  synchronized Optional<String> lastingUse(String name) {
    return hasOwn(name)
        ? Optional.of("a bean of the application")
        : Optional.ofNullable(lastingNames.get(name));
  }

  synchronized void addComponent(AnnotatedType<?> type, BeanManager beans) {
    if (!isOurInterceptor(type)) {
      List<GuardedUse> ofClass = GuardedUse.allOf(type, beans);
      usesDefault |= ofClass.stream().anyMatch(use -> use.guard().name().isEmpty());
      ofComponents.addAll(ofClass);
    }
  }

  synchronized void addUse(Type type, Set<Annotation> qualifiers) {
    injectsScheduler |= type.getTypeName().contains(LeaderScheduler.class.getName());
    if (nameAmong(qualifiers).isEmpty() && Candidacy.isUsedBy(type.getTypeName())) {
      usesDefault = true;
    }
  }

  synchronized boolean injectsScheduler() {
    return injectsScheduler && !hasOwn(LeaderScheduler.class);
  }

  /** Whether the application injects, observes or is guarded by the default election. */
  synchronized boolean usesDefault() {
    return usesDefault;
  }

  synchronized void addObserver(ObserverMethod<?> observer) {
    boolean filtersEvents =
        observer.getObservedType().equals(Object.class)
            && Candidacy.readsEvents(observer.getBeanClass());
    addUse(
        filtersEvents ? Election.class : observer.getObservedType(),
        observer.getObservedQualifiers());
    nameAmong(observer.getObservedQualifiers())
        .ifPresent(name -> addLasting(name, observer.getBeanClass().getName()));
  }

  private static Optional<String> nameAmong(Set<Annotation> qualifiers) {
    return qualifiers.stream()
        .filter(Named.class::isInstance)
        .map(named -> ((Named) named).value())
        .findFirst();
  }

  synchronized Map<Class<?>, List<GuardedUse>> uses() {
    return Map.copyOf(uses);
  }

  synchronized Optional<Bean<?>> view(Class<?> type) {
    return Optional.ofNullable(views.get(type));
  }

  synchronized List<String> problems(
      KeySource keys, UnaryOperator<String> expanded, Deliveries deliveries) {
    for (AnnotatedType<?> type : guardedTypes) {
      List<GuardedUse> ofClass = uses.getOrDefault(type.getJavaClass(), List.of());
      problems.addAll(CdiRules.selfCalls(type, ofClass, expanded));
    }
    ofComponents.stream()
        .filter(use -> !uses.containsKey(use.bean()))
        .flatMap(use -> CdiRules.problemOfDefault(use).stream())
        .forEach(problems::add);
    classes.values().stream()
        .flatMap(List::stream)
        .filter(use -> MessageRules.isRefused(use.guard()))
        .flatMap(
            use ->
                MessageRules.problem(use.bean(), use.method(), classes.keySet(), keys::rawValue)
                    .stream())
        .forEach(problems::add);
    List<Callee> guarded =
        classes.values().stream()
            .flatMap(List::stream)
            .map(use -> Callee.of(use.bean(), use.method(), use.onFollower()))
            .toList();
    ListenerCalls calls = new ListenerCalls(guarded);
    problems.addAll(MessageRules.skippedCalls(calls, classes.keySet(), keys::rawValue));
    MessageRules.noteListeners(calls, classes.keySet(), keys::rawValue, deliveries::add);
    return List.copyOf(problems);
  }

  synchronized Map<String, String> names() {
    return new TreeMap<>(names);
  }

  /** Whether the application has its own default bean of this type, as its tests may. */
  synchronized boolean hasOwn(Class<?> type) {
    return ownDefaults.contains(type);
  }

  /** Whether the application has its own election bean of this name. */
  synchronized boolean hasOwn(String name) {
    return ownNames.contains(name);
  }
}
