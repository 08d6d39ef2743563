package org.acme;

import io.election.api.Fenced;
import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import java.util.EnumSet;
import java.util.function.Consumer;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.support.TransactionTemplate;

/** Has a fenced lane and an unfenced one for each isolation level. */
@SpringBootApplication
public class BootLedger {

  @Component
  public static class Guards {
    @LeaderOnly(onFollower = OnFollower.SKIP)
    @Fenced(innerTransactions = true)
    public void fenced(Runnable work) {
      work.run();
    }

    @LeaderOnly(onFollower = OnFollower.SKIP)
    public void unfenced(Runnable work) {
      work.run();
    }
  }

  public static void main(String[] arguments) {
    ApplicationContext beans = SpringApplication.run(BootLedger.class, arguments);
    Guards guards = beans.getBean(Guards.class);
    JdbcTemplate jdbc = beans.getBean(JdbcTemplate.class);
    EntityManager jpa =
        SharedEntityManagerCreator.createSharedEntityManager(
            beans.getBean(EntityManagerFactory.class));
    for (Isolation level : EnumSet.complementOf(EnumSet.of(Isolation.DEFAULT))) {
      TransactionTemplate transaction =
          new TransactionTemplate(beans.getBean(JpaTransactionManager.class));
      transaction.setIsolationLevel(level.value());
      Consumer<String> write =
          lane -> transaction.executeWithoutResult(status -> Lanes.write(lane, jdbc::execute, jpa));
      Lanes.start(Thread::new, "fenced-" + level, lane -> guards.fenced(() -> write.accept(lane)));
      Lanes.start(Thread::new, "plain-" + level, lane -> guards.unfenced(() -> write.accept(lane)));
    }
  }
}
