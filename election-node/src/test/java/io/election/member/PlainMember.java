package io.election.member;

import io.election.api.Leadership;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** The program of {@link PlainMembersIT}. It runs until its standard input ends. */
final class PlainMember {

  /** Longer than the default, for a busy machine. */
  static final long TIMEOUT_MILLIS = 1500;

  private PlainMember() {}

  public static void main(String[] arguments) throws IOException, InterruptedException {
    int id = Integer.parseInt(arguments[0]);
    Set<Thread> before = Thread.getAllStackTraces().keySet();
    try (ElectionNode node =
        ElectionNode.builder(id)
            .members(arguments[1])
            .tls(Path.of("node-" + id + ".crt"), Path.of("node-" + id + ".key"), Path.of("ca.crt"))
            .sharedSecretFile(Path.of("secret"))
            .set("election.timeout.min", TIMEOUT_MILLIS + "ms")
            .set("election.timeout.max", "2s")
            .set("election.heartbeat-interval", "200ms")
            .set("election.client.ttl", "3s")
            .set("election.named.max-ttl", "3s")
            .start()) {
      node.election().runAsLeader(leadership -> report("cluster", leadership));
      node.elections().election("billing").runAsLeader(leadership -> report("billing", leadership));
      System.in.readAllBytes();
    }
    System.out.println("threads left: " + threadsBeside(before));
  }

  /** The lease was valid at an instant between the two times, which all processes count alike. */
  private static void report(String election, Leadership leadership) throws InterruptedException {
    do {
      long beforeNanos = System.nanoTime();
      if (!leadership.remaining().isZero()) {
        System.out.println(
            "leads "
                + election
                + " "
                + leadership.term()
                + " "
                + beforeNanos
                + " "
                + System.nanoTime());
      }
    } while (!new CountDownLatch(1).await(20, TimeUnit.MILLISECONDS));
  }

  /**
   * A thread that was told to end needs a moment. The JDK shares its own threads with everybody.
   */
  private static List<String> threadsBeside(Set<Thread> before) throws InterruptedException {
    Set<Thread> others = new HashSet<>(Thread.getAllStackTraces().keySet());
    others.removeAll(before);
    others.removeIf(
        thread ->
            thread.getName().matches("ForkJoinPool.commonPool.*|CompletableFutureDelayScheduler"));
    for (Thread thread : others) {
      thread.join(TimeUnit.SECONDS.toMillis(3));
    }
    return others.stream().filter(Thread::isAlive).map(Thread::getName).toList();
  }
}
