package org.acme;

import io.election.api.Leadership;
import io.election.member.ElectionNode;
import java.nio.file.Path;
import java.time.Duration;

/** Runs a cluster of one member on the port that its argument names, and wins a name. */
public final class AsMember {

  private AsMember() {}

  public static void main(String[] arguments) throws Exception {
    try (ElectionNode node =
        ElectionNode.builder(1)
            .members("1=127.0.0.1:" + arguments[0])
            .dataDirectory(Path.of(System.getProperty("java.io.tmpdir"), "data"))
            .start()) {
      Leadership leadership =
          node.elections().election("billing").awaitLeadership(Duration.ofMinutes(1)).orElseThrow();
      System.out.println("won with token " + leadership.term());
    }
  }
}
