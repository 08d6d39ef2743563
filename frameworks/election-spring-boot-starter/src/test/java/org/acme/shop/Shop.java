package org.acme.shop;

import io.election.api.Exclusive;
import io.election.fixtures.servers.SqlServer;
import io.election.spring.ElectionAutoConfiguration;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManagerFactory;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.acme.Contexts;
import org.hibernate.SessionFactory;
import org.hibernate.resource.jdbc.spi.StatementInspector;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** An application with the starter and Hibernate, its PostgreSQL, and a rival on that database. */
final class Shop implements AutoCloseable {

  private final SqlServer server = SqlServer.start(SqlServer.Kind.POSTGRESQL);
  private final SingleConnectionDataSource rivalsConnection =
      new SingleConnectionDataSource(server.url(), true);
  private final Contexts contexts = new Contexts();
  private final List<String> tables;

  /** It commits on a connection of its own, as another replica does. */
  final JdbcTemplate rival = new JdbcTemplate(rivalsConnection);

  final ConfigurableApplicationContext application;

  @EnableTransactionManagement
  @ImportAutoConfiguration({AopAutoConfiguration.class, ElectionAutoConfiguration.class})
  static class Beans {
    @Bean
    DataSource database(@Value("${database}") String url) {
      return new DriverManagerDataSource(url);
    }

    @Bean
    Unit entityManagerFactory(DataSource database) {
      Unit unit = new Unit(database);
      unit.getJpaPropertyMap().put("hibernate.hbm2ddl.auto", "create-only");
      return unit;
    }

    @Bean
    JpaTransactionManager transactionManager(EntityManagerFactory factory) {
      return new JpaTransactionManager(factory);
    }
  }

  /** The persistence unit of the model. It notes the statements that Hibernate sends. */
  @SuppressWarnings("serial") // No test serializes it.
  static class Unit extends LocalContainerEntityManagerFactoryBean {
    final List<String> statements = new CopyOnWriteArrayList<>();

    Unit(DataSource database) {
      StatementInspector notes =
          sql -> {
            statements.add(sql);
            return sql;
          };
      setDataSource(database);
      setJpaVendorAdapter(new HibernateJpaVendorAdapter());
      setManagedTypes(
          PersistenceManagedTypes.of(
              Stream.of(Model.class.getDeclaredClasses())
                  .filter(type -> type.isAnnotationPresent(Entity.class))
                  .map(Class::getName)
                  .toArray(String[]::new)));
      setJpaPropertyMap(
          Map.of(
              "hibernate.session_factory.statement_inspector",
              notes,
              "hibernate.cache.region.factory_class",
              new MapCache(),
              "hibernate.cache.use_query_cache",
              "true"));
    }
  }

  /** Its methods take one lock. */
  @Exclusive("stock")
  static class Till {
    @Transactional
    public void run(Runnable body) {
      body.run();
    }

    @Transactional
    public <T> T call(Supplier<T> body) {
      return body.get();
    }

    @Transactional
    public <T> void accept(T argument, Consumer<T> body) {
      body.accept(argument);
    }

    @Transactional(propagation = Propagation.REQUIRES_NEW)
    public void runApart(Runnable body) {
      body.run();
    }

    public void runWithoutATransaction(Runnable body) {
      body.run();
    }
  }

  /** Its method takes a second lock. */
  @Exclusive("safe")
  static class Safe {
    @Transactional
    public void run(Runnable body) {
      body.run();
    }
  }

  Shop() throws IOException {
    try {
      // Row-level security does not bind a superuser.
      rival.execute("create role shop login; grant all on schema public to shop");
      application =
          contexts.start(
              List.of(Beans.class, Till.class, Safe.class),
              "database=" + server.url().replaceFirst("user=\\w+", "user=shop"),
              "election.engine=jdbc");
      tables =
          rival.queryForList(
              "select tablename from pg_tables where schemaname = 'public' and tablename not like 'election%'",
              String.class);
      rival.execute(
          """
          alter table tenanted enable row level security, force row level security;
          create policy own on tenanted using (tenant = current_setting('shop.tenant', true))""");
      rival
          .queryForList(
              """
              select format('alter table %I alter %I set default ''0''', table_name, column_name)
              from information_schema.columns
              where table_schema = 'public' and table_name not like 'election%'
                and data_type in ('integer', 'boolean') and is_identity = 'NO'""",
              String.class)
          .forEach(rival::execute);
    } catch (RuntimeException failure) {
      close();
      throw failure;
    }
  }

  Unit unit() {
    return application.getBean(Unit.class);
  }

  /** Deletes all rows and empties the second-level cache. */
  void clear() {
    // The role of a replica ignores foreign keys.
    rival.execute(
        "set session_replication_role = replica; delete from "
            + String.join("; delete from ", tables)
            + "; reset session_replication_role");
    unit().getObject().unwrap(SessionFactory.class).getCache().evictAllRegions();
  }

  @Override
  public void close() {
    try (server;
        rivalsConnection) {
      contexts.afterEach(null);
    }
  }
}
