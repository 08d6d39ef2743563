package org.acme;

import io.election.api.Elections;
import io.election.api.LeaderScheduler;
import io.election.benchmarks.LockLoad;
import io.quarkus.narayana.jta.QuarkusTransaction;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Startup;
import java.util.function.Consumer;
import javax.sql.DataSource;

@ApplicationScoped
public class QuarkusLoad extends AnnotatedLocks.Accounts {

  private static final int TIMEOUT_SECONDS = 3600;

  static void start(
      @Observes Startup event,
      QuarkusLoad accounts,
      Elections elections,
      LeaderScheduler scheduler,
      DataSource database) {
    Consumer<Runnable> transactions =
        work -> QuarkusTransaction.requiringNew().timeout(TIMEOUT_SECONDS).run(work);
    new LockLoad(elections, new AnnotatedLocks(accounts, transactions, scheduler, database))
        .start();
  }
}
