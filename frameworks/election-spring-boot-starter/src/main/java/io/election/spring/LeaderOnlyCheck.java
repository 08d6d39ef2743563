package io.election.spring;

import io.election.spring.GuardedMethods.Use;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.CannotLoadBeanClassException;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.Ordered;

/**
 * Fails the start unless each {@code @LeaderOnly} method of each bean is behind the advice, and
 * enters the elections that they name.
 */
final class LeaderOnlyCheck implements BeanPostProcessor, SmartInitializingSingleton, Ordered {

  private final GuardedMethods methods;
  private final ScheduledMethods scheduled;
  private final ConfigurableListableBeanFactory beans;

  LeaderOnlyCheck(
      GuardedMethods methods, ScheduledMethods scheduled, ConfigurableListableBeanFactory beans) {
    this.methods = methods;
    this.scheduled = scheduled;
    this.beans = beans;
  }

  /** After the proxy is made, and before the scheduler sees the bean. */
  @Override
  public int getOrder() {
    return Ordered.LOWEST_PRECEDENCE - 1;
  }

  @Override
  public Object postProcessAfterInitialization(Object bean, String name) {
    if (!(bean instanceof AopInfrastructureBean)) {
      scheduled.add(bean);
    }
    return bean;
  }

  @Override
  public void afterSingletonsInstantiated() {
    List<Use> uses = new ArrayList<>();
    for (String name : beans.getSingletonNames()) {
      Object bean = beans.getSingleton(name);
      if (bean != null) {
        uses.addAll(check(name, bean));
      }
    }
    // Lazy beans, prototypes and scoped beans are checked by their declared types.
    for (String name : beans.getBeanDefinitionNames()) {
      if (!beans.containsSingleton(name) && !beans.getBeanDefinition(name).isAbstract()) {
        uses.addAll(usesOfDeclaredType(name));
      }
    }
    LeaderOnlyAdvisor advisor = beans.getBean(LeaderOnlyAdvisor.class);
    uses.forEach(advisor::election);
  }

  private List<Use> usesOfDeclaredType(String name) {
    try {
      Class<?> type = beans.getType(name, false);
      return type == null ? List.of() : List.copyOf(methods.of(type).values());
    } catch (CannotLoadBeanClassException | IllegalStateException unloadable) {
      // Its class needs a missing library, so Spring cannot make this bean either.
      return List.of();
    }
  }

  private List<Use> check(String name, Object bean) {
    Map<Method, Use> uses = methods.of(AopProxyUtils.ultimateTargetClass(bean));
    for (Use use : uses.values()) {
      if (!isAdvised(bean) && !TestContexts.isMock(bean)) {
        throw GuardedMethods.refusal(
            use.description(),
            "the bean '"
                + name
                + "' has no proxy, so the method would run on every replica; it was registered as a finished object, or a BeanPostProcessor needed it too early (inject it there with @Lazy)");
      }
      if (isCallback(name, use.method())) {
        throw GuardedMethods.refusal(use.description(), SpringRules.CALLBACK);
      }
    }
    return List.copyOf(uses.values());
  }

  private boolean isCallback(String name, Method method) {
    if (!beans.containsBeanDefinition(name)) {
      return false;
    }
    BeanDefinition definition = beans.getBeanDefinition(name);
    return method.getName().equals(definition.getInitMethodName())
        || method.getName().equals(definition.getDestroyMethodName());
  }

  /** The advice may be in any of several proxies around each other. */
  private static boolean isAdvised(Object bean) {
    if (bean instanceof Advised proxy
        && Arrays.stream(proxy.getAdvisors()).anyMatch(LeaderOnlyAdvisor.class::isInstance)) {
      return true;
    }
    Object inner = AopProxyUtils.getSingletonTarget(bean);
    return inner != null && isAdvised(inner);
  }
}
