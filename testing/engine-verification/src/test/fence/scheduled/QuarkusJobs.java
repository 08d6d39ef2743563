package org.acme;

import io.election.api.Fenced;
import io.election.api.JobOptions;
import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import io.election.api.admin.ElectionAdmin;
import io.quarkus.scheduler.Scheduled;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Startup;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.function.Consumer;
import javax.sql.DataSource;

@ApplicationScoped
public class QuarkusJobs {

  @ApplicationScoped
  public static class Jobs {
    @Inject Database transactions;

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

  @ApplicationScoped
  public static class Database implements Runs.Transactions {
    @Inject DataSource pool;

    @Override
    @Transactional
    public void commit(Consumer<Consumer<String>> statements) {
      statements.accept(this::execute);
    }

    private void execute(String sql) {
      try (Connection connection = pool.getConnection();
          Statement statement = connection.createStatement()) {
        statement.execute(sql);
      } catch (SQLException failure) {
        throw new IllegalStateException(failure);
      }
    }
  }

  void start(@Observes Startup event, ElectionAdmin admin, Jobs jobs) {
    Runs.obey(admin, jobs::deposit);
  }
}
