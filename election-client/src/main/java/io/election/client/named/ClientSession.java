package io.election.client.named;

import io.election.api.LossReason;
import io.election.api.named.Client;
import io.election.api.named.Hold;
import io.election.api.named.NamedRequest;
import io.election.api.named.NamedResponse;
import io.election.api.named.NamedResponse.Reason;
import io.election.api.named.Operation;
import io.election.api.named.SessionEvent;
import io.election.api.named.Wish;
import io.election.client.internal.time.KeyedTimers;
import io.election.client.participation.Leases;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * What a client has to keep to, so that nobody else leads what it leads. It never gives up: after
 * any loss it attaches again and wants again what it wants.
 *
 * <p>Whoever drives it asks for the {@linkplain #next next request}, sends that, and brings back
 * the answer, or says that there was none. All times are nanoseconds of one monotonic clock, which
 * goes on while the machine is suspended if the platform has such a one (rule N5). Not safe for use
 * by several threads.
 */
public final class ClientSession implements Leases {

  /** Where the work of a name that was taken away does not end, the other names must not suffer. */
  private static final int PART_OF_LEASE_TO_STOP_IN = 4;

  /** K10: each has threads and connections. Further news waits, and goes out in one request. */
  private static final int MOST_UNDER_WAY = 4;

  /** With fewer names, a reassertion is too little work to be worth a delay. */
  private static final int MANY_NAMES = 32;

  private final UUID id;
  private final Client client;
  private final long ttlMillis;

  /** What the application wants, by name. */
  private final Map<String, Desire> desires = new TreeMap<>();

  /** The held names that the present life has not kept yet. Each has a lease end of its own. */
  private final KeyedTimers<Desire> inherited = new KeyedTimers<>();

  private int heldNames;

  private final Reassertion reassertion = new Reassertion();
  private final Mail mail = new Mail(reassertion::mostOperations);
  private List<Change> changes = new ArrayList<>();

  /** The losses among the changes that the leader has demanded. */
  private final Set<Change> revocations = new HashSet<>();

  /** The names whose own lease has changed since the changes were last taken. */
  private Set<String> renewedNames = new HashSet<>();

  private boolean isRenewed;
  private long attaches = 1;
  private long wishes;

  /** Which life this is; 0 while it has none. */
  private long incarnation;

  private long leaseNanos;
  private long leaseEndNanos;
  private long notBeforeNanos = Long.MIN_VALUE;
  private int underWay;

  /** N29: the incarnation whose repeated attach is under way; 0 if none is. */
  private long repeating;

  /**
   * N29: whether a repeated attach may have begun another incarnation, which knows of all held
   * names.
   */
  private boolean mayBeAttachedElsewhere;

  /**
   * A request, and when it was written: what its answer is worth counts from then (rule N2).
   *
   * @param sentAtNanos read before the request is handed to the network
   */
  public record Sent(NamedRequest request, long sentAtNanos) {}

  /**
   * @param id drawn at random when the client starts, 128 bits
   * @param ttlMillis how long everything stays the client's while nothing is heard of it
   */
  public ClientSession(UUID id, Client client, long ttlMillis) {
    this.id = id;
    this.client = client;
    this.ttlMillis = ttlMillis;
  }

  /** Wants to lead this name until it {@linkplain #leave leaves}. */
  public void want(String name, int priority, long nowNanos) {
    if (!desires.containsKey(name)) {
      Desire desire = new Desire(name, priority);
      desires.put(name, desire);
      wish(desire, nowNanos);
    }
  }

  @Override
  public void want(String name, long nowNanos) {
    want(name, 0, nowNanos);
  }

  /** Leads this name no more, and does not want to. Whatever acts as its leader has stopped. */
  @Override
  public void leave(String name, long nowNanos) {
    Desire desire = desires.remove(name);
    if (desire == null) {
      return;
    }
    Hold hold = desire.hold;
    if (hold != null) {
      uncount(desire);
      changes.add(new Change.Lost(name, hold.token()));
      mail.add(new Operation.Release(name, hold.token()));
    } else if (incarnation != 0) {
      // Without an incarnation no leader knows the wish, and the mail would grow with each name.
      mail.add(new Operation.Withdraw(desire.wish));
    }
  }

  @Override
  public boolean hasReleased(String name) {
    return !mail.hasRelease(name);
  }

  @Override
  public void onRelease(Consumer<String> listener) {
    mail.released = listener;
  }

  /** N8: whether it leads this name at this instant. */
  public boolean isLeader(String name, long nowNanos) {
    return hold(name, nowNanos) != null;
  }

  /** By which grant it leads this name at this instant; null if it does not. */
  public @Nullable Hold hold(String name, long nowNanos) {
    Desire desire = desires.get(name);
    return desire != null && nowNanos < leaseEnd(desire) ? desire.hold : null;
  }

  /** When its leadership of this name ends, if it has one and nothing is heard until then. */
  @Override
  public long leaseEndNanos(String name) {
    Desire desire = desires.get(name);
    return desire == null ? Long.MIN_VALUE : leaseEnd(desire);
  }

  @Override
  public long leaseNanos() {
    // N28: margins and waits do not grow with a ttl that the leader has raised.
    return Math.min(leaseNanos, ttlMillis * 1_000_000);
  }

  /** What is new since this was last asked, in order. */
  public List<Change> takeChanges() {
    List<Change> taken = changes;
    changes = new ArrayList<>();
    revocations.clear();
    isRenewed = false;
    if (!renewedNames.isEmpty()) {
      renewedNames = new HashSet<>();
    }
    return taken;
  }

  @Override
  public void report(Listener listener) {
    if (isRenewed) {
      listener.renewedAll();
    }
    renewedNames.forEach(listener::renewed);
    Set<Change> revoked = Set.copyOf(revocations);
    for (Change change : takeChanges()) {
      switch (change) {
        case Change.Acquired(Hold hold) -> listener.acquired(hold.name(), hold.token());
        case Change.Lost lost when revoked.contains(lost) ->
            listener.revoked(lost.name(), lost.token(), leaseNanos / PART_OF_LEASE_TO_STOP_IN);
        case Change.Lost lost -> listener.lost(lost.name(), lost.token(), LossReason.LOST_MAJORITY);
        case Change.Refused(String name, String reason) -> listener.refused(name, reason);
      }
    }
  }

  /** What is to be sent now; null if nothing is. It is sent once. */
  public @Nullable Sent next(long nowNanos) {
    lapse(nowNanos);
    if (nowNanos >= repeatAtNanos()) {
      underWay++;
      repeating = incarnation;
      mayBeAttachedElsewhere = true;
      return new Sent(attach(), nowNanos);
    }
    if (nowNanos < requestAtNanos() || !hasRequest()) {
      return null;
    }
    underWay++;
    return new Sent(
        incarnation == 0
            ? attach()
            : mail.write(id, incarnation, waitMillis(), hold -> holds(hold, nowNanos)),
        nowNanos);
  }

  /**
   * A repetition reports all held names too, since it may reach a leader that knows none of them.
   */
  private NamedRequest attach() {
    return new NamedRequest.Attach(id, attaches, ttlMillis, client, 0, List.of(), heldNames);
  }

  private long requestAtNanos() {
    return Math.max(reassertion.pageAtNanos(), notBeforeNanos);
  }

  private long repeatAtNanos() {
    return repeating == 0 && underWay < MOST_UNDER_WAY
        ? Math.max(reassertion.repeatAtNanos(), notBeforeNanos)
        : Long.MAX_VALUE;
  }

  /**
   * A sixth of the lease, by whichever clock the leader waits: what was confirmed last is at most
   * two waits old, so two thirds of the lease are left when the next answer comes in time. With
   * half of it left the application is warned, and with a quarter its work is stopped.
   */
  private long waitMillis() {
    long leaseMillis = leaseNanos() / 1_000_000;
    return leaseMillis * leaseMillis / ttlMillis / 6;
  }

  /** When {@link #next} is to be asked again, whatever arrives until then. */
  public long wakeUpAtNanos() {
    long lapse = Math.min(repeatAtNanos(), inherited.nextNanos());
    if (heldNames > inherited.size()) {
      lapse = Math.min(lapse, leaseEndNanos);
    }
    return hasRequest() ? Math.min(lapse, requestAtNanos()) : lapse;
  }

  private boolean hasRequest() {
    if (incarnation == 0) {
      return underWay == 0;
    }
    return underWay == (repeating == 0 ? 0 : 1) || (underWay < MOST_UNDER_WAY && mail.hasNews());
  }

  /** There was no answer in time, and there will be none. */
  public void failed(Sent sent, long nowNanos) {
    underWay--;
    mustBeSentAgain(sent);
    pause(nowNanos);
  }

  private void mustBeSentAgain(Sent sent) {
    if (sent.request() instanceof NamedRequest.Attach) {
      repeating = 0;
    } else {
      mail.mayBeLost();
    }
  }

  /**
   * Nothing of the request was done, since the client may not lead one of its names: it wants that
   * no more, so that the others do not suffer.
   */
  public void forbidden(Sent sent, String name, String reason, long nowNanos) {
    underWay--;
    mustBeSentAgain(sent);
    Desire desire = desires.get(name);
    if (desire != null && desire.hold != null) {
      leave(name, nowNanos);
    } else if (desire != null) {
      mail.takeBackWishes(wish -> wish.name().equals(name));
      desires.remove(name);
    }
    changes.add(new Change.Refused(name, reason));
  }

  /**
   * Stops waiting for answers, after an error that may have lost operations or events. The session
   * stays silent until its lease ends, as in a cut, and then attaches anew (rule S5).
   */
  public void forgetRequests() {
    underWay = 0;
    repeating = 0;
    if (incarnation != 0) {
      notBeforeNanos = leaseEndNanos;
    }
    heldNames = (int) desires.values().stream().filter(desire -> desire.hold != null).count();
    inherited.clear();
    desires.values().forEach(this::leaseChanged);
  }

  /** At most a second, so that a long ttl does not prolong a short outage. */
  private void pause(long nowNanos) {
    notBeforeNanos = nowNanos + Math.min(ttlMillis * 1_000_000 / 20, 1_000_000_000);
  }

  /** The answer to a request. */
  public void answered(Sent sent, NamedResponse response, long nowNanos) {
    lapse(nowNanos);
    underWay--;
    switch (response) {
      case NamedResponse.Refused refusal -> {
        refused(sent.request(), refusal, nowNanos);
        mustBeSentAgain(sent);
      }
      case NamedResponse.Attached attached
          when sent.request() instanceof NamedRequest.Attach attach -> {
        if (attach.number() == attaches && isOfUse(attached)) {
          attached(sent, attached, nowNanos);
        }
        repeating = 0;
      }
      case NamedResponse.KeptAlive news
          when sent.request() instanceof NamedRequest.KeepAlive keepAlive -> {
        // N6: what is said of another life counts for nothing.
        if (keepAlive.incarnation() == incarnation) {
          renew(sent.sentAtNanos());
          lapse(nowNanos);
          reassertion.pageAnswered(nowNanos - sent.sentAtNanos(), nowNanos);
          take(news, nowNanos);
        }
      }
      case NamedResponse.Attached _,
          NamedResponse.KeptAlive _,
          NamedResponse.Candidature _,
          NamedResponse.Ended _,
          NamedResponse.Election _,
          NamedResponse.Elections _ -> {}
    }
  }

  /** N6: an incarnation that has ended stays so, even if a late answer names it. */
  private boolean isOfUse(NamedResponse.Attached attached) {
    if (incarnation == 0) {
      return attached.incarnation() != repeating;
    }
    return mayBeAttachedElsewhere;
  }

  /** N29: an answer with another incarnation is a new attach. */
  private void attached(Sent sent, NamedResponse.Attached attached, long nowNanos) {
    boolean isNew = attached.incarnation() != incarnation;
    if (isNew) {
      leaveIncarnation();
    }
    extend(sent.sentAtNanos() + attached.extensionMillis() * 1_000_000);
    reassertion.extended(attached, sent.sentAtNanos());
    if (isNew) {
      begin(attached, sent.sentAtNanos(), nowNanos);
      letOthersAttach(attached, sent.sentAtNanos(), nowNanos);
    } else {
      renew(sent.sentAtNanos());
    }
  }

  private void refused(NamedRequest request, NamedResponse.Refused refusal, long nowNanos) {
    boolean isPresent =
        request instanceof NamedRequest.KeepAlive keepAlive
            ? keepAlive.incarnation() == incarnation
            : incarnation == 0 && repeating == 0;
    if (isPresent && refusal.reason() == Reason.SESSION_ENDED) {
      if (mayBeAttachedElsewhere) {
        // A higher number would replace that incarnation, and get no extension (rule N26).
        leaveIncarnation();
      } else {
        end();
      }
    } else {
      if (isPresent && refusal.reason() == Reason.LIMIT) {
        mail.takeBackWishes(wish -> true).forEach(wish -> giveUp(wish, refusal.detail()));
        mail.withholdWishes();
      }
      pause(nowNanos);
    }
  }

  private void giveUp(Wish wish, String reason) {
    Desire desire = desires.get(wish.name());
    if (desire != null && desire.hold == null && desire.wish == wish.number()) {
      desires.remove(wish.name());
      changes.add(new Change.Refused(wish.name(), reason));
    }
  }

  /** N2: counted from before the request was sent. */
  private void renew(long sentAtNanos) {
    leaseEndNanos = Math.max(leaseEndNanos, sentAtNanos + leaseNanos);
    isRenewed = true;
  }

  /** Takes in a change that concerns this name's lease alone. */
  private void leaseChanged(Desire desire) {
    if (desire.hold != null) {
      inherited.set(desire, hasPresentLease(desire) ? KeyedTimers.NEVER : desire.endNanos);
      renewedNames.add(desire.name);
    }
  }

  private void uncount(Desire desire) {
    heldNames--;
    inherited.remove(desire);
  }

  /** N26: extends the names that are still held; {@link #lapse} has dropped the others. */
  private void extend(long untilNanos) {
    for (Desire desire : desires.values()) {
      if (desire.hold != null) {
        desire.endNanos = Math.max(desire.endNanos, untilNanos);
        leaseChanged(desire);
      }
    }
  }

  /**
   * A slow answer shows that other clients are queuing for their extension, and reassertions would
   * delay them. This client pauses twice as long, but keeps half a lease for its own request.
   */
  private void letOthersAttach(NamedResponse.Attached attached, long sentAtNanos, long nowNanos) {
    if (heldNames >= MANY_NAMES) {
      long latestNanos = sentAtNanos + attached.extensionMillis() * 1_000_000 - leaseNanos / 2;
      notBeforeNanos = Math.min(nowNanos + 2 * (nowNanos - sentAtNanos), latestNanos);
    }
  }

  /** A new life: what it leads since an earlier leader's time it says now, and what it wants. */
  private void begin(NamedResponse.Attached attached, long sentAtNanos, long nowNanos) {
    incarnation = attached.incarnation();
    leaseNanos = attached.leaseMillis() * 1_000_000;
    leaseEndNanos = Long.MIN_VALUE;
    renew(sentAtNanos);
    reassertion.begin(heldNames);
    mail.clear();
    for (Desire desire : desires.values()) {
      mail.add(
          desire.hold == null
              ? new Operation.Want(desire.asWish(nowNanos))
              : new Operation.Reassert(desire.hold));
    }
    mail.putReassertionsFirst();
  }

  /** This life is over. What it leads it goes on leading as long as its lease was worth. */
  private void end() {
    leaveIncarnation();
    attaches++;
  }

  private void leaveIncarnation() {
    for (Desire desire : desires.values()) {
      desire.endNanos = leaseEnd(desire);
      desire.life = 0;
      leaseChanged(desire);
    }
    incarnation = 0;
    mayBeAttachedElsewhere = false;
    reassertion.end();
    mail.clear();
  }

  private long leaseEnd(Desire desire) {
    return hasPresentLease(desire) ? leaseEndNanos : desire.endNanos;
  }

  private boolean hasPresentLease(Desire desire) {
    return desire.life == incarnation && incarnation != 0;
  }

  /** N9: what was led by a lease that is over is lost for good. */
  private void lapse(long nowNanos) {
    if (incarnation != 0 && nowNanos >= leaseEndNanos) {
      // The leader may still count on this life: with another one it knows that nothing is led.
      end();
    }
    List<Desire> over = inherited.due(nowNanos);
    over.sort(Comparator.comparing(desire -> desire.name));
    for (Desire desire : over) {
      if (desire.hold != null) {
        lose(desire, desire.hold, nowNanos);
      }
    }
    if (inherited.size() == 0) {
      reassertion.end();
    }
  }

  private void lose(Desire desire, Hold hold, long nowNanos) {
    desire.hold = null;
    changes.add(new Change.Lost(desire.name, hold.token()));
    uncount(desire);
    wish(desire, nowNanos);
  }

  private void wish(Desire desire, long nowNanos) {
    desire.wish = ++wishes;
    desire.wishedAtNanos = nowNanos;
    if (incarnation != 0) {
      mail.add(new Operation.Want(desire.asWish(nowNanos)));
    }
  }

  private void take(NamedResponse.KeptAlive news, long nowNanos) {
    if (incarnation != 0) {
      for (SessionEvent event : mail.read(news)) {
        take(event, nowNanos);
      }
    }
  }

  private void take(SessionEvent event, long nowNanos) {
    switch (event) {
      case SessionEvent.Granted(Hold hold) -> granted(hold);
      case SessionEvent.Kept kept -> kept(kept);
      case SessionEvent.Lost lost -> {
        Desire desire = desires.get(lost.name());
        if (desire != null && desire.hold != null && desire.hold.token() == lost.token()) {
          revocations.add(new Change.Lost(lost.name(), lost.token()));
          lose(desire, desire.hold, nowNanos);
        }
      }
    }
  }

  /** N11: taken only if the wish is still open. */
  private void granted(Hold hold) {
    // N29: the wait is over, and no attach with the present number has reported this name.
    reassertion.end();
    mayBeAttachedElsewhere = false;
    Desire desire = desires.get(hold.name());
    if (desire != null && desire.hold == null && desire.wish == hold.wish()) {
      heldNames++;
      desire.hold = hold;
      desire.life = incarnation;
      changes.add(new Change.Acquired(hold));
    } else {
      mail.add(new Operation.Release(hold.name(), hold.token()));
    }
  }

  /** N9: also what the leader has kept is lost if the earlier lease was over before this came. */
  private void kept(SessionEvent.Kept kept) {
    Desire desire = desires.get(kept.name());
    if (desire != null && desire.hold != null && desire.hold.token() == kept.token()) {
      desire.life = incarnation;
      leaseChanged(desire);
    } else {
      mail.add(new Operation.Release(kept.name(), kept.token()));
    }
  }

  private boolean holds(Hold hold, long nowNanos) {
    Desire desire = desires.get(hold.name());
    return desire != null && hold.equals(desire.hold) && nowNanos < leaseEnd(desire);
  }

  /** A name that the application wants to lead, or leads. */
  private static final class Desire {

    private final String name;
    private final int priority;
    private long wish;
    private long wishedAtNanos;
    private @Nullable Hold hold;

    /** In which life it was granted or kept; in any other one its lease is that of before. */
    private long life;

    private long endNanos;

    private Desire(String name, int priority) {
      this.name = name;
      this.priority = priority;
    }

    private Wish asWish(long nowNanos) {
      return new Wish(wish, name, priority, (nowNanos - wishedAtNanos) / 1_000_000);
    }
  }
}
