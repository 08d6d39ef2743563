package io.election.cdi;

import io.election.framework.internal.elections.ElectionHealth;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.HealthCheckResponseBuilder;
import org.eclipse.microprofile.health.Readiness;

/** The check {@code election} of MicroProfile Health; {@link ElectionHealth} says when it is up. */
@Readiness
@ApplicationScoped
class ElectionReadiness implements HealthCheck {

  private final ElectionExtension extension;

  /** For the container's proxy. */
  @SuppressWarnings("NullAway")
  ElectionReadiness() {

    this.extension = null;
  }

  @Inject
  ElectionReadiness(ElectionExtension extension) {
    this.extension = extension;
  }

  @Override
  public HealthCheckResponse call() {
    ElectionHealth health =
        ElectionHealth.of(extension.application().monitor())
            .withOverdueJobs(extension.application().overdueJobs());
    HealthCheckResponseBuilder response = HealthCheckResponse.named("election");
    health
        .details()
        .forEach(
            (key, value) -> {
              switch (value) {
                case Boolean flag -> response.withData(key, flag);
                case Number number -> response.withData(key, number.longValue());
                default -> response.withData(key, value.toString());
              }
            });
    return response.status(health.isUp()).build();
  }
}
