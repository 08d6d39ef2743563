package org.acme;

import io.election.api.Election;
import io.election.api.ElectionMonitor;
import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import io.election.api.Leadership;
import io.election.api.LeadershipLost;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.enterprise.inject.se.SeContainerInitializer;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.concurrent.locks.LockSupport;

/** Calls two jobs again and again, and prints what happens. */
@ApplicationScoped
public class Replica {

  @Inject Election election;
  @Inject ElectionMonitor monitor;

  @Inject
  @Named("billing")
  Election billing;

  @LeaderOnly(onFollower = OnFollower.SKIP)
  void order() {
    System.out.println("orders ran with token " + token(election));
  }

  @LeaderOnly(value = "billing", onFollower = OnFollower.SKIP)
  void bill() {
    System.out.println("billing ran with token " + token(billing));
  }

  private static long token(Election election) {
    return election.leadership().map(Leadership::term).orElse(0L);
  }

  void showLeader() {
    election
        .leader()
        .ifPresent(
            leader -> System.out.println(leader.id() + " leads on " + monitor.engine().name()));
  }

  void lost(@Observes LeadershipLost event) {
    System.out.println("lost leadership: " + event.reason());
  }

  public static void main(String[] arguments) {
    SeContainer container = SeContainerInitializer.newInstance().initialize();
    Replica replica = container.select(Replica.class).get();
    while (container.isRunning()) {
      replica.showLeader();
      replica.order();
      replica.bill();
      LockSupport.parkNanos(100_000_000);
    }
  }
}
