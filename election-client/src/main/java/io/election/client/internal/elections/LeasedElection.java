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
import io.election.api.internal.LeadershipView;
import io.election.api.internal.LeadershipView.Glance;
import io.election.api.internal.QuietElection;
import io.election.api.named.Client;
import io.election.api.named.ElectionName;
import io.election.api.named.Numbered;
import io.election.tasks.internal.GivesWay;
import io.election.tasks.internal.calls.NameLock;
import io.election.tasks.internal.work.ApplicationThreads;
import io.election.tasks.internal.work.ApplicationWork;
import io.election.tasks.internal.work.LeaderCalls;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One election in which a client takes part, whoever grants the leases. Its leadership is what the
 * keeper holds; what the application does because of that runs as it does at a node. Methods
 * without {@code public} are for the keeper's thread.
 */
public final class LeasedElection
    implements Election, LeadershipView, NameLock.Lockable, GivesWay, QuietElection {

  /** Null until its name is asked for on demand. */
  volatile DemandedNames.@Nullable Demanded demanded;

  /** Whether the client campaigns all the time. */
  volatile boolean isEntered;

  /** Whether a framework shows it, so that it must not be forgotten. */
  volatile boolean isWatched;

  /** The latest token that has ended for another reason than its expiry. */
  volatile long givenUpToken = Numbered.NONE;

  /** The time of the latest look-up that a question has caused. */
  volatile long lookedUpNanos = Long.MIN_VALUE;

  /** The latest warning that the server refuses this name. Of the keeper's thread alone. */
  String refusal = "";

  final KnownLeader known;
  final LeaseKeeper keeper;

  private final AtomicInteger subscribers = new AtomicInteger();
  private final String name;
  private final Client client;
  private final ApplicationWork work;

  /** Of the keeper's thread alone. */
  private final List<Obstacle> obstacles = new ArrayList<>();

  private volatile boolean hasEnded;
  private volatile boolean isObserved;
  private volatile boolean isPartition;
  private volatile boolean hasOffered;
  private volatile Runnable onAcquired = () -> {};
  private volatile boolean isAsked;
  private volatile @Nullable Leader self;
  private long lastSequence;
  private long toldToken = Numbered.NONE;
  private boolean isWarned;
  private CompletableFuture<Void> drain = new CompletableFuture<>();

  LeasedElection(String name, Client client, LeaseKeeper keeper, ApplicationThreads threads) {
    this.name = name;
    this.client = client;
    this.keeper = keeper;
    this.known = new KnownLeader(keeper.monitor, client, this::otherChanged);
    this.work =
        new ApplicationWork(
            "election " + ElectionName.shown(name),
            false,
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

  @Override
  public Optional<Leader> leader() {
    Optional<Leader> leader = followedLeader();
    if (!isAsked) {
      isAsked = true;
      keeper.followed.add(this);
    }
    return leader;
  }

  /** The same for a subscriber, whose interest ends with its subscription. */
  Optional<Leader> followedLeader() {
    keeper.followed.expire(this, keeper.clock.getAsLong());
    return asOwnLeader().or(() -> Optional.ofNullable(hasEnded ? null : known.shown()));
  }

  @Override
  public Optional<Leader> lastSeenLeader() {
    Optional<Leader> own = asOwnLeader();
    if (own.isPresent()) {
      return own;
    }
    if (!isFollowed()) {
      keeper.followed.lookUpIfStale(this);
    }
    return Optional.ofNullable(known.lastSeen());
  }

  /** This client, if it leads. For any thread. */
  Optional<Leader> asOwnLeader() {
    Glance glance = glance();
    if (!glance.leads()) {
      return Optional.empty();
    }
    Leader told = self;
    return Optional.of(
        told != null && told.term() == glance.term() ? told : asLeader(glance.term()));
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
    changeObstacles(() -> obstacles.add(obstacle));
    return () -> changeObstacles(() -> obstacles.remove(obstacle));
  }

  private void changeObstacles(Runnable change) {
    keeper.execute(
        () -> {
          change.run();
          keeper.reconsider(name);
        });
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
    keeper.followed.add(this);
  }

  /** K18: whether the client keeps the leader up to date. For any thread. */
  boolean isFollowed() {
    return isAsked
        || subscribers.get() > 0
        || (isObserved && (isEntered || keeper.followed.pollsWatched));
  }

  private Leader asLeader(long token) {
    return new Leader(client.name(), client.address(), token, Instant.now());
  }

  @Override
  public Optional<Leader> awaitLeader(Duration timeout) throws InterruptedException {
    return awaitLeader(this, timeout, this::hasEnded);
  }

  /** The same for a watch, which can outlast this election. For any thread. */
  Optional<Leader> awaitLeader(Election shown, Duration timeout, BooleanSupplier isLeft)
      throws InterruptedException {
    return work.awaitLeader(shown, timeout, () -> isLeft.getAsBoolean() || keeper.hasBegunToStop());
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

    return work.runAsLeader(task, onFailure);
  }

  /** Runs a task only in leaderships that the application has asked for. */
  Registration runIfEntered(LeaderTask task, OnFailure onFailure) {
    return work.runAsLeader(
        leadership -> {
          if (!servesOtherWork()) {
            task.run(leadership);
          }
        },
        onFailure);
  }

  /** Whether it is a partition or a lock. */
  boolean servesOtherWork() {
    return isPartition || NameLock.onDemand(this) != null;
  }

  @Override
  public void yieldLeadership() {
    // A lock ends with its work.
    if (isEntered) {
      keeper.yieldLeadership(this);
    }
  }

  @Override
  public @Nullable NameLock nameLock() {
    DemandedNames.Demanded present = demanded;
    return present == null ? null : present.lock;
  }

  @Override
  public Registration subscribe(Consumer<? super ElectionEvent> listener) {
    // The first event must not name a leader that was seen long ago.
    keeper.followed.expire(this, keeper.clock.getAsLong());
    Registration subscription = work.subscribe(listener);
    subscribers.incrementAndGet();
    keeper.followed.add(this);
    AtomicBoolean isOpen = new AtomicBoolean(true);
    return () -> {
      subscription.close();
      if (isOpen.getAndSet(false)) {
        subscribers.decrementAndGet();
      }
    };
  }

  @Override
  public Registration overhear(Consumer<? super ElectionEvent> listener) {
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
    known.led(token, keeper.clock.getAsLong());
    isWarned = false;
    onAcquired.run();
    work.changed(leaderChanged(leader, token, "this client was elected"));
    work.leadershipBegan(
        new LeadershipAcquired(++lastSequence, leadershipOf(token), Instant.now()));
    toldToken = token;
    work.viewPublished();
    wakeLock();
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
    wakeLock();
    return stopped;
  }

  /** The token of the leadership that the work was told of, until it was told of the end. */
  long toldToken() {
    return toldToken;
  }

  /** Its lease has another end. */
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
    wakeLock();
  }

  /** It will never lead again. */
  void end() {
    hasEnded = true;
    keeper.followed.ended(this);
    work.end();
    wakeLock();
  }

  /** K24: tells its lock of a change, if that has work. For any thread. */
  void wakeLock() {
    DemandedNames.Demanded present = demanded;
    if (present != null) {
      present.wakeIfActive();
    }
  }

  boolean hasEnded() {
    return hasEnded;
  }

  /** The holder that was seen before a demand may be long gone. For any thread. */
  void forgetOther() {
    if (!isFollowed()) {
      known.clear();
    }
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

  /** Takes in the server's answer to a request that was sent at this time. */
  void heardOf(Optional<Leader> holder, long askedNanos) {
    if (self == null && keeper.follows(this)) {
      if (keeper.entered(name).isPresent()) {
        known.refused(keeper.grantedUntilNanos());
      }
      known.heard(holder.orElse(null), askedNanos, keeper.clock.getAsLong());
    }
  }

  /** Another thread than the keeper's calls it only when a leader expires. */
  private void otherChanged(@Nullable Leader leader, long term, String reason) {
    if (leader != null && NameLock.onDemand(this) == null) {
      keeper.logLeader(name, leader, isObserved);
    }
    work.changed(leaderChanged(leader, term, reason));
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
