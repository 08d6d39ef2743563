package org.acme;

import io.election.api.Election;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Startup;

/** Takes longer than a ttl to stop. */
@ApplicationScoped
public class SlowTask {
  void start(@Observes Startup event, Election election) {
    election.runAsLeader(
        leadership -> {
          System.out.println("task began");
          try {
            Thread.sleep(Long.MAX_VALUE);
          } catch (InterruptedException stop) {
            Thread.sleep(7_000);
            System.out.println("task ended");
          }
        });
  }
}
