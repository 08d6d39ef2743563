package io.election.quarkus.runtime.internal;

import io.election.api.LeaderOnly.OnFollower;
import io.election.framework.calls.RefusedMethods;
import io.election.framework.internal.GuardAnnotation;
import io.election.quarkus.StartRefused;
import io.election.quarkus.internal.ElectionBeans;
import io.quarkus.arc.Arc;
import io.quarkus.runtime.annotations.Recorder;
import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;

/** Checks the keys of locks at the start, since an interceptor sees a method only at its call. */
@Recorder
public class KeyRecorder {

  private final RefusedMethods refusals = new RefusedMethods();

  /** Notes whether the key of a guarded method, or its lack of one, is refused. */
  public void check(
      String beanClass, String name, List<String> parameters, String lock, boolean isExclusive) {
    Class<?> bean = load(beanClass);
    GuardAnnotation guard = new GuardAnnotation(lock, OnFollower.THROW, isExclusive);
    ElectionBeans beans = Arc.container().select(ElectionBeans.class).get();
    GuardAnnotation.supertypes(bean)
        .flatMap(type -> Stream.of(type.getDeclaredMethods()))
        .filter(method -> method.getName().equals(name) && parametersOf(method).equals(parameters))
        .findFirst()
        // The method behind a bridge has a check of its own.
        .filter(method -> !method.isBridge())
        .ifPresent(method -> refusals.attempt(() -> beans.declare(bean, method, guard)));
  }

  private static List<String> parametersOf(Method method) {
    return Stream.of(method.getParameterTypes()).map(Class::getName).toList();
  }

  private static Class<?> load(String name) {
    try {
      return Class.forName(name, false, Thread.currentThread().getContextClassLoader());
    } catch (ClassNotFoundException missing) {
      throw new IllegalStateException(missing);
    }
  }

  /** Refuses the start for the checked methods. */
  public void refuseAny() {
    StartRefused.throwAny(refusals);
  }
}
