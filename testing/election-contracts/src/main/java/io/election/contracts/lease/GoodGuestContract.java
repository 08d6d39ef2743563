package io.election.contracts.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Election;
import io.election.client.LeasedElections;
import io.election.contracts.FaultyLink;
import io.election.contracts.FaultyLink.State;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Every engine survives a slow, silent or refusing server, lets each name fail alone, and leaves
 * nothing behind (rules G6, G7). It runs the whole client on real sockets, in real time.
 */
@Timeout(120)
public abstract class GoodGuestContract {

  /** The name that {@link #refuseOneName} is about. */
  protected static final String REFUSED = "secret";

  private static final Duration SHORT_TTL = Duration.ofSeconds(2);

  /** No lease runs out within a test. */
  private static final Duration LONG_TTL = Duration.ofHours(1);

  private final Deque<AutoCloseable> opened = new ArrayDeque<>();
  private int port;

  /** Starts a server without any record on the loopback interface, and returns its port. */
  protected abstract int startServer() throws Exception;

  /** Describes a client of the server behind this port, as an application does. */
  protected abstract LeasedElections.Builder client(int port) throws Exception;

  /** Makes the server refuse each write of {@link #REFUSED}, by a lock where it has locks. */
  protected abstract void refuseOneName() throws Exception;

  /** Closes something after the test, in reverse order. */
  protected final <T extends AutoCloseable> T closedLater(T resource) {
    opened.push(resource);
    return resource;
  }

  @BeforeEach
  void start() throws Exception {
    port = startServer();
  }

  @AfterEach
  void closeAll() throws Exception {
    Thread.interrupted();
    while (!opened.isEmpty()) {
      opened.pop().close();
    }
  }

  private FaultyLink link(Duration roundTrip) throws IOException {
    return closedLater(new FaultyLink(port, roundTrip));
  }

  private LeasedElections open(int serverPort, Duration ttl) throws Exception {
    return closedLater(client(serverPort).ttl(ttl).open());
  }

  private static long awaitToken(Election election) throws InterruptedException {
    return election.awaitLeadership(LONG_TTL).orElseThrow().term();
  }

  private static List<Election> enter(LeasedElections elections, int count) {
    return IntStream.range(0, count).mapToObj(n -> elections.election("shards/" + n)).toList();
  }

  @Test
  void slowServerGrantsManyNames() throws Exception {
    LeasedElections elections = open(link(Duration.ofMillis(100)).port(), Duration.ofSeconds(10));
    List<Election> shards = enter(elections, 40);

    await(() -> shards.stream().allMatch(Election::isLeader) && elections.trouble().isEmpty());
  }

  @Test
  void silentServerEndsTheLeadershipAndIsReported() throws Exception {
    failAndRecover(State.SILENT);
  }

  @Test
  void refusingServerEndsTheLeadershipAndIsReported() throws Exception {
    failAndRecover(State.REFUSING);
  }

  private void failAndRecover(State fault) throws Exception {
    FaultyLink link = link(Duration.ZERO);
    LeasedElections elections = open(link.port(), SHORT_TTL);
    Election billing = elections.election("billing");
    long token = awaitToken(billing);

    link.become(fault);
    await(() -> !billing.isLeader() && elections.trouble().isPresent());
    assertThat(elections.trouble().orElseThrow()).doesNotContain("\n", "null");
    assertThat(link.openConnections()).isLessThanOrEqualTo(8);

    link.become(State.WORKING);
    assertThat(awaitToken(billing)).isGreaterThan(token);
    await(() -> elections.trouble().isEmpty());
  }

  @Test
  void nameThatTheServerRefusesFailsAlone() throws Exception {
    refuseOneName();
    LeasedElections elections = open(port, Duration.ofSeconds(10));
    Election refused = elections.election(REFUSED);
    List<Election> shards = enter(elections, 20);

    await(() -> shards.stream().allMatch(Election::isLeader));
    await(() -> elections.trouble().filter(cause -> cause.contains(REFUSED)).isPresent());
    assertThat(refused.isLeader()).isFalse();

    elections.leave(REFUSED);
    await(() -> elections.trouble().isEmpty());
  }

  @Test
  void releaseIsRepeatedUntilTheServerAnswers() throws Exception {
    FaultyLink link = link(Duration.ZERO);
    LeasedElections holder = open(link.port(), LONG_TTL);
    long token = awaitToken(holder.election("billing"));
    awaitToken(holder.election("other"));

    link.become(State.REFUSING);
    holder.leave("billing");
    await(() -> holder.trouble().isPresent());
    link.become(State.WORKING);

    assertThat(awaitToken(open(port, SHORT_TTL).election("billing"))).isGreaterThan(token);
    assertThat(holder.election("other").isLeader()).isTrue();
  }

  @Test
  void closeLeavesNoNameThreadOrConnection() throws Exception {
    FaultyLink link = link(Duration.ZERO);
    Set<Thread> before = Thread.getAllStackTraces().keySet();
    LeasedElections elections = open(link.port(), LONG_TTL);
    long token = awaitToken(elections.election("billing"));

    elections.close();

    awaitNothingLeft(link, before);
    assertThat(awaitToken(open(port, SHORT_TTL).election("billing"))).isGreaterThan(token);
  }

  @Test
  void closeLeavesNothingWhileTheServerIsSilent() throws Exception {
    FaultyLink link = link(Duration.ZERO);
    Set<Thread> before = Thread.getAllStackTraces().keySet();
    LeasedElections elections = open(link.port(), SHORT_TTL);
    awaitToken(elections.election("billing"));
    link.become(State.SILENT);

    elections.close();

    awaitNothingLeft(link, before);
  }

  /** The timeout of the test ends the wait by an interrupt. */
  private static void await(BooleanSupplier condition) {
    while (!condition.getAsBoolean()) {
      LockSupport.parkNanos(20_000_000);
      assertThat(Thread.currentThread().isInterrupted()).as("the test has timed out").isFalse();
    }
  }

  private static void awaitNothingLeft(FaultyLink link, Set<Thread> before) {
    await(
        () ->
            Thread.getAllStackTraces().keySet().stream()
                .noneMatch(
                    thread -> !before.contains(thread) && thread.getName().startsWith("election")));
    await(() -> link.openConnections() == 0);
  }
}
