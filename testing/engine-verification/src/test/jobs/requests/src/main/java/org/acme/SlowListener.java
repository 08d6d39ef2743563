package org.acme;

import org.springframework.context.SmartLifecycle;
import org.springframework.stereotype.Component;

/** Starts after the web server and takes a while, as a listener does that connects to a broker. */
@Component
class SlowListener implements SmartLifecycle {
  private volatile boolean isRunning;

  @Override
  public int getPhase() {
    return DEFAULT_PHASE - 100;
  }

  @Override
  public void start() {
    try {
      Thread.sleep(500);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
    isRunning = true;
  }

  @Override
  public void stop() {
    isRunning = false;
  }

  @Override
  public boolean isRunning() {
    return isRunning;
  }
}
