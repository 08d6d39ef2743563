package io.election.spring;

import io.election.member.keys.StartRefusedException;
import org.springframework.boot.SpringBootVersion;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Refuses the start on a Spring Boot before 4. As an initializer, it runs before Spring reads our
 * class files, which its older versions cannot parse. As a condition, it covers a context that no
 * {@code SpringApplication} starts.
 */
final class BootVersionCheck
    implements ApplicationContextInitializer<ConfigurableApplicationContext>, Condition {

  @Override
  public void initialize(ConfigurableApplicationContext context) {
    check();
  }

  @Override
  public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
    check();
    return true;
  }

  private static void check() {
    String version = SpringBootVersion.getVersion();
    if (version.matches("[1-3]\\..*")) {
      throw new StartRefusedException(
          "this version of Election needs Spring Boot 4, but the application has %s; upgrade Spring Boot",
          version);
    }
  }
}
