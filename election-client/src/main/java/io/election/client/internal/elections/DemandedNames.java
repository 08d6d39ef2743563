package io.election.client.internal.elections;

import io.election.api.Election;
import io.election.api.Leader;
import io.election.api.internal.FenceStore;
import io.election.api.internal.KeyedNames;
import io.election.api.internal.LockMeter;
import io.election.api.internal.LockRefusals;
import io.election.api.internal.OpenLock;
import io.election.client.internal.time.KeyedTimers;
import io.election.client.participation.Leases;
import io.election.engine.loop.Container;
import io.election.tasks.internal.GivesWay;
import io.election.tasks.internal.calls.HoldingCall;
import io.election.tasks.internal.calls.NameCampaign;
import io.election.tasks.internal.calls.NameLock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The names that a client asks for on demand. Their locks take their turns on the keeper's thread,
 * and a name that only {@code runExclusively} has used is forgotten after its release.
 *
 * <p>K24: a lock takes a turn only when it is woken or due, in that order of time.
 */
final class DemandedNames {
  private static final int LOOKS_IN_LEASE = 5;

  /** K24: after so many locks, the keeper takes in answers and sends renewals. */
  private static final int MOST_IN_TURN = 64;

  private final LeaseKeeper keeper;

  /** The keeper's monitor guards it, and the users of each name. */
  private final Leases session;

  /** The locks that are not idle. */
  private final Set<Demanded> active = ConcurrentHashMap.newKeySet();

  private final Queue<Demanded> woken = new ConcurrentLinkedQueue<>();

  /** The next turn of each active lock. Of the keeper's thread alone. */
  private final KeyedTimers<Demanded> turns = new KeyedTimers<>();

  private final LongHolds longHolds;

  volatile BiConsumer<String, Election> preparation = (name, election) -> {};

  volatile LockMeter meter = LockMeter.NONE;

  DemandedNames(LeaseKeeper keeper, Leases session) {
    this.keeper = keeper;
    this.session = session;
    this.longHolds = new LongHolds(this::holding, task -> keeper.asking.execute(task));
  }

  /** Gives the election of a name its lock, at least until the result is closed. */
  Demanded open(String name, Supplier<LeasedElection> fresh, Container container) {
    try (var _ = keeper.monitor.enter()) {
      LeasedElection election = keeper.find(name, fresh);
      Demanded demanded = election.demanded;
      if (demanded == null) {
        demanded = new Demanded(election, container);
        election.demanded = demanded;
        // The preparation is for jobs, which no key has.
        if (!KeyedNames.isKey(name)) {
          preparation.accept(name, election);
        }
      }
      demanded.users++;
      return demanded;
    }
  }

  /** O13: enters a name as an election, unless its lock is in use. */
  LeasedElection enter(String name, Supplier<LeasedElection> fresh) {
    Demanded lock = unkeptLock(name);
    // Not under the session's lock, which the lock takes under its own monitor.
    boolean hasCalls = lock != null && lock.lock.hasCalls();
    try (var _ = keeper.monitor.enter()) {
      Demanded present = unkeptLock(name);
      if (hasCalls || (present != null && present.users > 0)) {
        throw LockRefusals.inUse(name);
      }
      LeasedElection entered = keeper.enter(name, fresh);
      keeper.announce(name);
      return entered;
    }
  }

  private @Nullable Demanded unkeptLock(String name) {
    return keeper
        .known(name)
        .filter(election -> !election.isEntered)
        .map(election -> election.demanded)
        .orElse(null);
  }

  /** Takes in the names that a request has not brought. On the keeper's thread. */
  void refused(Set<String> names, long askedNanos) {
    for (String name : names) {
      Demanded lock = keeper.known(name).map(election -> election.demanded).orElse(null);
      if (lock != null && active.contains(lock)) {
        lock.refused(askedNanos);
      }
    }
  }

  /** Completes when the calls have ended that hold any of these names now. */
  CompletableFuture<Void> callsEnded() {
    return CompletableFuture.allOf(
        active.stream()
            .map(name -> name.election.leaderCalls().ended())
            .toArray(CompletableFuture[]::new));
  }

  /** Returns the direct calls that have a lock now. */
  List<HoldingCall> holding() {
    return active.stream().flatMap(name -> name.lock.holding().stream()).toList();
  }

  /** Gives some of the locks that are due their turn, and returns when the next one is. */
  long turn() {
    long now = keeper.clock.getAsLong();
    Demanded next;
    while ((next = woken.poll()) != null) {
      turns.hurry(next, now);
    }
    turns.due(now, MOST_IN_TURN).forEach(Demanded::turn);
    // A lock that is held takes several turns in each lease.
    longHolds.look(now);
    return turns.nextNanos();
  }

  /** Gives each active lock a turn now. */
  void turnAll() {
    active.forEach(Demanded::turn);
  }

  /** Returns whether a lock was woken after the last turn began. */
  boolean hasNews() {
    return !woken.isEmpty();
  }

  /** Tells all locks of a change of the whole client. For any thread. */
  void wakeAll() {
    active.forEach(Demanded::wake);
  }

  /** S5: an error may have lost a wake-up. */
  void repair() {
    active.forEach(name -> turns.set(name, Long.MIN_VALUE));
  }

  /** One name. */
  final class Demanded implements NameCampaign, OpenLock {
    final LeasedElection election;
    final NameLock lock;
    private volatile @Nullable SeenHolder seen;
    private final AtomicBoolean isWoken = new AtomicBoolean();
    private int users;

    /** The token of a holder that has refused this client. It may have the same name. */
    private volatile long refusedUnder;

    /** The latest refusal or look since then; null without a watch. Of the keeper's thread. */
    private @Nullable Long watchedNanos;

    private Demanded(LeasedElection election, Container container) {
      this.election = election;
      this.lock = new NameLock(election.name(), this, container);
    }

    @Override
    public Election election() {
      return election;
    }

    @Override
    public void ask(boolean isNeeded) {
      if (KeyedNames.isKey(election.name())) {
        keeper.sweep.used(election.name());
      } else if (isNeeded) {
        // J14: a release without a reservation would look like that of a leader without records.
        keeper.marks().reserve(election.name(), Duration.ZERO);
      }
      keeper.ask(election, isNeeded);
    }

    @Override
    public void raised(FenceStore store) {
      keeper.sweep.raised(election.name(), store);
    }

    @Override
    public boolean handsOverQuickly() {
      return keeper.handsOverQuickly(election.name());
    }

    @Override
    public boolean refusalShowsHolder() {
      return keeper.refusalShowsHolder();
    }

    @Override
    public Optional<String> refusal() {
      return Optional.of(election.refusal)
          .filter(text -> !text.isEmpty() && keeper.isRefused(election.name()));
    }

    @Override
    public boolean isKept() {
      return election.isEntered;
    }

    @Override
    public boolean isOver() {
      return election.hasEnded() || keeper.isClosing();
    }

    @Override
    public boolean isReleased() {
      try (var _ = keeper.monitor.enter()) {
        return session.hasReleased(election.name());
      }
    }

    @Override
    public void lookUp() {
      if (!keeper.isInBurst(election.name())) {
        keeper.followed.lookUp(election);
      }
    }

    @Override
    public Optional<SeenHolder> holder() {
      return Optional.ofNullable(seen);
    }

    @Override
    public boolean isOwn(Leader holder) {
      return election.isOwn(holder) && holder.term() != refusedUnder;
    }

    @Override
    public boolean wasGivenUp(long token) {
      return election.givenUpToken == token;
    }

    @Override
    public Optional<String> trouble() {
      return keeper.trouble();
    }

    @Override
    public Optional<String> obstacle() {
      return election.obstacle().map(GivesWay.Obstacle::cause);
    }

    @Override
    public long leaseNanos() {
      return keeper.leaseNanos();
    }

    @Override
    public LockMeter meter() {
      return meter;
    }

    @Override
    public long nanos() {
      return keeper.clock.getAsLong();
    }

    @Override
    public void wake() {
      if (!isWoken.getAndSet(true)) {
        enqueue();
      }
    }

    private void enqueue() {
      boolean isQueued = false;
      try {
        active.add(this);
        isQueued = woken.add(this);
      } finally {
        if (!isQueued) {
          // S5: the next wake-up tries again.
          isWoken.set(false);
        }
      }
      if (!keeper.isOwnThread()) {
        keeper.wake();
      }
    }

    void wakeIfActive() {
      if (active.contains(this)) {
        wake();
      }
    }

    private void turn() {
      isWoken.set(false);
      long nanos = lock.turn();
      if (nanos == NameLock.IDLE) {
        nanos = watchHolder();
      }
      if (nanos == NameLock.IDLE) {
        rest();
      } else {
        turns.set(this, nanos() + nanos);
      }
    }

    /** Notes the server's answer to the question who holds the name. For any thread. */
    void saw(Optional<Leader> holder, long askedNanos) {
      if (seen != null && holder.isEmpty() && keeper.trouble().isEmpty()) {
        // O9: the next poll may come after the holder's rest.
        keeper.execute(() -> keeper.look(election.name()));
      }
      seen = holder.map(one -> new SeenHolder(one, askedNanos, nanos())).orElse(null);
      wakeIfActive();
    }

    /** A refusal by a record names the holder, unless the request has lost a race. */
    private void refused(long askedNanos) {
      watchedNanos = askedNanos;
      Optional<Leader> holder = keeper.seenHolder(election.name());
      if (holder.isPresent()) {
        refusedUnder = holder.get().term();
        saw(holder, askedNanos);
      } else {
        keeper.followed.lookUp(election);
      }
    }

    /**
     * G3: a record expires only for a client that has seen its last renewal. So a refused client
     * watches the holder until it is gone, and its next call need not wait for a dead one.
     *
     * @return the nanoseconds until the next look, or {@link NameLock#IDLE}
     */
    private long watchHolder() {
      if (watchedNanos == null
          || isKept()
          || isOver()
          || keeper.seenHolder(election.name()).isEmpty()) {
        watchedNanos = null;
        return NameLock.IDLE;
      }
      long now = nanos();
      long intervalNanos = leaseNanos() / LOOKS_IN_LEASE;
      if (now - watchedNanos >= intervalNanos) {
        watchedNanos = now;
        lookUp();
      }
      return watchedNanos + intervalNanos - now;
    }

    private void rest() {
      turns.remove(this);
      active.remove(this);
      try (var _ = keeper.monitor.enter()) {
        if (isWoken.get()) {
          active.add(this);
        } else if (users == 0) {
          keeper.forget(election);
        }
      }
    }

    @Override
    public void close() {
      boolean isUnused;
      try (var _ = keeper.monitor.enter()) {
        isUnused = --users == 0;
      }
      if (isUnused) {
        wake();
      }
    }
  }
}
