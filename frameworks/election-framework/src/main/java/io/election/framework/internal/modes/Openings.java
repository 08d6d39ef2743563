package io.election.framework.internal.modes;

import io.election.api.Election;
import io.election.client.ElectionClient;
import io.election.client.NodeAccess;
import io.election.client.lease.RecordBackend;
import io.election.engine.loop.Container;
import io.election.framework.internal.Backends;
import io.election.framework.internal.NodeHost;
import io.election.framework.jobs.JobStoreChoice;
import io.election.member.ElectionNode;
import io.election.member.keys.KeySource;
import io.election.member.keys.Settings;
import io.election.member.metrics.Instruments;
import io.election.member.runtime.MemberElections;
import io.election.tasks.schedule.JobRunner;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Knows how each {@link Mode} opens its node or client. Each method returns the supplier that a
 * runtime asks at each start.
 *
 * @param name of the default election, unless the replicas are members
 */
public record Openings(String name, Settings settings, Container container, Backends backends) {

  public Supplier<Participant> inProcess(ClientKeys client) {
    InProcessRecords records = new InProcessRecords();
    return () ->
        Participant.of(
            client.open((clock, ttl) -> new RecordBackend(records, clock), container),
            "in-process",
            name,
            () -> 0);
  }

  /** The backend is looked up at the start, since it may be a bean that needs other beans. */
  public Supplier<Participant> onBackend(ClientKeys client, String engine, IntSupplier shownId) {
    return () ->
        Participant.of(
            client.open(backends.named(engine)::open, container, !needsDatabaseJobs(engine)),
            engine,
            name,
            shownId);
  }

  /** Returns whether the database keeps the job records although another engine elects. */
  public boolean needsDatabaseJobs(String engine) {
    return JobStoreChoice.of(settings) == JobStoreChoice.JDBC && !engine.equals("jdbc");
  }

  /** The store opens first, so that a replica whose start it refuses never leads. */
  public Supplier<Participant> withDatabaseJobs(
      Supplier<Participant> opening, Function<String, Map<String, Election>> elections) {
    JobRunner runner = new ClientKeys(settings).jobRunner();
    return () -> {
      var store = ClientKeys.refusing("", () -> backends.openJobStore(runner.ttl()));
      return new DatabaseJobs(store, runner, elections).addTo(opening, settings.drainTimeout());
    };
  }

  public Supplier<Participant> onSharedDatabase(ClientKeys client, boolean mayBeInMemory) {
    Supplier<Participant> jdbc = onBackend(client, "jdbc", () -> 0);
    return () -> {
      if (mayBeInMemory) {
        backends
            .resources()
            .find(DataSource.class, settings.text("election.jdbc.datasource"))
            .ifPresent(SharedDatabaseCheck::require);
      }
      return jdbc.get();
    };
  }

  public Supplier<Participant> asClient(ClientKeys client) {
    client.checkForClient();
    ElectionClient.Builder cluster = client.cluster().orElseThrow();
    NodeAccess access = client.access(true);
    return () -> Participant.of(client.open(cluster, access, container), name);
  }

  public Supplier<Participant> asMember(
      KeySource keys,
      Supplier<Instruments.Factory> metrics,
      @Nullable BooleanSupplier healthCheck) {
    return () -> {
      ElectionNode.Builder node =
          ElectionNode.builder(keys)
              .classLoader(backends.loader())
              .container(container)
              .metrics(metrics.get());
      if (healthCheck != null) {
        node.healthCheck(healthCheck);
      }
      return Participant.of(node.start(), name);
    };
  }

  /** The keys of the client are read when it opens, since {@code node.jar} has none. */
  public Supplier<Participant> asHostedMember(NodeHost host) {
    Function<ElectionClient.Builder, ElectionClient> opener =
        builder ->
            MemberElections.opener(settings, container, Instruments.Factory.NONE).apply(builder);
    return () ->
        Participant.of(host.node(), new MemberElections(host.node(), host::route, opener), name);
  }
}
