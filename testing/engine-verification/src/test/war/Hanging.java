package org.acme;

import io.election.api.LeaderOnly;
import jakarta.ejb.Schedule;
import jakarta.ejb.Singleton;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;

@Singleton
public class Hanging {
  static final AtomicBoolean HANGS = new AtomicBoolean();
  private boolean hasHung;

  @Schedule(hour = "*", minute = "*", second = "*/2", persistent = false)
  @LeaderOnly
  public void run() {
    if (hasHung) {
      System.out.println("freed job ran");
      return;
    }
    hasHung = true;
    HANGS.set(true);
    try {
      new CountDownLatch(1).await();
    } catch (InterruptedException freed) {
      System.out.println("hanging job was interrupted");
      Thread.currentThread().interrupt();
    }
  }
}
