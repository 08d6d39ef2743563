package io.election.quarkus;

import jakarta.inject.Singleton;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.Liveness;

/** The health of the application, as a test wants it. */
@Liveness
@Singleton
class SettableHealth implements HealthCheck {

  final BlockingQueue<Boolean> looks = new LinkedBlockingQueue<>();
  volatile boolean isUp = true;

  @Override
  public HealthCheckResponse call() {
    boolean found = isUp;
    looks.add(found);
    return HealthCheckResponse.named("application").status(found).build();
  }
}
