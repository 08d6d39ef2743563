package org.acme;

import io.election.api.Exclusive;
import io.election.api.JobOptions;
import io.election.layers.ExclusiveContract;
import io.election.layers.ExclusiveWork;
import io.election.layers.JobBackend;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

/** The contract of {@code @Exclusive}, with Spring's scheduler. */
class SpringExclusiveTest extends ExclusiveContract {

  private static ConfigurableApplicationContext application;

  @EnableScheduling
  static class Work extends ExclusiveWork {
    @Scheduled(cron = "0 0 0 29 2 *")
    @Exclusive(NAME)
    @JobOptions(id = "job")
    void job() {
      runJob();
    }
  }

  @BeforeAll
  static void start() {
    application =
        new Contexts()
            .start(
                List.of(Contexts.Real.class, JobBackend.class, Work.class),
                "election.engine=own-jobs");
  }

  @AfterAll
  static void stop() {
    application.close();
  }

  @Override
  protected <T> T bean(Class<T> type) {
    return application.getBean(type);
  }
}
