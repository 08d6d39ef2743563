package org.acme.shop;

import io.election.api.lease.ApplicationResources;
import io.election.api.lease.CallPolicy;
import io.election.api.lease.LeaseBackend;
import io.election.api.lease.LeaseBackendProvider;
import io.election.client.lease.LeaseRecord;
import io.election.client.lease.LeaseRecords;
import io.election.client.lease.RecordBackend;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** The engine {@code shop}, which keeps its leases in memory. */
public final class OwnProvider implements LeaseBackendProvider {

  @Override
  public String name() {
    return "shop";
  }

  @Override
  public LeaseBackend open(
      Function<String, Optional<String>> keys,
      ApplicationResources resources,
      LongSupplier clock,
      Duration ttl) {
    return prepare(keys, resources).orElseThrow().apply(clock, ttl);
  }

  @Override
  public Optional<BiFunction<LongSupplier, Duration, LeaseBackend>> prepare(
      Function<String, Optional<String>> keys, ApplicationResources resources) {
    String region = keys.apply("shop.region").orElseThrow();
    return Optional.of(
        (clock, ttl) ->
            new RecordBackend(new Records("records in " + region + ", ttl " + ttl), clock));
  }

  private static final class Records implements LeaseRecords {

    private final String description;
    private final Map<String, Stored> records = new HashMap<>();
    private long writes;

    Records(String description) {
      this.description = description;
    }

    @Override
    public synchronized Map<String, Stored> read(Collection<String> names) {
      Map<String, Stored> found = new HashMap<>(records);
      found.keySet().retainAll(names);
      return found;
    }

    @Override
    public synchronized boolean write(LeaseRecord record, String version) {
      Stored present = records.get(record.name());
      if (!version.equals(present == null ? NO_VERSION : present.version())) {
        return false;
      }
      records.put(record.name(), new Stored(record, String.valueOf(++writes)));
      return true;
    }

    @Override
    public CallPolicy callPolicy() {
      return new CallPolicy(10, 1, Duration.ofMillis(100));
    }

    @Override
    public String description() {
      return description;
    }

    @Override
    public void close() {}
  }
}
