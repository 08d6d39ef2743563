package io.election.tasks.schedule;

import io.election.api.thread.internal.BargingMonitor;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Lets its members run one at a time, in the order in which they came to wait. The members are the
 * schedules of one method and bean (rule J17), or all jobs and calls of a name on demand (rule O1).
 * Safe for use by any thread; its callbacks run under its monitor, and must not block.
 */
@SuppressWarnings("EnumOrdinal") // The ordinals only index the counts.
public final class RunLock {
  /** Stands for the token of a member that has no record to read. */
  public static final long NO_RECORD = Long.MIN_VALUE;

  /** Says where a member runs. */
  public enum Place {
    NOWHERE,
    HERE,
    ELSEWHERE
  }

  /** Says why a member needs the name. */
  public enum Need {
    /** It has no work. */
    NONE,
    /** It has a firing, which the name helps only while no other member runs. */
    TURN,
    /** It has a firing but no thread, and leaves the name to other replicas. */
    THREAD,
    /** It needs the name whatever the others do. */
    NAME
  }

  private final BargingMonitor monitor = new BargingMonitor();
  private final Runnable onChange;

  /** The members apart from the calls, which have no record and no callback. */
  private final Set<Entrant> jobs = new LinkedHashSet<>();

  // A name may have thousands of members, so they are counted. That needs no memory.
  private final int[] places = new int[Place.values().length];
  private final int[] needs = new int[Need.values().length];
  private long latestToken = NO_RECORD;
  private int unread;
  private int members;

  /** Each member that waits, and when it last had to. One that does not take its turn loses it. */
  private final Map<Entrant, Long> queue = new LinkedHashMap<>();

  /** The calls that need the name and are not in the queue, the oldest first. */
  private final SequencedSet<Entrant> unqueuedCalls = new LinkedHashSet<>();

  /** When the calls last had to wait; null if none has a place. The first one asks for all. */
  private @Nullable Long callsAskedNanos;

  /** The callback hears each change of a member. */
  public RunLock(Runnable onChange) {
    this.onChange = onChange;
  }

  /** Takes its monitor. The caller must close the result. */
  public BargingMonitor enter() {
    return monitor.enter();
  }

  /** Adds a member. The callback hears when its turn may have come. */
  public Entrant join(Runnable wake) {
    try (var _ = monitor.enter()) {
      Entrant member = new Entrant(wake, false);
      jobs.add(member);
      tally(member, 1);
      return member;
    }
  }

  /**
   * Adds a direct call. Only the oldest call that waits may {@linkplain Entrant#take take} the
   * lock, and its attempt keeps the places of all.
   */
  public Entrant joinAsCall() {
    try (var _ = monitor.enter()) {
      Entrant member = new Entrant(() -> {}, true);
      tally(member, 1);
      return member;
    }
  }

  private void queueCalls(long nowNanos) {
    callsAskedNanos = nowNanos;
    while (!unqueuedCalls.isEmpty()) {
      queue.put(unqueuedCalls.getFirst(), nowNanos);
      unqueuedCalls.removeFirst();
    }
  }

  /** Takes their places from the members that have not asked for a while. */
  private void expire(long nowNanos) {
    long limit = FiringPlan.ON_TIME.toNanos();
    if (callsAskedNanos != null && nowNanos - callsAskedNanos >= limit) {
      for (Entrant member : List.copyOf(queue.keySet()).reversed()) {
        if (member.isCall) {
          unqueuedCalls.addFirst(member);
          queue.remove(member);
        }
      }
      callsAskedNanos = null;
    }
    Iterator<Map.Entry<Entrant, Long>> oldest = queue.entrySet().iterator();
    while (oldest.hasNext()) {
      Map.Entry<Entrant, Long> place = oldest.next();
      if (place.getKey().isCall || nowNanos - place.getValue() < limit) {
        break;
      }
      oldest.remove();
    }
  }

  /** O2: returns whether the replica has work that the name would let it do. */
  public boolean needsName() {
    try (var _ = monitor.enter()) {
      return count(Need.NAME) > 0 || (count(Need.TURN) > 0 && count(Need.THREAD) == 0 && isFree());
    }
  }

  /** Returns whether all records were read in a leadership. Until then a run may be unknown. */
  public boolean isReadUnder(long token) {
    try (var _ = monitor.enter()) {
      if (token != latestToken) {
        List<Entrant> behind = jobs.stream().filter(member -> !member.hasRead(token)).toList();
        unread = behind.size();
        latestToken = token;
        // They may rest, and a listener that makes the call holds up the election's event.
        behind.forEach(member -> member.wake.run());
      }
      return unread == 0;
    }
  }

  /** Returns whether a firing waits for its turn. */
  public boolean isAwaited() {
    try (var _ = monitor.enter()) {
      return count(Need.TURN) > 0;
    }
  }

  /** Returns whether any member runs there. */
  public boolean isHeld(Place place) {
    try (var _ = monitor.enter()) {
      return count(place) > 0;
    }
  }

  private void tally(Entrant member, int change) {
    try (var _ = monitor.enter()) {
      members += change;
      places[member.place.ordinal()] += change;
      needs[member.need.ordinal()] += change;
      unread += member.hasRead(latestToken) ? 0 : change;
    }
  }

  private boolean isRead() {
    try (var _ = monitor.enter()) {
      return unread == 0;
    }
  }

  private boolean isFree() {
    return count(Place.NOWHERE) == members;
  }

  private int count(Place place) {
    return places[place.ordinal()];
  }

  private int count(Need need) {
    return needs[need.ordinal()];
  }

  /** One job or call. */
  public final class Entrant {
    private final Runnable wake;
    private final boolean isCall;
    private boolean hasLeft;
    private Place place = Place.NOWHERE;
    private Need need = Need.NONE;
    private long readToken = NO_RECORD;

    private Entrant(Runnable wake, boolean isCall) {
      this.wake = wake;
      this.isCall = isCall;
    }

    private boolean hasRead(long token) {
      return readToken == token || readToken == NO_RECORD;
    }

    /**
     * Tells the lock the member's present state.
     *
     * @param token the leadership in which it has last read its record
     */
    public void update(Place runs, Need needed, long token) {
      try (var _ = monitor.enter()) {
        if ((runs == place && needed == need && token == readToken) || hasLeft) {
          return;
        }
        if (isCall && need == Need.NONE && needed != Need.NONE) {
          unqueuedCalls.add(this);
        }
        boolean wasRead = isRead();
        tally(this, -1);
        place = runs;
        need = needed;
        readToken = token;
        tally(this, 1);
        if (need == Need.NONE) {
          queue.remove(this);
          unqueuedCalls.remove(this);
        }
        if (!wasRead && isRead()) {
          jobs.stream().filter(each -> each.need != Need.NONE).forEach(each -> each.wake.run());
        } else if (isFree() && !queue.isEmpty()) {
          queue.keySet().iterator().next().wake.run();
        }
        onChange.run();
      }
    }

    /** Ends the membership. It may be repeated. */
    public void leave() {
      try (var _ = monitor.enter()) {
        update(Place.NOWHERE, Need.NONE, NO_RECORD);
        if (!hasLeft) {
          hasLeft = true;
          jobs.remove(this);
          tally(this, -1);
        }
      }
    }

    boolean isLockedOut() {
      try (var _ = monitor.enter()) {
        return members - count(Place.NOWHERE) > (place == Place.NOWHERE ? 0 : 1);
      }
    }

    /** Returns whether it is this member's turn. Otherwise the member queues up. */
    boolean hasTurn(long nowNanos) {
      try (var _ = monitor.enter()) {
        expire(nowNanos);
        if (isCall) {
          queueCalls(nowNanos);
        }
        if (isLockedOut() || !(queue.isEmpty() || queue.keySet().iterator().next().equals(this))) {
          queueUp(nowNanos);
          return false;
        }
        return true;
      }
    }

    /** Takes the lock if it is this member's turn. An {@link #update} frees it. */
    public boolean take(long nowNanos) {
      try (var _ = monitor.enter()) {
        boolean hasTurn = hasTurn(nowNanos);
        if (hasTurn) {
          update(Place.HERE, Need.NAME, readToken);
        }
        return hasTurn;
      }
    }

    void queueUp(long nowNanos) {
      try (var _ = monitor.enter()) {
        queue.put(this, nowNanos);
      }
    }

    void leaveQueue() {
      try (var _ = monitor.enter()) {
        queue.remove(this);
      }
    }
  }
}
