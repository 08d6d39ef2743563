package io.election.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Election;
import java.time.Duration;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** The client opens without the time limit of its wait, which would hide a missing signal. */
class EndOfWaitTest {

  private static final Duration PATIENCE = Duration.ofSeconds(60);

  @ImportAutoConfiguration(ElectionAutoConfiguration.class)
  static class Application {

    @Bean
    DataSource dataSource() {
      return new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
    }
  }

  record LongWait(ConfigurableApplicationContext context) implements BeanPostProcessor {

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
      return bean instanceof RuntimeHolder
          ? new RuntimeHolder(
              context.getEnvironment(),
              context.getBeanFactory(),
              new BackgroundStart(Duration.ofDays(1)))
          : bean;
    }
  }

  record WaitingListener(Election election) {

    @EventListener(ContextRefreshedEvent.class)
    void holdUpTheStart() throws InterruptedException {
      assertThat(election.awaitLeadership(PATIENCE)).isPresent();
    }
  }

  private static ConfigurableApplicationContext start(Class<?>... beans) {
    return new SpringApplicationBuilder(Application.class, LongWait.class)
        .sources(beans)
        .web(WebApplicationType.NONE)
        .bannerMode(Banner.Mode.OFF)
        .logStartupInfo(false)
        .registerShutdownHook(false)
        .run("--election.engine=jdbc");
  }

  @Test
  void startedApplicationEndsTheWait() {
    try (ConfigurableApplicationContext context = start()) {
      assertThat(context.getBean(Election.class).whenLeader()).succeedsWithin(PATIENCE);
    }
  }

  @Test
  void awaitLeadershipEndsTheWaitDuringTheStart() {
    try (ConfigurableApplicationContext context = start(WaitingListener.class)) {
      assertThat(context.getBean(Election.class).isLeader()).isTrue();
    }
  }
}
