package io.election.quarkus;

import io.election.api.Election;
import io.election.api.ElectionMonitor;
import io.election.api.Elections;
import io.election.api.Engine;
import io.election.api.admin.ElectionAdmin;
import io.election.api.lease.ApplicationResources;
import io.election.api.lease.BackendElections;
import io.election.client.ElectionClient;
import io.election.framework.ElectionRuntime;
import io.election.framework.internal.FenceRows;
import io.election.framework.internal.NodeHost;
import io.election.framework.internal.elections.Candidacy;
import io.election.member.runtime.EngineMonitor;
import io.election.member.runtime.MemberRuntime;
import io.election.quarkus.internal.ElectionBeans;
import io.election.quarkus.internal.ExtensionSupport;
import io.quarkus.arc.DefaultBean;
import io.quarkus.arc.InjectableBean;
import io.quarkus.runtime.LaunchMode;
import io.smallrye.config.SmallRyeConfig;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.util.Optional;
import org.eclipse.microprofile.config.Config;

/** Describes the runtime, and offers its default election unless the application has its own. */
@Singleton
class RuntimeProducer implements NodeHost {

  private final Config config;
  private final Instance<MemberRuntime> node;
  private final Instance<ExtensionSupport> extension;

  RuntimeProducer(
      Config config, Instance<MemberRuntime> node, Instance<ExtensionSupport> extension) {
    this.config = config;
    this.node = node;
    this.extension = extension;
  }

  @Override
  public boolean hasNode() {
    return KeyValues.haveNode(config);
  }

  @Override
  public MemberRuntime node() {
    return node.get();
  }

  @Override
  public ElectionClient.Builder route() {
    return extension.get().route(node());
  }

  @Produces
  ElectionRuntime.Builder description(ApplicationContainer container, HealthOfApplication health) {
    return ElectionRuntime.builder(
            new ConfigKeys(config.unwrap(SmallRyeConfig.class)), KeyValues.applicationName(config))
        .host(this)
        .isTestOrDevMode(LaunchMode.current() != LaunchMode.NORMAL)
        .healthCheck(health::isUp)
        .resources(
            extension.isResolvable() ? extension.get().resources() : ApplicationResources.NONE)
        .container(container)
        .classLoader(Thread.currentThread().getContextClassLoader());
  }

  @Produces
  FenceRows fenceRows() {
    return PrivateNode.fenceRows(config, LaunchMode.current());
  }

  /** Without a node it is a named election, which the application's own bean may decide. */
  @Produces
  @DefaultBean
  @Singleton
  Election election(ElectionBeans beans, Instance<Elections> elections) {
    if (hasNode()) {
      return StartRefused.translate(() -> beans.runtime().showDefault().election());
    }
    return elections.isResolvable()
        ? elections.get().election(KeyValues.applicationName(config))
        : node().election();
  }

  @Produces
  @DefaultBean
  @Singleton
  ElectionMonitor monitor(
      ElectionBeans beans, Instance<Election> election, Instance<Elections> elections) {
    if (hasNode()) {
      return node().monitor();
    }
    Elections all = !beans.hasOwnElection() && elections.isResolvable() ? elections.get() : null;
    if (all != null && ((InjectableBean<?>) elections.getHandle().getBean()).isDefaultBean()) {
      return StartRefused.translate(
          () -> Candidacy.passive(beans.runtime().showDefault().monitor()));
    }
    String engine = KeyValues.otherEngine(config).orElse(KeyValues.RAFT);
    String name = KeyValues.applicationName(config);
    int id = StartRefused.translate(KeyValues.unchecked(config)::nodeId).orElse(0);
    return all instanceof BackendElections server
        ? new EngineMonitor(
            () -> new Engine(engine, server.description()),
            server::trouble,
            name,
            id,
            server.observedElection(name))
        : new EngineMonitor(
            () -> new Engine(engine, "a bean of the application decides in its place"),
            Optional::empty,
            name,
            id,
            election.get());
  }

  @Produces
  @DefaultBean
  @ApplicationScoped
  ElectionAdmin admin(ElectionBeans beans) {
    return StartRefused.translate(beans::admin);
  }
}
