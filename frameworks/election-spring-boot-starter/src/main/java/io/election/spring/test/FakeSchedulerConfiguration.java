package io.election.spring.test;

import io.election.spring.ElectionAutoConfiguration;
import io.election.test.FakeScheduler;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;

/** The bean of {@link AutoConfigureFakeScheduler}. */
@AutoConfiguration(before = ElectionAutoConfiguration.class)
class FakeSchedulerConfiguration {

  @Bean
  @Primary
  FakeScheduler fakeScheduler() {
    return new FakeScheduler();
  }
}
