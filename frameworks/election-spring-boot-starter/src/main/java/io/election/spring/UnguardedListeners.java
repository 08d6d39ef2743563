package io.election.spring;

import io.election.framework.calls.ListenerCalls;
import io.election.framework.calls.ListenerCalls.Callee;
import io.election.framework.calls.RefusedMethods;
import io.election.spring.IntegrationChannels.Source;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.BeansException;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Applies {@link ListenerCalls} to the listeners of a context whose containers all exist. */
record UnguardedListeners(GuardedMethods methods, ConfigurableApplicationContext context) {

  void check(RefusedMethods refusals) {
    Map<String, Class<?>> beans = beansOfApplication();
    ListenerCalls calls =
        new ListenerCalls(
            beans.values().stream()
                .flatMap(type -> methods.of(type).values().stream())
                .map(use -> Callee.of(use.bean(), use.method(), use.onFollower()))
                .toList(),
            beans.values());
    if (!calls.arePossible()) {
      return;
    }
    Map<BeanMethod, List<ListenerContainer>> fed = containersByMethod();
    fed.forEach(
        (listener, containers) ->
            check(calls, listener, () -> containers.stream().anyMatch(this::competes), refusals));
    beans.forEach(
        (name, type) -> {
          for (Method method : methodsOf(type)) {
            BeanMethod other = new BeanMethod(type, method);
            if (!fed.containsKey(other) && ListenerMethods.isListener(other, name, context)) {
              check(calls, other, () -> isFedByBroker(other, name), refusals);
            }
          }
        });
  }

  private static void check(
      ListenerCalls calls, BeanMethod listener, BooleanSupplier competes, RefusedMethods refusals) {
    calls
        .problem(listener.bean(), listener.method())
        .filter(line -> !ListenerMethods.receivesBroadcast(listener) && competes.getAsBoolean())
        .ifPresent(refusals::add);
  }

  private boolean competes(ListenerContainer container) {
    return !container.isBroadcast(new Broadcasts(context));
  }

  private boolean isFedByBroker(BeanMethod listener, String name) {
    Object bean = context.getBeanFactory().getSingleton(name);
    return ListenerMethods.source(listener, name, context) != Source.LOCAL
        && (bean == null || !TestContexts.isMock(bean));
  }

  private Map<BeanMethod, List<ListenerContainer>> containersByMethod() {
    Map<BeanMethod, List<ListenerContainer>> fed = new LinkedHashMap<>();
    context.getBeansOfType(SmartLifecycle.class, false, false).values().stream()
        .flatMap(ListenerContainer::allOf)
        .forEach(
            container ->
                container
                    .listeners()
                    .forEach(
                        each ->
                            fed.computeIfAbsent(each, key -> new ArrayList<>()).add(container)));
    return fed;
  }

  Map<String, Class<?>> beansOfApplication() {
    Map<String, Class<?>> beans = new LinkedHashMap<>();
    for (String name : context.getBeanNamesForType(Object.class, true, false)) {
      Class<?> type = classOf(name);
      if (type != null && !GuardedMethods.isOfLibrary(type)) {
        beans.put(name, ClassUtils.getUserClass(type));
      }
    }
    return beans;
  }

  /** A bean that does not exist yet has its declared type. */
  private @Nullable Class<?> classOf(String name) {
    Object bean = context.getBeanFactory().getSingleton(name);
    try {
      return bean == null ? context.getType(name, false) : AopProxyUtils.ultimateTargetClass(bean);
    } catch (BeansException | IllegalStateException unloadable) {
      return null;
    }
  }

  private static List<Method> methodsOf(Class<?> type) {
    try {
      return List.of(
          ReflectionUtils.getUniqueDeclaredMethods(type, ReflectionUtils.USER_DECLARED_METHODS));
    } catch (IllegalStateException needsMissingLibrary) {
      return List.of();
    }
  }
}
