package io.election.spring.internal.actuator;

import io.election.api.ElectionMonitor;
import io.election.framework.internal.elections.ElectionHealth;
import io.election.spring.internal.guard.RuntimeHolder.ApplicationHealth;
import io.election.spring.internal.jobs.ScheduledJobs;
import java.util.HashMap;
import java.util.Map;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.health.actuate.endpoint.CompositeHealthDescriptor;
import org.springframework.boot.health.actuate.endpoint.HealthDescriptor;
import org.springframework.boot.health.actuate.endpoint.HealthEndpoint;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Reports the election to the health endpoint, and tells the election whether all is healthy. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(HealthIndicator.class)
public class HealthConfiguration {

  @Bean
  @ConditionalOnEnabledHealthIndicator("election")
  @ConditionalOnMissingBean(name = "electionHealthIndicator")
  HealthIndicator electionHealthIndicator(ElectionMonitor monitor, ScheduledJobs jobs) {
    return () -> {
      ElectionHealth health = jobs.health(monitor);
      return (health.isUp() ? Health.up() : Health.down()).withDetails(health.details()).build();
    };
  }

  @Bean
  @ConditionalOnMissingBean(name = "electionApplicationHealth")
  ApplicationHealth electionApplicationHealth(ObjectProvider<HealthEndpoint> endpoint) {
    return () -> endpoint.stream().allMatch(all -> isUp(all.health()));
  }

  private static boolean isUp(HealthDescriptor health) {
    Map<String, String> checks = new HashMap<>();
    if (health instanceof CompositeHealthDescriptor all && all.getComponents() != null) {
      all.getComponents().forEach((name, check) -> checks.put(name, check.getStatus().getCode()));
    }
    return ApplicationHealth.isUp(health.getStatus().getCode(), checks);
  }
}
