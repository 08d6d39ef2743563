package io.election.spring;

import io.election.spring.GuardedMethods.Use;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.MethodIntrospector;
import org.springframework.util.ReflectionUtils.MethodFilter;

/**
 * Finds the {@code @Scheduled @LeaderOnly} method behind a task of the scheduler. A task reveals
 * only its name, {@code class.method}, which Actuator also shows.
 */
final class ScheduledMethods {

  private final GuardedMethods methods;

  /** Empty for a scheduled method that runs on every replica. */
  private final Map<String, Optional<Use>> byTaskName = new ConcurrentHashMap<>();

  ScheduledMethods(GuardedMethods methods) {
    this.methods = methods;
  }

  /** Notes the scheduled methods of a bean, which may be a proxy. */
  void add(Object bean) {
    Class<?> type = AopProxyUtils.ultimateTargetClass(bean);
    if (GuardedMethods.isOfLibrary(type)) {
      return;
    }
    MethodFilter isScheduled = GuardedMethods::isScheduled;
    for (Method method : MethodIntrospector.selectMethods(type, isScheduled)) {
      Optional<Use> use = Optional.ofNullable(methods.find(method, type));
      // Spring names a reactive task after the proxy, and any other after the declaring class.
      Class<?> named =
          method.getReturnType().getName().startsWith("reactor.")
              ? bean.getClass()
              : AopUtils.selectInvocableMethod(method, bean.getClass()).getDeclaringClass();
      byTaskName.merge(named.getName() + "." + method.getName(), use, ScheduledMethods::same);
    }
  }

  private static Optional<Use> same(Optional<Use> one, Optional<Use> other) {
    if (one.map(Use::election).equals(other.map(Use::election))) {
      return one;
    }
    throw GuardedMethods.refusal(
        one.or(() -> other).orElseThrow().description(),
        "beans with different elections inherit this @Scheduled method, and the scheduler does not tell their firings apart; declare it in each class");
  }

  Optional<Use> behind(Runnable task) {
    return byTaskName.getOrDefault(task.toString(), Optional.empty());
  }
}
