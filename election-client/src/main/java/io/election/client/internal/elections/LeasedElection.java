package io.election.client.internal.elections;

import io.election.api.Election;
import io.election.api.ElectionEvent;
import io.election.api.Leader;
import io.election.api.LeaderChanged;
import io.election.api.LeaderTask;
import io.election.api.LeaderTask.OnFailure;
import io.election.api.Leadership;
import io.election.api.LeadershipAcquired;
import io.election.api.LeadershipAtRisk;
import io.election.api.LeadershipLost;
import io.election.api.LossReason;
import io.election.api.Registration;
import io.election.api.Role;
import io.election.api.named.Client;
import io.election.api.named.Numbered;
import io.election.tasks.ApplicationThreads;
import io.election.tasks.ApplicationWork;
import io.election.tasks.LeaderCalls;
import io.election.tasks.LeadershipView;
import io.election.tasks.LeadershipView.Glance;
import io.election.tasks.NameLock;
import io.election.tasks.internal.GivesWay;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One election in which a client takes part, whoever grants the leases. Its leadership is what the
 * keeper holds; what the application does because of that runs as it does at a node. Methods
 * without {@code public} are for the keeper's thread.
 */
public final class LeasedElection
    implements Election, LeadershipView, LeaderCalls.Awaited, GivesWay {

  /** For so long it is good enough to know who else leads. */
  private static final long KNOWLEDGE_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** Null until its name is asked for on demand. */
  volatile DemandedNames.@Nullable Demanded demanded;

  /** Whether the client campaigns all the time. */
  volatile boolean isEntered;

  /** Whether a framework shows it, so that it must not be forgotten. */
  volatile boolean isWatched;

  /** The latest token that has ended for another reason than its expiry. */
  volatile long givenUpToken = Numbered.NONE;

  private final String name;
  private final Client client;
  private final LeaseKeeper keeper;
  private final ApplicationWork work;

  /** Of the keeper's thread alone. */
  private final List<Obstacle> obstacles = new ArrayList<>();

  private volatile boolean hasEnded;
  private volatile boolean isObserved;
  private volatile boolean isPartition;
  private volatile boolean hasOffered;
  private volatile Runnable onAcquired = () -> {};
  private volatile @Nullable Leader other;
  private volatile long lookedUpNanos = System.nanoTime() - KNOWLEDGE_NANOS;
  private volatile @Nullable Leader self;
  private long lastSequence;
  private long toldToken = Numbered.NONE;
  private boolean isWarned;
  private CompletableFuture<Void> drain = new CompletableFuture<>();

  LeasedElection(String name, Client client, LeaseKeeper keeper, ApplicationThreads threads) {
    this.name = name;
    this.client = client;
    this.keeper = keeper;
    this.work =
        new ApplicationWork(
            name,
            this,
            threads,
            keeper::leaseNanos,
            leaderChanged(null, 0, "the client started"),
            () -> keeper.resign(this));
  }

  boolean isOwn(Leader leader) {
    return leader.id().equals(client.name());
  }

  String name() {
    return name;
  }

  /** Everything that is lost, given up or closed leads nothing from the next call on. */
  @Override
  public Glance glance() {
    return keeper.glance(this);
  }

  @Override
  public boolean covers(long term) {
    return keeper.heldToken(name) == term;
  }

  @Override
  public boolean isLeader() {
    return glance().leads();
  }

  @Override
  public Optional<Leadership> leadership() {
    return LeadershipView.super.leadership();
  }

  /** Who else leads is asked in the background, when somebody wants to know it. */
  @Override
  public Optional<Leader> leader() {
    Optional<Leader> own = asOwnLeader();
    if (own.isPresent()) {
      return own;
    }
    if (System.nanoTime() - lookedUpNanos >= KNOWLEDGE_NANOS && keeper.follows(this)) {
      lookedUpNanos = System.nanoTime();
      keeper.lookUp(this);
    }
    return Optional.ofNullable(other);
  }

  /** This client, if it leads. For any thread. */
  Optional<Leader> asOwnLeader() {
    Glance glance = glance();
    if (!glance.leads()) {
      return Optional.empty();
    }
    Leader known = self;
    return Optional.of(
        known != null && known.term() == glance.term() ? known : asLeader(glance.term()));
  }

  /** Sets what runs on the keeper's thread when a leadership begins. */
  void onAcquired(Runnable listener) {
    onAcquired = listener;
  }

  void markAsPartition() {
    isPartition = true;
  }

  /** K15: whether a late renewal interrupts a task. A partition follows rule Q8 instead. */
  boolean hasOwnTask() {
    return !isPartition && work.hasUnfinishedTask();
  }

  @Override
  public Registration giveWay(Obstacle obstacle) {
    keeper.execute(() -> obstacles.add(obstacle));
    return () -> keeper.execute(() -> obstacles.remove(obstacle));
  }

  @Override
  public boolean hasOffered() {
    return hasOffered;
  }

  void offered() {
    hasOffered = true;
  }

  Optional<Obstacle> obstacle() {
    return obstacles.isEmpty()
        ? Optional.empty()
        : obstacles.stream().min(Comparator.comparing(Obstacle::shortestPause));
  }

  /** From now on it knows who leads before anybody asks. For any thread. */
  public void keepObserving() {
    isObserved = true;
  }

  /** Looks who leads, if that is to be known at all times. */
  void observe() {
    if (isObserved) {
      leader();
    }
  }

  private Leader asLeader(long token) {
    return new Leader(client.name(), client.address(), token, Instant.now());
  }

  @Override
  public Optional<Leadership> awaitLeadership(Duration timeout) throws InterruptedException {
    return work.awaitLeadership(timeout);
  }

  @Override
  public CompletionStage<Leadership> whenLeader() {
    return work.whenLeader();
  }

  @Override
  public Registration runAsLeader(LeaderTask task, OnFailure onFailure) {
    // O5: a task or a message listener needs a lasting leader.
    Optional.ofNullable(nameLock()).ifPresent(NameLock::keepName);
    return work.runAsLeader(task, onFailure);
  }

  @Override
  public @Nullable NameLock nameLock() {
    DemandedNames.Demanded known = demanded;
    return known == null ? null : known.lock;
  }

  @Override
  public Registration subscribe(Consumer<? super ElectionEvent> listener) {
    return work.subscribe(listener);
  }

  @Override
  public LeaderCalls leaderCalls() {
    return work.calls();
  }

  /** The last events, oldest first. */
  public List<ElectionEvent> history() {
    return work.history();
  }

  void acquired(long token) {
    Leader leader = asLeader(token);
    hasOffered = false;
    self = leader;
    other = null;
    isWarned = false;
    onAcquired.run();
    work.changed(leaderChanged(leader, token, "this client was elected"));
    work.leadershipBegan(
        new LeadershipAcquired(++lastSequence, leadershipOf(token), Instant.now()));
    toldToken = token;
    work.viewPublished();
  }

  /**
   * The leadership is over, though the keeper may hold the name until the work has stopped.
   *
   * @return completes when the work of that leadership has stopped; not in any bounded time
   */
  CompletionStage<Void> lost(long token, LossReason reason) {
    self = null;
    givenUpToken = reason == LossReason.LOST_MAJORITY ? givenUpToken : token;
    CompletionStage<Void> stopped =
        work.leadershipEnded(
            new LeadershipLost(++lastSequence, token, Role.FOLLOWER, reason, Instant.now()));
    work.changed(leaderChanged(null, token, "this client stepped down, " + reason));
    toldToken = Numbered.NONE;
    return stopped;
  }

  /** The token of the leadership that the work was told of, until it was told of the end. */
  long toldToken() {
    return toldToken;
  }

  /** Its lease may run longer than before. */
  void renewed() {
    work.viewPublished();
  }

  /** Has the log say which work the drain waits for. */
  void drainBegan(long deadlineNanos) {
    drain = new CompletableFuture<>();
    work.reportDrain(drain, deadlineNanos);
  }

  void drainEnded(boolean isTimedOut) {
    if (!isTimedOut) {
      drain.complete(null);
    }
  }

  /** It will never lead again. */
  void end() {
    hasEnded = true;
    work.end();
  }

  boolean hasEnded() {
    return hasEnded;
  }

  /** The holder that was seen before a demand may be long gone. For any thread. */
  void forgetOther() {
    other = null;
  }

  /**
   * Tells once that this much of the lease, or less, is left.
   *
   * @return when to look again; {@link Long#MAX_VALUE} while it does not lead
   */
  long lookAtRisk(long nanos) {
    Glance glance = glance();
    if (self == null || !glance.leads()) {
      return Long.MAX_VALUE;
    }
    long riskNanos = glance.leaseUntilNanos() - nanos;
    if (glance.atNanos() < riskNanos) {
      isWarned = false;
      return riskNanos;
    }
    if (!isWarned) {
      isWarned = true;
      work.changed(
          new LeadershipAtRisk(++lastSequence, leadershipOf(glance.term()), Instant.now()));
    }
    return glance.leaseUntilNanos();
  }

  /** This is who leads, as whoever grants the leases said; null if nobody does. */
  void heardOf(@Nullable Leader leader) {
    Leader before = other;
    if (self != null || termOf(before) == termOf(leader) || !keeper.follows(this)) {
      return;
    }
    other = leader;
    if (leader != null && NameLock.onDemand(this) == null) {
      keeper.logLeader(name, leader, isObserved);
    }
    work.changed(
        leader == null
            ? leaderChanged(null, termOf(before), "nobody leads")
            : leaderChanged(leader, leader.term(), "this client was told so"));
  }

  /** No two leaders of a name have the same. */
  private static long termOf(@Nullable Leader leader) {
    return leader == null ? Numbered.NONE : leader.term();
  }

  private LeaderChanged leaderChanged(@Nullable Leader leader, long term, String reason) {
    boolean leads = leader != null && leader == self;
    return new LeaderChanged(
        ++lastSequence,
        Optional.ofNullable(leader),
        term,
        leads ? Role.LEADER : Role.FOLLOWER,
        reason,
        Instant.now());
  }
}
