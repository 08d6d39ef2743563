package io.election.simulator.jobs;

import io.election.api.Election;
import io.election.api.ElectionEvent;
import io.election.api.Leader;
import io.election.api.LeaderChanged;
import io.election.api.LeaderTask;
import io.election.api.Leadership;
import io.election.api.Registration;
import io.election.api.Role;
import io.election.api.internal.LeaderMarks;
import io.election.api.internal.LeadershipView;
import io.election.tasks.internal.calls.NameLock;
import io.election.tasks.internal.work.LeaderCalls;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.function.Consumer;

/** One replica's side of the ideal election. A hand-over waits for the product's own holds. */
final class SimulatedElection implements Election, NameLock.Lockable, LeaderMarks {

  static final long DRAIN_TIMEOUT = 25_000;

  /** Lets a hand-over begin inside the product's code, just before that takes a hold. */
  boolean drainsBeforeNextHold;

  /** A listener of the application blocks, so no other one hears an event. */
  boolean holdsUpEvents;

  /** The latest token that was given up after a complete drain. */
  long drainedToken;

  /** The token of the latest hand-over. */
  long givenUpToken;

  /** The tokens that the lock has given up, since it had no work under them any more. */
  final Set<Long> withdrawnTokens = new HashSet<>();

  final SimulatedCampaign campaign;

  private final JobWorld world;
  private final JobReplica replica;
  private final IdealElection server;
  private final LeaderCalls calls = new LeaderCalls();
  private final List<Consumer<? super ElectionEvent>> listeners = new ArrayList<>();
  private long drainingToken;
  private long withdrawnToken;
  private long reservedUntil;

  private final LeadershipView view =
      new LeadershipView() {
        @Override
        public LeadershipView.Glance glance() {
          return new LeadershipView.Glance(server.token, 1, isLeader(), 0);
        }

        @Override
        public boolean covers(long term) {
          return holds() && server.token == term && term != withdrawnToken;
        }
      };

  SimulatedElection(JobWorld world, JobReplica replica) {
    this.world = world;
    this.replica = replica;
    this.server = replica.enters;
    this.campaign = new SimulatedCampaign(world, replica);
  }

  boolean holds() {
    return replica.equals(server.holder);
  }

  @Override
  public void yieldLeadership() {
    throw new UnsupportedOperationException();
  }

  @Override
  public boolean isLeader() {
    return holds() && drainingToken != server.token;
  }

  @Override
  public Optional<Leadership> leadership() {
    return view.leadership();
  }

  @Override
  public Optional<Leader> leader() {
    return server.holder == null || (holds() && !isLeader())
        ? Optional.empty()
        : Optional.of(new Leader(server.holder.toString(), "", server.token, Instant.EPOCH));
  }

  @Override
  public LeaderCalls leaderCalls() {
    if (drainsBeforeNextHold) {
      drainsBeforeNextHold = false;
      handOver();
    }
    return calls;
  }

  @Override
  public boolean isExclusive() {
    return !campaign.isKept;
  }

  @Override
  public NameLock nameLock() {
    return campaign.lock;
  }

  /** The lease ends here at once, and at the server a moment later. */
  void withdraw() {
    if (holds()) {
      long token = server.token;
      drainingToken = token;
      withdrawnToken = token;
      withdrawnTokens.add(token);
      replica.process.later(world.store.latency(), () -> release(token));
    }
  }

  private void release(long token) {
    if (holds() && server.token == token && replica.isConnected()) {
      server.reservedUntil = reservedUntil;
      server.grant(null);
    } else if (holds() && server.token == token) {
      replica.process.later(100, () -> release(token));
    }
  }

  void handOver() {
    if (isLeader()) {
      drainingToken = server.token;
      givenUpToken = server.token;
      changed();
      awaitDrain(server.token, calls.ended(), world.now + DRAIN_TIMEOUT);
    }
  }

  private void awaitDrain(long token, Future<?> drained, long deadline) {
    if (!view.covers(token)) {
      return;
    } else if ((drained.isDone() || world.now >= deadline) && replica.isConnected()) {
      drainedToken = drained.isDone() ? token : drainedToken;
      server.reservedUntil = reservedUntil;
      server.grant(null);
    } else {
      replica.process.later(50, () -> awaitDrain(token, drained, deadline));
    }
  }

  void changed() {
    tell(holdsUpEvents ? List.of() : listeners);
  }

  private void tell(List<Consumer<? super ElectionEvent>> hearers) {
    if (campaign.isKept) {
      replica.steadySince = world.now;
    } else {
      campaign.wake();
    }
    replica.process.later(
        0,
        () ->
            List.copyOf(hearers)
                .forEach(
                    listener ->
                        listener.accept(
                            new LeaderChanged(
                                0, leader(), server.token, Role.FOLLOWER, "", Instant.EPOCH))));
  }

  @Override
  public Registration subscribe(Consumer<? super ElectionEvent> listener) {
    listeners.add(listener);
    tell(List.of(listener));
    return () -> listeners.remove(listener);
  }

  @Override
  public Optional<Duration> sinceUnmarkedLeader(String name) {
    return server.unmarkedUntil < 0
        ? Optional.empty()
        : Optional.of(Duration.ofMillis(world.now - server.unmarkedUntil));
  }

  @Override
  public boolean reserve(String name, Duration time) {
    reservedUntil = Math.max(reservedUntil, world.now + time.toMillis());
    return true;
  }

  @Override
  public Optional<Leadership> awaitLeadership(Duration timeout) {
    throw new AssertionError("a job blocks on its election");
  }

  @Override
  public CompletionStage<Leadership> whenLeader() {
    throw new AssertionError("a job waits for its election");
  }

  @Override
  public Registration runAsLeader(LeaderTask task, LeaderTask.OnFailure onFailure) {
    throw new AssertionError("a job starts a leader task");
  }
}
