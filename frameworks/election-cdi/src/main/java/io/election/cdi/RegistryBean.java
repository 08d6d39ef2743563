package io.election.cdi;

import io.election.member.metrics.Instruments;
import io.election.member.metrics.MicrometerInstruments;
import io.micrometer.core.instrument.MeterRegistry;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.spi.BeanManager;

/** Finds the application's Micrometer registry. Loaded only where there is Micrometer. */
final class RegistryBean {

  private RegistryBean() {}

  static Instruments.Factory metrics(BeanManager beans) {
    Instance<MeterRegistry> registry = beans.createInstance().select(MeterRegistry.class);
    return registry.isResolvable()
        ? MicrometerInstruments.factory(registry.get())
        : Instruments.Factory.NONE;
  }
}
