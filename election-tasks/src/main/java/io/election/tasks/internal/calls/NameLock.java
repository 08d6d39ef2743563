package io.election.tasks.internal.calls;

import io.election.api.Election;
import io.election.api.Leadership;
import io.election.api.NotLeaderException.Reason;
import io.election.engine.loop.Container;
import io.election.tasks.internal.calls.NameCampaign.SeenHolder;
import io.election.tasks.internal.work.LeaderCalls;
import io.election.tasks.schedule.RunLock;
import io.election.tasks.schedule.RunLock.Place;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Asks for a name only while a job or the {@link NameHold} of a call needs it, and watches its
 * holder (rules O1, O2, O9). No method blocks. Safe for use by any thread.
 */
public final class NameLock {
  /** An election whose name can be a lock. */
  public interface Lockable extends LeaderCalls.Awaited {
    /** Returns its lock; null if nothing has asked for that. */
    @Nullable NameLock nameLock();

    /** Returns whether its name is {@link io.election.api.Exclusive}. */
    default boolean isExclusive() {
      return false;
    }
  }

  /** {@link #turn} returns this if nothing is left to watch. */
  public static final long IDLE = -1;

  static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  /** A server may round a ttl up, and notice its end late. */
  private static final long EXPIRY_SLACK_NANOS = TimeUnit.SECONDS.toNanos(2);

  /** A call that has no decision at the end of its wait gives the server this much longer. */
  static final long SLACK_NANOS = 2 * EXPIRY_SLACK_NANOS;

  static final int RENEWALS_IN_LEASE = 5;

  final String name;
  final NameCampaign campaign;
  final Container container;
  final CancelledCalls cancelled;
  final HoldQueue holds = new HoldQueue();
  final CallDeadlines deadlines = new CallDeadlines(this);

  private volatile @Nullable ExpectedJobs expected;

  /** Its monitor guards the fields below, and those of the holds. */
  private final RunLock runs = new RunLock(this::changed);

  private final Turns turns;
  private boolean isAsking;
  private long lookedNanos;
  private long ownToken;
  private @Nullable SeenHolder firstSeen;

  /** Null while no set waits to hear that the name is busy. */
  private @Nullable CompletableFuture<Void> foundBusy;

  /** Makes the lock of a name that is not asked for yet. */
  public NameLock(String name, NameCampaign campaign, Container container) {
    this.name = name;
    this.campaign = campaign;
    this.container = container;
    this.cancelled = new CancelledCalls(name, campaign);
    this.lookedNanos = campaign.nanos();
    this.turns = new Turns(lookedNanos, campaign.handsOverQuickly());
  }

  /** Returns the lock of an election, even if that was entered later; null if it has none. */
  public static @Nullable NameLock of(@Nullable Election election) {
    return election instanceof Lockable ours ? ours.nameLock() : null;
  }

  /** Returns the lock of an election that has no lasting leader; null for any other. */
  public static @Nullable NameLock onDemand(Election election) {
    NameLock lock = of(election);
    return lock == null || lock.campaign.isKept() ? null : lock;
  }

  /** O13: returns whether the work of an election runs under its lock, or not at all. */
  public static boolean isExclusive(@Nullable Election election) {
    return election instanceof Lockable ours && ours.isExclusive();
  }

  /** Returns whether a call holds the name or waits for it. */
  public boolean hasCalls() {
    try (var _ = runs.enter()) {
      return holds.excludeOthers();
    }
  }

  /** Returns the direct call that has the name. */
  public Optional<HoldingCall> holding() {
    try (var _ = runs.enter()) {
      return holds.awake().stream().flatMap(hold -> hold.holding().stream()).findFirst();
    }
  }

  /** Returns the lock that the name's jobs join. */
  public RunLock runs() {
    return runs;
  }

  /** Makes calls respect the runs of jobs that have not joined yet. */
  public void expect(ExpectedJobs jobs) {
    expected = jobs;
  }

  private void changed() {
    askIfNeeded(campaign.nanos());
    campaign.wake();
  }

  /** Under the monitor, so that no work begins under a grant that is being given up. */
  private void askIfNeeded(long now) {
    if (isAsking != turns.asks(runs.needsName(), isHeldHere(), !holds.isEmpty(), now)) {
      campaign.ask(!isAsking);
      isAsking = !isAsking;
    }
  }

  /** Y8: returns whether other work has the name, or this replica leaves it to others for now. */
  boolean isBusy() {
    try (var _ = runs.enter()) {
      // An old sighting counts too: it costs only round trips, and a slow server has no fresh one.
      return isHeldHere()
          || turns.restNanos(campaign.nanos()) > 0
          || campaign
              .holder()
              .filter(seen -> seen.leader().term() > ownToken && !campaign.isOwn(seen.leader()))
              .isPresent();
    }
  }

  /** Completes in the next turn that finds the name {@linkplain #isBusy busy}. */
  CompletableFuture<Void> whenBusy() {
    try (var _ = runs.enter()) {
      if (isBusy()) {
        campaign.wake();
      }
      foundBusy = foundBusy == null ? new CompletableFuture<>() : foundBusy;
      return foundBusy;
    }
  }

  /** Returns whether the calling thread's transaction has the name from an earlier call. */
  boolean isKeptForTransaction() {
    try (var _ = runs.enter()) {
      return holds.isKeptFor(campaign.caller());
    }
  }

  /**
   * Adds a request to the hold of its siblings or to a new one, and returns whether one is ahead.
   */
  boolean add(CallRequest request, @Nullable Object context) {
    NameHold hold;
    boolean followsSibling;
    try (var _ = runs.enter()) {
      hold = holds.ofSiblings(campaign.caller(), context).orElseGet(() -> newHold(context));
      followsSibling = hold.add(request);
    }
    hold.settle();
    return followsSibling;
  }

  private NameHold newHold(@Nullable Object context) {
    NameHold hold = new NameHold(this, context);
    if (!campaign.isOver()) {
      holds.add(hold);
      holds.share(hold, HoldQueue.keyOf(context));
    }
    return hold;
  }

  /**
   * Answers the calls that wait, and returns the nanoseconds until the next turn, or {@link #IDLE}.
   */
  public long turn() {
    List<NameHold> open;
    long nanos;
    // Read once: a rest that has ended since would leave the lock idle without a request.
    long now;
    try (var _ = runs.enter()) {
      now = campaign.nanos();
      askIfNeeded(now);
      holds.advance(now);
      deadlines.refuse(now);
      open = holds.awake();
      nanos = watchHolder(open, now);
    }
    open.forEach(NameHold::deliver);
    try (var _ = runs.enter()) {
      // After the answers, so that no call takes its own grant for a rival's.
      if (foundBusy != null && isBusy()) {
        foundBusy.complete(null);
        foundBusy = null;
      }
      open.forEach(holds::putAside);
      if (holds.awaitRelease() && (isAsking || campaign.isKept() || campaign.isReleased())) {
        holds.released();
      }
      if (holds.isEmpty() && !runs.isHeld(Place.ELSEWHERE) && turns.isIdle(now)) {
        return IDLE;
      }
      return turns.restNanos(now) > 0 ? Math.min(nanos, turns.restNanos(now)) : nanos;
    }
  }

  /** Looks the holder up if that is due, and returns the nanoseconds until the next look. */
  private long watchHolder(List<NameHold> open, long now) {
    if (holds.needNoLook()) {
      // K24: a replica may keep thousands. A loss wakes the lock, and a look detects a freeze.
      return renewalNanos();
    }
    // G3: the name of a runner that dies expires only while somebody watches it.
    boolean isDue = runs.isHeld(Place.ELSEWHERE) && now - lookedNanos >= renewalNanos();
    isDue |= deadlines.needLookAfter(lookedNanos, now);
    if (deadlines.watchHolder() || open.stream().anyMatch(NameHold::asksAgain)) {
      isDue |= now - lookedNanos >= LOOK_NANOS;
    }
    if (isDue) {
      lookedNanos = now;
      campaign.lookUp();
    }
    return Math.min(LOOK_NANOS, deadlines.nextLookNanos(now));
  }

  // The holds and their requests ask these under the monitor.

  /** Returns whether the records of all jobs were read under this grant, and show no new run. */
  boolean admitsUnder(long token) {
    ownToken = token;
    return isReadUnder(token) && !hasExpectedRun();
  }

  /** In this order, since a job stops being expected after it has joined. */
  private boolean isReadUnder(long token) {
    ExpectedJobs jobs = expected;
    return (jobs == null || jobs.isReadUnder(token, campaign::wake)) && runs.isReadUnder(token);
  }

  private boolean hasExpectedRun() {
    ExpectedJobs jobs = expected;
    return jobs != null && jobs.hasRun();
  }

  boolean isHeldHere() {
    return runs.isHeld(Place.HERE);
  }

  /** Returns whether this replica has the name, and a record shows a run of another replica. */
  boolean isHeldByRunElsewhere(Election election) {
    return election.leadership().map(Leadership::term).filter(this::isReadUnder).isPresent()
        && (runs.isHeld(Place.ELSEWHERE) || hasExpectedRun());
  }

  /** Returns the holder that the server has shown since then, unless it is this replica's grant. */
  Optional<SeenHolder> holderSince(long nanos) {
    return campaign
        .holder()
        .filter(seen -> seen.askedNanos() - nanos >= 0 && seen.leader().term() != ownToken);
  }

  /** Notes a holder, and returns when the server has first shown its grant. */
  long firstSeenNanos(SeenHolder seen) {
    if (firstSeen == null || firstSeen.leader().term() != seen.leader().term()) {
      firstSeen = seen;
    }
    return firstSeen.answeredNanos();
  }

  CallDenial left(String description) {
    return CallDenial.of(
        description, "this replica is stopping, or has left the election " + name, Reason.STOPPING);
  }

  long renewalNanos() {
    return campaign.leaseNanos() / RENEWALS_IN_LEASE;
  }

  long expiryNanos() {
    return campaign.leaseNanos() + EXPIRY_SLACK_NANOS;
  }

  /** O6: it outlasts the lease of a dead holder. */
  long usualWaitNanos() {
    return 2 * campaign.leaseNanos();
  }

  /** Returns the usual wait for the lock of this name, or zero if it has none, as with a fake. */
  public static Duration usualWait(Election name) {
    NameLock lock = onDemand(name);
    return Duration.ofNanos(lock == null ? 0 : lock.usualWaitNanos());
  }

  long patienceNanos() {
    return usualWaitNanos() + SLACK_NANOS;
  }
}
