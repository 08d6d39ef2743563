package io.election.quarkus.runtime;

import io.election.api.Election;
import io.election.api.ElectionMonitor;
import io.election.api.ElectionStatus;
import io.election.api.ElectionStatus.MemberStatus;
import io.election.api.Elections;
import io.election.api.Leader;
import io.election.api.lease.LeaseBackendFactory;
import io.election.api.lease.TokenFloor;
import io.election.api.named.NamedRequestHandler;
import io.election.api.transport.TransportSettings;
import io.election.client.ElectionClient;
import io.election.client.LeasedElections;
import io.election.engine.loop.Container;
import io.election.http.access.Endpoints;
import io.election.http.access.MemberPrincipal;
import io.election.quarkus.KeyNames;
import io.election.quarkus.KeyValues;
import io.election.quarkus.QueuedJbossLogger;
import io.election.quarkus.StartRefused;
import io.quarkus.arc.Arc;
import io.quarkus.arc.DefaultBean;
import io.quarkus.arc.InjectableBean;
import io.quarkus.runtime.LaunchMode;
import io.quarkus.runtime.ShutdownDelayInitiatedEvent;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import io.smallrye.config.SmallRyeConfig;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import jakarta.interceptor.Interceptor;
import java.net.URI;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;

/**
 * Takes part in named elections as long as the application runs, as soon as it names one. The node
 * in this process is asked if there is one, and else the nodes that {@code election.client.urls}
 * names, or the server of another engine.
 */
public class ClientLifecycle {

  private final Config config;
  private final ElectionUses uses;
  private final Instance<Election> election;
  private final Instance<ElectionMonitor> monitor;
  private final Instance<NamedRequestHandler> node;
  private final Instance<TransportSettings> transport;
  private final Instance<LeaseBackendFactory> engines;
  private final Container application;
  private Runnable leaving = () -> {};

  ClientLifecycle(
      Config config,
      ElectionUses uses,
      Instance<Election> election,
      Instance<ElectionMonitor> monitor,
      Instance<NamedRequestHandler> node,
      Instance<TransportSettings> transport,
      @Any Instance<LeaseBackendFactory> engines,
      Container application) {
    this.config = config;
    this.uses = uses;
    this.election = election;
    this.monitor = monitor;
    this.node = node;
    this.transport = transport;
    this.engines = engines;
    this.application = application;
  }

  /** Before anything else of the application starts. */
  void check(@Observes @Priority(Interceptor.Priority.PLATFORM_BEFORE) StartupEvent startup) {
    ClientSettings settings = ClientSettings.read(config);
    KeyValues.otherEngine(config).ifPresent(engine -> engine(engine, settings));
    config
        .getOptionalValue(EngineOfTests.REPLACED, String.class)
        .filter(replaced -> KeyValues.otherEngine(config).isEmpty())
        .ifPresent(replaced -> tellOfOwnNode(engine(replaced, settings).name()));
    if (KeyValues.areOfClient(config) || KeyValues.otherEngine(config).isPresent()) {
      KeyNames.warnings(config.unwrap(SmallRyeConfig.class)).forEach(new QueuedJbossLogger()::warn);
    }
    if (KeyValues.areOfClient(config) && settings.tokenFloor() != TokenFloor.NONE) {
      throw new StartRefused(
          "a client of election.client.urls cannot raise the floor for tokens; set election.token-floor or election.named.token-floor on the nodes, and not here");
    }
    if (KeyValues.areOfClient(config) && isOfNode() && !uses.ofOwnElection().isEmpty()) {
      throw new StartRefused(
          "%s asks for the election between the members, but this application is not a member, only a client of election.client.urls; name an election there, like @Named(\"billing\") or @LeaderOnly(\"billing\"), or say which member this is with node.id",
          uses.ofOwnElection().get(0));
    }
  }

  private static void tellOfOwnNode(String engine) {
    new QueuedJbossLogger()
        .infov(
            "in tests and dev mode a node of this application decides who leads, and not {0}; to use that server, write %{1}.election.engine={0}",
            engine, LaunchMode.current().getDefaultProfile());
  }

  /** The application's own, as its tests may bring one, is no default. */
  private boolean isOfNode() {
    return ((InjectableBean<?>) election.getHandle().getBean()).isDefaultBean();
  }

  @Produces
  @DefaultBean
  @Singleton
  synchronized Elections elections() {
    ClientSettings settings = ClientSettings.read(config);
    Optional<String> engine = KeyValues.otherEngine(config);
    return engine.isPresent()
        ? onEngine(engine(engine.get(), settings), settings)
        : inCluster(settings);
  }

  private Elections onEngine(LeaseBackendFactory engine, ClientSettings settings) {
    try {
      LeasedElections.Builder builder =
          LeasedElections.using(engine::open)
              .ttl(settings.ttl())
              .maxClockDrift(settings.maxClockDrift())
              .drainTimeout(settings.drainTimeout())
              .tokenFloor(settings.tokenFloor())
              .container(application);
      settings.name().ifPresent(builder::name);
      LeasedElections opened = builder.open();
      leaving = opened::close;
      return opened;
    } catch (IllegalArgumentException unusable) {
      throw new StartRefused(unusable, "%s", unusable.getMessage());
    }
  }

  private LeaseBackendFactory engine(String name, ClientSettings settings) {
    if (settings.cluster().isPresent()) {
      throw new StartRefused(
          "election.engine='%s' and election.client.urls cannot be used together; remove one of them",
          name);
    }
    return engines.stream()
        .filter(engine -> engine.name().equals(name))
        .findFirst()
        .orElseThrow(
            () ->
                new StartRefused(
                    "election.engine='%s' is not an engine on the class path; there are %s",
                    name,
                    Stream.concat(
                            Stream.of(KeyValues.RAFT),
                            engines.stream().map(LeaseBackendFactory::name))
                        .sorted()
                        .collect(Collectors.joining(", "))));
  }

  private Elections inCluster(ClientSettings settings) {
    ElectionClient.Builder builder =
        KeyValues.areOfClient(config) ? settings.cluster().orElseThrow() : besideNode(settings);
    settings.name().ifPresent(builder::name);
    ElectionClient opened =
        builder
            .access(settings.access())
            .ttl(settings.ttl())
            .drainTimeout(settings.drainTimeout())
            .container(application)
            .open();
    leaving = opened::close;
    return opened;
  }

  private ElectionClient.Builder besideNode(ClientSettings settings) {
    if (!isOfNode()) {
      throw new StartRefused(
          "the application provides its own Election and also uses named elections; provide Elections, too (in tests: a @Mock that extends FakeElections)");
    }
    NamedRequestHandler handler = node.get();
    String principal =
        Arc.container()
            .instance(MemberPrincipal.class)
            .get()
            .of(settings.user(), settings.sendsSecret(), settings.certificate().orElse(null));
    ElectionStatus status = monitor.get().status();
    return ElectionClient.beside(request -> handler.handle(principal, request), this::otherLeader)
        .name(String.valueOf(status.nodeId()))
        .address(
            status.members().stream()
                .filter(MemberStatus::self)
                .map(MemberStatus::address)
                .findFirst()
                .orElse(""));
  }

  /** All members have their endpoints at the same path, since they are the same application. */
  private Optional<URI> otherLeader() {
    ElectionStatus status = monitor.get().status();
    Leader leader = status.leader();
    if (leader == null || leader.id().equals(String.valueOf(status.nodeId()))) {
      return Optional.empty();
    }
    boolean isTls = transport.get().security().tlsConfiguration().isPresent();
    return Optional.of(
        URI.create((isTls ? "https://" : "http://") + leader.address() + Endpoints.prefix()));
  }

  /** Before the node hands over: others lead at once, and this node decides it. */
  void release(
      @Observes @Priority(Interceptor.Priority.LIBRARY_BEFORE)
          ShutdownDelayInitiatedEvent shutdown) {
    close();
  }

  void stop(@Observes @Priority(Interceptor.Priority.LIBRARY_BEFORE) ShutdownEvent shutdown) {
    close();
  }

  private synchronized void close() {
    leaving.run();
  }
}
