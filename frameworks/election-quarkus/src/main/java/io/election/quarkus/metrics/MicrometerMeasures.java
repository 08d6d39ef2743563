package io.election.quarkus.metrics;

import io.election.api.transport.RouteTemplates;
import io.election.member.metrics.Instruments;
import io.election.member.metrics.MicrometerInstruments;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.arc.DefaultBean;
import jakarta.enterprise.inject.Disposes;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.util.Optional;

/** Measures into the application's registry, if it has one. */
@Singleton
class MicrometerMeasures {

  @Produces
  @DefaultBean
  @Singleton
  Instruments.Factory factory(Instance<MeterRegistry> registries) {
    return registries.isResolvable()
        ? MicrometerInstruments.factory(registries.get())
        : Instruments.Factory.NONE;
  }

  /** The routes are looked up for each new meter: they do not exist before the registry does. */
  @Produces
  @Singleton
  static RequestLabels requestLabels(Instance<RouteTemplates> routes) {
    return new RequestLabels(
        path -> routes.isResolvable() ? routes.get().templateOf(path) : Optional.empty());
  }

  static void disable(@Disposes RequestLabels labels) {
    labels.disable();
  }
}
