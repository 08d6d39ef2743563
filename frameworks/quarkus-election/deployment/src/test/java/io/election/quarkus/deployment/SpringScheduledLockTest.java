package io.election.quarkus.deployment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.election.api.Exclusive;
import io.election.layers.JobBackend;
import io.quarkus.maven.dependency.Dependency;
import io.quarkus.test.QuarkusUnitTest;
import jakarta.inject.Singleton;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.scheduling.annotation.Scheduled;

/** The extension {@code quarkus-spring-scheduled} would fire a locked method on each replica. */
@Tag("long")
class SpringScheduledLockTest {

  /** Not every mirror has the extension for our version of Quarkus. */
  static final String EXTENSION_VERSION = "3.34.2";

  @RegisterExtension
  static final QuarkusUnitTest APPLICATION =
      new QuarkusUnitTest()
          .withApplicationRoot(root -> root.addClasses(JobBackend.class, Billing.class))
          .setForcedDependencies(
              List.of(Dependency.of("io.quarkus", "quarkus-spring-scheduled", EXTENSION_VERSION)))
          .overrideConfigKey("quarkus.http.test-port", "0")
          .overrideConfigKey("%test.election.engine", "own-jobs")
          .assertException(
              refusal ->
                  assertThat(refusal)
                      .hasMessageContaining("Billing#send cannot be @Exclusive")
                      .hasMessageContaining("schedule it with io.quarkus.scheduler.Scheduled"));

  @Singleton
  static class Billing {
    @Scheduled(fixedRate = 1000)
    @Exclusive("billing")
    void send() {}
  }

  @Test
  void doesNotStart() {
    fail("it started");
  }
}
