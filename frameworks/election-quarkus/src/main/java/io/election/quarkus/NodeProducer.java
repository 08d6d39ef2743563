package io.election.quarkus;

import io.election.api.Election;
import io.election.api.ElectionControl;
import io.election.api.ElectionMonitor;
import io.election.api.Elections;
import io.election.api.Engine;
import io.election.api.MembersControl;
import io.election.api.lease.BackendElections;
import io.election.api.log.LogQueue;
import io.election.api.named.NamedRequestHandler;
import io.election.api.store.ElectionStoreFactory;
import io.election.api.transport.PeerRequestHandler;
import io.election.api.transport.PeerTransportFactory;
import io.election.api.transport.TransportSettings;
import io.election.member.runtime.EngineMonitor;
import io.election.member.runtime.MemberRuntime;
import io.election.member.runtime.NodeConfiguration;
import io.election.member.runtime.Providers;
import io.election.quarkus.metrics.Measures;
import io.quarkus.arc.DefaultBean;
import io.smallrye.config.SmallRyeConfig;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Disposes;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.util.Optional;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.Config;

/**
 * Offers the node and its parts to CDI. An application that has an {@link Election}, {@link
 * ElectionMonitor} and {@link ElectionControl} of its own gets those, and no node.
 */
@ApplicationScoped
class NodeProducer {

  @Produces
  @Singleton
  NodeConfiguration configuration(Config config) {
    SmallRyeConfig written = config.unwrap(SmallRyeConfig.class);
    NodeConfiguration configuration = QuarkusHosting.read(written);
    Stream.concat(UserKeys.check(written).stream(), KeyNames.warnings(written).stream())
        .forEach(new QueuedJbossLogger()::warn);
    return configuration;
  }

  @Produces
  @Singleton
  TransportSettings transportSettings(NodeConfiguration configuration) {
    return configuration.transportSettings();
  }

  @Produces
  @Singleton
  MemberRuntime node(
      Config config,
      NodeConfiguration configuration,
      @Any Instance<ElectionStoreFactory> stores,
      @Any Instance<PeerTransportFactory> transports,
      Instance<Measures.Factory> measures,
      ApplicationContainer application) {
    ListenAddress.requireFree(config, configuration);
    ClassLoader loader = Thread.currentThread().getContextClassLoader();
    Measures.Factory metrics = measures.isResolvable() ? measures.get() : Measures.Factory.NONE;
    try {
      return StartRefused.translate(
          () ->
              new MemberRuntime(
                  configuration,
                  Providers.stores(stores.stream().toList(), loader),
                  Providers.transports(transports.stream().toList(), loader),
                  metrics::measure,
                  application));
    } finally {
      // A start that is refused closes the log without any event.
      LogQueue.shared().flush();
    }
  }

  @Produces
  @DefaultBean
  @Singleton
  Election election(Config config, Instance<MemberRuntime> node, Instance<Elections> elections) {
    return KeyValues.haveNode(config) || !elections.isResolvable()
        ? node.get().election()
        // The replicas of one application elect a leader there as they would in a cluster.
        : elections.get().election(KeyValues.applicationName(config));
  }

  @Produces
  @DefaultBean
  @Singleton
  ElectionMonitor monitor(
      Config config,
      Instance<MemberRuntime> node,
      Instance<Election> election,
      Instance<Elections> elections) {
    Optional<String> engine = KeyValues.otherEngine(config);
    if (engine.isEmpty()) {
      return node.get().monitor();
    }
    String name = KeyValues.applicationName(config);
    int id = StartRefused.translate(KeyValues.unchecked(config)::nodeId).orElse(0);
    if (offers(election)
        && elections.isResolvable()
        && elections.get() instanceof BackendElections server) {
      return new EngineMonitor(
          () -> new Engine(engine.get(), server.description()),
          server::trouble,
          name,
          id,
          server.observedElection(name));
    }
    return new EngineMonitor(
        () -> new Engine(engine.get(), "a bean of the application decides in its place"),
        Optional::empty,
        name,
        id,
        election.get());
  }

  @Produces
  @DefaultBean
  @Singleton
  ElectionControl control(MemberRuntime node) {
    return node.control();
  }

  @Produces
  @DefaultBean
  @Singleton
  MembersControl membersControl(MemberRuntime node) {
    return node.control();
  }

  @Produces
  @Singleton
  PeerRequestHandler requestHandler(MemberRuntime node) {
    return node.requestHandler();
  }

  @Produces
  @Singleton
  NamedRequestHandler namedRequestHandler(MemberRuntime node) {
    return node.named();
  }

  /** Whether there is a node: an application may bring an {@link Election} of its own. */
  static boolean offers(Instance<Election> elections) {
    return elections.getHandle().getBean().getBeanClass() == NodeProducer.class;
  }

  void dispose(@Disposes MemberRuntime node) {
    node.close();
  }
}
