package org.acme;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.HealthCheckResponse.Status;
import org.eclipse.microprofile.health.HealthCheckResponseBuilder;
import org.eclipse.microprofile.health.spi.HealthCheckResponseProvider;

/** The part of a server's MicroProfile Health that a check needs. */
public final class HealthResponses implements HealthCheckResponseProvider {

  @Override
  public HealthCheckResponseBuilder createResponseBuilder() {
    return new Builder();
  }

  private static final class Builder extends HealthCheckResponseBuilder {
    private final Map<String, Object> data = new HashMap<>();
    private String name = "";
    private boolean isUp;

    @Override
    public Builder name(String name) {
      this.name = name;
      return this;
    }

    @Override
    public Builder withData(String key, String value) {
      data.put(key, value);
      return this;
    }

    @Override
    public Builder withData(String key, long value) {
      data.put(key, value);
      return this;
    }

    @Override
    public Builder withData(String key, boolean value) {
      data.put(key, value);
      return this;
    }

    @Override
    public Builder up() {
      return status(true);
    }

    @Override
    public Builder down() {
      return status(false);
    }

    @Override
    public Builder status(boolean isUp) {
      this.isUp = isUp;
      return this;
    }

    @Override
    public HealthCheckResponse build() {
      return new HealthCheckResponse(name, isUp ? Status.UP : Status.DOWN, Optional.of(data));
    }
  }
}
