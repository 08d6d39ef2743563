package io.election.spring;

import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** Stands for {@code @ConditionalOnEnabledHealthIndicator}, whose package differs in Boot 4. */
final class HealthEnabled implements Condition {

  @Override
  public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
    Environment keys = context.getEnvironment();
    return keys.getProperty(
        "management.health.election.enabled",
        Boolean.class,
        keys.getProperty("management.health.defaults.enabled", Boolean.class, true));
  }
}
