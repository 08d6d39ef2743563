package io.election.cdi;

import io.election.api.internal.LibraryMismatch;
import io.election.api.log.QueuedLogger;
import io.election.api.thread.DaemonThreads;
import java.lang.System.Logger.Level;
import java.lang.management.ManagementFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import javax.management.JMException;
import javax.management.ObjectName;
import javax.management.openmbean.CompositeData;

/**
 * Notices that a WAR on WildFly fails after CDI's start, as in a servlet listener. Unless it rolls
 * the deployment back, WildFly keeps its beans and timers, and fires no event.
 *
 * <p>Only the failure of a WAR's web context counts. After any other, or in an EAR, the application
 * may still serve requests that need locks.
 */
final class FailedDeployment {

  private static final String SERVICES = "jboss.msc:type=container,name=jboss-as";
  private static final String MODULE_PREFIX = "deployment.";
  private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

  private FailedDeployment() {}

  /** Watches the deployment of a class loader until its start ends. It ignores other servers. */
  static void watch(ClassLoader loader, Runnable stop) {
    String module = loader.getName();
    if (module != null && module.startsWith(MODULE_PREFIX)) {
      String archive = module.substring(MODULE_PREFIX.length());
      DaemonThreads.named("election-deployment", () -> stopIfFails(archive, stop)).start();
    }
  }

  private static void stopIfFails(String archive, Runnable stop) {
    String state = stateOfWebContext(archive);
    while (state.equals("STARTING")) {
      LockSupport.parkNanos(LOOK_NANOS);
      state = stateOfWebContext(archive);
    }
    if (state.equals("START_FAILED")) {
      QueuedLogger.create()
          .log(
              Level.WARNING,
              archive
                  + " has failed to start, so this replica leaves its elections; deploy it again");
      stop.run();
    }
  }

  private static String stateOfWebContext(String archive) {
    try {
      Object status =
          ManagementFactory.getPlatformMBeanServer()
              .invoke(
                  new ObjectName(SERVICES),
                  "queryServiceProvidingValue",
                  new Object[] {"jboss.deployment.unit.\"" + archive + "\".undertow-deployment"},
                  new String[] {String.class.getName()});
      return status instanceof CompositeData service ? String.valueOf(service.get("state")) : "";
    } catch (JMException | RuntimeException unknown) {
      LibraryMismatch.warn(
          "WildFly", SERVICES, "a deployment that fails may stay in its elections");
      return "";
    }
  }
}
