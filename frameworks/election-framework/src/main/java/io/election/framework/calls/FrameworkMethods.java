package io.election.framework.calls;

import io.election.framework.internal.GuardAnnotation;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Recognizes the methods that a framework calls for a firing, a message or an event. Types go by
 * name, since their libraries are optional.
 */
final class FrameworkMethods {

  private static final Predicate<Class<?>> SCHEDULE =
      named(
          "org\\.springframework\\.scheduling\\.annotation\\.Schedule[ds]|io\\.quarkus\\.scheduler\\.Scheduled(\\$Schedules)?");
  private static final Predicate<Class<?>> EVENT_LISTENER =
      named("org\\.springframework\\.context\\.event\\.EventListener");
  private static final Predicate<Class<?>> TRANSACTIONAL_LISTENER =
      named("org\\.springframework\\.transaction\\.event\\.TransactionalEventListener");
  private static final Predicate<Class<?>> OBSERVED =
      named("jakarta\\.enterprise\\.event\\.Observes(Async)?");
  private static final Predicate<Class<?>> CALLED_INTERFACE =
      named("org\\.quartz\\.Job|(jakarta|org\\.springframework(?!\\.samples))\\..*Listener");

  private FrameworkMethods() {}

  private static Predicate<Class<?>> named(String pattern) {
    Predicate<String> matches = Pattern.compile(pattern).asMatchPredicate();
    return type -> matches.test(type.getName());
  }

  static boolean includes(Class<?> bean, Method method) {
    return isScheduled(bean, method)
        || GuardAnnotation.isOnMethod(EVENT_LISTENER, bean, method)
        || onParameters(method).map(Annotation::annotationType).anyMatch(OBSERVED)
        || MessageRules.isConsumer(bean, method)
        || GuardAnnotation.supertypes(bean)
            .filter(CALLED_INTERFACE)
            .anyMatch(type -> GuardAnnotation.versions(method, type).findAny().isPresent());
  }

  static boolean isScheduled(Class<?> bean, Method method) {
    return GuardAnnotation.isOnMethod(SCHEDULE, bean, method);
  }

  /**
   * Returns whether the method takes an event when its publisher can no longer fail, or on another
   * thread. CDI logs the exception of each transactional observer, and Spring that of a listener
   * after the transaction's end.
   */
  static boolean isLateListener(Class<?> bean, Method method) {
    return onParameters(method)
            .filter(each -> OBSERVED.test(each.annotationType()))
            .anyMatch(each -> !hasValue(each, "during", "IN_PROGRESS"))
        || GuardAnnotation.supertypes(bean)
            .flatMap(type -> GuardAnnotation.versions(method, type))
            .flatMap(version -> transactionalListeners(version, new HashSet<>()))
            .limit(1)
            .anyMatch(each -> !hasValue(each, "phase", "BEFORE_COMMIT"));
  }

  /** An annotation that is composed of Spring's may have a phase of its own. */
  private static Stream<Annotation> transactionalListeners(
      AnnotatedElement element, Set<Class<?>> seen) {
    return Stream.of(element.getDeclaredAnnotations())
        .filter(each -> seen.add(each.annotationType()))
        .flatMap(
            each ->
                TRANSACTIONAL_LISTENER.test(each.annotationType())
                    ? Stream.of(each)
                    : transactionalListeners(each.annotationType(), seen)
                        .map(
                            inner ->
                                MessageRules.value(each, "phase").findAny().isPresent()
                                    ? each
                                    : inner));
  }

  private static boolean hasValue(Annotation annotation, String member, String constant) {
    return MessageRules.value(annotation, member).map(String::valueOf).anyMatch(constant::equals);
  }

  private static Stream<Annotation> onParameters(Method method) {
    return Stream.of(method.getParameterAnnotations()).flatMap(Stream::of);
  }
}
