package org.acme;

import io.election.api.Exclusive;
import io.election.api.WaitAtMost;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.scheduler.Scheduled;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import javax.sql.DataSource;

/** Two jobs and two callers under one name. */
@ApplicationScoped
public class QuarkusShop {

  @ApplicationScoped
  public static class Stock {
    @Inject DataSource database;

    @Scheduled(cron = "* * * * * ?")
    @Exclusive("stock")
    public void restock() {
      Counter.update(database, "restock");
    }

    @Scheduled(every = "2s")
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

  void start(@Observes StartupEvent startup, Stock stock) {
    Counter.startCallers(Thread::new, stock::sell);
  }
}
