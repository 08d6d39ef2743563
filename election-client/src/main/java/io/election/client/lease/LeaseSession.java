package io.election.client.lease;

import io.election.api.LossReason;
import io.election.api.lease.Grant;
import io.election.api.lease.LeaseBackend;
import io.election.api.lease.LeaseException;
import io.election.api.lease.Owner;
import io.election.api.lease.Renewal;
import io.election.client.participation.Leases;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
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

  /** With four fifths of the lease left when a renewal is due, two may fail before work stops. */
  private static final int BEATS_IN_TTL = 5;

  private final Owner owner;
  private final Duration ttl;
  private final long leaseNanos;
  private final long beatNanos;

  /** What the application wants to lead, by name. */
  private final Map<String, Desire> desires = new TreeMap<>();

  private final List<Grant> released = new ArrayList<>();
  private List<Change> changes = new ArrayList<>();
  private final Lane acquiring;
  private final Lane renewing;
  private final Lane releasing;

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
    this.owner = owner;
    this.ttl = ttl;
    this.leaseNanos = (long) (ttl.toNanos() * (1 - maxClockDrift));
    this.beatNanos = ttl.toNanos() / BEATS_IN_TTL;
    // Nothing is lost by waiting, and a server that starts has enough to do.
    this.acquiring = new Lane(ttl.toNanos());
    this.renewing = new Lane(beatNanos / 2);
    this.releasing = new Lane(beatNanos / 2);
  }

  /** How long a lease is that was just renewed. */
  public long leaseNanos() {
    return leaseNanos;
  }

  /** Wants to lead this name until it {@linkplain #leave leaves}. */
  public void want(String name) {
    desires.computeIfAbsent(name, wanted -> new Desire());
    acquiring.dueNanos = Long.MIN_VALUE;
  }

  @Override
  public void want(String name, long nowNanos) {
    want(name);
  }

  /** Leads this name no more, and does not want to. Whatever acts as its leader has stopped. */
  @Override
  public void leave(String name, long nowNanos) {
    Desire desire = desires.remove(name);
    if (desire != null && desire.grant != null) {
      changes.add(new Change.Lost(desire.grant, false));
      release(desire.grant);
    }
  }

  private void release(Grant grant) {
    released.add(grant);
    releasing.dueNanos = Long.MIN_VALUE;
  }

  /** Something may have changed at the server. */
  public void look() {
    acquiring.dueNanos = Long.MIN_VALUE;
    renewing.dueNanos = Long.MIN_VALUE;
  }

  /** By which grant it leads this name at this instant (rule G2); null if it does not. */
  public @Nullable Grant grant(String name, long nowNanos) {
    Desire desire = desires.get(name);
    return desire != null && nowNanos < desire.leaseEndNanos ? desire.grant : null;
  }

  /** When its leadership of this name ends, if it has one and nothing is heard until then. */
  public long leaseEndNanos(String name) {
    Desire desire = desires.get(name);
    return desire == null ? Long.MIN_VALUE : desire.leaseEndNanos;
  }

  /** Whether nothing is left that has to be given back, and no call can bring another grant. */
  public boolean hasReleasedAll() {
    return released.isEmpty() && !releasing.isUnderWay && !acquiring.isUnderWay;
  }

  /** What is new since this was last asked, in order. */
  public List<Change> takeChanges() {
    List<Change> taken = changes;
    changes = new ArrayList<>();
    return taken;
  }

  @Override
  public void report(Listener listener) {
    for (Change change : takeChanges()) {
      if (change instanceof Change.Acquired acquired) {
        listener.acquired(acquired.grant().name(), acquired.grant().token());
      } else if (change instanceof Change.Lost lost) {
        listener.lost(
            lost.grant().name(),
            lost.grant().token(),
            lost.isTaken() ? LossReason.TRANSFERRED : LossReason.LOST_MAJORITY);
      } else if (change instanceof Change.Unwanted unwanted) {
        listener.transferRequested(unwanted.grant().name());
      }
    }
  }

  /** What is to be asked now. */
  public List<Call> next(long nowNanos) {
    lapse(nowNanos);
    List<Call> calls = new ArrayList<>();
    if (!released.isEmpty() && releasing.begins(nowNanos)) {
      calls.add(new Release(List.copyOf(released)));
      released.clear();
    }
    List<Grant> held = held();
    if (!held.isEmpty() && renewing.begins(nowNanos)) {
      calls.add(new Renew(held, nowNanos));
    }
    List<String> open = open();
    if (!open.isEmpty() && acquiring.begins(nowNanos)) {
      calls.add(new Acquire(open, nowNanos));
    }
    return calls;
  }

  private List<Grant> held() {
    List<Grant> held = new ArrayList<>();
    for (Desire desire : desires.values()) {
      if (desire.grant != null) {
        held.add(desire.grant);
      }
    }
    return held;
  }

  private List<String> open() {
    return desires.entrySet().stream()
        .filter(desire -> desire.getValue().grant == null)
        .map(Map.Entry::getKey)
        .toList();
  }

  /** When {@link #next} is to be asked again, whatever arrives until then. */
  public long wakeUpAtNanos() {
    long next = released.isEmpty() ? Long.MAX_VALUE : releasing.next();
    for (Desire desire : desires.values()) {
      next =
          Math.min(
              next,
              desire.grant == null
                  ? acquiring.next()
                  : Math.min(desire.leaseEndNanos, renewing.next()));
    }
    return next;
  }

  /** G5: what was led by a lease that is over is lost for good, also if a renewal comes late. */
  private void lapse(long nowNanos) {
    for (Desire desire : desires.values()) {
      if (desire.grant != null && nowNanos >= desire.leaseEndNanos) {
        lose(desire, desire.grant, false);
      }
    }
  }

  private void lose(Desire desire, Grant grant, boolean isTaken) {
    desire.grant = null;
    changes.add(new Change.Lost(grant, isTaken));
    acquiring.dueNanos = Long.MIN_VALUE;
  }

  private void acquired(List<Grant> grants, long sentAtNanos, long nowNanos) {
    lapse(nowNanos);
    for (Grant grant : grants) {
      Desire desire = desires.get(grant.name());
      long leaseEndNanos = sentAtNanos + leaseNanos;
      if (desire != null && desire.grant == null && nowNanos < leaseEndNanos) {
        desire.grant = grant;
        desire.leaseEndNanos = leaseEndNanos;
        changes.add(new Change.Acquired(grant));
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
          if (renewal == Renewal.WANTED_ELSEWHERE) {
            changes.add(new Change.Unwanted(grant));
          }
        });
    lapse(nowNanos);
  }

  /** A name that the application wants to lead, or leads. */
  private static final class Desire {
    private @Nullable Grant grant;
    private long leaseEndNanos = Long.MIN_VALUE;
  }

  /** Calls of one kind, one after the other. */
  private final class Lane {
    private final long longestPauseNanos;
    private boolean isUnderWay;
    private long dueNanos = Long.MIN_VALUE;
    private long pauseNanos = beatNanos / 2;

    /**
     * @param longestPauseNanos after each failure in a row the pause is twice as long, up to this
     */
    private Lane(long longestPauseNanos) {
      this.longestPauseNanos = longestPauseNanos;
    }

    private boolean begins(long nowNanos) {
      if (isUnderWay || nowNanos < dueNanos) {
        return false;
      }
      isUnderWay = true;
      dueNanos = nowNanos + beatNanos;
      return true;
    }

    private long next() {
      return isUnderWay ? Long.MAX_VALUE : dueNanos;
    }

    private void ended() {
      isUnderWay = false;
      pauseNanos = beatNanos / 2;
    }

    private void failed(long nowNanos) {
      isUnderWay = false;
      dueNanos = nowNanos + pauseNanos;
      pauseNanos = Math.min(2 * pauseNanos, longestPauseNanos);
    }
  }

  private final class Acquire implements Call {
    private final Collection<String> names;
    private final long sentAtNanos;

    private Acquire(Collection<String> names, long sentAtNanos) {
      this.names = names;
      this.sentAtNanos = sentAtNanos;
    }

    @Override
    public Answer make(LeaseBackend backend) throws LeaseException {
      List<Grant> grants = backend.acquire(names, owner, ttl);
      return now -> {
        acquiring.ended();
        acquired(grants, sentAtNanos, now);
      };
    }

    @Override
    public void failed(long nowNanos) {
      acquiring.failed(nowNanos);
    }
  }

  private final class Renew implements Call {
    private final Collection<Grant> grants;
    private final long sentAtNanos;

    private Renew(Collection<Grant> grants, long sentAtNanos) {
      this.grants = grants;
      this.sentAtNanos = sentAtNanos;
    }

    @Override
    public Answer make(LeaseBackend backend) throws LeaseException {
      Map<Grant, Renewal> renewals = backend.renew(grants);
      return now -> {
        renewing.ended();
        renewed(renewals, sentAtNanos, now);
      };
    }

    @Override
    public void failed(long nowNanos) {
      renewing.failed(nowNanos);
    }
  }

  /** If it fails, they run out: by the time of another try, somebody else may wait no longer. */
  private final class Release implements Call {
    private final Collection<Grant> grants;

    private Release(Collection<Grant> grants) {
      this.grants = grants;
    }

    @Override
    public Answer make(LeaseBackend backend) throws LeaseException {
      backend.release(grants);
      return now -> releasing.ended();
    }

    @Override
    public void failed(long nowNanos) {
      releasing.failed(nowNanos);
    }
  }
}
