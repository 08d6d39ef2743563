package org.acme;

import io.election.layers.FollowedBackend;
import io.election.layers.FollowingContract;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.springframework.context.ConfigurableApplicationContext;

/** The contract of followers, in Spring Boot. */
class SpringFollowingTest extends FollowingContract {
  private static ConfigurableApplicationContext application;

  @BeforeAll
  static void startApplication() {
    application =
        new Contexts()
            .start(
                List.of(Contexts.Real.class, FollowedBackend.class),
                KEYS.entrySet().stream().map(Object::toString).toArray(String[]::new));
  }

  @AfterAll
  static void stopApplication() {
    application.close();
  }

  @Override
  protected <T> T bean(Class<T> type) {
    return application.getBean(type);
  }
}
