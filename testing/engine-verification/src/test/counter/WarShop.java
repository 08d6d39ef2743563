package org.acme;

import io.election.api.Exclusive;
import io.election.api.WaitAtMost;
import jakarta.annotation.Resource;
import jakarta.annotation.sql.DataSourceDefinition;
import jakarta.ejb.Schedule;
import jakarta.ejb.Stateless;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Startup;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import javax.sql.DataSource;
import org.postgresql.ds.PGSimpleDataSource;

/** Two jobs and two callers under one name. */
@DataSourceDefinition(
    name = "java:app/jdbc/shop",
    className = "org.postgresql.ds.PGSimpleDataSource",
    url = "${shop.url}",
    user = "election",
    password = "unused")
@ApplicationScoped
public class WarShop {

  @Resource ManagedThreadFactory threads;

  /** The container does not keep the calls of a stateless bean apart. */
  @Stateless
  public static class Stock {
    @Inject DataSource database;

    @Schedule(hour = "*", minute = "*", second = "*", persistent = false)
    @Exclusive("stock")
    public void restock() {
      Counter.update(database, "restock");
    }

    @Schedule(hour = "*", minute = "*", second = "*/2", persistent = false)
    @Exclusive("stock")
    public void audit() {
      Counter.update(database, "audit");
    }

    @Exclusive("stock")
    @WaitAtMost("10s")
    public void sell() {
      Counter.update(database, "sell");
    }
  }

  @Produces
  @Singleton
  static DataSource database() {
    PGSimpleDataSource database = new PGSimpleDataSource();
    database.setUrl(System.getProperty("shop.url"));
    return database;
  }

  void start(@Observes Startup startup, Stock stock) {
    Counter.startCallers(threads, stock::sell);
  }
}
