package io.election.quarkus.runtime;

import io.election.api.Election;
import io.election.api.ElectionMonitor;
import io.election.api.ElectionStatus;
import io.election.api.ElectionStatus.MemberStatus;
import io.election.api.Elections;
import io.election.api.Leader;
import io.election.api.file.TextFile;
import io.election.api.lease.LeaseBackendFactory;
import io.election.api.named.NamedRequestHandler;
import io.election.api.transport.TransportSettings;
import io.election.client.ElectionClient;
import io.election.client.LeasedElections;
import io.election.client.NodeAccess;
import io.election.engine.loop.Container;
import io.election.framework.ClientKeys;
import io.election.http.access.Endpoints;
import io.election.http.access.MemberPrincipal;
import io.election.member.keys.Settings;
import io.election.quarkus.KeyNames;
import io.election.quarkus.KeyValues;
import io.election.quarkus.QueuedJbossLogger;
import io.election.quarkus.StartRefused;
import io.election.quarkus.metrics.Measures;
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
  private final Instance<Measures.Factory> measures;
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
      Instance<Measures.Factory> measures,
      Container application) {
    this.config = config;
    this.uses = uses;
    this.election = election;
    this.monitor = monitor;
    this.node = node;
    this.transport = transport;
    this.engines = engines;
    this.measures = measures;
    this.application = application;
  }

  /** Before anything else of the application starts. */
  void check(@Observes @Priority(Interceptor.Priority.PLATFORM_BEFORE) StartupEvent startup) {
    StartRefused.translate(this::checkKeys);
    config
        .getOptionalValue(EngineOfTests.REPLACED, String.class)
        .filter(replaced -> KeyValues.otherEngine(config).isEmpty())
        .ifPresent(
            replaced -> tellOfOwnNode(StartRefused.translate(() -> engine(replaced)).name()));
    if (KeyValues.areOfClient(config) || KeyValues.otherEngine(config).isPresent()) {
      KeyNames.warnings(config.unwrap(SmallRyeConfig.class)).forEach(new QueuedJbossLogger()::warn);
    }
    if (KeyValues.areOfClient(config) && isOfNode() && !uses.ofOwnElection().isEmpty()) {
      throw new StartRefused(
          "%s asks for the election between the members, but this application is not a member, only a client of election.client.urls; name an election there, like @Named(\"billing\") or @LeaderOnly(\"billing\"), or say which member this is with node.id",
          uses.ofOwnElection().get(0));
    }
  }

  private ClientKeys checkKeys() {
    ClientKeys keys = new ClientKeys(KeyValues.settings(config));
    boolean hasUrls = asksOthers() && keys.cluster().isPresent();
    access(keys);
    Optional<String> engine = KeyValues.otherEngine(config);
    if (engine.isPresent() && hasUrls) {
      throw ClientKeys.engineBesideUrls(engine.get());
    }
    engine.ifPresent(this::engine);
    if (KeyValues.areOfClient(config)) {
      keys.checkForClient();
    }
    return keys;
  }

  /**
   * In dev mode and in tests only the application's own node is asked, so the keys for others may
   * be unusable there.
   */
  private static boolean asksOthers() {
    return LaunchMode.current() == LaunchMode.NORMAL;
  }

  private NodeAccess access(ClientKeys keys) {
    return asksOthers() ? keys.access(KeyValues.areOfClient(config)) : ClientKeys.ANONYMOUS;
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
    Elections opened = StartRefused.translate(this::open);
    opened.observePartitions(
        group -> {
          if (measures.isResolvable()) {
            measures.get().showPartitions(group);
          }
        });
    return opened;
  }

  private Elections open() {
    ClientKeys keys = checkKeys();
    Optional<String> engine = KeyValues.otherEngine(config);
    if (engine.isPresent()) {
      LeasedElections opened = keys.open(engine(engine.get())::open, application);
      leaving = opened::close;
      return opened;
    }
    ElectionClient.Builder builder =
        KeyValues.areOfClient(config) ? keys.cluster().orElseThrow() : besideNode();
    ElectionClient opened = keys.open(builder, access(keys), application);
    leaving = opened::close;
    return opened;
  }

  private LeaseBackendFactory engine(String name) {
    return engines.stream()
        .filter(engine -> engine.name().equals(name))
        .findFirst()
        .orElseThrow(
            () -> ClientKeys.unknownEngine(name, engines.stream().map(LeaseBackendFactory::name)));
  }

  /** A member asks its own node as the principal that its login gives it at the others. */
  private String principal() {
    MemberPrincipal principals = Arc.container().instance(MemberPrincipal.class).get();
    if (!asksOthers()) {
      return principals.of("", false, null);
    }
    Settings keys = KeyValues.settings(config);
    Optional<String> user = keys.text("election.client.user");
    return principals.of(
        user.orElse(""),
        user.isEmpty() && keys.file("election.security.shared-secret-file").isPresent(),
        keys.file("election.client.certificate")
            .map(file -> String.join("\n", TextFile.read(file).lines(line -> true)))
            .orElse(null));
  }

  private ElectionClient.Builder besideNode() {
    if (!isOfNode()) {
      throw new StartRefused(
          "the application provides its own Election and also uses named elections; provide Elections, too (in tests: a @Mock that extends FakeElections)");
    }
    NamedRequestHandler handler = node.get();
    String principal = principal();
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
