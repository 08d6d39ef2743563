package io.election.spring.internal;

import io.election.api.internal.MigrationState;
import io.election.api.lease.ApplicationResources;
import io.election.framework.internal.ApplicationBeans;
import io.election.member.keys.StartRefusedException;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.beans.factory.NoUniqueBeanDefinitionException;
import org.springframework.beans.factory.config.SingletonBeanRegistry;
import org.springframework.boot.ssl.NoSuchSslBundleException;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.core.annotation.AnnotationAwareOrderComparator;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Offers beans to a backend. The name of an {@link SSLContext} is that of an SSL bundle.
 *
 * @param asked collects the types that it was asked for
 */
public record BeanResources(ListableBeanFactory beans, Set<Class<?>> asked)
    implements ApplicationResources, ApplicationBeans, MigrationState {

  @Override
  public <T> Stream<T> all(Class<T> type) {
    asked.add(type);
    // A scoped proxy stands for its target.
    return Stream.of(BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, type))
        .filter(name -> !ScopedProxyUtils.isScopedTarget(name))
        .map(beans::getBean)
        .filter(type::isInstance)
        .map(type::cast)
        .sorted(AnnotationAwareOrderComparator.INSTANCE);
  }

  @Override
  public <T> Optional<T> find(Class<T> type, Optional<String> name) {
    asked.add(type);
    try {
      if (type == SSLContext.class) {
        SslBundles bundles = beans.getBean(SslBundles.class);
        return name.map(bundle -> type.cast(bundles.getBundle(bundle).createSslContext()));
      }
      if (name.isPresent()) {
        return beans.isTypeMatch(name.get(), type)
            ? Optional.of(beans.getBean(name.get(), type))
            : Optional.empty();
      }
      return Optional.of(beans.getBean(type));
    } catch (NoUniqueBeanDefinitionException several) {
      throw new StartRefusedException(
          several,
          "the beans %s are all of type %s; mark one @Primary, or name a data source in election.jdbc.datasource",
          several.getBeanNamesFound(),
          type.getSimpleName());
    } catch (NoSuchBeanDefinitionException | NoSuchSslBundleException missing) {
      return Optional.empty();
    }
  }

  /** A strategy may postpone the migration, and Boot does not run a second Flyway bean. */
  @Override
  public boolean hasMigrated() {
    if (!(beans instanceof SingletonBeanRegistry singletons)
        || !singletons.containsSingleton("flywayInitializer")) {
      return false;
    }
    return Stream.of(singletons.getSingletonNames())
            .filter(singletons::containsSingleton)
            .filter(
                name ->
                    LibraryObjects.isA(singletons.getSingleton(name), "Flyway(MigrationStrategy)?"))
            .count()
        == 1;
  }

  @Override
  public Optional<String> remedyForCleaning() {
    return beans instanceof SingletonBeanRegistry singletons
            && singletons.getSingleton("environment") instanceof ConfigurableEnvironment environment
            && TestContexts.isTest(environment)
        ? Optional.of("remove election.engine from the test's properties")
        : Optional.empty();
  }
}
