package io.election.layers;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.lease.ApplicationResources;
import io.election.api.lease.LeaseBackend;
import io.election.api.lease.LeaseBackendFactory;
import io.election.api.lease.LeaseBackendProvider;
import io.election.client.lease.RecordBackend;
import io.election.contracts.lease.RecordsInMemory;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** A third party's backends. Every framework elects on either, as a bean or as a service. */
public final class OwnBackends {

  private OwnBackends() {}

  /** The engine {@code own-factory}, a bean. */
  @Singleton
  public static class Factory implements LeaseBackendFactory {

    @Override
    public String name() {
      return "own-factory";
    }

    @Override
    public LeaseBackend open(LongSupplier clock, Duration ttl) {
      return new RecordBackend(new RecordsInMemory(), clock);
    }
  }

  /** The engine {@code own-provider}. It needs a key, and the bean {@link Factory}. */
  public static class Provider implements LeaseBackendProvider {

    @Override
    public String name() {
      return "own-provider";
    }

    @Override
    public LeaseBackend open(
        Function<String, Optional<String>> keys,
        ApplicationResources resources,
        LongSupplier clock,
        Duration ttl) {
      assertThat(keys.apply("election.engine")).hasValue(name());
      return resources.find(Factory.class, Optional.empty()).orElseThrow().open(clock, ttl);
    }
  }
}
