package org.acme;

import io.election.api.LeaderScheduler;
import io.election.api.admin.ElectionAdmin;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Startup;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import javax.naming.InitialContext;
import javax.naming.NamingException;

@ApplicationScoped
public class InCode {
  @Inject ElectionAdmin admin;
  private final CountDownLatch began = new CountDownLatch(1);
  private final CountDownLatch others = new CountDownLatch(10);

  void start(@Observes Startup event, LeaderScheduler scheduler) {
    scheduler.job("long").fixedDelay(Duration.ofHours(1)).runOnLeadership().schedule(this::wait10);
    scheduler.job("short").fixedRate(Duration.ofSeconds(1)).schedule(this::count);
  }

  private void wait10() {
    began.countDown();
    try {
      others.await();
      System.out.println("long job saw ten other runs in " + application());
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
    }
  }

  @SuppressWarnings("BanJNDI")
  private static String application() {
    try {
      return InitialContext.doLookup("java:app/AppName");
    } catch (NamingException unbound) {
      throw new IllegalStateException(unbound);
    }
  }

  private void count() {
    if (began.getCount() == 0) {
      others.countDown();
    }
    if (others.getCount() == 0 && Hanging.HANGS.getAndSet(false)) {
      admin.overview().jobs().stream()
          .filter(job -> job.id().contains("Hanging"))
          .forEach(job -> admin.abandon(job.id(), job.record().run().id()));
    }
  }
}
