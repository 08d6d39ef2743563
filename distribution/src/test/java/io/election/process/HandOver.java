package io.election.process;

import io.election.fixtures.servers.HttpCalls;
import java.net.http.HttpClient;
import java.time.Duration;
import org.awaitility.Awaitility;

/** Asks leaders to hand over. */
public final class HandOver {

  private HandOver() {}

  /**
   * Asks until it has come about: a leader that was just elected may not have heard the one that is
   * to follow it.
   *
   * @param url of the leader
   */
  public static void to(int target, HttpClient client, String url) {
    var transfer = HttpCalls.request("POST", url + "/election/transfer", "{\"to\":" + target + "}");
    Awaitility.await("node " + target + " leads")
        .atMost(Duration.ofMinutes(2))
        .pollInterval(Duration.ofSeconds(1))
        .until(() -> HttpCalls.send(client, transfer).statusCode() == 200);
  }
}
