package io.election.quarkus;

import io.election.api.Election;
import io.election.api.ElectionMonitor;
import io.election.api.internal.TestKit;
import io.election.api.log.LogQueue;
import io.election.api.log.QueuedLogger;
import io.election.framework.internal.ObserverEvents;
import io.election.framework.internal.elections.Candidacy;
import io.election.member.metrics.Instruments;
import io.election.member.runtime.MemberRuntime;
import io.election.quarkus.internal.ElectionBeans;
import io.election.quarkus.internal.ExtensionSupport;
import io.quarkus.arc.Arc;
import io.quarkus.runtime.ShutdownDelayInitiatedEvent;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.literal.NamedLiteral;
import jakarta.interceptor.Interceptor;
import java.lang.System.Logger.Level;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.eclipse.microprofile.config.Config;

/**
 * Ties the runtime and a member's node to the application's life. An application that brings an
 * {@link Election} of its own has no node; its observers hear that election instead.
 */
@ApplicationScoped
class NodeLifecycle {

  private static final System.Logger LOG = QueuedLogger.create();

  private final Config config;
  private final ElectionBeans beans;
  private final Instance<MemberRuntime> nodes;
  private final ApplicationContainer application;

  NodeLifecycle(
      Config config,
      ElectionBeans beans,
      Instance<MemberRuntime> nodes,
      ApplicationContainer application) {
    this.config = config;
    this.beans = beans;
    this.nodes = nodes;
    this.application = application;
  }

  /** Before the scheduler starts, so that the observers hear of the first run. */
  void publishJobEvents(
      @Observes @Priority(Interceptor.Priority.PLATFORM_BEFORE - 1) StartupEvent startup,
      Instance<TestKit.Jobs> fakes) {
    beans.publishJobEvents(application, fakes);
  }

  /** After the application's own observers of the start: those of the election are ready then. */
  void start(
      @Observes @Priority(Interceptor.Priority.LIBRARY_AFTER) StartupEvent startup,
      OpenPort port,
      HealthOfApplication health,
      @Any Instance<Election> elections,
      Instance<ElectionMonitor> monitor,
      Instance<Instruments.Factory> measures,
      Instance<ExtensionSupport> extension) {
    // Making the bean of an election enters it.
    Predicate<String> isUsed =
        name -> extension.stream().noneMatch(support -> support.isOnlyForJobs(name));
    if (beans.hasOwnElection()) {
      LOG.log(Level.INFO, "the application provides its own Election: no node is started");
      publishEvents("", NodeLifecycle::warn);
    } else if (KeyValues.haveNode(config)) {
      MemberRuntime node = nodes.get();
      publishEvents("", node.listenerFailures()::add);
      if (node.listensFirst()) {
        port.whenOpen(node::start);
      } else {
        node.start();
      }
      node.watchHealth(health::isUp);
    } else if (KeyValues.otherEngine(config).isPresent()
        || extension.stream().anyMatch(ExtensionSupport::usesDefaultElection)) {
      // Any other client stays out of the default election, which its login may not allow.
      ElectionMonitor replica = monitor.get();
      if (measures.isResolvable()) {
        Instruments.Factory meters = measures.get();
        meters.showReplica(replica);
        beans.withUsedElections(
            used -> used.observeDefault(() -> meters.showDefaultElection(replica)));
      }
      if (isUsed.test("")) {
        publishEvents("", NodeLifecycle::warn);
      }
    }
    if (measures.isResolvable()) {
      beans.showLocks(measures.get());
      beans.withUsedElections(used -> used.observeNames(measures.get()::showNames));
    }
    elections
        .handlesStream()
        .map(election -> election.getBean().getName())
        .filter(Objects::nonNull)
        .filter(isUsed)
        .forEach(name -> publishEvents(name, NodeLifecycle::warn));
  }

  private static void warn(String line, Throwable failure) {
    LOG.log(Level.WARNING, line, failure);
  }

  private void publishEvents(String written, BiConsumer<String, Throwable> failures) {
    ObserverEvents observers =
        new ObserverEvents(
            Arc.container().beanManager(),
            written.isEmpty() ? Any.Literal.INSTANCE : NamedLiteral.of(written),
            application,
            work -> Arc.container().getExecutorService().execute(work),
            failures);
    Candidacy.relay(
        beans.election(written), observers, observers.followsLeader(Candidacy::readsEvents));
  }

  /** While HTTP still answers: the new leader may need this node's vote. */
  void drain(
      @Observes @Priority(Interceptor.Priority.LIBRARY_BEFORE) ShutdownDelayInitiatedEvent shutdown,
      HandOverAnswers answers) {
    beans.stopAllButLocks();
    answers.await();
  }

  /** Dev mode and tests stop without the event above. */
  void drainAtTheLatest(
      @Observes @Priority(Interceptor.Priority.LIBRARY_BEFORE) ShutdownEvent shutdown) {
    beans.stopAllButLocks();
  }

  void close(@Observes ShutdownEvent shutdown) {
    if (!beans.hasOwnElection()) {
      // After a failed start, the node may not exist, and its keys may be unusable.
      ElectionBeans.existing(nodes).ifPresent(MemberRuntime::close);
    }
    if (!beans.keepsLocks()) {
      // A later observer may wait for the calls that have outlasted the drain.
      beans.interruptCalls();
    }
  }

  void endLocks(@Observes @Priority(ElectionBeans.END_OF_LOCKS) ShutdownEvent shutdown) {
    beans.stop();
    beans.interruptCalls();
    // Quarkus closes its log handlers soon after this event.
    LogQueue.shared().flush();
  }
}
