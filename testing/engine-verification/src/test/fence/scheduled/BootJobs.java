package org.acme;

import io.election.api.Fenced;
import io.election.api.JobOptions;
import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import io.election.api.admin.ElectionAdmin;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

@SpringBootApplication
@EnableScheduling
public class BootJobs {

  @Component
  public static class Jobs {
    private final Runs.Transactions transactions;

    Jobs(TransactionTemplate template, JdbcTemplate jdbc) {
      transactions =
          statements -> template.executeWithoutResult(status -> statements.accept(jdbc::execute));
    }

    @Scheduled(cron = Runs.LEAP_DAY)
    @LeaderOnly
    @Fenced(innerTransactions = true)
    @JobOptions(id = "fenced")
    public void fenced() {
      Runs.repeat("fenced", transactions);
    }

    @Scheduled(cron = Runs.LEAP_DAY)
    @LeaderOnly
    @JobOptions(id = "plain")
    public void plain() {
      Runs.repeat("plain", transactions);
    }

    @Scheduled(cron = Runs.LEAP_DAY)
    @LeaderOnly
    @Fenced(innerTransactions = true)
    @JobOptions(id = "retried", retries = 1)
    public void retried() {
      Runs.passGate(transactions);
    }

    @LeaderOnly(onFollower = OnFollower.SKIP)
    @Fenced(innerTransactions = true)
    public void deposit() {
      Runs.deposit(transactions);
    }
  }

  public static void main(String[] arguments) {
    ApplicationContext beans = SpringApplication.run(BootJobs.class, arguments);
    Runs.obey(beans.getBean(ElectionAdmin.class), beans.getBean(Jobs.class)::deposit);
  }
}
