package io.election.spring.test;

import io.election.spring.ElectionAutoConfiguration;
import io.election.test.FakeElection;
import io.election.test.FakeElections;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;

/** The beans of {@link AutoConfigureFakeElection}. */
@AutoConfiguration(before = ElectionAutoConfiguration.class)
class FakeElectionConfiguration {

  @Bean(destroyMethod = "stop")
  @Primary
  FakeElection fakeElection() {
    return new FakeElection();
  }

  @Bean
  @Primary
  FakeElections fakeElections() {
    return new FakeElections();
  }
}
