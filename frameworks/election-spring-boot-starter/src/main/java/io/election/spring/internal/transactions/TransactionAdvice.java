package io.election.spring.internal.transactions;

import io.election.api.lease.ApplicationResources;
import io.election.framework.fence.ApplicationFences;
import io.election.framework.fence.TransactionHook;
import io.election.spring.internal.TestContexts;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.Advisor;
import org.springframework.aop.PointcutAdvisor;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.SingletonBeanRegistry;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAttributeSource;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Asks Spring's own advice whether a fenced method gets a transaction (rule X6), since annotations
 * do not show XML, advisors or the defaults of Spring Data. Loaded only where {@code spring-jdbc}
 * is.
 */
public record TransactionAdvice(ListableBeanFactory beans, Class<?> type, Method method)
    implements ApplicationFences.Hooking {

  /** It exists if AspectJ weaves the transactions. */
  private static final String ASPECT =
      "org.springframework.transaction.config.internalTransactionAspect";

  @Override
  public Optional<TransactionHook> hook(ApplicationResources resources, DataSource database) {
    return SpringTransactionHook.install(beans, database);
  }

  @Override
  public boolean givesTransaction(DataSource database) {
    if ((beans.containsBean(ASPECT) && begins(beans.getBean(ASPECT), database))
        || singletons(Advisor.class).anyMatch(advisor -> gives(advisor, database))) {
      return true;
    }
    boolean isOpen = Modifier.isAbstract(type.getModifiers());
    Class<?> seenAs =
        isOpen ? type : ClassUtils.getInterfaceMethodIfPossible(method, type).getDeclaringClass();
    List<?> objects =
        singletons(seenAs)
            .filter(
                bean ->
                    isOpen
                        || Proxy.isProxyClass(type)
                        || ClassUtils.getUserClass(AopProxyUtils.ultimateTargetClass(bean)) == type)
            .toList();
    // The class of a lazy bean may add the transaction, so its first call is checked instead.
    return (isOpen && objects.isEmpty())
        || objects.stream().anyMatch(bean -> TestContexts.isMock(bean) || hasProxy(bean, database));
  }

  /** Makes no lazy bean but an advisor, which each proxy needs anyway. */
  private <T> Stream<T> singletons(Class<T> wanted) {
    return Stream.of(
            BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, wanted, false, false))
        .filter(name -> wanted == Advisor.class || exists(name))
        .map(beans::getBean)
        .filter(wanted::isInstance)
        .map(wanted::cast);
  }

  private boolean exists(String name) {
    return beans instanceof SingletonBeanRegistry made && made.containsSingleton(name);
  }

  /** The advice may be in any of several proxies around each other. */
  private boolean hasProxy(@Nullable Object bean, DataSource database) {
    return bean instanceof Advised proxy
        && (Stream.of(proxy.getAdvisors()).anyMatch(advisor -> gives(advisor, database))
            || hasProxy(AopProxyUtils.getSingletonTarget(proxy), database));
  }

  private boolean gives(Advisor advisor, DataSource database) {
    return matches(advisor) && begins(advisor.getAdvice(), database);
  }

  private boolean matches(Advisor advisor) {
    return !(advisor instanceof PointcutAdvisor selective)
        || (selective.getPointcut().getClassFilter().matches(type)
            && selective.getPointcut().getMethodMatcher().matches(method, type));
  }

  private boolean begins(Object advice, DataSource database) {
    if (!(advice instanceof TransactionAspectSupport transactions)) {
      return false;
    }
    TransactionAttributeSource source = transactions.getTransactionAttributeSource();
    // Spring Data knows the methods of a repository's interface, and not those of its proxy.
    Method declared =
        Proxy.isProxyClass(type) ? ClassUtils.getInterfaceMethodIfPossible(method, type) : method;
    TransactionAttribute attribute =
        source == null ? null : source.getTransactionAttribute(declared, type);
    return attribute != null
        && Stream.of(Propagation.values())
            .filter(propagation -> propagation.value() == attribute.getPropagationBehavior())
            .anyMatch(propagation -> ApplicationFences.isTransactional(propagation.name()))
        // A manager without a data source may delegate to the fence's.
        && manager(transactions, attribute)
            .flatMap(SpringTransactionHook::dataSourceOf)
            .map(managed -> SpringTransactionHook.joins(database, managed))
            .orElse(true);
  }

  /** No public method tells the manager. */
  private Optional<TransactionManager> manager(
      TransactionAspectSupport advice, TransactionAttribute attribute) {
    Method choice =
        ReflectionUtils.findMethod(
            TransactionAspectSupport.class,
            "determineTransactionManager",
            TransactionAttribute.class,
            Class.class);
    if (choice == null || !choice.trySetAccessible()) {
      return Optional.empty();
    }
    try {
      return Optional.ofNullable(
          (TransactionManager) ReflectionUtils.invokeMethod(choice, advice, attribute, type));
    } catch (BeansException missing) {
      // Spring refuses each call before its body.
      return Optional.empty();
    }
  }
}
