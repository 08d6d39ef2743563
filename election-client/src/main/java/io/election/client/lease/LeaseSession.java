package io.election.client.lease;

import static java.util.Objects.requireNonNull;

import io.election.api.LossReason;
import io.election.api.lease.CallPolicy;
import io.election.api.lease.Grant;
import io.election.api.lease.LeaseBackend;
import io.election.api.lease.LeaseException;
import io.election.api.lease.Owner;
import io.election.api.lease.Renewal;
import io.election.client.lease.internal.KeyRecords;
import io.election.client.participation.Leases;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What a client has to keep to, so that nobody else leads what it leads by a {@link LeaseBackend}.
 * It never gives up: after any loss it wants again what it wants.
 *
 * <p>Whoever drives it asks for the {@linkplain #next next calls}, makes them, and brings back what
 * they have brought. All times are nanoseconds of one monotonic clock, which goes on while the
 * machine is suspended if the platform has such a one. Not safe for use by several threads.
 */
public final class LeaseSession implements Leases {

  /** With more names that wait for a grant, single look-ups would only delay the requests. */
  private static final int NAMES_OF_BURST = 100;

  private static final long NEVER = Long.MAX_VALUE;

  private final Owner owner;
  private final Duration ttl;
  private final long leaseNanos;
  private final CallSchedule schedule;

  /** What the application wants to lead, by name. */
  private final Map<String, Desire> desires = new LinkedHashMap<>();

  /** The oldest first. */
  private final Set<PendingCall<?>> underWay = new LinkedHashSet<>();

  /** The grants in the queue of releases, by name. */
  private final Map<String, Set<Grant>> releasing = new HashMap<>();

  private List<Change> changes = new ArrayList<>();

  /** The names that were renewed since the changes were last taken. */
  private Set<String> renewedNames = new HashSet<>();

  /** No lease ends before this time. */
  private long nextLapseNanos = Long.MAX_VALUE;

  private long lookedAtNanos = Long.MIN_VALUE;
  private boolean isHinted;
  private long hintedAtNanos = Long.MIN_VALUE;
  private ObjLongConsumer<Set<String>> refusals = (names, sentAtNanos) -> {};
  private Consumer<String> releases = name -> {};

  /** Something that the application is told. Of one name, the first two alternate. */
  public sealed interface Change {

    /** The client leads this name, as long as {@link LeaseSession#grant} says so. */
    record Acquired(Grant grant) implements Change {}

    /**
     * It does not lead this name any more.
     *
     * @param isTaken whether the server has said so; else nothing renewed the lease in time
     */
    record Lost(Grant grant, boolean isTaken) implements Change {}

    /** It leads this name, and is to hand it over. Told with each renewal. */
    record Unwanted(Grant grant) implements Change {}
  }

  /** A call of the server. It is made once. */
  public interface Call {

    /**
     * Makes it, and blocks.
     *
     * @return what it has brought, to be told to the session
     */
    Answer make(LeaseBackend backend) throws LeaseException;

    /** It has brought nothing, and will not. */
    void failed(long nowNanos);

    /** The same, with the cause that {@link LeaseSession#trouble} then reports. */
    default void failed(long nowNanos, String cause) {
      failed(nowNanos);
    }
  }

  /** What a call has brought. */
  @FunctionalInterface
  public interface Answer {

    /** Tells it to the session. */
    void tell(long nowNanos);
  }

  /**
   * @param ttl for how long a name has no leader after this client has crashed
   * @param maxClockDrift the largest relative error between two clients' clock rates
   */
  public LeaseSession(Owner owner, Duration ttl, double maxClockDrift) {
    this(owner, ttl, maxClockDrift, CallPolicy.DEFAULT);
  }

  /** The same, for a backend with a {@linkplain LeaseBackend#callPolicy policy} of its own. */
  public LeaseSession(Owner owner, Duration ttl, double maxClockDrift, CallPolicy policy) {
    this.owner = owner;
    this.ttl = ttl;
    this.leaseNanos = (long) (ttl.toNanos() * (1 - maxClockDrift));
    this.schedule = new CallSchedule(policy, ttl);
  }

  /** How long a lease is that was just renewed. */
  @Override
  public long leaseNanos() {
    return leaseNanos;
  }

  /** How often a client that waits for a few names asks for them. */
  public long pollNanos() {
    return schedule.shortestPollNanos();
  }

  @Override
  public long followersPollNanos() {
    return schedule.pollNanos(desires.size() + 1, true);
  }

  /** Wants to lead this name until it {@linkplain #leave leaves}. */
  public void want(String name) {
    if (desires.computeIfAbsent(name, wanted -> new Desire()).grant == null) {
      schedule.acquisitions.schedule(name, Long.MIN_VALUE);
    }
  }

  @Override
  public void want(String name, long nowNanos) {
    want(name);
  }

  /** Leads this name no more, and does not want to. Whatever acts as its leader has stopped. */
  @Override
  public void leave(String name, long nowNanos) {
    Desire desire = desires.remove(name);
    schedule.acquisitions.remove(name);
    schedule.renewals.remove(name);
    if (desire != null && desire.grant != null) {
      changes.add(new Change.Lost(desire.grant, false));
      release(desire.grant);
    } else if (desire != null && desire.lapsed != null) {
      release(desire.lapsed);
    }
  }

  private void release(Grant grant) {
    schedule.releases.schedule(grant, Long.MIN_VALUE);
    releasing.computeIfAbsent(grant.name(), first -> new HashSet<>()).add(grant);
  }

  @Override
  public void onRelease(Consumer<String> listener) {
    releases = listener;
  }

  private void reportIfLeft(String name) {
    if (!desires.containsKey(name)) {
      releases.accept(name);
    }
  }

  /** Sets who hears the names that an answer has not granted, and when their call was sent. */
  public void onRefusal(ObjLongConsumer<Set<String>> listener) {
    refusals = listener;
  }

  /** Returns the records of a backend's keys; null if it keeps nothing of a free name. */
  public static @Nullable KeyRecords<?> keysOf(LeaseBackend backend) {
    return backend instanceof RecordBackend records ? records.new Keys() : null;
  }

  /** Asks for a busy lock five times as often as for other names (rule O9). */
  public void pollFaster(Predicate<String> isLock) {
    schedule.isPolledFaster = isLock;
  }

  /** Something may have changed at the server. */
  public void look() {
    isHinted = true;
  }

  /** Asks for one name at once, if it waits for that. */
  public void look(String name, long nowNanos) {
    schedule.acquisitions.hurry(name, nowNanos);
  }

  /** Returns whether a name is one of many that wait, and no call for it has ended yet. */
  public boolean isInBurst(String name) {
    Desire desire = desires.get(name);
    return desire != null
        && desire.firstAskedNanos == NEVER
        && schedule.acquisitions.size() > NAMES_OF_BURST;
  }

  /** By which grant it leads this name at this instant (rule G2); null if it does not. */
  public @Nullable Grant grant(String name, long nowNanos) {
    Desire desire = desires.get(name);
    return desire != null && nowNanos < desire.leaseEndNanos ? desire.grant : null;
  }

  /** When its leadership of this name ends, if it has one and nothing is heard until then. */
  @Override
  public long leaseEndNanos(String name) {
    Desire desire = desires.get(name);
    return desire == null ? Long.MIN_VALUE : desire.leaseEndNanos;
  }

  /** Whether nothing is left that has to be given back, and no call can bring another grant. */
  public boolean hasReleasedAll() {
    return schedule.releases.size() == 0 && schedule.acquisitions.callsUnderWay() == 0;
  }

  @Override
  public boolean hasReleased(String name) {
    return !releasing.containsKey(name) && !schedule.acquisitions.has(name);
  }

  /** The current cause for which names are not acquired, renewed or released, in one line. */
  public Optional<String> trouble(long nowNanos) {
    Optional<String> trouble = schedule.trouble();
    return trouble.isPresent() || nowNanos < overdueAtNanos()
        ? trouble
        : Optional.of(
            "the server has not answered a call for "
                + ttl.dividedBy(2).toMillis()
                + " ms or more");
  }

  private long overdueAtNanos() {
    return underWay.isEmpty()
        ? Long.MAX_VALUE
        : underWay.iterator().next().sentAtNanos + ttl.toNanos() / 2;
  }

  /** What is new since this was last asked, in order. */
  public List<Change> takeChanges() {
    List<Change> taken = changes;
    changes = new ArrayList<>();
    if (!renewedNames.isEmpty()) {
      renewedNames = new HashSet<>();
    }
    return taken;
  }

  @Override
  public void report(Listener listener) {
    renewedNames.forEach(listener::renewed);
    for (Change change : takeChanges()) {
      switch (change) {
        case Change.Acquired(Grant grant) -> listener.acquired(grant.name(), grant.token());
        case Change.Lost(Grant grant, boolean isTaken) ->
            listener.lost(
                grant.name(),
                grant.token(),
                isTaken ? LossReason.TRANSFERRED : LossReason.LOST_MAJORITY);
        case Change.Unwanted(Grant grant) -> listener.transferRequested(grant.name());
      }
    }
  }

  /** What is to be asked now. */
  public List<Call> next(long nowNanos) {
    lapse(nowNanos);
    lookedAtNanos = nowNanos;
    if (isHinted) {
      isHinted = false;
      hintedAtNanos = nowNanos;
      schedule.acquisitions.hurry(nowNanos);
      schedule.renewals.hurry(nowNanos);
    }
    List<PendingCall<?>> calls = new ArrayList<>();
    schedule.begin(
        nowNanos,
        grants -> calls.add(new Release(grants, nowNanos)),
        names -> calls.add(new Renew(names, nowNanos)),
        names -> calls.add(new Acquire(names, nowNanos)));
    underWay.addAll(calls);
    return List.copyOf(calls);
  }

  /**
   * Stops waiting for answers, and asks about every name again (rule S5). No earlier call may still
   * be running, or be answered later.
   */
  public void forgetCalls() {
    underWay.clear();
    List.of(schedule.acquisitions, schedule.renewals, schedule.releases)
        .forEach(CallQueue::forgetCalls);
    nextLapseNanos = Long.MIN_VALUE;
    desires.forEach(
        (name, desire) -> {
          boolean isHeld = desire.grant != null;
          (isHeld ? schedule.acquisitions : schedule.renewals).remove(name);
          (isHeld ? schedule.renewals : schedule.acquisitions).schedule(name, Long.MIN_VALUE);
        });
  }

  /** When {@link #next} is to be asked again, whatever arrives until then. */
  public long wakeUpAtNanos() {
    if (isHinted) {
      return Long.MIN_VALUE;
    }
    long next = Math.min(schedule.dueNanos(), nextLapseNanos);
    return overdueAtNanos() > lookedAtNanos ? Math.min(next, overdueAtNanos()) : next;
  }

  /** G5: what was led by a lease that is over is lost for good, also if a renewal comes late. */
  private void lapse(long nowNanos) {
    if (nowNanos < nextLapseNanos) {
      return;
    }
    nextLapseNanos = Long.MAX_VALUE;
    for (Desire desire : desires.values()) {
      if (desire.grant != null && nowNanos >= desire.leaseEndNanos) {
        lose(desire, desire.grant, false);
      } else if (desire.grant != null) {
        nextLapseNanos = Math.min(nextLapseNanos, desire.leaseEndNanos);
      }
    }
  }

  private void lose(Desire desire, Grant grant, boolean isTaken) {
    desire.grant = null;
    desire.lapsed = isTaken ? null : grant;
    changes.add(new Change.Lost(grant, isTaken));
    // G11: it has to be back within its head start.
    schedule.renewals.moveTo(schedule.acquisitions, grant.name(), schedule.beatNanos());
  }

  private void acquired(List<Grant> grants, long sentAtNanos, long nowNanos) {
    lapse(nowNanos);
    for (Grant grant : grants) {
      Desire desire = desires.get(grant.name());
      long leaseEndNanos = sentAtNanos + leaseNanos;
      if (desire != null && desire.grant == null && nowNanos < leaseEndNanos) {
        desire.grant = grant;
        desire.leaseEndNanos = leaseEndNanos;
        nextLapseNanos = Math.min(nextLapseNanos, leaseEndNanos);
        changes.add(new Change.Acquired(grant));
        schedule.acquisitions.remove(grant.name());
        // A hint that came during the call may concern this grant.
        schedule.renewals.schedule(
            grant.name(),
            hintedAtNanos > sentAtNanos ? nowNanos : sentAtNanos + schedule.beatNanos());
      } else {
        release(grant);
      }
    }
  }

  private void renewed(Map<Grant, Renewal> renewals, long sentAtNanos, long nowNanos) {
    lapse(nowNanos);
    renewals.forEach(
        (grant, renewal) -> {
          Desire desire = desires.get(grant.name());
          if (desire == null || !grant.equals(desire.grant)) {
            return;
          }
          if (renewal == Renewal.LOST) {
            lose(desire, grant, true);
            return;
          }
          // G1: counted from before the call.
          desire.leaseEndNanos = sentAtNanos + leaseNanos;
          renewedNames.add(grant.name());
          if (renewal == Renewal.WANTED_ELSEWHERE) {
            changes.add(new Change.Unwanted(grant));
          }
        });
  }

  /** A name that the application wants to lead, or leads. */
  private static final class Desire {
    private @Nullable Grant grant;
    private long leaseEndNanos = Long.MIN_VALUE;

    /** The latest grant if its lease ran out here; the server may still hold it (rule G7). */
    private @Nullable Grant lapsed;

    /** When the first call for it that has ended was sent. */
    private long firstAskedNanos = NEVER;
  }

  /** A call that has begun, for some keys of its queue. */
  private abstract class PendingCall<K> implements Call {
    final List<K> keys;
    final long sentAtNanos;
    private final CallQueue<K> queue;

    PendingCall(CallQueue<K> queue, List<K> keys, long sentAtNanos) {
      this.queue = queue;
      this.keys = List.copyOf(keys);
      this.sentAtNanos = sentAtNanos;
    }

    /** Ends the call before the session takes in its result. */
    final Answer answer(Answer result) {
      return now -> {
        underWay.remove(this);
        queue.succeeded(keys);
        result.tell(now);
        ended();
      };
    }

    /** Follows the answer or the failure. */
    void ended() {}

    @Override
    public final void failed(long nowNanos) {
      failed(nowNanos, "a call of the server failed");
    }

    @Override
    public final void failed(long nowNanos, String cause) {
      underWay.remove(this);
      queue.failed(keys, nowNanos, cause);
      ended();
    }
  }

  private final class Acquire extends PendingCall<String> {
    private Acquire(List<String> names, long sentAtNanos) {
      super(schedule.acquisitions, names, sentAtNanos);
    }

    @Override
    void ended() {
      for (String name : keys) {
        reportIfLeft(name);
        Desire desire = desires.get(name);
        if (desire != null) {
          desire.firstAskedNanos = Math.min(desire.firstAskedNanos, sentAtNanos);
        }
      }
    }

    private long waitedNanos(String name) {
      Desire desire = desires.get(name);
      return desire == null ? 0 : sentAtNanos - Math.min(desire.firstAskedNanos, sentAtNanos);
    }

    @Override
    public Answer make(LeaseBackend backend) throws LeaseException {
      List<Grant> grants = backend.acquire(keys, owner, ttl);
      Set<String> refused = new HashSet<>(keys);
      grants.forEach(grant -> refused.remove(grant.name()));
      return answer(
          now -> {
            acquired(grants, sentAtNanos, now);
            refused.forEach(name -> schedule.refused(name, sentAtNanos, waitedNanos(name)));
            refusals.accept(refused, sentAtNanos);
          });
    }
  }

  private final class Renew extends PendingCall<String> {
    private final List<Grant> grants = new ArrayList<>();

    private Renew(List<String> names, long sentAtNanos) {
      super(schedule.renewals, names, sentAtNanos);
      names.forEach(name -> grants.add(requireNonNull(requireNonNull(desires.get(name)).grant)));
    }

    @Override
    public Answer make(LeaseBackend backend) throws LeaseException {
      Map<Grant, Renewal> renewals = backend.renew(grants);
      return answer(now -> renewed(renewals, sentAtNanos, now));
    }
  }

  private final class Release extends PendingCall<Grant> {
    private Release(List<Grant> grants, long sentAtNanos) {
      super(schedule.releases, grants, sentAtNanos);
    }

    @Override
    public Answer make(LeaseBackend backend) throws LeaseException {
      backend.release(keys);
      return answer(now -> keys.forEach(this::released));
    }

    private void released(Grant grant) {
      releasing.computeIfPresent(
          grant.name(), (name, grants) -> grants.remove(grant) && grants.isEmpty() ? null : grants);
      schedule.releases.remove(grant);
      reportIfLeft(grant.name());
      if (desires.containsKey(grant.name())) {
        // A request that was sent meanwhile may have lost to the release.
        want(grant.name());
      }
    }
  }
}
