package io.election.contracts;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.Election;
import io.election.api.Elections;
import io.election.api.Leader;
import io.election.api.LeaderChanged;
import io.election.api.Role;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Checks that followers learn who leads, through a stop, a kill and an outage (rules K18, K19). One
 * follower asks about one name, only listens to a second, and watches a third.
 */
@Timeout(180)
public abstract class FollowerContract {
  private static final String ASKED = "asked";
  private static final String HEARD = "heard";
  private static final String WATCHED = "watched";

  private static final Duration PATIENCE = Duration.ofSeconds(40);

  /** With a short ttl, this outlasts the knowledge of a leader, however slow the machine is. */
  private static final Duration IDLE = Duration.ofMillis(3100);

  /**
   * One replica.
   *
   * @param id as {@link Leader#id} shows it
   * @param address as {@link Leader#address} shows it
   * @param link cuts it off from the server or its peers
   * @param stop ends it in an orderly way; it is called once
   */
  public record Replica(String id, String address, Elections elections, Link link, Runnable stop) {}

  /** The network of one replica. */
  @FunctionalInterface
  public interface Link {
    /** Lets all requests fail, or work again. */
    void cut(boolean fails);
  }

  private final List<Replica> running = new ArrayList<>();
  private final List<Replica> rivals = new ArrayList<>();
  private final List<Election> candidacies = new ArrayList<>();
  private final List<LeaderChanged> heard = new CopyOnWriteArrayList<>();
  private int started;

  /** Starts a replica with a short ttl. Its name and address differ for each number, from 1. */
  protected abstract Replica start(int number) throws Exception;

  /** Starts the replica under test, if it differs from its rivals. */
  protected Replica startFollower(int number) throws Exception {
    return start(number);
  }

  /** Returns how many rivals run from the beginning. Members need four, to keep a majority. */
  protected int firstRivals() {
    return 1;
  }

  /** Starts the replica under test. The contract stops it. */
  protected final Replica follower() throws Exception {
    running.add(startFollower(++started));
    return running.get(running.size() - 1);
  }

  /** Starts another replica. The contract stops it. */
  protected final Replica rival() throws Exception {
    running.add(start(++started));
    return running.get(running.size() - 1);
  }

  /** Stops a replica before the end of the test. */
  protected final void stop(Replica replica) {
    running.remove(replica);
    replica.stop().run();
  }

  /** Stops all replicas. */
  @AfterEach
  public void stopReplicas() {
    running.forEach(replica -> replica.link().cut(false));
    List.copyOf(running).forEach(this::stop);
  }

  /** Tells the whole story. */
  @Test
  public void followerLearnsOfEachLeader() throws Exception {
    while (rivals.size() < firstRivals()) {
      addRival();
    }
    awaitRivalsLead();
    Replica follower = follower();
    Election asked = follower.elections().election(ASKED);
    Election listened = follower.elections().election(HEARD);
    Election watched = follower.elections().watch(WATCHED);
    candidacies.addAll(List.of(asked, listened));
    listened.subscribe(
        event -> {
          if (event instanceof LeaderChanged change) {
            heard.add(change);
          }
        });
    assertThat(watched.awaitLeader(PATIENCE)).as("the watcher's first answer").isPresent();
    await("the first answer", () -> asked.leader().isPresent());
    awaitKnowledge("at the start", asked, watched);

    Replica stopped = replaceLeader();
    stop(stopped);
    askAfterIdling(asked, stopped);
    awaitKnowledge("after a stop", asked, watched);

    replaceLeader().link().cut(true);
    awaitKnowledge("after a kill", asked, watched);

    follower.link().cut(true);
    await("the listener hears that no leader is known", () -> lastHeard().isEmpty());
    await("the leaders expire", () -> asked.leader().isEmpty() && watched.leader().isEmpty());
    follower.link().cut(false);
    awaitKnowledge("after an outage", asked, watched);

    assertThat(heard)
        .filteredOn(change -> change.role() != Role.LEADER)
        .as("a follower never names itself")
        .noneMatch(change -> change.leader().map(Leader::id).equals(Optional.of(follower.id())));
  }

  private void addRival() throws Exception {
    Replica rival = rival();
    Stream.of(ASKED, HEARD, WATCHED).forEach(rival.elections()::election);
    rivals.add(rival);
  }

  /** Returns the leader, which no longer counts as a rival, and makes sure that another waits. */
  private Replica replaceLeader() throws Exception {
    awaitRivalsLead();
    Replica leader =
        rivals.stream()
            .filter(rival -> rival.elections().election(ASKED).isLeader())
            .findAny()
            .orElse(rivals.get(0));
    rivals.remove(leader);
    if (rivals.isEmpty()) {
      addRival();
    }
    return leader;
  }

  private void awaitRivalsLead() {
    await(
        "a rival leads each name",
        () -> Stream.of(ASKED, HEARD, WATCHED).allMatch(name -> trueLeader(name).isPresent()));
  }

  /** Returns the rival that leads. The follower gives way if it has won. */
  private Optional<String> trueLeader(String name) {
    candidacies.forEach(Election::yieldLeadership);
    return rivals.stream()
        .flatMap(
            rival ->
                rival.elections().election(name).leadership().stream()
                    .map(led -> describe(rival.id(), rival.address(), led.term())))
        .findAny();
  }

  private void awaitKnowledge(String when, Election asked, Election watched) {
    awaitRivalsLead();
    await("the listener hears the leader " + when, () -> isTrue(HEARD, this::lastHeard));
    await("the watcher knows the leader " + when, () -> isTrue(WATCHED, watched::leader));
    await("the follower knows the leader " + when, () -> isTrue(ASKED, asked::leader));
  }

  private void askAfterIdling(Election asked, Replica gone) {
    awaitRivalsLead();
    pause(IDLE);
    assertThat(asked.leader().map(Leader::id))
        .as("an idle follower's answer")
        .isNotEqualTo(Optional.of(gone.id()));
  }

  private boolean isTrue(String name, Supplier<Optional<Leader>> knowledge) {
    Optional<String> truth = trueLeader(name);
    return truth.isPresent()
        && truth.equals(
            knowledge.get().map(known -> describe(known.id(), known.address(), known.term())));
  }

  private Optional<Leader> lastHeard() {
    return heard.isEmpty() ? Optional.empty() : heard.get(heard.size() - 1).leader();
  }

  private static String describe(String id, String address, long token) {
    return id + " at " + address + " with token " + token;
  }

  /** Waits for a condition, and fails if it does not come true. */
  protected static void await(String what, BooleanSupplier condition) {
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    while (!condition.getAsBoolean()) {
      assertThat(System.nanoTime() - deadline).withFailMessage("never: %s", what).isNegative();
      pause(Duration.ofMillis(20));
    }
  }

  private static void pause(Duration time) {
    long end = System.nanoTime() + time.toNanos();
    while (end - System.nanoTime() > 0) {
      LockSupport.parkNanos(end - System.nanoTime());
    }
  }
}
