package io.election.spring.internal.listeners;

import io.election.api.LeaderOnly.OnFollower;
import io.election.framework.calls.ListenerCalls;
import io.election.framework.calls.ListenerCalls.Callee;
import io.election.framework.calls.MessageRules;
import io.election.framework.calls.RefusedMethods;
import io.election.framework.calls.internal.Deliveries;
import io.election.framework.calls.internal.GuardDeclaration;
import io.election.spring.internal.TestContexts;
import io.election.spring.internal.guard.GuardedMethods;
import io.election.spring.internal.guard.RuntimeHolder;
import io.election.spring.internal.listeners.IntegrationChannels.Source;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.BeansException;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Applies {@link ListenerCalls} to the listeners of a context whose containers all exist, and notes
 * them in the {@link Deliveries}.
 */
record UnguardedListeners(GuardedMethods methods, ConfigurableApplicationContext context) {

  private enum Subscription {
    SHARED,
    OWN,
    /** A broker may feed the listener's channel, and so may a timer. */
    UNKNOWN
  }

  void check(RefusedMethods refusals) {
    Map<String, Class<?>> beans = beansOfApplication();
    List<GuardDeclaration> uses =
        beans.values().stream().flatMap(type -> methods.of(type).values().stream()).toList();
    if (uses.stream().allMatch(use -> use.isExclusive() || use.onFollower() == OnFollower.SKIP)) {
      return;
    }
    ListenerCalls calls =
        new ListenerCalls(
            uses.stream()
                .map(use -> Callee.of(use.bean(), use.method(), use.onFollower()))
                .toList());
    Deliveries deliveries = context.getBean(RuntimeHolder.class).application().deliveries();
    listeners(beans)
        .forEach(
            (listener, kind) -> {
              if (kind != Subscription.UNKNOWN) {
                deliveries.add(
                    MessageRules.frameOf(listener.method()), kind == Subscription.SHARED);
              }
              if (kind != Subscription.OWN && calls.arePossible()) {
                calls.problem(listener.bean(), listener.method()).ifPresent(refusals::add);
              }
            });
  }

  private Map<BeanMethod, Subscription> listeners(Map<String, Class<?>> beans) {
    Map<BeanMethod, Subscription> found = new LinkedHashMap<>();
    containersByMethod()
        .forEach(
            (listener, containers) ->
                found.put(
                    listener,
                    !ListenerMethods.receivesBroadcast(listener)
                            && containers.stream().anyMatch(this::competes)
                        ? Subscription.SHARED
                        : Subscription.OWN));
    beans.forEach(
        (name, type) -> {
          for (Method method : methodsOf(type)) {
            BeanMethod other = new BeanMethod(type, method);
            if (!found.containsKey(other)) {
              subscription(other, name).ifPresent(kind -> found.put(other, kind));
            }
          }
        });
    return found;
  }

  private boolean competes(ListenerContainer container) {
    return !container.isBroadcast(new Broadcasts(context));
  }

  /** The result is empty if no broker feeds the method. */
  private Optional<Subscription> subscription(BeanMethod method, String name) {
    if (ListenerMethods.receivesBroadcast(method)
        || ListenerMethods.hasAnonymousBinding(method, name, context)) {
      return Optional.of(Subscription.OWN);
    }
    Source source = ListenerMethods.source(method, name, context);
    Object bean = context.getBeanFactory().getSingleton(name);
    if (source == Source.LOCAL || (bean != null && TestContexts.isMock(bean))) {
      return Optional.empty();
    }
    return Optional.of(source == Source.BROKER ? Subscription.SHARED : Subscription.UNKNOWN);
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
