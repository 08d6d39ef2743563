package io.election.framework.internal;

import io.election.api.Exclusive;
import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The content of a {@link LeaderOnly} or an {@link Exclusive}.
 *
 * @param name as it is written; empty for the default election
 * @param onFollower for a lock, what a call does if the lock is busy
 */
public record GuardAnnotation(String name, OnFollower onFollower, boolean isExclusive) {

  /** The two annotations. */
  public static final List<Class<? extends Annotation>> TYPES =
      List.of(Exclusive.class, LeaderOnly.class);

  /** Reads an annotation. The result is empty if it is neither of the two. */
  public static Optional<GuardAnnotation> of(@Nullable Annotation annotation) {
    if (annotation instanceof Exclusive lock) {
      boolean skips = lock.onBusy() == Exclusive.OnBusy.SKIP;
      return Optional.of(
          new GuardAnnotation(lock.value(), skips ? OnFollower.SKIP : OnFollower.THROW, true));
    }
    return annotation instanceof LeaderOnly leader
        ? Optional.of(new GuardAnnotation(leader.value(), leader.onFollower(), false))
        : Optional.empty();
  }

  /** Returns whether a follower, or a busy lock, may skip a call. */
  public boolean skips() {
    return onFollower != OnFollower.THROW;
  }

  /** Returns the same guard with its name expanded. */
  public GuardAnnotation withName(String expanded) {
    return new GuardAnnotation(expanded, onFollower, isExclusive);
  }

  /**
   * Returns whether an annotation reaches a method in any way that one of the frameworks follows:
   * on the method, on one that it overrides, on a type of the bean, or inside another annotation.
   */
  public static boolean reaches(Class<? extends Annotation> kind, Class<?> bean, Method method) {
    return reaches(kind::equals, bean, method);
  }

  /** The same for any annotation of a kind. */
  public static boolean reaches(Predicate<Class<?>> kind, Class<?> bean, Method method) {
    Set<Class<?>> seen = new HashSet<>();
    return supertypes(bean)
        .flatMap(type -> Stream.<AnnotatedElement>concat(Stream.of(type), versions(method, type)))
        .anyMatch(element -> carries(element, kind, seen));
  }

  /** The same without the annotations of types. */
  public static boolean isOnMethod(Predicate<Class<?>> kind, Class<?> bean, Method method) {
    Set<Class<?>> seen = new HashSet<>();
    return supertypes(bean)
        .flatMap(type -> versions(method, type))
        .anyMatch(version -> carries(version, kind, seen));
  }

  /**
   * Returns the annotation of a kind that is on an element, or else inside the nearest other one.
   */
  public static <A extends Annotation> @Nullable A find(AnnotatedElement element, Class<A> kind) {
    return find(List.of(element.getAnnotations()), kind);
  }

  /** The same among the annotations that a framework has found. */
  public static <A extends Annotation> @Nullable A find(
      Collection<Annotation> annotations, Class<A> kind) {
    Deque<Annotation> open = new ArrayDeque<>(annotations);
    Set<Class<?>> seen = new HashSet<>();
    while (!open.isEmpty()) {
      Annotation each = open.remove();
      if (kind.isInstance(each)) {
        return kind.cast(each);
      } else if (seen.add(each.annotationType())) {
        open.addAll(List.of(each.annotationType().getDeclaredAnnotations()));
      }
    }
    return null;
  }

  /** Returns the names of all locks on a method or a class, also inside other annotations. */
  public static List<String> locksOn(AnnotatedElement element) {
    return locksOn(element, new HashSet<>()).toList();
  }

  private static Stream<String> locksOn(AnnotatedElement element, Set<Class<?>> seen) {
    return Stream.of(element.getDeclaredAnnotations())
        .filter(each -> each instanceof Exclusive || seen.add(each.annotationType()))
        .flatMap(
            each ->
                each instanceof Exclusive lock
                    ? Stream.of(lock.value())
                    : locksOn(each.annotationType(), seen));
  }

  /** Returns a type with its superclasses and interfaces. */
  public static Stream<Class<?>> supertypes(Class<?> type) {
    return Stream.concat(
        Stream.of(type),
        Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
            .flatMap(GuardAnnotation::supertypes));
  }

  private static boolean carries(
      AnnotatedElement element, Predicate<Class<?>> kind, Set<Class<?>> seen) {
    return Stream.of(element.getDeclaredAnnotations())
        .map(Annotation::annotationType)
        .anyMatch(type -> kind.test(type) || (seen.add(type) && carries(type, kind, seen)));
  }

  /** Returns the method itself, or those that it overrides, among the methods of one type. */
  public static Stream<Method> versions(Method method, Class<?> type) {
    try {
      return Stream.of(type.getDeclaredMethods())
          .filter(other -> other.equals(method) || overrides(method, other));
    } catch (NoClassDefFoundError optionalDependency) {
      return Stream.empty();
    }
  }

  /** Returns whether a method may override the other one, which a supertype declares. */
  public static boolean overrides(Method method, Method other) {
    return other.getDeclaringClass() != method.getDeclaringClass()
        && !Modifier.isPrivate(other.getModifiers())
        && other.getName().equals(method.getName())
        && other.getParameterCount() == method.getParameterCount()
        && IntStream.range(0, method.getParameterCount())
            .allMatch(index -> accepts(other, index, method.getParameterTypes()[index]));
  }

  /** An override may narrow a parameter whose type is a variable. */
  private static boolean accepts(Method method, int index, Class<?> parameter) {
    Class<?> erased = method.getParameterTypes()[index];
    return erased == parameter
        || (!(method.getGenericParameterTypes()[index] instanceof Class)
            && erased.isAssignableFrom(parameter));
  }
}
