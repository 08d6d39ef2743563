package org.acme;

import io.election.api.Exclusive;
import io.election.api.WaitAtMost;
import javax.sql.DataSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Two jobs and two callers under one name. */
@SpringBootApplication
@EnableScheduling
public class BootShop {

  @Component
  public static class Stock {
    @Autowired DataSource database;

    @Scheduled(cron = "* * * * * *")
    @Exclusive("stock")
    public void restock() {
      Counter.update(database, "restock");
    }

    @Scheduled(fixedRate = 2000)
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

  public static void main(String[] arguments) {
    Stock stock = SpringApplication.run(BootShop.class, arguments).getBean(Stock.class);
    Counter.startCallers(Thread::new, stock::sell);
  }
}
