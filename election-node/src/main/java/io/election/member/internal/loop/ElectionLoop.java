package io.election.member.internal.loop;

import io.election.api.Configuration;
import io.election.api.Election;
import io.election.api.ElectionMonitor;
import io.election.api.Leader;
import io.election.api.LeaderChanged;
import io.election.api.LeadershipAcquired;
import io.election.api.LeadershipLost;
import io.election.api.Member;
import io.election.api.MembersChanged;
import io.election.api.Role;
import io.election.api.named.NamedRequestHandler;
import io.election.api.store.ElectionStore;
import io.election.api.transport.Bequest;
import io.election.api.transport.PeerRequest;
import io.election.api.transport.PeerRequestHandler;
import io.election.api.transport.PeerResponse;
import io.election.api.transport.PeerTransport;
import io.election.api.transport.Refusal;
import io.election.api.transport.Sender;
import io.election.api.transport.TimeoutNowResponse;
import io.election.api.transport.TransferToken;
import io.election.engine.Effect;
import io.election.engine.ElectionStateMachine;
import io.election.engine.Heirs;
import io.election.engine.Input;
import io.election.engine.RestoredState;
import io.election.engine.Supersession;
import io.election.engine.View;
import io.election.engine.driver.ElectionMeter;
import io.election.engine.driver.LoopControl;
import io.election.engine.driver.MachineDriver;
import io.election.engine.driver.NamedTally;
import io.election.engine.loop.Container;
import io.election.engine.named.NamedEffect;
import io.election.engine.named.NamedElections;
import io.election.tasks.internal.work.ApplicationThreads;
import io.election.tasks.internal.work.ApplicationWork;
import io.election.tasks.internal.work.HeldUp;
import io.election.tasks.internal.work.LeaderCalls;
import io.election.tasks.internal.work.ListenerFailures;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Runs one node's election in real time: a {@link LoopThread} turns the {@link MachineDriver}, and
 * the effects are carried out by whichever thread may take its time for them (rule S3).
 *
 * <p>All public methods may be called by any thread and return at once, but {@link #close}, which
 * waits a bounded time.
 */
public final class ElectionLoop implements PeerRequestHandler, AutoCloseable {

  private final NodeDescription node;
  private final Sender self;
  private final PeerTransport transport;
  private final LongSupplier clock;
  private final InstantSource wallClock = InstantSource.system();
  private final MachineDriver driver;
  private final ApplicationThreads threads;
  private final ApplicationWork work;
  private final LiveElection election;
  private final Addresses addresses;
  private final AddressCheck addressCheck;
  private final ElectionLog log;
  private final ElectionMeter meter;
  private final ElectionCourse course;
  private final StoreWriter storeWriter;
  private final LoopThread thread;
  private final boolean sharesThreads;
  private final LoopWatchdog watchdog;
  private long lastSequence;
  private @Nullable ReportedDrain drain;

  /** The drain that the log reports until {@code over} completes. */
  private record ReportedDrain(CompletableFuture<Void> over, long untilNanos) {}

  private volatile Consumer<@Nullable Supersession> supersessions = supersession -> {};

  /**
   * Prepares a node; {@link #start} sets it going. The store and the transport stay the caller's to
   * close, after this.
   *
   * @param node which node, among whom
   * @param restored what the store remembers
   * @param store where term and vote are kept
   * @param transport how to reach the peers
   * @param meter counts what this node goes through
   * @param random for election timeouts and this process's incarnation
   * @param container runs what the application hands in
   * @param environment the clock and the log
   */
  public ElectionLoop(
      NodeDescription node,
      RestoredState restored,
      ElectionStore store,
      PeerTransport transport,
      ElectionMeter meter,
      RandomGenerator random,
      Container container,
      LoopEnvironment environment) {
    this.node = node;
    this.transport = transport;
    this.sharesThreads = transport.sharesThreads();
    this.clock = environment.clock();
    this.self = restored.sender(node.clusterId(), node.nodeId(), random.nextLong(Long.MAX_VALUE));
    ElectionStateMachine machine =
        new ElectionStateMachine(
            self,
            node.timings(),
            node.priority(),
            restored,
            random,
            clock.getAsLong(),
            node.named().limits().longestTable());
    this.driver =
        new MachineDriver(
            machine,
            new NamedElections(node.named()),
            clock,
            wallClock,
            this::unavailable,
            HeldUp::new,
            CompletableFuture::runAsync,
            new Surroundings());
    this.thread = new LoopThread("election-" + environment.name(), driver, clock, this::ended);
    this.threads =
        new ApplicationThreads(
            environment.name(),
            "node " + node.nodeId(),
            clock,
            node.timings().timeoutMax(),
            container);
    this.work =
        new ApplicationWork(
            "the cluster",
            true,
            driver.shown(),
            threads,
            driver::leaseNanos,
            nodeStarted(machine.view()),
            () -> driver.control().resign());
    this.addresses = new Addresses(node.members(), restored.state().configuration());
    this.addressCheck = new AddressCheck(self, addresses, transport, driver.control());
    this.election =
        new LiveElection(
            node,
            addresses,
            driver.shown(),
            work,
            driver::admit,
            new WorkLeases(driver::put, clock),
            driver.lastWill());
    this.log = new ElectionLog(node.nodeId(), addresses, environment.log());
    this.meter = meter;
    this.course = new ElectionCourse(meter);
    this.storeWriter = new StoreWriter(store, environment.name(), this::deliver);
    this.watchdog =
        new LoopWatchdog(
            node.nodeId(),
            thread::turning,
            driver.progress(),
            environment,
            driver.shown(),
            meter,
            node.timings().timeoutMax());
  }

  /**
   * Takes note that the transport may tell the others of this node's death. Call it before the
   * start.
   */
  public void expectCrashNotifications() {
    driver.lastWill().expectNotifications();
  }

  /**
   * Names who keeps for the next start that this node's cluster is superseded (rule B2). To be
   * called before {@link #start}.
   *
   * @param keeper may block; is given null when the cluster is not superseded any more
   */
  public void keepSupersessionBy(Consumer<@Nullable Supersession> keeper) {
    supersessions = keeper;
  }

  /** Returns the current list of members, at less cost than a status. */
  public Configuration configuration() {
    return driver.shown().view().configuration();
  }

  /** Returns why the last write or test of the store failed or was late, or null (rule T11). */
  public @Nullable String storeTrouble() {
    return driver.storeTrouble();
  }

  /** Applies rule L6 to this node. To be called before {@link #start}. */
  public void expectColdStart() {
    driver.put(new Input.StartedCold());
  }

  /** Sets the node going. To be called once. */
  public void start() {
    thread.start();
    watchdog.start();
  }

  /** Who leads, seen from this node. */
  public Election election() {
    return election;
  }

  /** The state of this node. */
  public ElectionMonitor monitor() {
    return election;
  }

  /** Takes in what clients ask about named elections. */
  public NamedRequestHandler named() {
    return driver.named();
  }

  /** What is counted of named elections. */
  public NamedTally namedTally() {
    return driver.tally();
  }

  /** Steers this node's election, also when it is about to stop. */
  public LoopControl control() {
    return driver.control();
  }

  /** Listeners that threw or hung, and leader tasks that failed. */
  public ListenerFailures listenerFailures() {
    return threads.failures();
  }

  /** How many leader's tasks this node leads without at present, since they failed. */
  public long missingTasks() {
    return work.missingTasks();
  }

  /** The calls for whose end a hand-over waits. */
  public LeaderCalls leaderCalls() {
    return work.calls();
  }

  @Override
  public CompletionStage<PeerResponse> handle(PeerRequest request) {
    CompletableFuture<PeerResponse> answer = new CompletableFuture<>();
    Consumer<PeerResponse> asker =
        response -> {
          if (response instanceof Refusal refusal) {
            log.refused(refusal);
            meter.messageRefused(refusal.reason());
          }
          answer.complete(response);
        };
    deliver(() -> driver.handle(request, asker));
    return answer;
  }

  private void deliver(Input input) {
    deliver(() -> driver.put(input));
  }

  private void deliver(Runnable delivery) {
    if (sharesThreads) {
      thread.deliverAndTurn(delivery);
    } else {
      delivery.run();
    }
  }

  @Override
  public CompletionStage<Boolean> hearLastWords(TransferToken token) {
    CompletableFuture<Boolean> answer = new CompletableFuture<>();
    driver.hearLastWords(
        token,
        response -> {
          boolean stands = response instanceof TimeoutNowResponse told && told.accepted();
          meter.lastWordsHeard(stands);
          answer.complete(stands);
        });
    return answer;
  }

  @Override
  public Refusal refuse(Refusal.Reason reason, String detail) {
    // N12: anybody may read this refusal, and the birth is a key of tickets.
    Configuration withoutBirth = Configuration.first(self.configuration().members());
    Sender sender =
        new Sender(
            self.clusterId(),
            self.protocolVersion(),
            self.nodeId(),
            self.incarnation(),
            withoutBirth);
    Refusal refusal = new Refusal(sender, reason, detail);
    log.refused(refusal);
    meter.messageRefused(reason);
    return refusal;
  }

  /** Gives leadership up and stops. Closing twice does no harm. */
  @Override
  public void close() {
    driver.put(new Input.Stop());
    thread.join();
    driver.close();
    watchdog.close();
    storeWriter.close();
    threads.close();
  }

  private void ended(@Nullable Throwable fault) {
    try {
      if (fault != null) {
        log.broken(fault);
      }
    } finally {
      watchdog.close();
      driver.end(
          fault == null
              ? null
              : "the election stopped because of an internal error; restart this node");
      work.stopWaiting();
    }
  }

  /** Carries effects out, each on the thread that may take its time for it (rule S3). */
  private final class Surroundings implements MachineDriver.Surroundings {

    @Override
    public void wake() {
      thread.wake();
    }

    @Override
    public void stepped(long nowNanos, View before, Input input, List<Effect> effects) {
      for (Effect effect : effects) {
        // The messages of this very step may go to a new member.
        if (effect instanceof Effect.MembersKnown known) {
          addresses.learn(known.configuration());
        }
      }
      addressCheck.stepped(input, driver.shown().view(), nowNanos);
      driver.shown().draining(driver.drainUntilNanos() != null);
      endReportOfDrain(nowNanos);
    }

    @Override
    public void messagesLeft() {
      View view = driver.shown().view();
      work.viewPublished();
      log.impediment(view.impediment());
      course.wentOn(view, clock.getAsLong());
    }

    @Override
    public void carryOut(Effect effect) {
      switch (effect) {
        case Effect.Store store -> storeWriter.write(store.state());
        case Effect.Superseded superseded ->
            storeWriter.writeBeside(() -> supersessions.accept(superseded.supersession()));
        case Effect.Send(int peer, PeerRequest request) -> send(addresses.of(peer), request);
        case Effect.LeadershipBegan began ->
            work.leadershipBegan(
                new LeadershipAcquired(
                    ++lastSequence, driver.shown().leadershipOf(began.term()), now()));
        case Effect.LeadershipEnded ended -> endWork(ended);
        case Effect.TableDropped _ -> log.tableDropped(NamedEffect.TableDropped.TOO_LARGE);
        case Effect.VoteDecided vote -> log.voteDecided(vote);
        case Effect.LeaderKnown known -> {
          log.leaderKnown(known);
          work.changed(leaderChanged(known));
        }
        case Effect.MembersKnown known -> {
          log.membersKnown(known.configuration());
          work.changed(
              new MembersChanged(
                  ++lastSequence, known.configuration(), known.term(), known.role(), now()));
        }
        case Effect.Reply _,
            Effect.ScheduleWakeUp _,
            Effect.MembersChangeEnded _,
            Effect.TableWanted _,
            Effect.TableInherited _,
            Effect.HeirsNamed _,
            Effect.HandOverEnded _ -> {}
      }
    }

    @Override
    public CompletionStage<Void> keep(@Nullable Heirs heirs) {
      return transport.bequeath(
          heirs == null
              ? null
              : new Bequest(
                  heirs.token().afterDeath(),
                  heirs.ids().stream().map(addresses::of).toList(),
                  Duration.ofNanos(node.timings().askedNanos())));
    }

    @Override
    public void carryOut(NamedEffect effect) {
      switch (effect) {
        case NamedEffect.Conflict conflict -> log.conflict(conflict);
        case NamedEffect.TableDropped(String cause) -> log.tableDropped(cause);
        case NamedEffect.GrantsDelayed(long millis) -> log.grantsDelayed(millis);
        case NamedEffect.Warning(String text) -> log.namedWarning(text);
        case NamedEffect.Answer _,
            NamedEffect.Changed _,
            NamedEffect.LeaseCapWanted _,
            NamedEffect.TableWritten _,
            NamedEffect.TermUsedUp _ -> {}
      }
    }
  }

  private void endWork(Effect.LeadershipEnded ended) {
    CompletionStage<Void> stopped =
        work.leadershipEnded(
            new LeadershipLost(++lastSequence, ended.term(), Role.FOLLOWER, ended.reason(), now()));
    Long drainUntilNanos = driver.drainUntilNanos();
    if (drainUntilNanos != null) {
      ReportedDrain begun = new ReportedDrain(new CompletableFuture<>(), drainUntilNanos);
      drain = begun;
      stopped.thenRun(() -> begun.over().complete(null));
      work.reportDrain(begun.over(), drainUntilNanos);
    }
    stopped.thenRun(() -> driver.put(new Input.WorkStopped(ended.term())));
  }

  /** R4: a drain that ends with the lease neither waits nor reaches its timeout. */
  private void endReportOfDrain(long nowNanos) {
    if (drain != null && driver.drainUntilNanos() == null) {
      if (nowNanos < drain.untilNanos()) {
        drain.over().complete(null);
      }
      drain = null;
    }
  }

  private void send(Member peer, PeerRequest request) {
    CompletionStage<PeerResponse> answer;
    try {
      answer = transport.send(peer, request);
    } catch (RuntimeException failure) {
      log.unanswered(peer, request, failure);
      return;
    }
    answer.whenComplete(
        (response, failure) -> {
          if (failure != null) {
            addresses.unanswered(peer, failure);
            log.unanswered(peer, request, failure);
          } else {
            if (response instanceof Refusal refusal) {
              log.refusedBy(peer, refusal);
            }
            deliver(new Input.ResponseArrived(peer.id(), request, response));
          }
        });
  }

  private Refusal unavailable() {
    return new Refusal(
        self,
        Refusal.Reason.UNAVAILABLE,
        String.format(Locale.ROOT, "node %d is stopping or is overloaded", node.nodeId()));
  }

  private LeaderChanged nodeStarted(View first) {
    return new LeaderChanged(
        ++lastSequence, Optional.empty(), first.term(), first.role(), "the node started", now());
  }

  private LeaderChanged leaderChanged(Effect.LeaderKnown known) {
    Instant at = now();
    Optional<Leader> leader =
        Optional.ofNullable(known.leaderId())
            .map(
                id -> new Leader(String.valueOf(id), addresses.of(id).address(), known.term(), at));
    return new LeaderChanged(
        ++lastSequence, leader, known.term(), known.role(), known.reason(), at);
  }

  private Instant now() {
    return wallClock.instant();
  }
}
