package io.election.framework.calls;

import io.election.framework.internal.GuardAnnotation;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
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
        || events(bean, method).findAny().isPresent()
        || MessageRules.isConsumer(bean, method)
        || GuardAnnotation.supertypes(bean)
            .filter(CALLED_INTERFACE)
            .anyMatch(type -> GuardAnnotation.versions(method, type).findAny().isPresent());
  }

  static boolean isScheduled(Class<?> bean, Method method) {
    return GuardAnnotation.isOnMethod(SCHEDULE, bean, method);
  }

  /** Returns the types of the events that the method takes. */
  static Stream<Class<?>> events(Class<?> bean, Method method) {
    boolean isOfSpring = GuardAnnotation.isOnMethod(EVENT_LISTENER, bean, method);
    return Stream.of(method.getParameters())
        .filter(parameter -> isOfSpring || isObserved(parameter))
        .map(Parameter::getType);
  }

  private static boolean isObserved(Parameter parameter) {
    return Stream.of(parameter.getAnnotations()).map(Annotation::annotationType).anyMatch(OBSERVED);
  }
}
