# shellcheck shell=bash
# Continues reader.sh: tries what the table for Curator says, beside the reader's cluster.

tryTheTable() {
  put /run/Latches.java <<'END'
import io.election.api.Election;
import io.election.api.LeadershipAcquired;
import io.election.client.ElectionClient;
import java.time.Duration;
import java.util.function.BooleanSupplier;

public class Latches {

  public static void main(String... arguments) throws InterruptedException {
    if (arguments.length > 0) {
      exitInAListener(arguments[0]);
    }
    try (ElectionClient ada = client("ada").open();
        ElectionClient bob = client("bob").open();
        ElectionClient eve = client("eve").open()) {
      Election observer = eve.watch("latch");
      Election first = ada.election("latch");
      await(first::isLeader);
      check(ada.election("latch") == first, "one client has one candidate");
      check(observer.awaitLeader(Duration.ofMinutes(1)).orElseThrow().id().equals("ada"), "an observer learns who leads");

      Election second = bob.election("latch");
      // On a busy machine, ada's rest can end before bob has asked.
      await(() -> {
        first.yieldLeadership();
        return second.isLeader();
      });
      await(() -> knows(observer, "bob"));
      bob.leave("latch");
      await(first::isLeader);

      ada.leave("latch");
      await(() -> observer.leader().isEmpty());
      check(observer.awaitLeadership(Duration.ofSeconds(2)).isEmpty(), "an observer never leads");
    }
  }

  static void exitInAListener(String way) throws InterruptedException {
    Duration drain = way.equals("directly") ? Duration.ofSeconds(5) : Duration.ofHours(1);
    ElectionClient client = client("ada").drainTimeout(drain).open();
    Runtime.getRuntime().addShutdownHook(new Thread(() -> {
      long began = System.nanoTime();
      client.close();
      System.out.println("waited for the drain timeout: " + (System.nanoTime() - began >= drain.toNanos()));
    }));
    client.election(way).subscribe(event -> {
      if (event instanceof LeadershipAcquired && way.equals("directly")) {
        System.exit(0);
      } else if (event instanceof LeadershipAcquired) {
        new Thread(() -> System.exit(0)).start();
      }
    });
    Thread.currentThread().join();
  }

  static ElectionClient.Builder client(String name) {
    return ElectionClient.connect("http://127.0.0.1:7101,http://127.0.0.1:7102").name(name).ttl(Duration.ofSeconds(15));
  }

  static boolean knows(Election election, String id) {
    return election.leader().filter(leader -> leader.id().equals(id)).isPresent();
  }

  static void check(boolean holds, String claim) {
    if (!holds) {
      throw new AssertionError(claim);
    }
  }

  static void await(BooleanSupplier condition) throws InterruptedException {
    while (!condition.getAsBoolean()) {
      Thread.sleep(20);
    }
  }
}
END
  java -cp distribution/node.jar /run/Latches.java
  # This one would wait for an hour if its listener held up the drain.
  java -cp distribution/node.jar /run/Latches.java on-a-thread
  java -cp distribution/node.jar /run/Latches.java directly 2>&1 | tee /run/directly.txt
  grep 'waited for the drain timeout: true' /run/directly.txt
  grep 'the lease of .* a listener$' /run/directly.txt
}
