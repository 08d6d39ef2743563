package org.acme;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Fenced;
import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.acme.SpringFenceTest.Archive;
import org.acme.SpringFenceTest.Database;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.mockito.Mockito;
import org.springframework.aop.Advisor;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.NameMatchMethodPointcutAdvisor;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Primary;
import org.springframework.context.annotation.Role;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.interceptor.DefaultTransactionAttribute;
import org.springframework.transaction.interceptor.MatchAlwaysTransactionAttributeSource;
import org.springframework.transaction.interceptor.NameMatchTransactionAttributeSource;
import org.springframework.transaction.interceptor.TransactionInterceptor;

/** X6: the start refuses each fenced method to which Spring gives no transaction, and no other. */
class FencedTransactionsTest {

  @RegisterExtension final Contexts contexts = new Contexts();

  static class Managers {
    @Bean
    @Primary
    JdbcTransactionManager manager(DataSource database) {
      return new JdbcTransactionManager(database);
    }

    @Bean
    JdbcTransactionManager ofArchive(@Qualifier("archived") DataSource archived) {
      return new JdbcTransactionManager(archived);
    }
  }

  @EnableTransactionManagement
  static class Enabled {}

  @Transactional(propagation = Propagation.REQUIRES_NEW)
  @Retention(RetentionPolicy.RUNTIME)
  @interface Composed {}

  @LeaderOnly(onFollower = OnFollower.SKIP)
  static class Methods {
    @Fenced
    @Composed
    void composed() {}

    @Fenced
    @Transactional(propagation = Propagation.MANDATORY)
    void mandatory() {}

    @Fenced
    @Transactional("ofArchive")
    void inArchive() {}

    @Fenced(innerTransactions = true)
    void inner() {}

    @Fenced
    void plain() {}

    @Fenced
    void advised() {}
  }

  @Transactional
  static class Base {}

  @Lazy
  @LeaderOnly(onFollower = OnFollower.SKIP)
  static class Inheriting extends Base {
    @Fenced
    void ofClass() {}

    @Fenced
    @Transactional(propagation = Propagation.SUPPORTS)
    void supports() {}

    @Fenced
    @Transactional(propagation = Propagation.NOT_SUPPORTED)
    void notSupported() {}
  }

  /** Makes the beans of {@code <tx:advice>} and {@code <aop:advisor>}. */
  static class Advice {
    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static Advisor transactions() {
      var interceptor = new TransactionInterceptor();
      interceptor.setTransactionAttributeSource(new MatchAlwaysTransactionAttributeSource());
      var advisor = new NameMatchMethodPointcutAdvisor(interceptor);
      advisor.setMappedName("advised");
      return advisor;
    }
  }

  interface Orders {
    @LeaderOnly(onFollower = OnFollower.SKIP)
    @Fenced
    default void store() {}

    @LeaderOnly(onFollower = OnFollower.SKIP)
    @Fenced
    default void query() {}
  }

  /** Like Spring Data, it puts the transactions into a proxy of its own. */
  static class Repository implements FactoryBean<Orders> {
    private final TransactionManager manager;

    Repository(TransactionManager manager) {
      this.manager = manager;
    }

    @Override
    public Orders getObject() {
      var defaults = new NameMatchTransactionAttributeSource();
      defaults.addTransactionalMethod("store", new DefaultTransactionAttribute());
      ProxyFactory proxy = new ProxyFactory(new Object());
      proxy.addInterface(Orders.class);
      proxy.addAdvice(new TransactionInterceptor(manager, defaults));
      return (Orders) proxy.getProxy();
    }

    @Override
    public Class<?> getObjectType() {
      return Orders.class;
    }
  }

  static class MockedRepository {
    @Bean
    Orders orders() {
      return Mockito.mock(Orders.class);
    }
  }

  private List<String> refused(String dataSource, Class<?>... more) {
    List<Class<?>> beans =
        new ArrayList<>(
            List.of(Contexts.Fake.class, Database.class, Archive.class, Managers.class));
    beans.addAll(List.of(more));
    return Pattern.compile(
            "(\\w+)\\(\\) cannot be fenced: it has no transaction.*innerTransactions.*@Transactional")
        .matcher(contexts.refusal(beans, "election.fence.datasource=" + dataSource))
        .results()
        .map(method -> method.group(1))
        .toList();
  }

  @Test
  void annotationsAdvisorsAndProxiesGiveTransactions() {
    assertThat(
            refused(
                "database",
                Enabled.class,
                Methods.class,
                Inheriting.class,
                Advice.class,
                Repository.class))
        .containsOnly("inArchive", "plain", "supports", "notSupported", "query");
  }

  @Test
  void transactionOnAnotherDataSourceIsNone() {
    assertThat(refused("archived", Enabled.class, Methods.class))
        .containsOnly("composed", "mandatory", "plain", "advised");
  }

  @Test
  void annotationWithoutTransactionManagementIsNoneAndAMockNeedsNone() {
    assertThat(refused("database", Inheriting.class, MockedRepository.class))
        .containsOnly("ofClass", "supports", "notSupported");
  }
}
