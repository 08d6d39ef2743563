package io.election.spring;

import io.election.api.ElectionMonitor;
import io.election.framework.ElectionHealth;
import io.election.spring.RuntimeHolder.ApplicationHealth;
import java.util.HashMap;
import java.util.Map;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.actuate.health.CompositeHealth;
import org.springframework.boot.actuate.health.Health;
import org.springframework.boot.actuate.health.HealthComponent;
import org.springframework.boot.actuate.health.HealthEndpoint;
import org.springframework.boot.actuate.health.HealthIndicator;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;

/** Connects to the health classes of Spring Boot 3. Boot 4 has them in other packages. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(HealthIndicator.class)
class Boot3Health {

  @Bean
  @Conditional(HealthEnabled.class)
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

  private static boolean isUp(HealthComponent health) {
    Map<String, String> checks = new HashMap<>();
    if (health instanceof CompositeHealth all && all.getComponents() != null) {
      all.getComponents().forEach((name, check) -> checks.put(name, check.getStatus().getCode()));
    }
    return ApplicationHealth.isUp(health.getStatus().getCode(), checks);
  }
}
