package io.election.spring;

import static org.acme.Contexts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Election;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import javax.sql.DataSource;
import org.acme.Contexts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** The client opens without the time limit of its wait, which would hide a missing signal. */
class EndOfWaitTest {

  @RegisterExtension final Contexts contexts = new Contexts();

  @ImportAutoConfiguration(ElectionAutoConfiguration.class)
  static class Application {

    @Bean
    DataSource dataSource() {
      return new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
    }
  }

  static final class LongWait implements BeanPostProcessor {

    private final RuntimeHolder holder;

    LongWait(ConfigurableApplicationContext context) {
      holder =
          new RuntimeHolder(
              context.getEnvironment(),
              context.getBeanFactory(),
              new BackgroundStart(Duration.ofDays(1)));
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
      return bean instanceof RuntimeHolder ? holder : bean;
    }
  }

  record WaitingListener(Election election) {

    @EventListener(ContextRefreshedEvent.class)
    void holdUpTheStart() throws InterruptedException {
      assertThat(election.awaitLeadership(PATIENCE)).isPresent();
    }
  }

  private Election start(Class<?>... beans) {
    List<Class<?>> all = new ArrayList<>(List.of(Application.class, LongWait.class));
    all.addAll(List.of(beans));
    ConfigurableApplicationContext context = contexts.start(all, "election.engine=jdbc");
    assertThat(context.getBean(RuntimeHolder.class))
        .isSameAs(context.getBean(LongWait.class).holder);
    return context.getBean(Election.class);
  }

  @Test
  void startedApplicationEndsTheWait() {
    assertThat(start().whenLeader()).succeedsWithin(PATIENCE);
  }

  @Test
  void awaitLeadershipEndsTheWaitDuringTheStart() {
    assertThat(start(WaitingListener.class).isLeader()).isTrue();
  }
}
