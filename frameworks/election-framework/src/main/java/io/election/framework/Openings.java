package io.election.framework;

import io.election.api.lease.ApplicationResources;
import io.election.api.lease.LeaseBackend;
import io.election.api.lease.LeaseBackendProvider;
import io.election.api.named.ElectionName;
import io.election.client.ElectionClient;
import io.election.client.NodeAccess;
import io.election.client.lease.RecordBackend;
import io.election.engine.loop.Container;
import io.election.member.ElectionNode;
import io.election.member.keys.KeySource;
import io.election.member.keys.Settings;
import io.election.member.keys.StartRefusedException;
import io.election.member.metrics.Instruments;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Knows how each {@link Mode} opens its node or client. A runtime asks its supplier at each start.
 */
record Openings(
    String application,
    Settings settings,
    ClientKeys client,
    Container container,
    ClassLoader loader) {

  Supplier<Opening> inProcess() {
    String name = electionName();
    InProcessRecords records = new InProcessRecords();
    return Opening.unchecked(
        () ->
            Participant.of(
                client.open((clock, ttl) -> new RecordBackend(records, clock), container),
                "in-process",
                name));
  }

  Supplier<Opening> onBackend(String engine, ApplicationResources resources) {
    String name = electionName();
    List<LeaseBackendProvider> providers = new ArrayList<>();
    ServiceLoader.load(LeaseBackendProvider.class, loader).forEach(providers::add);
    LeaseBackendProvider provider =
        providers.stream()
            .filter(each -> each.name().equals(engine))
            .findFirst()
            .orElseThrow(
                () ->
                    ClientKeys.unknownEngine(
                        engine, providers.stream().map(LeaseBackendProvider::name)));
    return () -> {
      Optional<BiFunction<LongSupplier, Duration, LeaseBackend>> prepared =
          ClientKeys.refusing("", () -> provider.prepare(settings::text, resources));
      BiFunction<LongSupplier, Duration, LeaseBackend> backend =
          prepared.orElse((clock, ttl) -> provider.open(settings::text, resources, clock, ttl));
      return new Opening(
          () -> Participant.of(client.open(backend, container), engine, name),
          prepared.isPresent());
    };
  }

  Supplier<Opening> onSharedDatabase(ApplicationResources resources, boolean mayBeInMemory) {
    Supplier<Opening> jdbc = onBackend("jdbc", resources);
    return () -> {
      if (mayBeInMemory) {
        resources
            .find(DataSource.class, settings.text("election.jdbc.datasource"))
            .ifPresent(SharedDatabaseCheck::require);
      }
      return jdbc.get();
    };
  }

  Supplier<Opening> asClient() {
    String name = electionName();
    client.checkForClient();
    ElectionClient.Builder cluster = client.cluster().orElseThrow();
    NodeAccess access = client.access(true);
    return Opening.unchecked(() -> Participant.of(client.open(cluster, access, container), name));
  }

  Supplier<Opening> asMember(
      KeySource keys,
      Supplier<Instruments.Factory> metrics,
      @Nullable BooleanSupplier healthCheck) {
    return Opening.unchecked(
        () -> {
          ElectionNode.Builder node =
              ElectionNode.builder(keys)
                  .classLoader(loader)
                  .container(container)
                  .metrics(metrics.get());
          if (healthCheck != null) {
            node.healthCheck(healthCheck);
          }
          return Participant.of(node.start());
        });
  }

  private String electionName() {
    try {
      return ElectionName.check(ClientKeys.electionOf(application));
    } catch (IllegalArgumentException unusable) {
      throw new StartRefusedException(
          unusable,
          "the application's name '%s' cannot name its election: %s",
          application,
          unusable.getMessage());
    }
  }
}
