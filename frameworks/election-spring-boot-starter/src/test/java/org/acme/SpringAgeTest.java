package org.acme;

import io.election.api.Elections;
import io.election.layers.AgeContract;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.task.TaskSchedulingAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.scheduling.annotation.EnableScheduling;

/** One replica stays, and the context of another is closed and opened again and again. */
@Tag("long")
class SpringAgeTest extends AgeContract {

  private Runnable stopDatabase;
  private ConfigurableApplicationContext staying;
  private ConfigurableApplicationContext other;

  @EnableScheduling
  @ImportAutoConfiguration(TaskSchedulingAutoConfiguration.class)
  static class Shop {
    @Bean
    DataSource database() {
      return new DriverManagerDataSource(System.getProperty(URL));
    }

    @Bean
    MeterRegistry meters() {
      return new SimpleMeterRegistry();
    }
  }

  private static ConfigurableApplicationContext replica() {
    // Each has its own Contexts, which would keep the closed ones.
    return new Contexts()
        .start(
            List.of(Contexts.Real.class, Shop.class),
            "spring.application.name=shop",
            "spring.task.scheduling.pool.size=8",
            "logging.level.io.election=WARN");
  }

  @BeforeEach
  void start() {
    stopDatabase = startDatabase();
    staying = replica();
    other = replica();
  }

  @AfterEach
  void stop() {
    try {
      other.close();
      staying.close();
    } finally {
      stopDatabase.run();
    }
  }

  @Override
  protected <T> T bean(Class<T> type) {
    return staying.getBean(type);
  }

  @Override
  protected int meters() {
    return bean(MeterRegistry.class).getMeters().size();
  }

  @Override
  protected void replaceOtherReplica() {
    other.close();
    other = replica();
    other.getBean(Elections.class).runExclusively("stock", Duration.ofMinutes(1), () -> {});
  }
}
