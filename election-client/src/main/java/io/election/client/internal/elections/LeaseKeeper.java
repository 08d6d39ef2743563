package io.election.client.internal.elections;

import io.election.api.Leader;
import io.election.api.LossReason;
import io.election.api.internal.KeyedNames;
import io.election.api.internal.LeaderMarks;
import io.election.api.internal.LeadershipView.Glance;
import io.election.api.internal.WakeUps;
import io.election.api.lease.LeaseException;
import io.election.api.log.QueuedLogger;
import io.election.api.named.Client;
import io.election.api.named.ElectionName;
import io.election.api.named.Numbered;
import io.election.api.thread.DaemonThreads;
import io.election.api.thread.Survival;
import io.election.api.thread.internal.BargingMonitor;
import io.election.client.internal.time.KeyedTimers;
import io.election.client.lease.internal.KeyRecords;
import io.election.client.lease.internal.KeySweep;
import io.election.client.participation.ClientEffect;
import io.election.client.participation.ClientStates;
import io.election.client.participation.Leases;
import io.election.client.partition.HolderList;
import io.election.tasks.internal.calls.NameCampaign;
import io.election.tasks.internal.calls.NameLock;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the leases of a client's elections, for ever, whoever grants them, and tells the elections
 * what comes of it. A {@link ClientStates} decides; one thread, which waits for nothing else,
 * carries out its effects.
 */
abstract class LeaseKeeper implements KeySweep.Client {

  private static final Duration REPAIR_INTERVAL = Duration.ofMillis(100);

  /** Limits the log of a client that enters thousands of elections. */
  private static final int MOST_ANNOUNCED = 20;

  /** Warnings can contain names, of which an application may use millions. */
  private static final int MOST_REMEMBERED = 100;

  private static final Logger LOG = QueuedLogger.create();

  /** The lock of the session, for this whole package. */
  final BargingMonitor monitor = new BargingMonitor();

  final LongSupplier clock;

  /** Runs what blocks until somebody answers. */
  final Executor asking;

  final PartitionGroups partitions = new PartitionGroups(this);

  final FollowedNames followed;
  final DemandedNames demanded;
  final Watches watches;
  final KeySweep sweep;

  private final Client client;

  /** Guarded by the monitor. */
  private final ClientStates<LeasedElection> participation;

  /** The elections that are shown but not entered, by name. Guarded by the monitor. */
  private final Map<String, LeasedElection> watched = new HashMap<>();

  /** Completes after {@link #drain}, when no lease is kept for any work. */
  final CompletableFuture<Void> drained = new CompletableFuture<>();

  /** Completes after {@link #drainAllButLocks}, when leases are kept only for locks. */
  final CompletableFuture<Void> drainedAllButLocks = new CompletableFuture<>();

  private final Queue<Runnable> news = new ConcurrentLinkedQueue<>();
  private final Set<String> announced = ConcurrentHashMap.newKeySet();
  private final Thread thread;
  private volatile Consumer<? super String> troubleListener = cause -> {};
  private volatile boolean closed;
  private volatile boolean isClosing;
  private volatile boolean grantsOnlyLocks;

  /** The requests whose outcomes are neither in the news nor lost. */
  private final AtomicInteger openRequests = new AtomicInteger();

  /** Whether an error may have lost a request, an answer or an effect. */
  private volatile boolean needsRepair;

  // Of the keeper's thread alone.
  private String lastWord = "";

  /** The elections whose tasks have yet to hear of a renewal. */
  private final List<LeasedElection> renewed = new ArrayList<>();

  /** When each leadership comes to be at risk, unless it is renewed. */
  private final KeyedTimers<LeasedElection> risks = new KeyedTimers<>();

  /** What has failed since all was well last: each cause is told once. */
  private final Set<String> troubles = new LinkedHashSet<>();

  /** Each is told once, though the name is asked for again and again. */
  private final Set<String> refusals = new LinkedHashSet<>();

  LeaseKeeper(
      Leases session,
      @Nullable KeyRecords<?> records,
      Duration drainTimeout,
      Client client,
      LongSupplier clock,
      Executor asking) {
    this.sweep = new KeySweep(this, records, clock, asking);
    this.demanded = new DemandedNames(this, session);
    this.watches = new Watches(this);
    this.participation =
        new ClientStates<>(
            session,
            drainTimeout,
            LeasedElection::hasOwnTask,
            LeasedElection::obstacle,
            election -> NameLock.onDemand(election) != null);
    participation.onRenewal(renewed::add);
    session.onRelease(name -> known(name).ifPresent(LeasedElection::wakeLock));
    this.client = client;
    this.clock = clock;
    this.asking = asking;
    this.followed = new FollowedNames(this, asking);
    this.thread =
        DaemonThreads.named(
            "election-client", Survival.ofLoop(LOG, () -> BargingMonitor.runUrgently(this::run)));
  }

  // What is known of leases. For any thread.

  /** How long a lease is that was just renewed. */
  @Override
  public abstract long leaseNanos();

  /** The session's lease of this name. The caller holds the session's lock. */
  abstract Glance lease(String name, long nowNanos);

  /**
   * Reads the first name, and as many of the others as the server gives with it. Blocks.
   *
   * @param searches whether it may search a cluster for its leader, instead of asking one node
   * @return the holder of each name, which is empty for a free one; an unknown name is missing
   */
  abstract Map<String, Optional<Leader>> holdersOf(List<String> names, boolean searches)
      throws LeaseException;

  /** The holders of the names that begin with a prefix. Blocks. */
  @Override
  public abstract HolderList holders(String prefix) throws LeaseException;

  /** The same with one request, which may leave out all but so many names. Blocks. */
  abstract HolderList someHolders(String prefix, int enough) throws LeaseException;

  /** How often the server is meant to be asked for changes; 0 if it does not say. */
  abstract long pollNanos();

  /**
   * O9: returns whether this lock has short turns. On etcd and Raft only a key has, since they
   * lowered the rate of a busy lock by a fifth or more on a loaded machine.
   */
  abstract boolean handsOverQuickly(String name);

  /** See {@link NameCampaign#refusalShowsHolder}. */
  boolean refusalShowsHolder() {
    return false;
  }

  /** Returns why requests fail at present. */
  abstract Optional<String> trouble();

  /** Returns the marks that the leases carry. */
  LeaderMarks marks() {
    return LeaderMarks.NONE;
  }

  /** Returns a text that changes when a lookup has seen a renewal, if the server shows those. */
  String seenVersion(String name) {
    return "";
  }

  /** Returns the holder that the latest request has shown, if only this client can expire it. */
  Optional<Leader> seenHolder(String name) {
    return Optional.empty();
  }

  // What is done for leases. On the keeper's thread.

  /** Asks for a name now if it waits for that, since it was seen free. */
  void look(String name) {}

  /**
   * Returns whether a name's first request waits among many. Its answer makes a look-up needless.
   */
  boolean isInBurst(String name) {
    return false;
  }

  /** Returns a time before which all grants of the session have arrived, if there is one. */
  long grantedUntilNanos() {
    return Long.MIN_VALUE;
  }

  /**
   * Says what there is to say to whoever grants the leases.
   *
   * @param isSilent whether nothing may be said now
   * @return when there is more to do, if nothing happens before
   */
  abstract long exchange(boolean isSilent);

  /**
   * Makes the session stop waiting for answers. No request is open. The caller holds the session's
   * lock.
   */
  abstract void forgetRequests();

  /** The level at which the beginning and the end of a leadership are logged. */
  abstract Level levelOfLeaderships();

  private Level levelOf(String name) {
    return announced.contains(name) ? Level.INFO : levelOfLeaderships();
  }

  /**
   * Logs that the application enters an election, once for each name. The caller holds the
   * session's lock since it entered the name, so that no outcome is logged before this line.
   */
  final void announce(String name) {
    if (announced.size() < MOST_ANNOUNCED && announced.add(name)) {
      execute(
          () ->
              say(
                  Level.INFO,
                  "joins the election " + ElectionName.shown(name) + ", and waits for its turn"));
    }
  }

  final void logLeader(String name, Leader leader, boolean isObserved) {
    if (isObserved || announced.contains(name)) {
      say(
          Level.INFO,
          "the leader of "
              + ElectionName.shown(name)
              + " is "
              + ElectionName.shown(leader.id())
              + " (token "
              + leader.term()
              + ")");
    }
  }

  void logLoss(String name, LossReason reason) {
    say(levelOf(name), "no longer leads " + ElectionName.shown(name) + " (" + reason + ")");
  }

  /** Tells what keeps the client from taking part not only to the log. To be called once. */
  public void onTrouble(Consumer<? super String> listener) {
    troubleListener = listener;
  }

  void start() {
    thread.start();
  }

  private void run() {
    while (!closed) {
      LockSupport.parkNanos(this, turn() - clock.getAsLong());
      // An interrupted thread would never park again.
      Thread.interrupted();
    }
  }

  /** Ends the thread. Nothing is renewed any more. */
  public void close() {
    closed = true;
    followed.close();
    LockSupport.unpark(thread);
  }

  /** Has the keeper's thread do something. For any thread. */
  public void execute(Runnable task) {
    news.add(task);
    wake();
  }

  /**
   * Makes a request on another thread, and handles its outcome on the keeper's.
   *
   * @param request blocks, and returns the handling of its outcome
   * @param notSent handles the lack of a thread
   */
  final void request(Supplier<Runnable> request, Consumer<Throwable> notSent) {
    Runnable task =
        () -> {
          try {
            news.add(request.get());
          } catch (RuntimeException | Error lost) {
            needsRepair = true;
            throw lost;
          } finally {
            openRequests.decrementAndGet();
            LockSupport.unpark(thread);
          }
        };
    openRequests.incrementAndGet();
    try {
      asking.execute(task);
    } catch (RuntimeException | Error noThread) {
      openRequests.decrementAndGet();
      execute(() -> notSent.accept(noThread));
    }
  }

  /** Whether the caller runs on the keeper's thread, as the listener for trouble does. */
  final boolean isOwnThread() {
    return Thread.currentThread() == thread;
  }

  // The application's calls take effect before they return. For any thread.

  /** See {@link ClientStates#enter}. */
  final LeasedElection enter(String name, Supplier<LeasedElection> fresh) {
    try (var _ = monitor.enter()) {
      if (grantsOnlyLocks) {
        throw new IllegalStateException("this client is closed");
      }
      LeasedElection entered =
          participation.enter(
              name,
              () -> {
                LockSupport.unpark(thread);
                LeasedElection election =
                    Objects.requireNonNullElseGet(watched.remove(name), fresh);
                election.leaderCalls().entered();
                election.known.campaigns();
                return election;
              },
              clock.getAsLong());
      entered.isEntered = true;
      entered.wakeLock();
      return entered;
    }
  }

  /** Returns the election of a name, and does not enter it. */
  final LeasedElection watch(String name, Supplier<LeasedElection> fresh) {
    try (var _ = monitor.enter()) {
      LeasedElection election = find(name, fresh);
      election.isWatched = true;
      return election;
    }
  }

  /** See {@link NameCampaign#ask}. */
  final void ask(LeasedElection election, boolean isNeeded) {
    String name = election.name();
    step(
        now -> {
          if (isNeeded && !isClosing && watched.remove(name, election)) {
            election.forgetOther();
            election.known.campaigns();
            participation.enter(name, () -> election, now);
          } else if (!isNeeded
              && !election.isEntered
              && participation.withdraw(name, election, now)) {
            watched.put(name, election);
          }
        });
  }

  /** Ends an election that is neither entered nor watched. The caller holds the session's lock. */
  final void forget(LeasedElection election) {
    if (!election.isWatched
        && !election.isFollowed()
        && watched.remove(election.name(), election)) {
      marks().forget(election.name());
      execute(election::end);
    }
  }

  @Override
  public final boolean isClosing() {
    return isClosing;
  }

  /** Also true while a stop still grants locks. */
  final boolean hasBegunToStop() {
    return isClosing || grantsOnlyLocks;
  }

  @Override
  public final void wake() {
    WakeUps.wake(thread);
  }

  final LeasedElection find(String name, Supplier<LeasedElection> fresh) {
    try (var _ = monitor.enter()) {
      return entered(name).orElseGet(() -> watched.computeIfAbsent(name, first -> fresh.get()));
    }
  }

  /** Returns the election that {@link #find} would return without making one. */
  final Optional<LeasedElection> known(String name) {
    try (var _ = monitor.enter()) {
      return entered(name).or(() -> Optional.ofNullable(watched.get(name)));
    }
  }

  /** See {@link ClientStates#entered}. */
  final Optional<LeasedElection> entered(String name) {
    try (var _ = monitor.enter()) {
      return participation.entered(name);
    }
  }

  private List<LeasedElection> watched() {
    try (var _ = monitor.enter()) {
      return List.copyOf(watched.values());
    }
  }

  /** See {@link ClientStates#leave}. */
  final void leave(String name) {
    try (var _ = monitor.enter()) {
      Optional.ofNullable(watched.remove(name)).ifPresent(left -> execute(left::end));
    }
    step(now -> participation.leave(name, now));
  }

  /** See {@link ClientStates#resign}. */
  final void resign(LeasedElection election) {
    step(now -> participation.resign(election.name(), election, now));
  }

  /** The same for one grant. Returns false if the session does not have that grant. */
  final boolean resign(LeasedElection election, long token) {
    try (var _ = monitor.enter()) {
      boolean lasts = token != Numbered.NONE && heldToken(election.name()) == token;
      if (lasts) {
        resign(election);
      }
      return lasts;
    }
  }

  /** See {@link ClientStates#yieldLeadership}. */
  final void yieldLeadership(LeasedElection election) {
    step(now -> participation.yieldLeadership(election.name(), election, now));
  }

  /** See {@link ClientStates#close}. */
  final void drain() {
    isClosing = true;
    step(participation::close);
    demanded.wakeAll();
  }

  /** See {@link ClientStates#beginClose}. {@link #drain} must follow. */
  final void drainAllButLocks() {
    grantsOnlyLocks = true;
    step(now -> participation.beginClose(election -> election.isEntered, now));
  }

  private void step(LongConsumer input) {
    try {
      try (var _ = monitor.enter()) {
        input.accept(clock.getAsLong());
      }
    } catch (Error halfDone) {
      needsRepair = true;
      throw halfDone;
    } finally {
      wake();
    }
  }

  /** The leadership that this election shows at this instant. */
  final Glance glance(LeasedElection election) {
    try (var _ = monitor.enter()) {
      // Read where the session can't change: who was told no is not told yes again (rule D12).
      long now = clock.getAsLong();
      Glance lease = lease(election.name(), now);
      return participation.shows(election.name(), election, lease.term())
          ? lease
          : new Glance(lease.term(), lease.leaseUntilNanos(), false, now);
    }
  }

  /** The token by which the session holds a name, also during a drain; 0 if it does not. */
  final long heldToken(String name) {
    try (var _ = monitor.enter()) {
      return lease(name, clock.getAsLong()).term();
    }
  }

  /** See {@link ClientStates#isRefused}. */
  final boolean isRefused(String name) {
    try (var _ = monitor.enter()) {
      return participation.isRefused(name);
    }
  }

  /** See {@link ClientStates#keepsForWork}. */
  final boolean keepsForWork(String name) {
    try (var _ = monitor.enter()) {
      return participation.keepsForWork(name);
    }
  }

  /** See {@link ClientStates#follows}. */
  final boolean follows(LeasedElection election) {
    try (var _ = monitor.enter()) {
      return participation.follows(election.name(), election)
          || election.equals(watched.get(election.name()));
    }
  }

  /** Those in which this client takes part. */
  private List<LeasedElection> elections() {
    try (var _ = monitor.enter()) {
      return participation.elections();
    }
  }

  /** See {@link ClientStates#reconsider}. */
  final void reconsider(String name) {
    step(now -> participation.reconsider(name));
  }

  /** See {@link ClientStates#sawHolder}. */
  final void sawHolder(String name, long token) {
    step(now -> participation.sawHolder(name, token, now));
  }

  /**
   * Does what is due.
   *
   * @return when there is more to do, if nothing happens before
   */
  long turn() {
    try {
      return needsRepair && !repair()
          ? clock.getAsLong() + REPAIR_INTERVAL.toNanos()
          : doWhatIsDue();
    } catch (Error halfDone) {
      needsRepair = true;
      throw halfDone;
    }
  }

  /**
   * Brings the session, the states and the elections into line again (rule S5). An error can end
   * any step halfway. No request is sent before the repair, so the leases run out if it keeps
   * failing.
   *
   * @return false while a request is open, whose answer would not fit the repaired session
   */
  private boolean repair() {
    boolean isQuiet = openRequests.get() == 0;
    takeNews();
    try (var _ = monitor.enter()) {
      if (isQuiet) {
        forgetRequests();
      }
      participation.repair(this::heldToken, clock.getAsLong());
    }
    advance();
    elections().forEach(this::tellMissedChange);
    if (isQuiet) {
      partitions.forgetRequests();
      followed.forgetRequest();
      demanded.repair();
      elections().forEach(election -> risks.set(election, Long.MIN_VALUE));
      needsRepair = false;
    }
    return isQuiet;
  }

  private void tellMissedChange(LeasedElection election) {
    Glance glance = glance(election);
    long told = election.toldToken();
    if (told != Numbered.NONE && !(glance.leads() && glance.term() == told)) {
      carryOut(new ClientEffect.Ended<>(election, told, LossReason.LOST_MAJORITY));
    }
    if (glance.leads() && glance.term() != told) {
      carryOut(new ClientEffect.Began<>(election, glance.term()));
    }
  }

  private void takeNews() {
    Runnable next;
    while ((next = news.poll()) != null) {
      next.run();
    }
  }

  private long doWhatIsDue() {
    takeNews();
    advance();
    long listAtNanos = Math.min(partitions.turn(), demanded.turn());
    boolean isSilent;
    try (var _ = monitor.enter()) {
      isSilent = participation.isSilent();
    }
    long wakeUp = Math.min(exchange(isSilent), listAtNanos);
    wakeUp = Math.min(wakeUp, Math.min(followed.turn(), sweep.turn()));
    // The session may have found that a lease is over, and may have more to say after that.
    boolean hasChanged = advance();
    warn();
    try (var _ = monitor.enter()) {
      wakeUp = Math.min(wakeUp, participation.wakeUpAtNanos());
      hasChanged |= isSilent != participation.isSilent();
    }
    hasChanged |= !news.isEmpty() || demanded.hasNews();
    return hasChanged ? clock.getAsLong() : Math.min(wakeUp, risks.nextNanos());
  }

  /**
   * Carries out the effects of everything that has happened. On the keeper's thread.
   *
   * @return whether there were any
   */
  final boolean advance() {
    List<ClientEffect<LeasedElection>> effects;
    try (var _ = monitor.enter()) {
      effects = participation.advance(clock.getAsLong());
    }
    effects.forEach(this::carryOut);
    // Afterwards, or a task could begin before its leadership is announced.
    renewed.forEach(LeasedElection::renewed);
    renewed.clear();
    return !effects.isEmpty();
  }

  private void carryOut(ClientEffect<LeasedElection> effect) {
    switch (effect) {
      case ClientEffect.Began<LeasedElection> began -> {
        LeasedElection election = began.election();
        say(
            election.isEntered ? levelOf(election.name()) : Level.DEBUG,
            "leads " + ElectionName.shown(election.name()) + ", with token " + began.token());
        election.acquired(began.token());
        risks.set(election, Long.MIN_VALUE);
      }
      case ClientEffect.Ended<LeasedElection> ended -> {
        String name = ended.election().name();
        risks.remove(ended.election());
        if (ended.election().isEntered || ended.reason() == LossReason.LOST_MAJORITY) {
          logLoss(name, ended.reason());
        }
        ended
            .election()
            .lost(ended.token(), ended.reason())
            .whenComplete(
                (done, failure) ->
                    step(now -> participation.workStopped(name, ended.token(), now)));
      }
      case ClientEffect.DrainBegan<LeasedElection> drain ->
          drain.election().drainBegan(drain.deadlineNanos());
      case ClientEffect.DeadlineLifted<LeasedElection> lifted -> {
        lifted.election().drainEnded(false);
        say(
            Level.INFO,
            "has recovered, and keeps "
                + ElectionName.shown(lifted.election().name())
                + " until its running work has ended");
      }
      case ClientEffect.DrainEnded<LeasedElection> drain ->
          drain.election().drainEnded(drain.isTimedOut());
      case ClientEffect.Left<LeasedElection> left -> left.election().end();
      case ClientEffect.Refused<LeasedElection> refused -> {
        String refusal = refusal(refused.election().name(), refused.reason());
        if (!refusal.equals(refused.election().refusal) && remember(refusals, refusal)) {
          warn(refusal);
        }
        refused.election().refusal = refusal;
        refused.election().wakeLock();
      }
      case ClientEffect.TooSlow<LeasedElection> slow ->
          warn(
              "offers "
                  + ElectionName.shown(slow.election().name())
                  + " to other replicas, because its renewals keep coming too late; check the"
                  + " connection to the server, or raise the ttl (election.client.ttl)");
      case ClientEffect.Offered<LeasedElection> offer -> {
        offer.election().offered();
        warn(
            "offers "
                + ElectionName.shown(offer.election().name())
                + " to other replicas, because "
                + offer.cause()
                + "; it leads on if none takes over");
      }
      case ClientEffect.OfferPostponed<LeasedElection> offer ->
          warn(
              "keeps "
                  + ElectionName.shown(offer.election().name())
                  + " for "
                  + (TimeUnit.NANOSECONDS.toSeconds(offer.nanos()) + 1)
                  + " s more, although "
                  + offer.cause()
                  + "; it has recently offered the name for the same reason");
      case ClientEffect.LookUp<LeasedElection> look -> followed.lookUp(look.election());
      case ClientEffect.OnlyLocksLeft<LeasedElection> _ -> drainedAllButLocks.complete(null);
      case ClientEffect.Closed<LeasedElection> _ -> {
        watched().forEach(LeasedElection::end);
        // The calls that wait get their answer before the thread ends.
        demanded.turnAll();
        drained.complete(null);
      }
    }
  }

  /** Describes a refusal by the server. The keys of a lock share one text, and so one warning. */
  static String refusal(String name, String reason) {
    String shown = KeyedNames.isKey(name) ? "the keys of " + KeyedNames.lockOf(name) : name;
    return "cannot stand for " + ElectionName.shown(shown) + ": " + reason;
  }

  private void warn() {
    for (LeasedElection election : risks.due(clock.getAsLong())) {
      risks.set(election, election.lookAtRisk(leaseNanos() / 2));
    }
  }

  /** Adds a text to the latest ones, and returns whether it is new. */
  private static boolean remember(Set<String> texts, String text) {
    boolean isNew = texts.add(text);
    if (texts.size() > MOST_REMEMBERED) {
      texts.remove(texts.iterator().next());
    }
    return isNew;
  }

  /** Something keeps the client from taking part. On the keeper's thread. */
  final void hasTrouble(String cause) {
    // One outage fails the request of each name.
    boolean isKnown =
        troubles.stream().map(LeaseKeeper::withoutName).anyMatch(withoutName(cause)::equals);
    if (remember(troubles, cause)) {
      report(isKnown ? Level.INFO : Level.WARNING, cause + "; retrying");
    }
  }

  private static String withoutName(String cause) {
    return cause.replaceFirst("^election \\S+: ", "");
  }

  /** Whoever grants the leases has answered. On the keeper's thread. */
  final void hasNoTrouble() {
    if (!troubles.isEmpty()) {
      troubles.clear();
      say(Level.INFO, "requests for leases succeed again");
    }
  }

  /** On the keeper's thread. */
  final void warn(String word) {
    report(Level.WARNING, word);
  }

  /** Also tells the listener for trouble. On the keeper's thread. */
  final void report(Level level, String word) {
    say(level, word);
    troubleListener.accept(word);
  }

  /** Says something once; said again right after, it is no news. On the keeper's thread. */
  final void say(Level level, String word) {
    if (!word.equals(lastWord)) {
      lastWord = word;
      LOG.log(level, () -> String.format(Locale.ROOT, "client %s: %s", client.name(), word));
    }
  }
}
