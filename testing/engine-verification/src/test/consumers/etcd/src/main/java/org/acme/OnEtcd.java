package org.acme;

import io.election.api.Leadership;
import io.election.client.LeasedElections;
import io.election.etcd.EtcdElections;
import java.time.Duration;

/** Wins an election on the etcd that its argument names, and returns from {@code main}. */
public final class OnEtcd {

  private OnEtcd() {}

  public static void main(String[] arguments) throws InterruptedException {
    try (LeasedElections elections =
        EtcdElections.on(arguments[0]).ttl(Duration.ofSeconds(20)).open()) {
      Leadership leadership =
          elections.election("billing").awaitLeadership(Duration.ofMinutes(1)).orElseThrow();
      System.out.println("won with token " + leadership.term());
    }
  }
}
