package io.election.quarkus.deployment;

import static io.election.framework.calls.LeaderOnlyRules.refusal;

import io.election.api.Exclusive;
import io.election.api.JobOptions;
import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import io.election.api.WaitAtMost;
import io.election.framework.calls.LeaderOnlyRules;
import io.election.framework.calls.internal.LockRules;
import io.election.framework.jobs.JobDeclaration;
import io.election.quarkus.internal.BuildRules;
import io.quarkus.arc.processor.BeanInfo;
import jakarta.interceptor.Interceptor;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jboss.jandex.AnnotationInstance;
import org.jboss.jandex.AnnotationTarget;
import org.jboss.jandex.AnnotationValue;
import org.jboss.jandex.ClassInfo;
import org.jboss.jandex.DotName;
import org.jboss.jandex.IndexView;
import org.jboss.jandex.MethodInfo;
import org.jboss.jandex.Type;

/**
 * Every {@link LeaderOnly} of an application, held against what the container intercepts: what it
 * does not would run on followers too, and what returns something cannot be skipped there.
 */
final class LeaderOnlyUses {

  static final DotName LEADER_ONLY = DotName.createSimple(LeaderOnly.class);

  private final IndexView index;
  private final Collection<BeanInfo> beans;
  private final Predicate<ClassInfo> hasScope;

  /**
   * @param index where the annotation may stand
   * @param beans the classes that the container makes objects of
   * @param hasScope whether a class is meant to be one of them, though it may be left out of this
   *     build
   */
  LeaderOnlyUses(IndexView index, Collection<BeanInfo> beans, Predicate<ClassInfo> hasScope) {
    this.index = index;
    this.beans = beans;
    this.hasScope = hasScope;
  }

  /** What is wrong, each in one line with the way out. */
  List<String> problems() {
    List<String> problems = new ArrayList<>();
    Set<MethodInfo> intercepted = new HashSet<>();
    for (BeanInfo bean : beans) {
      bean.getInterceptedMethodsBindings()
          .forEach(
              (method, bindings) -> {
                for (AnnotationInstance binding : bindings) {
                  if (LeaderOnlyGuard.isGuard(binding)) {
                    intercepted.add(method);
                    if (isSkipped(binding) && !canBeSkipped(method.returnType())) {
                      problems.add(cannotBeSkipped(bean, method));
                    }
                  }
                }
              });
    }
    for (AnnotationInstance use : LeaderOnlyGuard.all(index)) {
      boolean isExclusive = LeaderOnlyGuard.isExclusive(use);
      if (use.target().kind() == AnnotationTarget.Kind.METHOD) {
        MethodInfo method = use.target().asMethod();
        // A bridge has the annotations of the method that it calls, and that one is checked.
        if (!intercepted.contains(method) && !method.isBridge()) {
          whyNotIntercepted(method)
              .map(why -> refusal(place(method), isExclusive, why))
              .ifPresent(problems::add);
        }
      } else if (use.target().kind() == AnnotationTarget.Kind.CLASS) {
        ClassInfo annotated = use.target().asClass();
        whyNoBean(annotated)
            .map(why -> refusal(annotated.name().toString(), isExclusive, why))
            .ifPresent(problems::add);
      }
    }
    for (MethodInfo method : new CarriedAnnotations(index).methodsWith(Exclusive.class)) {
      if (!intercepted.contains(method) && new LeaderOnlyGuard(index).ownOf(method) == null) {
        problems.add(refusal(place(method), true, LockRules.NOT_BOUND));
      }
    }
    for (AnnotationInstance options : index.getAnnotations(JobOptions.class)) {
      MethodInfo method = options.target().asMethod();
      boolean isScheduled =
          method.hasAnnotation(ElectionProcessor.SCHEDULED)
              || method.hasAnnotation(ElectionProcessor.SCHEDULES);
      if (!isScheduled || new LeaderOnlyGuard(index).of(method) == null) {
        problems.add(
            JobDeclaration.misplaced(method.declaringClass().name() + "#" + method.name()));
      }
    }
    return problems;
  }

  /** Returns the text of each {@link WaitAtMost}, by its method. */
  static Map<String, String> waits(IndexView index) {
    Map<String, String> waits = new TreeMap<>();
    CarriedAnnotations carried = new CarriedAnnotations(index);
    for (MethodInfo method : carried.methodsWith(WaitAtMost.class)) {
      AnnotationInstance wait = Objects.requireNonNull(carried.on(method, WaitAtMost.class));
      waits.put(place(method), wait.value().asString());
    }
    return waits;
  }

  private static String place(MethodInfo method) {
    return method.declaringClass().name() + "." + method.name() + "()";
  }

  /** {@code ConsumerValidation} checks the result of a lock. */
  private static boolean isSkipped(AnnotationInstance binding) {
    AnnotationValue onFollower = binding.value("onFollower");
    return !LeaderOnlyGuard.isExclusive(binding)
        && (onFollower == null || !onFollower.asEnum().equals(OnFollower.THROW.name()));
  }

  private static boolean canBeSkipped(Type returned) {
    Type argument =
        returned.kind() == Type.Kind.PARAMETERIZED_TYPE
            ? returned.asParameterizedType().arguments().get(0)
            : null;
    return BuildRules.GUARDED.canBeSkipped(
        returned.name().toString(), argument == null ? "" : argument.name().toString());
  }

  private static String cannotBeSkipped(BeanInfo bean, MethodInfo method) {
    return BuildRules.GUARDED.cannotBeSkipped(
        bean.getBeanClass() + "." + method.name() + "()", method.returnType().toString());
  }

  private Optional<String> whyNotIntercepted(MethodInfo method) {
    if (!Modifier.isStatic(method.flags())
        && (method.declaringClass().isInterface() || Modifier.isAbstract(method.flags()))) {
      return Optional.of(
          "beans do not inherit it from here; write it on the method of the class that does the work");
    }
    // Quarkus removes final from the methods that it intercepts.
    Optional<String> byModifiers =
        LeaderOnlyRules.whyNotIntercepted(method.flags() & ~Modifier.FINAL);
    if (byModifiers.isPresent()) {
      return byModifiers;
    }
    return hasBean(method.declaringClass())
        ? Optional.of("every bean overrides it; write it on the methods that do")
        : whyNoBean(method.declaringClass());
  }

  /** Annotations hand it on to the beans that they stand on; an interceptor acts on it. */
  private Optional<String> whyNoBean(ClassInfo annotated) {
    if (annotated.isAnnotation()
        || annotated.hasDeclaredAnnotation(Interceptor.class)
        || hasScope.test(annotated)
        || hasBean(annotated)) {
      return Optional.empty();
    }
    return Optional.of(
        annotated.isInterface()
            ? "beans do not inherit it from an interface; write it on the class that does the work"
            : annotated.simpleName()
                + " is not a bean, so calls to it are not intercepted; give it a scope such as @ApplicationScoped, and inject it");
  }

  private boolean hasBean(ClassInfo ancestor) {
    return beans.stream()
        .map(bean -> index.getClassByName(bean.getBeanClass()))
        .anyMatch(bean -> isOrExtends(bean, ancestor.name(), index));
  }

  static boolean isOrExtends(ClassInfo candidate, DotName ancestor, IndexView index) {
    ClassInfo current = candidate;
    while (current != null && !current.name().equals(ancestor)) {
      current = current.superName() == null ? null : index.getClassByName(current.superName());
    }
    return current != null;
  }
}
