package io.election.client.participation;

import io.election.api.LossReason;
import io.election.api.internal.Draining;
import io.election.client.internal.time.KeyedTimers;
import io.election.tasks.internal.GivesWay.Obstacle;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a client stands for a name, shows a leadership, and releases the name (rules K1 to
 * K4, K15, K16, K20, R2 to R4). The session below it only acquires and renews leases.
 *
 * <p>The driver passes on the application's calls, and calls {@link #advance} after each of them,
 * after each input of the session, and at {@link #wakeUpAtNanos}. All times are nanoseconds of the
 * session's clock. Not safe for use by several threads.
 *
 * <p>K24: {@link #advance} visits only the names that an input has concerned, or that are due.
 *
 * @param <E> the application's handle of one election, from {@link #enter} to {@link #leave}
 */
public final class ClientStates<E> {

  /** Gives another client the first chance, and slows down work that fails at once. */
  private static final long REST_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** A follower's poll may come just before the release. */
  private static final int POLLS_IN_YIELD = 2;

  private static final long AFTER_REFUSAL_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** K16: a holder that has offered its name is back after one lease, well before the others. */
  private static final int LEASES_ASIDE = 3;

  private static final int LOOKS_IN_LEASE = 3;

  private static final long NEVER = KeyedTimers.NEVER;

  private final Leases leases;
  private final long drainNanos;
  private final Predicate<E> hasRunningTask;
  private final Function<E, Optional<Obstacle>> obstacles;
  private final Predicate<E> isLock;
  private final Map<String, Seat> seats = new LinkedHashMap<>();

  /** The seats that the next {@link #advance} visits, the oldest first. */
  private final Set<Seat> changed = new TreeSet<>(Comparator.comparingLong(seat -> seat.number));

  // Each visit files its seat in these.
  private final KeyedTimers<Seat> timers = new KeyedTimers<>();
  private final Set<Seat> watchingRenewals = new HashSet<>();
  private final Set<Seat> leftWithWork = new HashSet<>();

  /** The seats whose work may still stop after a revocation. */
  private final Set<Seat> revoked = new HashSet<>();

  private final Leases.Listener listener = new SessionListener();
  private Consumer<E> renewals = election -> {};
  private long lastSeatNumber;
  private List<ClientEffect<E>> effects = new ArrayList<>();
  private long nowNanos;
  private long closesByNanos = NEVER;
  private boolean drainsAllButLocks;
  private boolean isClosing;
  private boolean isClosed;

  private enum State {
    /** The session asks for the name. */
    STANDING,
    /** The session holds the name, and the application sees that. */
    LEADING,
    /** The work stops. The session renews the name if it still holds it, and asks for nothing. */
    DRAINING,
    /** The name was given up, and the client stands again later. */
    RESTING,
    /** The client cannot do the work, and stands only if the name stays free. */
    ASIDE,
    /** The server has refused the name, and the client stands again later. */
    REFUSED
  }

  /**
   * @param drainTimeout how long a name is kept for work that does not stop (rule R3)
   */
  public ClientStates(Leases leases, Duration drainTimeout) {
    this(leases, drainTimeout, election -> false);
  }

  /**
   * Also gives up a name whose tasks are interrupted again and again (rule K15).
   *
   * @param hasRunningTask whether a late renewal interrupts work of an election
   */
  public ClientStates(Leases leases, Duration drainTimeout, Predicate<E> hasRunningTask) {
    this(leases, drainTimeout, hasRunningTask, election -> Optional.empty(), election -> false);
  }

  /**
   * Also gives way in an election whose work the client cannot do (rule K16).
   *
   * @param obstacles whose changes the driver reports by {@link #reconsider}
   * @param isLock whether an election is held on demand
   */
  public ClientStates(
      Leases leases,
      Duration drainTimeout,
      Predicate<E> hasRunningTask,
      Function<E, Optional<Obstacle>> obstacles,
      Predicate<E> isLock) {
    this.isLock = isLock;
    this.obstacles = obstacles;
    this.hasRunningTask = hasRunningTask;
    this.leases = leases;
    this.drainNanos = TimeUnit.NANOSECONDS.convert(drainTimeout);
  }

  /** Sets who hears that the lease of a leader's tasks has another end. It must not block. */
  public void onRenewal(Consumer<E> renewed) {
    renewals = renewed;
  }

  /**
   * Takes part in the election of this name.
   *
   * @param fresh makes the handle, unless the application has one that it has not left
   * @throws IllegalStateException after {@link #close}
   */
  public E enter(String name, Supplier<E> fresh, long now) {
    if (isClosing) {
      throw new IllegalStateException("this client is closed");
    }
    catchUp(now);
    Seat seat = change(name);
    if (seat != null && seat.entered != null) {
      return seat.entered;
    }
    E election = fresh.get();
    if (seat == null) {
      seat = new Seat(name, election);
      seats.put(name, seat);
      changed.add(seat);
      seat.stand();
    }
    // K2: behind an election that drains, it waits until that has ended.
    seat.entered = election;
    return election;
  }

  /** Takes part no more in the election of this name. */
  public void leave(String name, long now) {
    catchUp(now);
    Seat seat = change(name);
    if (seat != null) {
      seat.leave(LossReason.RESIGNED);
    }
  }

  /**
   * O2: gives a name up without a drain, since it has no work. The election may be entered again.
   *
   * @return false if this election was not entered
   */
  public boolean withdraw(String name, E election, long now) {
    catchUp(now);
    Seat seat = change(name);
    if (seat == null || !election.equals(seat.entered)) {
      return false;
    }
    seat.entered = null;
    if (seat.isLedBy(election)) {
      seat.endLeadership(LossReason.RESIGNED);
    }
    // K2: the drain of an earlier election goes on.
    if (seat.election.equals(election)) {
      seat.stopping.clear();
      seat.endDrain();
    }
    return true;
  }

  /** Gives the name up if this election leads, and stands again after a rest. */
  public void resign(String name, E election, long now) {
    catchUp(now);
    Seat seat = change(name);
    if (seat != null && seat.election.equals(election)) {
      seat.giveUp(LossReason.RESIGNED);
    }
  }

  /** K20: like {@link #resign}, with a rest in which each waiting client asks for the name. */
  public void yieldLeadership(String name, E election, long now) {
    catchUp(now);
    Seat seat = change(name);
    if (seat != null && seat.isLedBy(election)) {
      seat.restNanos = Math.max(REST_NANOS, POLLS_IN_YIELD * leases.followersPollNanos());
      seat.drain(LossReason.RESIGNED);
    }
  }

  /** The server has answered that this name is held with this token. */
  public void sawHolder(String name, long token, long now) {
    catchUp(now);
    Seat seat = change(name);
    if (seat != null && seat.obstacle != null && seat.token != token) {
      seat.sawOtherHolder();
    }
  }

  /** The obstacle of this name's election may have changed, or whether that is a lock. */
  public void reconsider(String name) {
    change(name);
  }

  /** Returns the seat of a name, and has the next {@link #advance} visit it. */
  private @Nullable Seat change(String name) {
    Seat seat = seats.get(name);
    if (seat != null) {
      changed.add(seat);
    }
    return seat;
  }

  /** O10: leaves these elections ahead of {@link #close}, whose drain has the same deadline. */
  public void beginClose(Predicate<E> leaves, long now) {
    catchUp(now);
    closesByNanos = Math.min(closesByNanos, after(drainNanos));
    drainsAllButLocks = true;
    changed.addAll(seats.values());
    seats.values().stream()
        .filter(seat -> seat.entered != null && leaves.test(seat.entered))
        .toList()
        .forEach(seat -> seat.leave(LossReason.STOPPED));
  }

  /** R3: leaves all elections at one instant, so that they have one deadline. */
  public void close(long now) {
    catchUp(now);
    isClosing = true;
    changed.addAll(seats.values());
    List.copyOf(seats.values()).forEach(seat -> seat.leave(LossReason.STOPPED));
  }

  /** The work of the leadership that {@link ClientEffect.Ended} named has stopped. */
  public void workStopped(String name, long token, long now) {
    catchUp(now);
    Seat seat = change(name);
    if (seat != null) {
      seat.workStopped(token);
    }
  }

  /**
   * Takes in the changes of the session, and does what is due.
   *
   * @return the effects since the last call
   */
  public List<ClientEffect<E>> advance(long now) {
    catchUp(now);
    changed.addAll(timers.due(now));
    List<Seat> visited = List.copyOf(changed);
    changed.clear();
    visited.forEach(Seat::watchLease);
    visited.forEach(Seat::watchObstacle);
    visited.forEach(Seat::watchRecovery);
    visited.stream().filter(seat -> now >= seat.dueNanos).forEach(Seat::timeOut);
    visited.forEach(Seat::file);
    if (drainsAllButLocks && leftWithWork.isEmpty()) {
      drainsAllButLocks = false;
      effects.add(new ClientEffect.OnlyLocksLeft<>());
    }
    if (isClosing && !isClosed && leftWithWork.isEmpty()) {
      isClosed = true;
      effects.add(new ClientEffect.Closed<>());
    }
    List<ClientEffect<E>> taken = effects;
    effects = new ArrayList<>();
    return taken;
  }

  /**
   * Makes up for changes of the session that were lost in an error (rule S5).
   *
   * @param heldToken the token with which the session holds a name; 0 if it does not
   */
  public void repair(ToLongFunction<String> heldToken, long now) {
    catchUp(now);
    timers.clear();
    List.of(watchingRenewals, leftWithWork).forEach(Set::clear);
    changed.addAll(seats.values());
    for (Seat seat : seats.values()) {
      long held = heldToken.applyAsLong(seat.name);
      if ((seat.isHeld || seat.state == State.LEADING) && held != seat.token) {
        seat.lost(LossReason.LOST_MAJORITY);
      }
      if (held != 0) {
        seat.acquired(held);
      } else if (seat.state == State.STANDING) {
        leases.want(seat.name, now);
      }
    }
  }

  private void catchUp(long now) {
    nowNanos = now;
    leases.report(listener);
  }

  /** When {@link #advance} is due, if nothing happens before. */
  public long wakeUpAtNanos() {
    long next = timers.nextNanos();
    for (Seat seat : changed) {
      next = Math.min(next, seat.nextNanos());
    }
    return next;
  }

  /** K1: whether this election may show the session's lease with this token to the application. */
  public boolean shows(String name, E election, long token) {
    Seat seat = seats.get(name);
    return seat != null && seat.isLedBy(election) && seat.token == token;
  }

  /** Whether this election follows other leaders: it is not left, and holds nothing. */
  public boolean follows(String name, E election) {
    Seat seat = seats.get(name);
    return seat != null
        && seat.election.equals(election)
        && seat.state != State.LEADING
        && seat.state != State.DRAINING;
  }

  /** Whether the server has refused this name, and the client has not asked again. */
  public boolean isRefused(String name) {
    Seat seat = seats.get(name);
    return seat != null && seat.state == State.REFUSED;
  }

  /** K16: whether the client keeps this lock for its running work, after a recovery. */
  public boolean keepsForWork(String name) {
    Seat seat = seats.get(name);
    return seat != null && seat.isDeadlineLifted;
  }

  /** R4: whether the session must send nothing, since that would acknowledge a revocation. */
  public boolean isSilent() {
    return revoked.stream().anyMatch(Seat::isSilent);
  }

  /** Returns the election of a name that the application has entered and not left. */
  public Optional<E> entered(String name) {
    return Optional.ofNullable(seats.get(name)).map(seat -> seat.entered);
  }

  /** The elections that the application has entered and not left. */
  public List<E> elections() {
    List<E> elections = new ArrayList<>();
    for (Seat seat : seats.values()) {
      if (seat.entered != null) {
        elections.add(seat.entered);
      }
    }
    return elections;
  }

  /** One lease. A session may not know that length before its first answer. */
  private long periodNanos() {
    return Math.max(REST_NANOS, leases.leaseNanos());
  }

  private long after(long nanos) {
    long sum = nowNanos + nanos;
    return sum < nowNanos ? NEVER : sum;
  }

  /** The state of one name. It exists while the name is entered or its work stops. */
  private final class Seat {

    private final String name;
    private final long number = ++lastSeatNumber;

    /** The tokens of the leaderships that have ended and whose work has not stopped. */
    private final Set<Long> stopping = new HashSet<>();

    /** The election that the state belongs to. */
    private E election;

    /** The election that the application has now: the same, a later one, or none. */
    private @Nullable E entered;

    private State state = State.STANDING;

    /** When the state ends by itself. K3: a name has this one timer, and each state sets it. */
    private long dueNanos = NEVER;

    /** The end of the longest lease that the present leadership has shown. */
    private long shownUntilNanos;

    private long reportedEndNanos;

    private final LateRenewals lateRenewals = new LateRenewals();
    private final Map<String, Offers> offersByCause = new HashMap<>();
    private long worksSinceNanos;
    private @Nullable Obstacle obstacle;
    private long lookAtNanos = NEVER;
    private long stoodAtNanos;
    private boolean isTooSlow;
    private long restNanos = REST_NANOS;

    /** Whether it drains, and an obstacle is the only reason. */
    private boolean isOffer;

    private boolean isDeadlineLifted;
    private boolean isHeld;
    private long token;
    private long revokedToken;
    private long silentUntilNanos = Long.MIN_VALUE;

    private Seat(String name, E election) {
      this.name = name;
      this.election = election;
    }

    private boolean isLedBy(E candidate) {
      return state == State.LEADING && election.equals(candidate);
    }

    private boolean isSilent() {
      return nowNanos < silentUntilNanos && stopping.contains(revokedToken);
    }

    private boolean protectsWork() {
      return isHeld || isSilent();
    }

    private long nextNanos() {
      return Math.min(Math.min(dueNanos, lookAtNanos), isSilent() ? silentUntilNanos : NEVER);
    }

    /** Notes which time and which inputs of the whole client concern it. */
    private void file() {
      timers.set(this, nextNanos());
      // Only tasks depend on each renewal. The calls of a lock ask for their lease themselves.
      boolean mayHaveTask = !isLock.test(election) || hasRunningTask.test(election);
      keep(watchingRenewals, state == State.LEADING && mayHaveTask);
      keep(leftWithWork, entered == null && protectsWork());
      keep(revoked, isSilent());
    }

    private void keep(Set<Seat> set, boolean belongs) {
      if (belongs) {
        set.add(this);
      } else {
        set.remove(this);
      }
    }

    private void vacate() {
      seats.remove(name);
      become(State.RESTING, NEVER);
      lookAtNanos = NEVER;
      changed.remove(this);
      file();
    }

    private void become(State next, long untilNanos) {
      state = next;
      dueNanos = untilNanos;
      isOffer = false;
      isDeadlineLifted = false;
    }

    private void stand() {
      isTooSlow = false;
      restNanos = REST_NANOS;
      stoodAtNanos = nowNanos;
      become(State.STANDING, NEVER);
      leases.want(name, nowNanos);
    }

    private void acquired(long granted) {
      if (state == State.STANDING) {
        become(State.LEADING, NEVER);
        isHeld = true;
        token = granted;
        worksSinceNanos = nowNanos;
        shownUntilNanos = leases.leaseEndNanos(name);
        effects.add(new ClientEffect.Began<>(election, token));
        if (obstacle != null) {
          offers(obstacle).declined(obstacle, periodNanos(), nowNanos);
        }
      }
    }

    private void watchLease() {
      if (state == State.LEADING && leases.leaseEndNanos(name) != reportedEndNanos) {
        reportedEndNanos = leases.leaseEndNanos(name);
        renewals.accept(election);
      }
      if (state == State.LEADING && leases.leaseEndNanos(name) > shownUntilNanos) {
        long leftNanos = shownUntilNanos - nowNanos;
        shownUntilNanos = leases.leaseEndNanos(name);
        if (leftNanos <= leases.leaseNanos() / Draining.PART_TO_END_IN
            && hasRunningTask.test(election)) {
          renewalWasLate();
        }
      }
    }

    /** K15: another client may have a better connection to the server. */
    private void renewalWasLate() {
      if (lateRenewals.add(leases.leaseNanos(), nowNanos)) {
        isTooSlow = true;
        effects.add(new ClientEffect.TooSlow<>(election));
        drain(LossReason.RESIGNED);
      }
    }

    /** K16: a leader offers the name, and any other client watches whether it has a holder. */
    private void watchObstacle() {
      Obstacle present = obstacles.apply(election).orElse(null);
      boolean isNew = obstacle == null;
      obstacle = present;
      if (!isNew) {
        worksSinceNanos = nowNanos;
      } else if (state == State.LEADING
          && nowNanos - worksSinceNanos >= Offers.LEASES_IN_FIRST_PAUSE * periodNanos()) {
        // It has worked as the leader, so a further fault is a new one.
        offersByCause.clear();
      }
      if (present == null) {
        lookAtNanos = NEVER;
        offersByCause.values().forEach(Offers::recovered);
        if (state == State.ASIDE) {
          stand();
        }
      } else if (isNew || nowNanos >= lookAtNanos) {
        lookAtNanos = after(periodNanos() / LOOKS_IN_LEASE);
        if (state == State.LEADING && offers(present).make(periodNanos(), nowNanos)) {
          effects.add(new ClientEffect.Offered<>(election, present.cause()));
          drain(LossReason.RESIGNED);
          isOffer = state == State.DRAINING;
        } else if (state == State.LEADING && isNew) {
          long nanos = offers(present).dueNanos() - nowNanos;
          effects.add(new ClientEffect.OfferPostponed<>(election, present.cause(), nanos));
        } else if (state == State.STANDING && isNew) {
          standAside();
        } else if (state == State.STANDING || state == State.ASIDE) {
          effects.add(new ClientEffect.LookUp<>(election));
        }
      }
    }

    /**
     * K16: the holder of a lock that has recovered lets its running work finish. A lasting leader
     * keeps its deadline, since nobody leads while it drains.
     */
    private void watchRecovery() {
      boolean mayFinish = isOffer && isHeld && obstacle == null && isLock.test(election);
      if (mayFinish && !isDeadlineLifted) {
        isDeadlineLifted = true;
        dueNanos = NEVER;
        effects.add(new ClientEffect.DeadlineLifted<>(election));
      } else if (!mayFinish && isDeadlineLifted) {
        boolean wasOffer = isOffer;
        setDeadline();
        isOffer = wasOffer;
        if (isHeld) {
          effects.add(new ClientEffect.DrainBegan<>(election, dueNanos));
        }
      }
    }

    private Offers offers(Obstacle reason) {
      return offersByCause.computeIfAbsent(reason.cause(), first -> new Offers());
    }

    private void sawOtherHolder() {
      // Right after the client stood, the holder may be itself, with its grant still on the way.
      if (state == State.ASIDE
          || (state == State.STANDING && nowNanos - stoodAtNanos >= periodNanos())) {
        standAside();
      }
    }

    private void standAside() {
      become(State.ASIDE, after(LEASES_ASIDE * periodNanos()));
      leases.leave(name, nowNanos);
    }

    private void endLeadership(LossReason reason) {
      stopping.add(token);
      effects.add(new ClientEffect.Ended<>(election, token, reason));
    }

    private void lost(LossReason reason) {
      if (state == State.LEADING) {
        isHeld = false;
        endLeadership(reason);
        become(State.STANDING, NEVER);
        if (reason == LossReason.LOST_MAJORITY) {
          renewalWasLate();
        }
      } else {
        // R4: the session would acquire the name again, for an election that does not want it.
        release(false);
      }
    }

    private void leave(LossReason reason) {
      E left = entered;
      if (left == null) {
        return;
      }
      entered = null;
      isOffer = false;
      // R3: a second request joins the drain and keeps its deadline.
      if (state != State.DRAINING) {
        drain(reason);
      }
      effects.add(new ClientEffect.Left<>(left));
    }

    /** Somebody has asked for the name, so no recovery lifts the deadline. */
    private void giveUp(LossReason reason) {
      isOffer = false;
      if (state == State.LEADING) {
        drain(reason);
      }
    }

    private void setDeadline() {
      become(State.DRAINING, after(drainNanos));
      dueNanos = Math.min(dueNanos, closesByNanos);
      if (isHeld) {
        // R3: the work may rely on the lease that it was shown.
        dueNanos = Math.max(dueNanos, Math.max(shownUntilNanos, leases.leaseEndNanos(name)));
      }
    }

    private void drain(LossReason reason) {
      setDeadline();
      if (isHeld) {
        // R2: the session keeps the name, so it renews it, also at a new leader of the cluster.
        endLeadership(reason);
        effects.add(new ClientEffect.DrainBegan<>(election, dueNanos));
      } else {
        release(false);
      }
      endDrainIfStopped();
    }

    private void workStopped(long ended) {
      stopping.remove(ended);
      endDrainIfStopped();
    }

    private void endDrainIfStopped() {
      if (state == State.DRAINING && stopping.isEmpty()) {
        endDrain();
      }
    }

    private void timeOut() {
      if (state == State.DRAINING) {
        endDrain();
      } else {
        stand();
      }
    }

    private void endDrain() {
      release(!stopping.isEmpty());
      stopping.clear();
      E next = entered;
      if (next == null) {
        vacate();
      } else if (next.equals(election) && obstacle != null) {
        become(State.ASIDE, after(periodNanos()));
      } else if (next.equals(election)) {
        become(State.RESTING, after(isTooSlow ? leases.leaseNanos() : restNanos));
      } else {
        election = next;
        // The next election may have another obstacle.
        changed.add(this);
        stand();
      }
    }

    private void release(boolean isTimedOut) {
      if (isHeld) {
        isHeld = false;
        effects.add(new ClientEffect.DrainEnded<>(election, isTimedOut));
      }
      leases.leave(name, nowNanos);
    }
  }

  private final class SessionListener implements Leases.Listener {

    @Override
    public void acquired(String name, long token) {
      Seat seat = change(name);
      if (seat != null) {
        seat.acquired(token);
      }
    }

    @Override
    public void renewed(String name) {
      change(name);
    }

    @Override
    public void renewedAll() {
      changed.addAll(watchingRenewals);
    }

    @Override
    public void lost(String name, long token, LossReason reason) {
      Seat seat = holder(name, token);
      if (seat != null) {
        seat.lost(reason);
      }
    }

    @Override
    public void revoked(String name, long token, long graceNanos) {
      Seat seat = holder(name, token);
      if (seat != null) {
        revoked.add(seat);
        seat.revokedToken = token;
        seat.silentUntilNanos = after(graceNanos);
        seat.lost(LossReason.TRANSFERRED);
      }
    }

    private @Nullable Seat holder(String name, long token) {
      Seat seat = change(name);
      return seat != null && seat.isHeld && seat.token == token ? seat : null;
    }

    @Override
    public void transferRequested(String name) {
      Seat seat = change(name);
      if (seat != null) {
        seat.giveUp(LossReason.TRANSFERRED);
      }
    }

    @Override
    public void refused(String name, String reason) {
      Seat seat = change(name);
      if (seat != null && seat.state == State.STANDING) {
        seat.become(State.REFUSED, after(AFTER_REFUSAL_NANOS));
        effects.add(new ClientEffect.Refused<>(seat.election, reason));
      }
    }
  }
}
