package org.acme;

import io.election.api.LeaderOnly;
import io.election.api.LeaderOnly.OnFollower;
import io.election.api.Leadership;
import io.election.client.ElectionClient;
import io.election.framework.calls.SelfCalls;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Makes Election read a class file as the starter does, and the JSON of a node. */
public final class BesideOldLibraries {

  private BesideOldLibraries() {}

  static class Billing {
    @LeaderOnly(onFollower = OnFollower.SKIP)
    public void send() {}

    public void sendNow() {
      send();
    }
  }

  public static void main(String[] arguments) throws Exception {
    List<String> problems =
        SelfCalls.problems(Billing.class, Map.of(Billing.class.getMethod("send"), ""), List.of());
    if (problems.size() != 1) {
      throw new IllegalStateException("the call in sendNow() is not found: " + problems);
    }
    try (ElectionClient client = ElectionClient.connect(arguments[0]).open()) {
      Leadership leadership =
          client.election("billing").awaitLeadership(Duration.ofMinutes(1)).orElseThrow();
      System.out.println("won with token " + leadership.term());
    }
  }
}
