package io.election.framework.entities.model;

import io.election.framework.entities.HibernateEvents;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.hibernate.boot.registry.BootstrapServiceRegistryBuilder;
import org.hibernate.boot.registry.classloading.internal.ClassLoaderServiceImpl;
import org.hibernate.cfg.Configuration;
import org.hibernate.resource.jdbc.spi.StatementInspector;

/** A session factory, with its own second-level cache or none. */
final class Replica implements AutoCloseable {
  static final String TENANT = "acme";

  final SessionFactory factory;
  final List<String> statements = new ArrayList<>();

  private Replica(Configuration configuration, String url) {
    Model.CLASSES.forEach(configuration::addAnnotatedClass);
    StatementInspector recording =
        sql -> {
          statements.add(sql);
          return sql;
        };
    configuration.getProperties().put("hibernate.session_factory.statement_inspector", recording);
    factory =
        configuration
            .setProperty("hibernate.connection.url", url + "&options=-c%20lock_timeout=10s")
            .setProperty("hibernate.connection.autocommit", "true")
            .setProperty("hibernate.type.json_format_mapper", Model.DocumentMapper.class.getName())
            .buildSessionFactory();
  }

  /** Creates the tables. It has neither a cache nor Election's listeners. */
  static Replica neutral(String url) {
    return new Replica(
        configuration(false)
            .setProperty("hibernate.hbm2ddl.auto", "create")
            .setProperty("hibernate.cache.use_second_level_cache", "false"),
        url);
  }

  static Replica caching(String url, boolean hasElection) {
    return new Replica(
        configuration(hasElection)
            .setProperty("hibernate.cache.region.factory_class", LocalCache.class.getName())
            .setProperty("hibernate.cache.use_query_cache", "true"),
        url);
  }

  @SuppressWarnings("serial") // Nobody serializes the service.
  private static Configuration configuration(boolean hasElection) {
    ClassLoaderServiceImpl services =
        new ClassLoaderServiceImpl(Replica.class.getClassLoader()) {
          @Override
          public <S> Collection<S> loadJavaServices(Class<S> type) {
            return super.loadJavaServices(type).stream()
                .filter(service -> hasElection || !(service instanceof HibernateEvents))
                .toList();
          }
        };
    return new Configuration(
        new BootstrapServiceRegistryBuilder().applyClassLoaderService(services).build());
  }

  Session open(boolean isFiltered) {
    Session session = factory.withOptions().tenantIdentifier((Object) TENANT).openSession();
    if (isFiltered) {
      session.enableFilter("shown").setParameter("most", 100);
    }
    return session;
  }

  void commit(boolean isFiltered, Consumer<Session> work) {
    Session session = open(isFiltered);
    try {
      session.beginTransaction();
      work.accept(session);
      session.getTransaction().commit();
    } finally {
      end(session);
    }
  }

  static void end(Session session) {
    try (session) {
      if (session.getTransaction().isActive()) {
        session.getTransaction().rollback();
      }
    }
  }

  @Override
  public void close() {
    factory.close();
  }
}
