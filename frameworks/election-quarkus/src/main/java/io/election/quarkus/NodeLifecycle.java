package io.election.quarkus;

import io.election.api.Election;
import io.election.api.ElectionMonitor;
import io.election.api.log.LogQueue;
import io.election.member.runtime.MemberRuntime;
import io.election.quarkus.metrics.Measures;
import io.quarkus.runtime.ShutdownDelayInitiatedEvent;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import io.smallrye.health.SmallRyeHealthReporter;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.interceptor.Interceptor;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.health.HealthCheckResponse.Status;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Ties the node's life to the application's. An application that brings an {@link Election} of its
 * own, as its tests may, has no node; the events of that election are fired all the same. Nor has
 * one that is only a client of a cluster.
 */
@ApplicationScoped
class NodeLifecycle {

  private static final Set<String> OWN_CHECKS =
      Set.of(ImpedimentHealthCheck.NAME, StoreHealthCheck.NAME);

  private static final Logger LOG = new QueuedJbossLogger();

  private static final Duration PATIENCE = Duration.ofSeconds(5);

  /** Enough for a client without running work to close. */
  private static final long HEAD_START_MILLIS = 100;

  private final Instance<Election> elections;
  private final Instance<Election> namedElections;
  private final Instance<MemberRuntime> nodes;
  private final Instance<ElectionMonitor> monitor;
  private final Instance<Measures.Factory> measures;
  private final BeanManager container;
  private final ApplicationContainer application;
  private final Instance<SmallRyeHealthReporter> health;
  private final boolean hasNodes;
  private final boolean isOnOtherEngine;

  NodeLifecycle(
      Config config,
      Instance<Election> elections,
      @Any Instance<Election> namedElections,
      Instance<MemberRuntime> nodes,
      Instance<ElectionMonitor> monitor,
      Instance<Measures.Factory> measures,
      BeanManager container,
      ApplicationContainer application,
      Instance<SmallRyeHealthReporter> health) {
    this.hasNodes = KeyValues.haveNode(config);
    this.isOnOtherEngine = KeyValues.otherEngine(config).isPresent();
    this.elections = elections;
    this.namedElections = namedElections;
    this.nodes = nodes;
    this.monitor = monitor;
    this.measures = measures;
    this.container = container;
    this.application = application;
    this.health = health;
  }

  /** After the application's own observers of the start: those of the election are ready then. */
  void start(
      @Observes @Priority(Interceptor.Priority.LIBRARY_AFTER) StartupEvent startup, OpenPort port) {
    if (hasNode()) {
      MemberRuntime node = nodes.get();
      node.election().subscribe(events(null, node.listenerFailures()::add));
      if (node.listensFirst()) {
        port.whenOpen(node::start);
      } else {
        node.start();
      }
      node.watchHealth(this::isHealthy);
    } else if (!NodeProducer.offers(elections)) {
      LOG.info("the application provides its own Election: no node is started");
      elections.get().subscribe(events(null, LOG::warn));
    } else if (isOnOtherEngine) {
      ElectionMonitor replica = monitor.get();
      if (measures.isResolvable()) {
        measures.get().showReplica(replica);
      }
      elections.get().subscribe(events(null, LOG::warn));
    }
    namedElections.handles().forEach(this::takePart);
  }

  /** From the start on, and not only when something asks for the first time who leads. */
  private void takePart(Instance.Handle<Election> election) {
    String name = election.getBean().getName();
    if (name != null) {
      election.get().subscribe(events(name, LOG::warn));
    }
  }

  private CdiEvents events(@Nullable String name, BiConsumer<String, Throwable> failures) {
    return new CdiEvents(container, name, application, failures);
  }

  /**
   * Whether every check of the application is up. The election's own does not count: a node that
   * stood aside because it hears no majority could keep the cluster from ever having a leader
   * again. A check that hangs or fails is not up.
   */
  private boolean isHealthy() {
    boolean[] healthy = {false};
    try {
      application.run(
          () ->
              healthy[0] =
                  health
                      .get()
                      .getHealthAsync()
                      .await()
                      .atMost(PATIENCE)
                      .getPayload()
                      .getJsonArray("checks")
                      .getValuesAs(JsonObject.class)
                      .stream()
                      .allMatch(
                          check ->
                              OWN_CHECKS.contains(check.getString("name"))
                                  || check.getString("status").equals(Status.UP.name())));
    } catch (RuntimeException failed) {
      LOG.debugf(failed, "the health of the application could not be checked");
    }
    return healthy[0];
  }

  private boolean hasNode() {
    return hasNodes && NodeProducer.offers(elections);
  }

  /**
   * The client of named elections closes first, while this node still decides them. If its work
   * takes time, the node drains beside it, so that one timeout covers both (rule R3).
   */
  void beginRelease(
      @Observes @Priority(Interceptor.Priority.PLATFORM_BEFORE)
          ShutdownDelayInitiatedEvent shutdown) {
    if (hasNode()) {
      nodes.get().stopWatchingHealth();
      CompletableFuture.delayedExecutor(HEAD_START_MILLIS, TimeUnit.MILLISECONDS, Runnable::run)
          .execute(nodes.get()::beginRelease);
    }
  }

  /** While HTTP still answers: the new leader may need this node's vote. */
  void release(@Observes ShutdownDelayInitiatedEvent shutdown, HandOverAnswers answers) {
    if (hasNode()) {
      nodes.get().release();
      answers.await();
    }
  }

  void stop(@Observes ShutdownEvent shutdown, CallThreads calls) {
    if (hasNode()) {
      // Dev mode and tests stop without the event above.
      nodes.get().release();
      nodes.get().close();
    }
    // The client of named elections has closed earlier.
    calls.interruptAll();
    // Quarkus closes its log handlers soon after this event.
    LogQueue.shared().flush();
  }
}
