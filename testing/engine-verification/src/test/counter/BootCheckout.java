package org.acme;

import io.election.api.Exclusive;
import io.election.api.WaitAtMost;
import javax.sql.DataSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.ApplicationRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.resilience.annotation.EnableResilientMethods;
import org.springframework.resilience.annotation.Retryable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** Two more callers, whose method has a retry and a timeout. */
@Configuration
@EnableResilientMethods
public class BootCheckout {

  @Component
  public static class Till {
    @Autowired DataSource database;

    @Exclusive("stock")
    @WaitAtMost("10s")
    @Retryable(includes = Order.Conflict.class, maxRetries = 2, delay = 10)
    @Transactional(timeout = 1)
    public void checkOut(Order order) {
      order.attempt(new TransactionAwareDataSourceProxy(database), "retry");
    }
  }

  @Bean
  ApplicationRunner callers(Till till) {
    return arguments -> Counter.startCallers(Thread::new, () -> till.checkOut(new Order()));
  }
}
