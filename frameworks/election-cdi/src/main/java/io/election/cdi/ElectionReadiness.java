package io.election.cdi;

import io.election.api.ElectionMonitor;
import io.election.framework.ElectionHealth;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.HealthCheckResponseBuilder;
import org.eclipse.microprofile.health.Readiness;

/** The check {@code election} of MicroProfile Health; {@link ElectionHealth} says when it is up. */
@Readiness
@ApplicationScoped
class ElectionReadiness implements HealthCheck {

  private final Instance<ElectionMonitor> monitor;
  private final ElectionExtension extension;

  /** For the container's proxy. */
  @SuppressWarnings("NullAway")
  ElectionReadiness() {
    this.monitor = null;
    this.extension = null;
  }

  @Inject
  ElectionReadiness(Instance<ElectionMonitor> monitor, ElectionExtension extension) {
    this.extension = extension;
    this.monitor = monitor;
  }

  @Override
  public HealthCheckResponse call() {
    ElectionHealth health =
        ElectionHealth.of(monitor.get()).withOverdueJobs(extension.application().overdueJobs());
    HealthCheckResponseBuilder response = HealthCheckResponse.named("election");
    health
        .details()
        .forEach(
            (key, value) -> {
              if (value instanceof Boolean flag) {
                response.withData(key, flag);
              } else if (value instanceof Number number) {
                response.withData(key, number.longValue());
              } else {
                response.withData(key, value.toString());
              }
            });
    return response.status(health.isUp()).build();
  }
}
