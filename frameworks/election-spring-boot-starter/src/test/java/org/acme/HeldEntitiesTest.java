package org.acme;

import static org.acme.Contexts.logged;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Elections;
import io.election.api.Exclusive;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import jakarta.persistence.Version;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import javax.sql.DataSource;
import org.hibernate.annotations.Immutable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.JpaVendorAdapter;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.support.OpenEntityManagerInViewInterceptor;
import org.springframework.orm.jpa.vendor.EclipseLinkJpaVendorAdapter;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.context.request.ServletWebRequest;

/** A lock warns of the entities that its caller has loaded before. */
@Timeout(120)
@ExtendWith(OutputCaptureExtension.class)
class HeldEntitiesTest {
  private static final String WARNING = " takes the lock ";

  @RegisterExtension final Contexts contexts = new Contexts();
  private final DataSource database = newDatabase();
  private final JdbcTemplate jdbc = new JdbcTemplate(database);
  private EntityManagerFactory factory;
  private EntityManager entities;
  private TransactionTemplate transaction;
  private Shop shop;
  private Elections elections;

  @Entity(name = "item")
  public static class Item {
    @Id long id;
    int sold;
  }

  @Entity(name = "buyer")
  public static class Buyer {
    @Id long id;
  }

  @Entity(name = "ticket")
  public static class Ticket {
    @Id long id;
    @Version int version;
  }

  @Entity(name = "country")
  @Immutable
  public static class Country {
    @Id long id;
  }

  static class Shop {
    @Exclusive("stock")
    void sell(Runnable work) {
      work.run();
    }

    @Exclusive("stock")
    void count(Runnable work) {
      work.run();
    }
  }

  static class Leases {
    @Bean
    DataSource leaseDatabase() {
      return newDatabase();
    }
  }

  private static DataSource newDatabase() {
    return new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
  }

  @BeforeEach
  void start() {
    jdbc.execute(
        """
        create table item (id bigint primary key, sold int) as select 1, 0;
        create table buyer (id bigint primary key) as select 1;
        create table ticket (id bigint primary key, version int) as select 1, 1;
        create table country (id bigint primary key) as select 1
        """);
    var context =
        contexts.start(
            List.of(Contexts.Real.class, Leases.class, Shop.class), "election.engine=jdbc");
    shop = context.getBean(Shop.class);
    elections = context.getBean(Elections.class);
    use(new HibernateJpaVendorAdapter());
  }

  private void use(JpaVendorAdapter provider) {
    var bean = new LocalContainerEntityManagerFactoryBean();
    bean.setDataSource(database);
    bean.setJpaVendorAdapter(provider);
    bean.setJpaPropertyMap(Map.of("eclipselink.weaving", "false"));
    bean.setManagedTypes(
        PersistenceManagedTypes.of(
            Item.class.getName(),
            Buyer.class.getName(),
            Ticket.class.getName(),
            Country.class.getName()));
    bean.afterPropertiesSet();
    factory = bean.getObject();
    entities = SharedEntityManagerCreator.createSharedEntityManager(factory);
    transaction = new TransactionTemplate(new JpaTransactionManager(factory));
  }

  @AfterEach
  void closeFactory() {
    factory.close();
  }

  /** Runs the work as Spring MVC does with open-in-view. */
  private void inRequest(Runnable work) {
    var view = new OpenEntityManagerInViewInterceptor();
    view.setEntityManagerFactory(factory);
    var request = new ServletWebRequest(new MockHttpServletRequest());
    view.preHandle(request);
    try {
      work.run();
    } finally {
      view.afterCompletion(request, null);
    }
  }

  private void inTransaction(Runnable work) {
    transaction.executeWithoutResult(open -> work.run());
  }

  private void addSale() {
    inTransaction(() -> entities.find(Item.class, 1L).sold++);
  }

  private void loadAndSell() {
    entities.find(Item.class, 1L);
    shop.sell(this::addSale);
  }

  private Integer sold() {
    return jdbc.queryForObject("select sold from item", Integer.class);
  }

  @Test
  void requestThatLoadsFirstGetsOneWarning(CapturedOutput output) {
    inRequest(this::loadAndSell);
    inRequest(this::loadAndSell);

    assertThat(logged(output, WARNING))
        .singleElement()
        .asString()
        .endsWith(
            "Shop.sell() takes the lock stock while the entity manager holds entities without @Version (org.acme.HeldEntitiesTest$Item), which may be old and lose updates; this is harmless if the locked code does not use them; otherwise load them only inside the lock, or set spring.jpa.open-in-view=false");
    assertThat(sold()).isEqualTo(2);
  }

  @Test
  void transactionThatLoadsFirstGetsItsOwnRemedyAndAllClasses(CapturedOutput output) {
    inTransaction(
        () -> {
          entities.find(Buyer.class, 1L);
          entities.find(Ticket.class, 1L);
          loadAndSell();
        });

    assertThat(logged(output, WARNING))
        .singleElement()
        .asString()
        .contains("(org.acme.HeldEntitiesTest$Buyer, org.acme.HeldEntitiesTest$Item)")
        .endsWith("only inside the lock, or take the lock before the transaction begins");
  }

  @Test
  void secondLockedCallOfARequestGetsAWarning(CapturedOutput output) {
    inRequest(
        () -> {
          shop.sell(this::addSale);
          shop.count(this::addSale);
        });

    assertThat(logged(output, WARNING)).singleElement().asString().contains("Shop.count()");
  }

  @Test
  void eachCallSiteGetsOneWarningForAllItsNames(CapturedOutput output) {
    inRequest(
        () -> {
          entities.find(Item.class, 1L);
          for (String name : List.of("item-1", "item-2")) {
            elections.runExclusively(name, () -> {});
            elections.callExclusively(name, () -> 1);
          }
        });

    assertThat(logged(output, WARNING))
        .hasSize(2)
        .allMatch(line -> line.matches(".*HeldEntitiesTest.java:\\d+\\) takes the lock item-1 .*"));
  }

  @Test
  void entityThatIsLoadedUnderTheSameLockGetsNoWarning(CapturedOutput output) {
    inRequest(() -> shop.count(this::loadAndSell));
    // The transaction keeps the lock between these calls.
    inTransaction(
        () -> {
          shop.sell(this::addSale);
          shop.sell(this::addSale);
        });
    loadAndSell();

    assertThat(logged(output, WARNING)).isEmpty();
    assertThat(sold()).isEqualTo(4);
  }

  @Test
  void versionedImmutableAndUnloadedEntitiesGetNoWarning(CapturedOutput output) {
    inRequest(
        () -> {
          entities.find(Ticket.class, 1L);
          entities.find(Country.class, 1L);
          entities.getReference(Item.class, 1L);
          shop.sell(this::addSale);
        });

    assertThat(logged(output, WARNING)).isEmpty();
  }

  @Test
  void callAfterTheCommitGetsNoWarning(CapturedOutput output) {
    inTransaction(
        () -> {
          entities.find(Item.class, 1L);
          TransactionSynchronizationManager.registerSynchronization(
              new TransactionSynchronization() {
                @Override
                public void afterCompletion(int status) {
                  shop.sell(() -> jdbc.execute("select 1"));
                }
              });
        });

    assertThat(logged(output, WARNING)).isEmpty();
  }

  @Test
  void onlyTheFirstHundredCallsWithEntitiesAreChecked(CapturedOutput output) {
    inRequest(
        () -> {
          shop.sell(() -> {});
          entities.find(Ticket.class, 1L);
          for (int call = 1; call < 100; call++) {
            shop.sell(() -> {});
            shop.count(() -> {});
          }
          shop.count(() -> {});
          loadAndSell();
          shop.count(() -> {});
        });

    assertThat(logged(output, WARNING)).singleElement().asString().contains("Shop.sell()");
  }

  @Test
  void anotherProviderGetsNoWarningAndCommits(CapturedOutput output) {
    factory.close();
    use(new EclipseLinkJpaVendorAdapter());

    inRequest(this::loadAndSell);
    inTransaction(this::loadAndSell);

    assertThat(logged(output, WARNING)).isEmpty();
    assertThat(sold()).isEqualTo(2);
  }

  @Test
  void jpaTransactionAroundThatOfAnotherDataSourceGetsAWarning(CapturedOutput output) {
    var other = new DataSourceTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:"));

    inTransaction(
        () ->
            new TransactionTemplate(other).executeWithoutResult(open -> shop.sell(this::addSale)));

    assertThat(logged(output, WARNING))
        .singleElement()
        .asString()
        .contains("inside transactions on several data sources");
  }
}
