package org.acme.gateway;

import io.election.api.Election;
import io.election.api.Leader;
import io.election.api.LeaderChanged;
import io.election.client.LeasedElections;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Supplier;

/** Two replicas take turns, and a gateway watches which of them leads. */
public final class Gateway {

  private Gateway() {}

  /** Returns the application's own wrapper of an election. */
  public static Election wrap(Election election) {
    return new WrappedElection(election);
  }

  /**
   * Returns what the gateway saw.
   *
   * @param beforeStop runs while the second replica leads
   */
  public static String run(Supplier<LeasedElections.Builder> engine, Runnable beforeStop)
      throws InterruptedException {
    try (LeasedElections ada = engine.get().name("ada").address("ada:8080").open();
        LeasedElections bob = engine.get().name("bob").address("bob:8080").open();
        LeasedElections gateway = engine.get().name("gateway").open()) {
      Election watched = wrap(gateway.watch("orders"));
      Optional<Leader> atFirst = watched.leader();
      BlockingQueue<Leader> heard = new LinkedBlockingQueue<>();
      watched.subscribe(
          event -> {
            if (event instanceof LeaderChanged change) {
              change.leader().ifPresent(heard::add);
            }
          });

      Election first = wrap(ada.election("orders"));
      if (first.awaitLeadership(Duration.ofMinutes(1)).isEmpty()) {
        return "ada does not lead";
      }
      Leader before = heard.take();
      boolean hasRun = ada.runExclusively("reports/Zürich", Duration.ofMinutes(1), () -> {});

      Election second = wrap(bob.election("orders"));
      watched.yieldLeadership();
      boolean leadsOn = first.isLeader();
      do {
        first.yieldLeadership();
      } while (second.awaitLeadership(Duration.ofSeconds(1)).isEmpty());
      Leader after = heard.take();
      while (!after.id().equals("bob")) {
        after = heard.take();
      }
      beforeStop.run();
      return String.join(
          " ",
          "first=" + atFirst,
          "heard=" + List.of(before.address(), after.address()),
          "rises=" + (after.term() > before.term()),
          "lock=" + hasRun,
          "leadsOn=" + leadsOn,
          "watcherLeads=" + watched.isLeader());
    }
  }
}
