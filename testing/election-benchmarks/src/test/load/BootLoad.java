package org.acme;

import io.election.api.Elections;
import io.election.api.LeaderScheduler;
import io.election.benchmarks.LockLoad;
import javax.sql.DataSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.stereotype.Service;
import org.springframework.transaction.support.TransactionTemplate;

@SpringBootApplication
@EnableScheduling
public class BootLoad {

  @Service
  public static class BootAccounts extends AnnotatedLocks.Accounts {}

  public static void main(String[] arguments) {
    ApplicationContext beans = SpringApplication.run(BootLoad.class, arguments);
    TransactionTemplate transactions = beans.getBean(TransactionTemplate.class);
    AnnotatedLocks locks =
        new AnnotatedLocks(
            beans.getBean(BootAccounts.class),
            work -> transactions.executeWithoutResult(status -> work.run()),
            beans.getBean(LeaderScheduler.class),
            new TransactionAwareDataSourceProxy(beans.getBean(DataSource.class)));
    new LockLoad(beans.getBean(Elections.class), locks).start();
  }
}
