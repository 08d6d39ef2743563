package io.election.spring;

import io.election.api.Exclusive;
import io.election.api.Fenced;
import io.election.framework.calls.RefusedMethods;
import io.election.framework.calls.internal.GuardDeclaration;
import io.election.framework.internal.KeyMark;
import io.election.spring.internal.TestContexts;
import io.election.spring.internal.guard.GuardedMethods;
import io.election.spring.internal.guard.LeaderOnlyAdvisor;
import io.election.spring.internal.guard.SpringRules;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopInfrastructureBean;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.CannotLoadBeanClassException;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.event.EventListener;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.AnnotatedElementUtils;

/**
 * Fails the start unless each {@code @LeaderOnly} method of each bean is behind the advice, and
 * enters the elections that they name.
 */
final class LeaderOnlyCheck implements BeanPostProcessor, SmartInitializingSingleton, Ordered {

  private final GuardedMethods methods;
  private final ConfigurableListableBeanFactory beans;

  LeaderOnlyCheck(GuardedMethods methods, ConfigurableListableBeanFactory beans) {
    this.methods = methods;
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
      refuseCallsPastProxy(name, bean);
    }
    return bean;
  }

  /**
   * In a circular reference Spring makes the proxy early, for the other beans, and gives the bare
   * object to the post-processors that register jobs and message listeners.
   */
  private void refuseCallsPastProxy(String name, Object bean) {
    RefusedMethods refusals = new RefusedMethods();
    for (GuardDeclaration use : methods.of(AopProxyUtils.ultimateTargetClass(bean)).values()) {
      if (!isAdvised(bean) && isRegistered(use) && !TestContexts.isMock(bean)) {
        refusals.add(
            use.refusal(
                "the bean '"
                    + name
                    + "' is in a circular reference, so Spring would call the method past the proxy; inject the bean with @Lazy"));
      }
    }
    methods.requireNone(refusals);
  }

  /** An {@code @EventListener} looks its bean up by name, and so gets the proxy. */
  private static boolean isRegistered(GuardDeclaration use) {
    return GuardedMethods.isScheduled(use.method())
        || (!AnnotatedElementUtils.hasAnnotation(use.method(), EventListener.class)
            && (GuardedMethods.isListener(use.method()) || GuardedMethods.isListener(use.bean())));
  }

  @Override
  public void afterSingletonsInstantiated() {
    List<GuardDeclaration> uses = new ArrayList<>();
    RefusedMethods refusals = new RefusedMethods();
    for (String name : beans.getSingletonNames()) {
      Object bean = beans.getSingleton(name);
      if (bean != null) {
        refusals.attempt(() -> uses.addAll(check(name, bean, refusals)));
      }
    }
    methods.requireNone(refusals);
    List<GuardDeclaration> ofLaterBeans = new ArrayList<>();
    // Lazy beans, prototypes and scoped beans are checked by their declared types.
    for (String name : beans.getBeanDefinitionNames()) {
      if ((!beans.containsSingleton(name) && !beans.getBeanDefinition(name).isAbstract())
          || makesLockedOrFencedProduct(name)) {
        ofLaterBeans.addAll(usesOfDeclaredType(name));
      }
    }
    ForeseenWork work = new ForeseenWork(beans);
    work.quartzJobs().forEach(job -> ofLaterBeans.addAll(methods.of(job).values()));
    work.enterElections(uses, ofLaterBeans);
  }

  /** A repository of Spring Data is such a product. */
  private boolean makesLockedOrFencedProduct(String name) {
    Class<?> product =
        beans.getSingleton(name) instanceof FactoryBean<?> ? beans.getType(name, false) : null;
    return product != null
        && !GuardedMethods.isOfLibrary(product)
        && (!KeyMark.allOf(product).isEmpty()
            || Stream.concat(Stream.of(product), Stream.of(product.getMethods()))
                .anyMatch(
                    element ->
                        AnnotatedElementUtils.hasAnnotation(element, Exclusive.class)
                            || AnnotatedElementUtils.hasAnnotation(element, Fenced.class)));
  }

  private List<GuardDeclaration> usesOfDeclaredType(String name) {
    try {
      Class<?> type = beans.getType(name, false);
      return type == null ? List.of() : List.copyOf(methods.of(type).values());
    } catch (CannotLoadBeanClassException | IllegalStateException unloadable) {
      // Its class needs a missing library, so Spring cannot make this bean either.
      return List.of();
    }
  }

  private List<GuardDeclaration> check(String name, Object bean, RefusedMethods refusals) {
    Map<Method, GuardDeclaration> uses = methods.of(AopProxyUtils.ultimateTargetClass(bean));
    for (GuardDeclaration use : uses.values()) {
      if (!isAdvised(bean) && !TestContexts.isMock(bean)) {
        refusals.add(
            use.refusal(
                "the bean '"
                    + name
                    + "' has no proxy, so the method would run on every replica; it was registered as a finished object, or a BeanPostProcessor needed it too early (inject it there with @Lazy)"));
      } else if (isCallback(name, use.method())) {
        refusals.add(use.refusal(SpringRules.CALLBACK));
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
