package org.acme;

import io.election.api.LeaderScheduler;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.servlet.ServletContext;
import java.time.Duration;

/** Schedules a job in each WAR of an EAR. */
public abstract class Part {

  @Inject LeaderScheduler scheduler;

  void start(@Observes @Initialized(ApplicationScoped.class) ServletContext event) {
    String name = getClass().getName().replaceFirst(".*Part\\$([A-Za-z]+).*", "$1");
    ClassLoader own = getClass().getClassLoader();
    if (own.equals(event.getClassLoader())) {
      scheduler
          .job(name)
          .fixedRate(Duration.ofSeconds(1))
          .schedule(
              () ->
                  System.out.println(
                      "job of "
                          + name
                          + " has own loader "
                          + own.equals(Thread.currentThread().getContextClassLoader())));
    }
  }

  @ApplicationScoped
  public static class Shop extends Part {}

  @ApplicationScoped
  public static class Office extends Part {}
}
