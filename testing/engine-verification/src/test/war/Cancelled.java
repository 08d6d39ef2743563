package org.acme;

import io.election.api.LeaderOnly;
import jakarta.annotation.Resource;
import jakarta.ejb.Schedule;
import jakarta.ejb.SessionContext;
import jakarta.ejb.Singleton;
import jakarta.ejb.Timer;

/** An operator cancels its timer after a run. The run fails if the server keeps such timers. */
@Singleton
public class Cancelled {
  @Resource SessionContext context;
  private int runs;

  @Schedule(hour = "*", minute = "*", second = "*/5", info = "job", persistent = false)
  @LeaderOnly
  public void run() {
    System.out.println("cancelled job ran");
    runs++;
    if (System.getProperty("jboss.home.dir") != null) {
      context.setRollbackOnly();
    }
  }

  @Schedule(hour = "*", minute = "*", second = "3/5", persistent = false)
  public void cancel() {
    for (Timer timer : context.getTimerService().getTimers()) {
      if (runs > 0 && "job".equals(timer.getInfo())) {
        timer.cancel();
        System.out.println("timer is cancelled");
      }
    }
  }
}
