package org.acme;

import io.election.api.Exclusive;
import jakarta.ejb.Schedule;
import jakarta.ejb.Singleton;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** A timer that is no job calls a method with a skippable lock. */
@Singleton
public class Reminders {

  @ApplicationScoped
  public static class Mail {
    @Exclusive(value = "mail", onBusy = Exclusive.OnBusy.SKIP)
    public void send() {
      System.out.println("reminder sent");
    }
  }

  @Inject Mail mail;

  @Schedule(hour = "*", minute = "*", second = "*/2", persistent = false)
  @SuppressWarnings("UnusedMethod") // The server calls it.
  private void remind() {
    mail.send();
    System.out.println("reminder was due");
  }
}
