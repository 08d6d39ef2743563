package io.election.client.internal.elections;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.InstanceOfAssertFactories.COLLECTION;

import io.election.api.ElectionEvent;
import io.election.api.Leader;
import io.election.api.LeaderChanged;
import io.election.api.LeaderTask.OnFailure;
import io.election.api.LeadershipAcquired;
import io.election.api.LeadershipAtRisk;
import io.election.api.LeadershipLost;
import io.election.api.LossReason;
import io.election.api.internal.Draining;
import io.election.api.named.Client;
import io.election.api.named.NamedRequest;
import io.election.api.named.NamedResponse;
import io.election.api.named.NamedResponse.Attached;
import io.election.api.named.Numbered;
import io.election.client.ScriptedLine;
import io.election.client.named.ClientSession;
import io.election.engine.loop.Container;
import io.election.fixtures.nodes.ScriptedLeader;
import io.election.tasks.internal.work.ApplicationThreads;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What a client does when, on a clock and a network that are the test. */
@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SessionKeeperTest {

  private static final Duration LEASE = Duration.ofMillis(ScriptedLeader.LEASE_MILLIS);

  private final AtomicLong clock = new AtomicLong();
  private final Client client = new Client("me", "here:1");
  private final ScriptedLeader leader = new ScriptedLeader(false);

  /** Requests that are on their way. */
  private final Deque<Runnable> network = new ArrayDeque<>();

  /** The next requests end with these. */
  private final Deque<Error> errors = new ArrayDeque<>();

  private final SessionKeeper keeper =
      new SessionKeeper(
          new ClientSession(UUID.randomUUID(), client, LEASE.toMillis()),
          client,
          LEASE.toNanos(),
          Draining.DEFAULT_TIMEOUT,
          clock::get,
          new SessionKeeper.Line() {
            @Override
            public NamedResponse ask(NamedRequest request)
                throws IOException, ForbiddenNameException {
              if (!errors.isEmpty()) {
                throw errors.remove();
              }
              return new ScriptedLine(leader).ask(request);
            }

            @Override
            public Optional<Leader> leaderOf(String name) {
              return leader.leaderOf(name);
            }
          },
          network::add);
  private final ApplicationThreads threads =
      new ApplicationThreads("test", "client me", clock::get, Duration.ofDays(1), Container.NONE);
  private final LeasedElection billing = enter("billing");

  private LeasedElection enter(String name) {
    return keeper.enter(name, () -> new LeasedElection(name, client, keeper, threads));
  }

  @BeforeEach
  void attach() {
    exchange();
  }

  @AfterEach
  void close() {
    threads.close();
  }

  @Test
  void aTtlThatTheClusterShortensIsReportedOnce() {
    assertThat(warningsFor(LEASE.multipliedBy(2)))
        .singleElement()
        .asString()
        .contains("60000 ms instead of 120000 ms", "election.named.max-ttl");
    assertThat(warningsFor(LEASE.plusSeconds(3))).as("the allowance for drift").isEmpty();
  }

  @Test
  void logLineOfAnAttachGivesTheLeadersWait() {
    assertThat(SessionKeeper.describe(new Attached(Numbered.of(7, 1), 4_750, 0)))
        .isEqualTo("attached to the leader of term 7");
    assertThat(SessionKeeper.describe(new Attached(Numbered.of(7, 1), 4_750, 3_200)))
        .contains("no name is granted for 3200 ms");
  }

  @Test
  void troubleLastsUntilTheLeaderAnswersAgain() {
    assertThat(keeper.trouble()).isEmpty();

    leader.isSilent(true);
    exchange();
    assertThat(keeper.trouble()).get().asString().contains("connection refused");

    leader.isSilent(false);
    pass(Duration.ofSeconds(5));
    exchange();
    assertThat(keeper.trouble()).isEmpty();
  }

  @Test
  void requestThatCannotLoadAClassLetsTheLeaseEnd() {
    lead();
    LinkageError missing = new NoClassDefFoundError("thrown by a test");
    errors.add(missing);

    Throwable logged = catchThrowable(this::exchange);
    Optional<String> trouble = keeper.trouble();
    exchangeForALease();

    assertThat(billing.isLeader()).isFalse();
    assertThat(logged).isSameAs(missing);
    assertThat(trouble).get().asString().contains("thrown by a test", "restart");
    lead();
  }

  @Test
  void requestThatEndsWithAnotherErrorIsRepeated() {
    lead();
    errors.add(new OutOfMemoryError("thrown by a test"));

    exchangeForALease();

    assertThat(errors).isEmpty();
    assertThat(billing.isLeader()).isTrue();
  }

  private void exchangeForALease() {
    for (int tenth = 0; tenth <= 10; tenth++) {
      pass(LEASE.dividedBy(10));
      exchange();
    }
  }

  /** {@code election run} shows only what the listener hears. */
  @Test
  void theListenerForTroubleHearsTheWaitOfANewLeader() {
    SessionKeeper.Line waiting =
        new SessionKeeper.Line() {
          @Override
          public NamedResponse ask(NamedRequest request) {
            return request instanceof NamedRequest.Attach
                ? new NamedResponse.Attached(1, 4_750, 600_000)
                : new NamedResponse.KeptAlive(1, 1, List.of());
          }

          @Override
          public Optional<Leader> leaderOf(String name) {
            return Optional.empty();
          }
        };

    assertThat(warningsFor(Duration.ofSeconds(5), waiting))
        .singleElement()
        .asString()
        .contains("no name is granted for 600000 ms");
  }

  private List<String> warningsFor(Duration ttl) {
    return warningsFor(ttl, new ScriptedLine(new ScriptedLeader(false)));
  }

  private List<String> warningsFor(Duration ttl, SessionKeeper.Line cluster) {
    SessionKeeper asking =
        new SessionKeeper(
            new ClientSession(UUID.randomUUID(), client, ttl.toMillis()),
            client,
            ttl.toNanos(),
            Draining.DEFAULT_TIMEOUT,
            clock::get,
            cluster,
            network::add);
    List<String> warnings = new ArrayList<>();
    asking.onTrouble(warnings::add);
    asking.enter("billing", () -> new LeasedElection("billing", client, asking, threads));
    for (int round = 0; round < 4; round++) {
      asking.turn();
      deliver();
    }
    return warnings;
  }

  /** Everything is said that there is to say at this instant, and one renewal. */
  private void exchange() {
    for (int round = 0; round < 4; round++) {
      keeper.turn();
      deliver();
    }
    keeper.turn();
  }

  private void deliver() {
    Runnable request;
    while ((request = network.poll()) != null) {
      request.run();
    }
  }

  private void pass(Duration time) {
    clock.addAndGet(time.toNanos());
  }

  private void lead() {
    leader.grants("billing");
    exchange();
    assertThat(billing.isLeader()).isTrue();
  }

  private <T extends ElectionEvent> List<T> told(Class<T> kind) {
    return billing.history().stream().filter(kind::isInstance).map(kind::cast).toList();
  }

  @Test
  void leadershipHasATokenAndALeaseFromTheLastQuestion() {
    long token = leader.grants("billing").token();
    exchange();

    assertThat(billing.leadership().orElseThrow().term()).isEqualTo(token);
    assertThat(billing.leadership().orElseThrow().remaining()).isEqualTo(LEASE);
    assertThat(billing.leader().orElseThrow().id()).isEqualTo("me");
    assertThat(billing.leader().orElseThrow().address()).isEqualTo("here:1");
  }

  @Test
  void renewedInTimeNothingIsAtRisk() {
    lead();

    for (int wait = 0; wait < 20; wait++) {
      keeper.turn();
      // As late as a leader answers that has nothing to tell.
      pass(LEASE.dividedBy(6));
      deliver();
      keeper.turn();
    }

    assertThat(billing.isLeader()).isTrue();
    assertThat(told(LeadershipAtRisk.class)).isEmpty();
  }

  @Test
  void whatIsWrongIsToldOnceUntilItWasRight() {
    List<String> troubles = new ArrayList<>();
    keeper.onTrouble(troubles::add);
    lead();

    leader.isSilent(true);
    for (int tries = 0; tries < 5; tries++) {
      pass(LEASE.dividedBy(10));
      exchange();
    }
    assertThat(troubles).hasSize(1);

    leader.isSilent(false);
    pass(LEASE);
    exchange();
    leader.isSilent(true);
    pass(LEASE);
    exchange();
    assertThat(troubles).hasSize(2);
  }

  @Test
  void halfALeaseWithoutAnAnswerIsTold() {
    lead();
    leader.isSilent(true);

    pass(LEASE.dividedBy(2).minusNanos(1));
    exchange();
    assertThat(told(LeadershipAtRisk.class)).isEmpty();
    pass(Duration.ofNanos(1));
    exchange();
    pass(Duration.ofSeconds(1));
    exchange();

    assertThat(told(LeadershipAtRisk.class)).hasSize(1);
    assertThat(billing.isLeader()).isTrue();
  }

  @Test
  void leaseThatNothingRenewsIsLostWithoutAWord() {
    lead();
    leader.isSilent(true);

    pass(LEASE);

    assertThat(billing.isLeader()).as("before anybody has noticed").isFalse();
    exchange();
    assertThat(told(LeadershipLost.class))
        .extracting(LeadershipLost::reason)
        .containsExactly(LossReason.LOST_MAJORITY);
  }

  @Test
  void clientThatLostEverythingStandsAgain() {
    lead();
    leader.isSilent(true);
    pass(LEASE);
    exchange();
    leader.isSilent(false);
    pass(LEASE);
    exchange();

    lead();

    assertThat(told(LeadershipAcquired.class)).hasSize(2);
  }

  @Test
  void nameThatIsTakenAwayIsAcknowledgedWhenItsWorkHasStopped() throws Exception {
    Work work = new Work();
    billing.runAsLeader(work::run, OnFailure.RETRY);
    lead();
    work.started.await();

    leader.takes("billing");
    exchange();
    work.interrupted.await();
    exchange();
    assertThat(billing.isLeader()).isFalse();
    assertThat(leader.isAcknowledged()).isFalse();

    work.mayEnd.countDown();
    while (!leader.isAcknowledged()) {
      exchange();
    }
    assertThat(told(LeadershipLost.class))
        .extracting(LeadershipLost::reason)
        .containsExactly(LossReason.TRANSFERRED);
  }

  @Test
  void workThatDoesNotStopCostsTheOtherNamesNothing() throws Exception {
    LeasedElection other = enter("other");
    exchange();
    leader.grants("other");
    exchange();
    Work work = new Work();
    billing.runAsLeader(work::run, OnFailure.RETRY);
    lead();
    work.started.await();
    leader.takes("billing");
    exchange();

    pass(LEASE.dividedBy(4));
    exchange();

    assertThat(leader.isAcknowledged()).isTrue();
    assertThat(other.leadership().orElseThrow().remaining()).isEqualTo(LEASE);
    work.mayEnd.countDown();
  }

  @Test
  void nameThatIsGivenUpIsReleasedWhenItsWorkHasStopped() throws Exception {
    Work work = new Work();
    billing.runAsLeader(work::run, OnFailure.RETRY);
    lead();
    work.started.await();

    keeper.leave("billing");
    exchange();
    work.interrupted.await();
    assertThat(billing.isLeader()).isFalse();
    assertThat(leader.released()).isEmpty();

    work.mayEnd.countDown();
    while (leader.released().isEmpty()) {
      exchange();
    }
    assertThat(leader.released()).containsExactly("billing");
  }

  @Test
  void clientWhoseTaskFailsCanResignAndStandsAgainAfterAWhile() {
    billing.runAsLeader(
        leadership -> {
          throw new IllegalStateException("mine");
        },
        OnFailure.RESIGN);
    // It may have resigned before anybody looks.
    leader.grants("billing");
    while (leader.released().isEmpty()) {
      exchange();
    }

    pass(Duration.ofSeconds(1));
    exchange();
    exchange();

    // Returns only if the client wants it.
    leader.grants("billing");
    assertThat(told(LeadershipLost.class))
        .extracting(LeadershipLost::reason)
        .containsExactly(LossReason.RESIGNED);
  }

  @Test
  void nameThatIsWantedAgainWhileItIsLeftIsEnteredAfterwards() throws Exception {
    Work work = new Work();
    billing.runAsLeader(work::run, OnFailure.RETRY);
    lead();
    work.started.await();

    keeper.leave("billing");
    LeasedElection again = enter("billing");
    exchange();
    work.mayEnd.countDown();
    while (leader.released().isEmpty()) {
      exchange();
    }
    exchange();
    leader.grants("billing");
    exchange();

    assertThat(again.isLeader()).isTrue();
    assertThat(billing.isLeader()).isFalse();
  }

  @Test
  void nameThatTheClientMayNotLeadCostsTheOthersNothing() {
    enter("secret");
    enter("other");
    lead();

    leader.grants("other");
    pass(LEASE.dividedBy(3));
    exchange();

    assertThat(billing.leadership().orElseThrow().remaining()).isEqualTo(LEASE);
  }

  @Test
  void whoElseLeadsIsFoundOutByWhoAsks() {
    Leader other = new Leader("other", "there:1", 9, Instant.EPOCH);
    leader.saysThatLeads(other);

    assertThat(billing.leader()).isEmpty();
    exchange();

    assertThat(billing.leader())
        .get()
        .extracting(Leader::id, Leader::address, Leader::term)
        .containsExactly("other", "there:1", 9L);
    assertThat(told(LeaderChanged.class)).last().extracting(LeaderChanged::term).isEqualTo(9L);
  }

  /** A task that ends when the test says so, and not when it is interrupted. */
  private static final class Work {

    private final CountDownLatch started = new CountDownLatch(1);
    private final CountDownLatch interrupted = new CountDownLatch(1);
    private final CountDownLatch mayEnd = new CountDownLatch(1);

    void run(io.election.api.Leadership leadership) throws InterruptedException {
      started.countDown();
      try {
        new CountDownLatch(1).await();
      } catch (InterruptedException interrupt) {
        interrupted.countDown();
        mayEnd.await();
      }
    }
  }

  @Test
  void manyRefusedNamesAreEachReportedOnceAndLeaveFewTextsBehind() {
    List<String> warnings = new ArrayList<>();
    keeper.onTrouble(warnings::add);
    for (int order = 0; order < 150; order++) {
      enter("secret-" + order);
      exchange();
    }
    assertThat(warnings).hasSize(150);

    // The client stands for each of them again.
    pass(Duration.ofSeconds(11));
    for (int order = 0; order < 150; order++) {
      exchange();
    }

    assertThat(warnings).hasSize(150);
    assertThat(keeper).extracting("refusals", COLLECTION).hasSizeLessThanOrEqualTo(100);
  }

  @Test
  void refusedNameThatIsEnteredAgainIsReportedOnce() {
    List<String> warnings = new ArrayList<>();
    keeper.onTrouble(warnings::add);

    for (int call = 0; call < 3; call++) {
      enter("secret");
      exchange();
      keeper.leave("secret");
    }

    assertThat(warnings).singleElement().asString().contains("cannot stand for secret");
  }

  @Test
  void causesThatDifferEachTimeLeaveFewTextsBehind() {
    for (int order = 0; order < 150; order++) {
      keeper.hasTrouble("no answer for order-" + order);
    }

    assertThat(keeper).extracting("troubles", COLLECTION).hasSizeLessThanOrEqualTo(100);
  }
}
