package io.election.spring;

import io.election.framework.ApplicationElections;
import io.election.framework.ElectionRuntime;
import io.election.spring.internal.guard.RuntimeHolder;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.scheduling.concurrent.ExecutorConfigurationSupport;

/**
 * Grants locks before the web server and the listeners start. It releases all leases after they and
 * the scheduler have waited for their work. If Spring has yet to wait for {@link BusyExecutors},
 * the locks last until this bean is destroyed (rule O10).
 */
final class ReleaseLifecycle
    implements SmartLifecycle, ApplicationListener<ContextClosedEvent>, AutoCloseable {

  static final String NAME = "electionRelease";

  private final RuntimeHolder holder;
  private final ConfigurableApplicationContext context;
  private volatile boolean isRunning;
  private volatile boolean isClosing;

  ReleaseLifecycle(RuntimeHolder holder, ConfigurableApplicationContext context) {
    this.holder = holder;
    this.context = context;
  }

  @Override
  public int getPhase() {
    return ExecutorConfigurationSupport.DEFAULT_PHASE - 1;
  }

  @Override
  public void start() {
    holder.application().startLocks();
    isRunning = true;
  }

  @Override
  public void onApplicationEvent(ContextClosedEvent event) {
    // A parent gets the events of its children too.
    if (event.getApplicationContext().equals(context)) {
      isClosing = true;
    }
  }

  @Override
  public boolean supportsAsyncExecution() {
    return false;
  }

  @Override
  public void stop() {
    isRunning = false;
    if (!isClosing || !keepLocksForTasks()) {
      holder.application().stop();
    }
  }

  /** Returns whether the stop goes on in {@link #close}. */
  private boolean keepLocksForTasks() {
    ApplicationElections application = holder.application();
    ElectionRuntime runtime =
        application.existing().filter(ElectionRuntime::usesLocks).orElse(null);
    BusyExecutors executors = new BusyExecutors(context.getBeanFactory());
    if (runtime == null || !executors.exist()) {
      return false;
    }
    application.stopAllButLocks();
    // Spring destroys the listeners before the rest of the stop.
    application.drainJobEvents();
    // A member has finished its stop, and so has a drain that timed out.
    return runtime.keepsLocks() && executors.destroyBefore(NAME, holder.resources());
  }

  @Override
  public boolean isRunning() {
    return isRunning;
  }

  @Override
  public void close() {
    if (isClosing) {
      holder.application().stop();
    }
  }
}
