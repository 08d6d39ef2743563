package io.election.engine.driver;

import io.election.api.HandOverResult;
import io.election.api.LeaderTask;
import io.election.api.LossReason;
import io.election.api.Role;
import io.election.api.named.NamedRequest;
import io.election.api.named.NamedRequestHandler;
import io.election.api.named.NamedResponse;
import io.election.api.transport.PeerRequest;
import io.election.api.transport.PeerResponse;
import io.election.api.transport.TransferToken;
import io.election.engine.Effect;
import io.election.engine.ElectionStateMachine;
import io.election.engine.Heirs;
import io.election.engine.Input;
import io.election.engine.View;
import io.election.engine.named.NamedEffect;
import io.election.engine.named.NamedElections;
import io.election.engine.named.NamedInput;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Drives one node's state machine, without a thread of its own: what goes first, what is shown
 * before it is acted upon, and what those get who ask a node that stops. {@code ElectionLoop} turns
 * it in real time and a simulation in virtual time, so what the simulation proves holds for both.
 *
 * <p>One thread at a time starts, turns and ends it. Everything else may be called by any thread
 * and returns at once.
 */
public final class MachineDriver {

  private final ElectionStateMachine machine;
  private final LongSupplier clock;
  private final Surroundings surroundings;
  private final PublishedView shown;
  private final OpenQuestions<PeerResponse> requests;
  private final LoopControl control;
  private final NamedDriver named;
  private final LastWill lastWill;
  private final LoopProgress progress = new LoopProgress();
  private final Queue<Input> inbox = new ConcurrentLinkedQueue<>();
  private final Deque<Input> forElection = new ArrayDeque<>();
  private final Queue<NamedInput> forNamed = new ArrayDeque<>();
  private long nowNanos;
  private volatile boolean stopped;
  private volatile long leaseNanos;
  private volatile @Nullable String storeTrouble;

  /** The term of the leadership whose begin was told and whose end was not. */
  private @Nullable Long toldTerm;

  /** What a driver acts on. */
  public interface Surroundings {

    /** There is something in the inbox: the driver is to be turned soon. Called by any thread. */
    void wake();

    /**
     * An input was taken in. What may be seen now is shown already, the effects are yet to come.
     * Called by the thread that turns.
     *
     * @param nowNanos what the clock showed then
     * @param before what could be seen before
     */
    void stepped(long nowNanos, View before, Input input, List<Effect> effects);

    /**
     * The writes and messages of a step have left, and its other effects are yet to come. Called by
     * the thread that turns.
     */
    default void messagesLeft() {}

    /**
     * Does what is wanted. A reply, the end of a hand-over and a wake-up are the driver's own to
     * carry out; these are told here when they are done. Called by the thread that turns.
     */
    void carryOut(Effect effect);

    /**
     * Has somebody outside of this process keep who may lead at once if it dies, and tell them then
     * (rule H5). Called by any thread, and returns at once.
     *
     * @param heirs null if nobody may
     * @return completes when those from before will not be told
     */
    CompletionStage<Void> keep(@Nullable Heirs heirs);

    /**
     * Named elections want this done. An answer, a change that is watched and what concerns the
     * election are the driver's own to carry out; these are told here before they are. Called by
     * the thread that turns.
     */
    void carryOut(NamedEffect effect);
  }

  /**
   * Prepares to drive.
   *
   * @param machine a machine that has not been started
   * @param elections the named elections, which go by the same clock
   * @param clock its monotonic clock; safe for use by any thread
   * @param wallClock shown to people
   * @param unavailable the answer to a request that this node can't answer
   * @param futures creates the result of a hand-over, for which the work may wait (rule R3)
   * @param elsewhere runs what hangs on the result of a hand-over
   * @param surroundings what it acts on
   */
  public MachineDriver(
      ElectionStateMachine machine,
      NamedElections elections,
      LongSupplier clock,
      InstantSource wallClock,
      Supplier<? extends PeerResponse> unavailable,
      Supplier<CompletableFuture<HandOverResult>> futures,
      Executor elsewhere,
      Surroundings surroundings) {
    this.machine = machine;
    this.clock = clock;
    this.surroundings = surroundings;
    this.shown = new PublishedView(clock, wallClock, machine.view());
    this.requests = new OpenQuestions<>(unavailable, Runnable::run);
    this.control = new LoopControl(this::put, elections.longestTtlMillis(), futures, elsewhere);
    this.named = new NamedDriver(elections, clock, surroundings::wake);
    this.leaseNanos = machine.leaseNanos();
    this.lastWill = new LastWill(surroundings::keep);
  }

  /** What may be seen of the node. */
  public PublishedView shown() {
    return shown;
  }

  /** Steers the node. */
  public LoopControl control() {
    return control;
  }

  /** Takes in what clients ask about named elections. */
  public NamedRequestHandler named() {
    return named;
  }

  /** Who may lead at once if this process dies. */
  public LastWill lastWill() {
    return lastWill;
  }

  /** What is counted of named elections. */
  public NamedTally tally() {
    return named.tally();
  }

  /**
   * The task as it may run: one that outlives this process needs long leases, and no heirs (rules
   * A3, H5).
   */
  public LeaderTask admit(LeaderTask task) {
    if (task.outlivesThisProcess()) {
      put(new Input.WorkElsewhereExpected());
    }
    return lastWill.guard(task);
  }

  /** The length of a lease that was just renewed. */
  public long leaseNanos() {
    return leaseNanos;
  }

  /** Returns {@link ElectionStateMachine#storeTrouble} as of the last step. */
  public @Nullable String storeTrouble() {
    return storeTrouble;
  }

  /** When the present drain ends at the latest, if there is one. For the thread that turns. */
  public @Nullable Long drainUntilNanos() {
    return machine.drainUntilNanos();
  }

  /** How far the thread that turns it is. */
  public LoopProgress progress() {
    return progress;
  }

  /** Whether it takes nothing in any more. */
  public boolean hasStopped() {
    return stopped;
  }

  /** When it is to be turned, whatever arrives until then. */
  public long wakeUpAtNanos() {
    return Math.min(progress.wakeUpAtNanos(), named.wakeUpAtNanos());
  }

  /** Something happens to the node. */
  public void put(Input input) {
    inbox.add(input);
    surroundings.wake();
  }

  /**
   * A peer asks.
   *
   * @param asker takes the answer once; usually on the thread that turns, and it may not hold that
   *     up
   */
  public void handle(PeerRequest request, Consumer<? super PeerResponse> asker) {
    requests.ask(exchange -> put(new Input.RequestArrived(exchange, request)), asker);
  }

  /**
   * Somebody tells this node that a leader is dead (rule H5).
   *
   * @param asker takes the answer once; usually on the thread that turns, and it may not hold that
   *     up
   */
  public void hearLastWords(TransferToken token, Consumer<? super PeerResponse> asker) {
    requests.ask(exchange -> put(new Input.LastWordsHeard(exchange, token)), asker);
  }

  /**
   * A client asks about named elections.
   *
   * @param principal as whom it has logged in; empty if nobody has to
   * @param asker takes the answer once; usually on the thread that turns, and it may not hold that
   *     up
   */
  public void ask(String principal, NamedRequest request, Consumer<? super NamedResponse> asker) {
    named.ask(principal, request, asker);
  }

  /** Starts the machine. To be called once, before the first turn. */
  public void start() {
    List<Effect> effects = machine.start();
    shown.publish(machine.view());
    carryOut(effects);
  }

  /**
   * Takes in what has arrived and does what is due.
   *
   * <p>What has arrived goes before what is due: after a pause, a heartbeat that waits in the inbox
   * beats the election timeout.
   */
  public void turn() {
    turnElection();
    while (!stopped && named.isDue(clock)) {
      nowNanos = clock.getAsLong();
      forNamed.add(named.next(nowNanos));
      settle();
      // N20: a heartbeat never waits behind them.
      turnElection();
    }
  }

  /** The same without the requests of clients, which can take long. */
  public void turnElection() {
    for (int waiting = inbox.size(); waiting > 0 && !stopped; waiting--) {
      take(inbox.remove());
    }
    if (!stopped && clock.getAsLong() >= progress.wakeUpAtNanos()) {
      take(new Input.WakeUp());
    }
  }

  private void take(Input input) {
    forElection.add(input);
    settle();
    if (input instanceof Input.Stop) {
      end(null);
    }
  }

  /**
   * Steps the machines, one at a time, until neither has an input for the other. The election goes
   * first, and the inbox waits: a wish for a lease cap holds only for the state in which it was
   * made, and would later lower the cap below leases that were granted meanwhile (rule N4).
   */
  private void settle() {
    progress.begin();
    while (!forElection.isEmpty() || !forNamed.isEmpty()) {
      if (forElection.isEmpty()) {
        stepNamed(forNamed.remove());
      } else {
        stepElection(forElection.remove());
      }
    }
    progress.end();
  }

  /** Publishes the view first: no message may tell of an end that {@code isLeader()} denies. */
  private void stepElection(Input input) {
    View before = shown.view();
    nowNanos = clock.getAsLong();
    List<Effect> effects = machine.step(nowNanos, input);
    View after = machine.view();
    shown.drainLease(machine.drainLeaseUntilNanos());
    if (shown.publish(after)) {
      // D12: any other step would publish the lease again.
      forElection.addFirst(new Input.LeaseSeenOver(after.term()));
    }
    leaseNanos = machine.leaseNanos();
    storeTrouble = machine.storeTrouble();
    surroundings.stepped(nowNanos, before, input, effects);
    carryOut(effects);
    if (named.isConcernedBy(machine.mandate())) {
      forNamed.add(new NamedInput.WakeUp());
      if (after.configuration().members().size() > before.configuration().members().size()) {
        forNamed.add(new NamedInput.MemberAdded());
      }
    }
  }

  /** N1: with the time and the lease of the election. */
  private void stepNamed(NamedInput input) {
    long before = named.wakeUpAtNanos();
    named.step(nowNanos, machine.mandate(), input).forEach(this::carryOut);
    if (named.wakeUpAtNanos() != before) {
      surroundings.carryOut(new Effect.ScheduleWakeUp(wakeUpAtNanos()));
    }
  }

  private void carryOut(NamedEffect effect) {
    surroundings.carryOut(effect);
    switch (effect) {
      case NamedEffect.LeaseCapWanted(long millis) ->
          forElection.add(new Input.LeaseCapWanted(millis));
      case NamedEffect.TableWritten(String text, boolean last) ->
          forElection.add(new Input.TableWritten(text, last));
      case NamedEffect.TermUsedUp _ -> control.resign();
      case NamedEffect.Answer _,
          NamedEffect.Changed _,
          NamedEffect.Conflict _,
          NamedEffect.TableDropped _,
          NamedEffect.GrantsDelayed _,
          NamedEffect.Warning _ ->
          named.carryOut(effect);
    }
  }

  /** The disk and the peers start their work before anything is logged, counted or announced. */
  private void carryOut(List<Effect> effects) {
    for (Effect effect : effects) {
      if (isUrgent(effect)) {
        carryOut(effect);
      }
    }
    surroundings.messagesLeft();
    for (Effect effect : effects) {
      if (!isUrgent(effect)) {
        carryOut(effect);
      }
    }
  }

  private static boolean isUrgent(Effect effect) {
    return effect instanceof Effect.Store
        || effect instanceof Effect.Send
        || effect instanceof Effect.Reply;
  }

  private void carryOut(Effect effect) {
    switch (effect) {
      case Effect.Reply reply -> requests.answer(reply.exchange(), reply.response());
      case Effect.HandOverEnded handOver -> control.ended(handOver);
      case Effect.MembersChangeEnded change -> control.ended(change);
      case Effect.ScheduleWakeUp(long atNanos) -> progress.scheduleWakeUp(atNanos);
      case Effect.TableWanted wish ->
          forNamed.add(new NamedInput.TableWanted(wish.isFirst(), wish.workHasStopped()));
      case Effect.TableInherited table ->
          forNamed.add(new NamedInput.TableInherited(table.parts()));
      case Effect.LeaderKnown known -> {
        if (known.leaderId() != null && known.role() != Role.LEADER) {
          forNamed.add(new NamedInput.OtherLeaderKnown());
        }
      }
      case Effect.HeirsNamed named -> lastWill.name(named.heirs());
      case Effect.LeadershipBegan(long term) -> toldTerm = term;
      case Effect.LeadershipEnded _ -> toldTerm = null;
      case Effect.Store _,
          Effect.Send _,
          Effect.VoteDecided _,
          Effect.MembersKnown _,
          Effect.Superseded _,
          Effect.TableDropped _ -> {}
    }
    surroundings.carryOut(effect);
  }

  /**
   * The node takes no part any more. What was told counts, not what the machine says: it may have
   * broken in the middle of a step. Ending twice does no harm.
   *
   * @param failure why; null if the node was told to stop
   */
  public void end(@Nullable String failure) {
    stopped = true;
    shown.withdraw(failure);
    if (toldTerm != null) {
      carryOut(new Effect.LeadershipEnded(toldTerm, LossReason.STOPPED));
    }
    close();
  }

  /**
   * Takes nothing in any more and refuses whoever waits for an answer or asks later. For a node
   * that was never started, whose thread is held up or whose process is gone.
   */
  public void close() {
    stopped = true;
    requests.close();
    named.close();
    control.close();
  }
}
