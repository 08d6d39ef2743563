package io.election.spring.internal.jobs;

import io.election.api.log.QueuedLogger;
import io.election.spring.internal.guard.FiringAdvice;
import io.election.spring.internal.guard.FiringAdvice.JobMethod;
import io.election.spring.internal.guard.GuardedMethods;
import io.election.spring.internal.guard.LeaderOnlyAdvisor;
import java.lang.System.Logger.Level;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.DestructionAwareBeanPostProcessor;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.event.SmartApplicationListener;
import org.springframework.util.ClassUtils;

/**
 * Adds the {@link FiringAdvice} to guarded beans, and follows their life cycle. It has no order, so
 * Spring calls it after it has added {@code @Async} and before it schedules the bean.
 */
public final class JobBeans implements DestructionAwareBeanPostProcessor, SmartApplicationListener {
  private final GuardedMethods methods;
  private final ConfigurableListableBeanFactory beans;
  private final Map<Class<?>, Set<String>> names = new ConcurrentHashMap<>();

  /** The bare object that each task calls. */
  private final Map<GuardedTask, Object> targets = new ConcurrentHashMap<>();

  /** The tasks of destroyed beans, with the name of the bean. */
  private final Map<GuardedTask, String> outdated = new ConcurrentHashMap<>();

  /** The beans with jobs that a refresh scope has destroyed. */
  private final Set<String> refreshed = ConcurrentHashMap.newKeySet();

  public JobBeans(GuardedMethods methods, ConfigurableListableBeanFactory beans) {
    this.methods = methods;
    this.beans = beans;
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    Class<?> type = ClassUtils.getUserClass(AopProxyUtils.ultimateTargetClass(bean));
    Advised proxy = bean instanceof AopInfrastructureBean ? null : FiringAdvice.proxyOf(bean);
    if (proxy == null || proxy.isFrozen()) {
      return bean;
    }
    AsyncTimers.addTo(proxy, type);
    if (!methods.of(type).isEmpty()) {
      String shared = beans.containsBean(name) ? plain(name) : "";
      names.computeIfAbsent(type, this::declaredNames).add(shared);
      FiringAdvice.addTo(proxy, shared, beans.getBean(LeaderOnlyAdvisor.class));
      outdated.keySet().stream()
          .filter(task -> name.equals(outdated.get(task)))
          .forEach(task -> task.cancel(false));
    }
    return bean;
  }

  /** Lazy beans count too, so that the order in which they are made changes no id. */
  private Set<String> declaredNames(Class<?> type) {
    return Arrays.stream(beans.getBeanNamesForType(type, true, false))
        .filter(name -> type.equals(beans.getType(name, false)))
        .map(JobBeans::plain)
        .collect(Collectors.toCollection(ConcurrentHashMap::newKeySet));
  }

  private static String plain(String name) {
    return ScopedProxyUtils.isScopedTarget(name)
        ? ScopedProxyUtils.getOriginalBeanName(name)
        : name;
  }

  /** Returns the bean's name if its class has several beans, and else an empty text. */
  String qualifier(JobMethod method) {
    return names.getOrDefault(method.use().bean(), Set.of()).size() > 1 ? method.bean() : "";
  }

  /** Returns the qualifiers of all beans of a class. */
  public Set<String> qualifiers(Class<?> type) {
    Set<String> all = names.getOrDefault(type, Set.of());
    return all.size() > 1 ? all : Set.of("");
  }

  void add(GuardedTask task, Object bean) {
    for (Object inner = bean; inner != null; inner = AopProxyUtils.getSingletonTarget(inner)) {
      targets.put(task, inner);
    }
  }

  void remove(GuardedTask task) {
    targets.remove(task);
    outdated.remove(task);
  }

  @Override
  public boolean requiresDestruction(Object bean) {
    return methods.of(AopProxyUtils.ultimateTargetClass(bean)).keySet().stream()
        .anyMatch(GuardedMethods::isScheduled);
  }

  /**
   * Spring before 7.0.10 does not cancel the tasks of a destroyed bean that has a proxy. They go on
   * until the bean is made again, which its scope may do only when the bean is next used.
   */
  @Override
  @SuppressWarnings("ReferenceEquality") // Only the same object counts.
  public void postProcessBeforeDestruction(Object bean, String name) {
    targets.keySet().stream()
        .filter(task -> targets.get(task) == bean)
        .forEach(task -> outdated.put(task, name));
    if (beans.containsBeanDefinition(name)
        && "refresh".equals(beans.getMergedBeanDefinition(name).getScope())) {
      refreshed.add(name);
    }
  }

  /** Spring Cloud is no dependency of the starter, so its event is known by name. */
  @Override
  public boolean supportsEventType(Class<? extends ApplicationEvent> type) {
    return type.getSimpleName().equals("RefreshScopeRefreshedEvent");
  }

  /** Spring schedules a bean only when it is made, and nothing but its timer may ever use it. */
  @Override
  public void onApplicationEvent(ApplicationEvent refresh) {
    for (String name : refreshed) {
      try {
        beans.getBean(name);
      } catch (BeansException failure) {
        // An exception would keep the event from the other listeners.
        QueuedLogger.create()
            .log(
                Level.ERROR,
                "the bean "
                    + plain(name)
                    + " cannot be made after a refresh, so its jobs may not run; correct its configuration, and refresh again",
                failure);
      }
    }
  }
}
