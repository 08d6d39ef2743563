package io.election.cdi;

import io.election.api.internal.LibraryMismatch;
import io.election.api.log.QueuedLogger;
import io.election.api.thread.DaemonThreads;
import io.election.engine.loop.Container;
import io.election.framework.ApplicationElections;
import io.election.framework.ElectionRuntime;
import java.lang.System.Logger.Level;
import java.lang.management.ManagementFactory;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.management.AttributeChangeNotification;
import javax.management.InstanceNotFoundException;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.Notification;
import javax.management.NotificationListener;
import javax.management.ObjectName;
import org.jspecify.annotations.Nullable;

/**
 * Takes the application out of its elections while WildFly is suspended or stops. WildFly notifies
 * on the thread that changes its state, so the drain ends before it closes any data source.
 */
final class ServerSuspension implements NotificationListener {

  private static final String SERVER = "jboss.root:type=state";
  private static final String STATE = "RunningState";

  private final ApplicationElections application;
  private final Container container;

  private volatile boolean isSuspended;

  // Guarded by this.
  private boolean isClosed;

  ServerSuspension(ApplicationElections application, Container container) {
    this.application = application;
    this.container = container;
  }

  /** Starts the elections, or leaves that to the resumption if the server is suspended. */
  void start() {
    onServer((server, name) -> isSuspended = isAway(server.getAttribute(name, STATE).toString()));
    if (isSuspended) {
      application.fences().requireTable();
      QueuedLogger.create()
          .log(Level.INFO, "the server is suspended, so this replica campaigns once it resumes");
    } else {
      application.start();
    }
  }

  /** While it boots, only the server's command line tells that it will stay suspended. */
  private static boolean isAway(String state) {
    return state.matches("(?i)suspend.*|stop.*")
        || (state.equalsIgnoreCase("starting")
            && System.getProperty("sun.java.command", "").matches("(?is).*--start-mode.suspend.*"));
  }

  /** Follows the server from now on. It does nothing on other servers. */
  void watch() {
    onServer(
        (server, name) -> {
          if (System.getProperty("jboss.server.base.dir") != null && !server.isRegistered(name)) {
            LibraryMismatch.warn(
                "WildFly",
                SERVER,
                "a suspended server stays in its elections, and a stop may close the data source before the drain");
          }
          server.addNotificationListener(name, this, null, null);
          follow(server, name);
        });
  }

  void close() {
    synchronized (this) {
      isClosed = true;
    }
    onServer((server, name) -> server.removeNotificationListener(name, this));
  }

  @Override
  public void handleNotification(Notification notification, @Nullable Object unused) {
    if (notification instanceof AttributeChangeNotification change
        && change.getAttributeName().equals(STATE)) {
      if ("starting".equals(change.getOldValue()) && "suspended".equals(change.getNewValue())) {
        // Each boot passes through this state, but only a suspended start stays there.
        CompletableFuture.delayedExecutor(
                1,
                TimeUnit.SECONDS,
                look -> DaemonThreads.named("election-suspension", look).start())
            .execute(() -> onServer(this::follow));
      } else {
        onServer(this::follow);
      }
    }
  }

  private synchronized void follow(MBeanServer server, ObjectName name) throws JMException {
    String state = server.getAttribute(name, STATE).toString();
    // O10: the server waits for its requests and timers in this state, and those may take locks.
    boolean servesOn = state.equalsIgnoreCase("suspending");
    if (!servesOn
        && isSuspended
        && application.existing().filter(ElectionRuntime::keepsLocks).isPresent()) {
      application.suspend();
    }
    if (isClosed || isSuspended == isAway(state)) {
      return;
    }
    isSuspended = !isSuspended;
    QueuedLogger.create()
        .log(
            Level.INFO,
            "the server is "
                + state
                + ", so this replica "
                + (isSuspended ? "leaves" : "rejoins")
                + " its elections");
    if (servesOn) {
      application.suspendAllButLocks();
    } else if (isSuspended) {
      application.suspend();
    } else {
      container.run(application::start);
    }
  }

  @FunctionalInterface
  private interface ServerAction {
    void run(MBeanServer server, ObjectName name) throws JMException;
  }

  private static void onServer(ServerAction action) {
    try {
      action.run(ManagementFactory.getPlatformMBeanServer(), new ObjectName(SERVER));
    } catch (InstanceNotFoundException otherServer) {
      // Only WildFly has this bean.
    } catch (JMException | RuntimeException failure) {
      QueuedLogger.create()
          .log(
              Level.ERROR,
              "the elections cannot follow the server's suspension or resumption",
              failure);
    }
  }
}
