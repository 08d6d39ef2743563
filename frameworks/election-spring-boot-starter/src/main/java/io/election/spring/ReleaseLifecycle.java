package io.election.spring;

import org.springframework.context.SmartLifecycle;
import org.springframework.scheduling.concurrent.ExecutorConfigurationSupport;

/**
 * Grants locks before the web server and the listeners start. It releases all leases after they and
 * the scheduler have waited for their work.
 */
final class ReleaseLifecycle implements SmartLifecycle {

  private final RuntimeHolder holder;
  private volatile boolean isRunning;

  ReleaseLifecycle(RuntimeHolder holder) {
    this.holder = holder;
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
  public void stop() {
    isRunning = false;
    holder.application().stop();
  }

  @Override
  public boolean isRunning() {
    return isRunning;
  }
}
