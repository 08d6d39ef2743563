package io.election.tasks;

import io.election.api.Election;
import io.election.api.Leader;
import io.election.api.Leadership;
import io.election.engine.loop.Container;
import io.election.tasks.NameCampaign.SeenHolder;
import io.election.tasks.schedule.RunLock;
import io.election.tasks.schedule.RunLock.Need;
import io.election.tasks.schedule.RunLock.Place;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Holds a name only while a job or a call needs it, and decides about the calls (rules O1, O2, O6).
 * No method blocks; {@link ExclusiveCalls} waits for the answers. Safe for use by any thread.
 */
public final class NameLock {
  /** {@link #turn} returns this if nothing is left to watch. */
  public static final long IDLE = -1;

  /** A server may round a ttl up, and notice its end late. */
  private static final long EXPIRY_SLACK_NANOS = TimeUnit.SECONDS.toNanos(2);

  private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
  private static final int RENEWALS_IN_LEASE = 5;

  final Container container;
  private final String name;
  private final NameCampaign campaign;

  /** Its monitor guards the fields below, and those of the tickets. */
  private final RunLock runs = new RunLock(this::changed);

  private final Set<Ticket> tickets = new LinkedHashSet<>();
  private boolean isAsking;
  private long lookedNanos;

  /** Makes the lock of a name that is not asked for yet. */
  public NameLock(String name, NameCampaign campaign, Container container) {
    this.name = name;
    this.campaign = campaign;
    this.container = container;
    this.lookedNanos = campaign.nanos();
  }

  static @Nullable NameLock of(Election election) {
    return election instanceof LeaderCalls.Awaited ours ? ours.nameLock() : null;
  }

  /** Returns the lock of an election that is held on demand; null for any other. */
  public static @Nullable NameLock onDemand(Election election) {
    NameLock lock = of(election);
    return lock == null || lock.campaign.isKept() ? null : lock;
  }

  /** Returns the lock that the name's jobs join. */
  public RunLock runs() {
    return runs;
  }

  /** O5: campaigns all the time from now on. Returns false if that changes nothing. */
  public boolean keepName() {
    synchronized (runs) {
      boolean isNew = !campaign.isKept() && !campaign.isOver();
      campaign.keep();
      return isNew;
    }
  }

  /** Under the monitor, so that no work begins under a grant that is being given up. */
  private void changed() {
    if (isAsking != runs.needsName()) {
      campaign.ask(!isAsking);
      isAsking = !isAsking;
    }
    campaign.wake();
  }

  /**
   * Asks for the lock. The result may complete on the client's thread, which must not run the call.
   * A caller that gives up cancels it.
   *
   * @return the call, which has to be ended; one that does not lead has a {@link CallDenial}
   */
  public CompletableFuture<GuardedCall> request(Election election, String description) {
    synchronized (runs) {
      if (campaign.isOver()) {
        return CompletableFuture.completedFuture(deny(description, left(), null, false));
      }
      Ticket ticket = new Ticket(election, description);
      tickets.add(ticket);
      ticket.show(Place.NOWHERE, Need.NAME);
      return ticket.answer;
    }
  }

  /**
   * Answers the calls that wait, and returns the nanoseconds until the next turn, or {@link #IDLE}.
   */
  public long turn() {
    List<Ticket> open;
    boolean isIdle;
    synchronized (runs) {
      long now = campaign.nanos();
      open = List.copyOf(tickets);
      open.forEach(ticket -> ticket.advance(now));
      boolean isAwaited =
          tickets.stream()
              .anyMatch(ticket -> ticket.call == null && now - ticket.sinceNanos >= LOOK_NANOS);
      // G3: the name of a runner that dies expires only while somebody watches it.
      boolean runsElsewhere = runs.isHeld(Place.ELSEWHERE);
      if (now - lookedNanos >= (isAwaited ? LOOK_NANOS : renewalNanos())
          && (isAwaited || runsElsewhere)) {
        lookedNanos = now;
        campaign.lookUp();
      }
      isIdle = tickets.isEmpty() && !runsElsewhere;
    }
    open.forEach(Ticket::deliver);
    return isIdle ? IDLE : LOOK_NANOS;
  }

  long renewalNanos() {
    return campaign.leaseNanos() / RENEWALS_IN_LEASE;
  }

  private long expiryNanos() {
    return campaign.leaseNanos() + EXPIRY_SLACK_NANOS;
  }

  long patienceNanos() {
    return 2 * expiryNanos();
  }

  private String left() {
    return "this replica is stopping, or has left the election " + name;
  }

  static GuardedCall deny(
      String description, String cause, @Nullable Leader holder, boolean isBusy) {
    return GuardedCall.denied(
        description, new CallDenial(description + " does not run: " + cause, holder, isBusy));
  }

  /** Returns the call that holds the lock until the calling thread's transaction ends. */
  @Nullable GuardedCall keptByThisThread() {
    synchronized (runs) {
      return tickets.stream()
          .filter(ticket -> Thread.currentThread().equals(ticket.transaction))
          .findAny()
          .map(ticket -> ticket.call)
          .orElse(null);
    }
  }

  /** One request, from its wait until the name is released. Its inner calls share it. */
  final class Ticket {
    /** The thread whose transaction outlasts the call. */
    volatile @Nullable Thread transaction;

    private final Election election;
    private final String description;
    private final long sinceNanos = campaign.nanos();
    private final RunLock.Entrant member = runs.join(campaign::wake);
    private final CompletableFuture<GuardedCall> answer = new CompletableFuture<>();
    private final CompletableFuture<Void> released = new CompletableFuture<>();
    private final Set<GuardedCall> users = new HashSet<>();
    private volatile @Nullable GuardedCall call;
    private volatile boolean isOver;
    private @Nullable SeenHolder firstSeen;

    private Ticket(Election election, String description) {
      this.election = election;
      this.description = description;
    }

    private void show(Place place, Need need) {
      member.update(place, need, RunLock.NO_RECORD);
    }

    private void advance(long now) {
      GuardedCall begun = call;
      if (begun == null && !answer.isDone()) {
        call = begin(now).or(() -> refuse(now)).orElse(null);
      } else if (begun != null && begun.leads() && !isOver && !begun.mayWork()) {
        // Its code may hang, so it excludes only the work of this replica from now on.
        show(Place.HERE, Need.NONE);
      }
      if (call != null || answer.isDone()) {
        endIfUnused();
      }
      if (isOver && (isAsking || campaign.isKept() || campaign.isReleased())) {
        released.complete(null);
        tickets.remove(this);
      }
    }

    private Optional<GuardedCall> begin(long now) {
      Leadership leadership = election.leadership().orElse(null);
      if (leadership == null || !runs.isReadUnder(leadership.term()) || !member.take(now)) {
        return Optional.empty();
      }
      GuardedCall begun = GuardedCall.outermost(election, description);
      if (begun.leads() && begun.token() == leadership.term()) {
        begun.share(this);
        return Optional.of(begun);
      }
      // A drain has begun meanwhile.
      begun.end();
      show(Place.NOWHERE, Need.NAME);
      return Optional.empty();
    }

    /**
     * O6: a call is refused when the other work is known to be alive, and else waits for its end.
     */
    private Optional<GuardedCall> refuse(long now) {
      SeenHolder seen =
          campaign.holder().filter(holder -> holder.askedNanos() - sinceNanos >= 0).orElse(null);
      if (campaign.isOver()) {
        return Optional.of(deny(description, left(), null, false));
      } else if (runs.isHeld(Place.HERE) && now - sinceNanos >= renewalNanos()) {
        return Optional.of(
            deny(description, "other work of " + name + " runs on this replica", null, true));
      } else if (seen != null && !election.isLeader() && hasRenewed(seen)) {
        return Optional.of(
            deny(
                description,
                "replica " + seen.leader().id() + " holds " + name,
                seen.leader(),
                true));
      } else if (now - sinceNanos < patienceNanos()) {
        return Optional.empty();
      }
      long seconds = Math.round((now - sinceNanos) / 1e9);
      return Optional.of(
          deny(
              description,
              "it has waited " + seconds + " s for " + name + ", but " + obstacle(seen),
              null,
              false));
    }

    private boolean hasRenewed(SeenHolder seen) {
      if (firstSeen == null || firstSeen.leader().term() != seen.leader().term()) {
        firstSeen = seen;
      }
      return !seen.version().equals(firstSeen.version())
          || seen.askedNanos() - firstSeen.answeredNanos() >= expiryNanos();
    }

    private String obstacle(@Nullable SeenHolder seen) {
      if (election.isLeader()) {
        return runs.isHeld(Place.ELSEWHERE)
            ? "the run of one of its jobs on another replica has neither ended nor expired"
            : "the records of its jobs cannot be read";
      }
      return campaign
          .trouble()
          .map(cause -> "the server fails: " + cause)
          .orElse(seen == null ? "it was not granted" : "other replicas kept taking it");
    }

    /** Not under the monitor, since it runs the caller's code. */
    private void deliver() {
      GuardedCall decided = call;
      if (decided != null && !answer.complete(decided) && answer.isCancelled()) {
        decided.end();
      }
    }

    boolean isOver() {
      return isOver;
    }

    /** Holds the lock until this call has ended too. Returns false if it is too late for that. */
    boolean add(GuardedCall user) {
      synchronized (runs) {
        if (isOver) {
          return false;
        }
        users.add(user);
      }
      user.onEnd(this::endIfUnused);
      return true;
    }

    private void endIfUnused() {
      synchronized (runs) {
        users.removeIf(GuardedCall::hasEnded);
        if (users.isEmpty()) {
          isOver = true;
          member.leave();
        }
      }
    }

    /** Completes when the name is released or serves other work. */
    CompletableFuture<Void> released() {
      return released;
    }

    NameLock lock() {
      return NameLock.this;
    }
  }
}
