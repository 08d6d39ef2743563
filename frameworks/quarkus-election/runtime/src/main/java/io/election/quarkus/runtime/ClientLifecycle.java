package io.election.quarkus.runtime;

import io.election.api.Elections;
import io.election.api.lease.LeaseBackendFactory;
import io.election.api.log.QueuedLogger;
import io.election.api.transport.TransportSettings;
import io.election.framework.internal.Backends;
import io.election.framework.internal.modes.ClientKeys;
import io.election.member.keys.Settings;
import io.election.member.metrics.Instruments;
import io.election.quarkus.KeyValues;
import io.election.quarkus.StartRefused;
import io.election.quarkus.internal.ElectionBeans;
import io.election.quarkus.internal.ExtensionSupport;
import io.quarkus.arc.DefaultBean;
import io.quarkus.runtime.LaunchMode;
import io.quarkus.runtime.StartupEvent;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Startup;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import jakarta.interceptor.Interceptor;
import java.lang.System.Logger.Level;
import java.util.Optional;
import org.eclipse.microprofile.config.Config;

/** Checks the keys of named elections at the start, and offers those of the runtime as a bean. */
public class ClientLifecycle {

  private final Config config;
  private final ElectionUses uses;
  private final ElectionBeans beans;
  private final QuarkusResources resources = new QuarkusResources();

  ClientLifecycle(Config config, ElectionUses uses, ElectionBeans beans) {
    this.config = config;
    this.uses = uses;
    this.beans = beans;
  }

  /** Before anything else of the application starts; the runtime may open much later. */
  void check(@Observes @Priority(Interceptor.Priority.PLATFORM_BEFORE) StartupEvent startup) {
    Settings settings = StartRefused.translate(this::checkKeys);
    System.Logger log = QueuedLogger.create();
    Optional<String> replaced = config.getOptionalValue(EngineOfTests.REPLACED, String.class);
    if (replaced.isPresent() && settings.otherEngine().isEmpty()) {
      log.log(
          Level.INFO,
          "in tests and dev mode a node of this application decides who leads, and not {0}; to use that server, write %{1}.election.engine={0}",
          StartRefused.translate(() -> backend(settings, replaced.get())).name(),
          LaunchMode.current().getDefaultProfile());
    }
    if (!isMember()) {
      settings.warnings().forEach(line -> log.log(Level.WARNING, line));
    }
    if (KeyValues.areOfClient(config) && !beans.hasOwnElection()) {
      if (!uses.ofMembers().isEmpty()) {
        throw new StartRefused(
            "%s asks for the control of a member, but this application is only a client of election.client.urls; say which member this is with node.id",
            uses.ofMembers().get(0));
      }
      if (!uses.ofOwnElection().isEmpty() && !StartRefused.translate(settings::members).isEmpty()) {
        log.log(
            Level.WARNING,
            uses.ofOwnElection().get(0)
                + " names no election, so members that run this application too either refuse this client or lead beside it; in that case name an election there, like @LeaderOnly(\"billing\")");
      }
    }
  }

  /** Quarkus has run its migrations by now, and so have the application's own observers. */
  void started(@Observes @Priority(Integer.MAX_VALUE) Startup startup) {
    resources.started();
  }

  private Settings checkKeys() {
    Settings settings = KeyValues.settings(config);
    ClientKeys keys = new ClientKeys(settings);
    Optional<String> engine = settings.otherEngine();
    if (ClientSupport.asksOthers()) {
      if (keys.cluster().isPresent() && engine.isPresent()) {
        throw ClientKeys.engineBesideUrls(engine.get());
      }
      keys.access(KeyValues.areOfClient(config));
    }
    engine.ifPresent(name -> backend(settings, name));
    if (KeyValues.areOfClient(config)) {
      keys.checkForClient();
    }
    return settings;
  }

  private LeaseBackendFactory backend(Settings settings, String engine) {
    ClassLoader loader = Thread.currentThread().getContextClassLoader();
    return new Backends(settings, resources, loader, true).named(engine);
  }

  private boolean isMember() {
    return !KeyValues.areOfClient(config) && KeyValues.otherEngine(config).isEmpty();
  }

  @Produces
  @Singleton
  ExtensionSupport support(Instance<TransportSettings> transport, JobElections jobElections) {
    return new ClientSupport(
        config,
        !uses.ofOwnElection().isEmpty(),
        jobElections,
        transport::get,
        resources,
        new AgroalIsolation(resources));
  }

  @Produces
  @DefaultBean
  @Singleton
  Elections elections(Instance<Instruments.Factory> measures) {
    StartRefused.translate(this::checkKeys);
    if (isMember() && beans.hasOwnElection()) {
      throw new StartRefused(
          "the application provides its own Election and also uses named elections; provide Elections, too (in tests: a @Mock that extends FakeElections)");
    }
    Elections elections = StartRefused.translate(beans::runtime).elections();
    if (measures.isResolvable()) {
      elections.observePartitions(group -> measures.get().showPartitions(group));
    }
    return elections;
  }
}
