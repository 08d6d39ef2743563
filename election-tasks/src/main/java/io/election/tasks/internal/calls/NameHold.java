package io.election.tasks.internal.calls;

import io.election.api.Election;
import io.election.api.Leadership;
import io.election.api.NotLeaderException.Reason;
import io.election.api.internal.KeyedNames;
import io.election.api.internal.LeadershipView;
import io.election.api.log.QueuedLogger;
import io.election.tasks.internal.work.LeaderCalls;
import io.election.tasks.schedule.RunLock;
import io.election.tasks.schedule.RunLock.Need;
import io.election.tasks.schedule.RunLock.Place;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Holds a lock for a run or a direct call, until its last inner call has ended (rule O7). The hold
 * of a direct call also serves its siblings, one after the other, and lasts until their transaction
 * has ended. The calls in its {@link AsyncQueue} come last. The job machine asks for the name of a
 * run, so its hold only has calls.
 *
 * <p>The monitor of its {@link NameLock} guards it. Safe for use by any thread.
 */
final class NameHold {
  private enum State {
    /** Its first call waits for the name. */
    ASKING,
    /** It has the name. */
    HELD,
    /** An outage has ended its lease, and it asks for the name to keep others out (rule O2). */
    ASKING_AGAIN,
    /** Its code may hang, so it excludes only the work of this replica (rule O2). */
    LOST,
    /** The name was taken from it on purpose, so it excludes nothing (rule O8). */
    FREED,
    /** It has no call any more. */
    ENDED
  }

  final NameLock lock;

  /** Its rank among the holds of direct calls. */
  final long arrival;

  /** Completes when it has ended. */
  final CompletableFuture<Void> ended = new CompletableFuture<>();

  /** Completes when the server knows that, the name serves other work, or nobody waits. */
  final CompletableFuture<Void> released = new CompletableFuture<>();

  final AsyncQueue asyncCalls;

  /** Stays empty unless the name is that of a key. */
  final KeyFence.Rows fences = new KeyFence.Rows();

  private final RunLock monitor;

  /** Null for a run. */
  private final RunLock.@Nullable Entrant member;

  private final @Nullable Object context;
  private final SequencedSet<CallRequest> waiting = new LinkedHashSet<>();
  private final List<CallRequest> answered = new ArrayList<>();

  /** The present call and its inner calls, as far as they have not ended. */
  private final Set<GuardedCall> calls = new LinkedHashSet<>();

  /** When its first caller got the name; null before that, and after the meter was told. */
  private final AtomicReference<@Nullable Long> heldNanos = new AtomicReference<>();

  private volatile boolean isMeasured;
  private volatile State state;
  private List<GuardedCall> toStop = List.of();

  /** The thread whose transaction it waits for. */
  private @Nullable Object transaction;

  /** The grant whose token its calls have, and the grant that it holds now. */
  private @Nullable Leadership first;

  private @Nullable Leadership latest;
  private @Nullable Election election;
  private @Nullable CompletableFuture<Void> drainHold;
  private volatile long lookedNanos;

  /** That of its latest call that is no inner one. */
  private String description = "";

  /** Makes the hold of a direct call, which must {@linkplain #add add} its request next. */
  NameHold(NameLock lock, @Nullable Object context) {
    this.lock = lock;
    this.monitor = lock.runs();
    this.asyncCalls = new AsyncQueue(this);
    this.context = context;
    this.arrival = lock.holds.nextArrival();
    this.member = monitor.joinAsCall();
    this.state = State.ASKING;
  }

  /** Makes the hold of a run that begins. */
  NameHold(NameLock lock, GuardedCall run) {
    this.lock = lock;
    this.monitor = lock.runs();
    this.asyncCalls = new AsyncQueue(this);
    this.context = null;
    this.arrival = -1;
    this.member = null;
    this.state = State.HELD;
    attach(run);
  }

  // The calls

  /** Returns whether the calls of this thread or this context are siblings of its own. */
  @SuppressWarnings("ReferenceEquality") // Two contexts with equal entries are not shared.
  boolean isSharedWith(Object thread, @Nullable Object other) {
    return excludesOthers() && (thread.equals(transaction) || (other != null && other == context));
  }

  boolean isKeptFor(Object thread) {
    return state == State.HELD && thread.equals(transaction);
  }

  /** Queues a request, and returns whether a sibling is ahead of it. */
  @SuppressWarnings("FutureReturnValueIgnored") // The caller has the outcome.
  boolean add(CallRequest request) {
    calls.removeIf(GuardedCall::hasEnded);
    boolean followsSibling = !calls.isEmpty() || !waiting.isEmpty();
    request.hold = this;
    request.waits = followsSibling;
    waiting.add(request);
    // A subscriber cancels the future itself.
    request.answer.whenComplete(
        (_, cancellation) -> {
          if (cancellation != null) {
            withdrawn(request);
          }
        });
    if (lock.campaign.isOver() && state == State.ASKING) {
      answer(request, request.denied(lock.left(request.description)));
    } else if (state == State.ASKING) {
      request.waits = true;
      lock.deadlines.add(request);
      show(Place.NOWHERE, Need.NAME);
    }
    return followsSibling;
  }

  private void withdrawn(CallRequest request) {
    try (var _ = monitor.enter()) {
      dequeue(request);
    }
    lock.campaign.wake();
  }

  /**
   * The next holder would otherwise not see the writes of the calling thread's transaction.
   *
   * @return whether it waits for a transaction now, and did not before
   */
  boolean keepForTransaction() {
    try (var _ = monitor.enter()) {
      if (transaction != null || state == State.ENDED) {
        return false;
      }
    }
    CompletionStage<Void> end = lock.container.transactionEnd().orElse(null);
    if (end != null) {
      setTransaction(lock.campaign.caller());
      TransactionEnd.keep(end, this, () -> setTransaction(null));
    }
    return end != null;
  }

  /** Undoes {@link #keepForTransaction} for a call whose work never began. */
  void leaveTransaction() {
    setTransaction(null);
  }

  private void setTransaction(@Nullable Object thread) {
    try (var _ = monitor.enter()) {
      lock.holds.unshare(this, transaction);
      transaction = thread;
      if (excludesOthers()) {
        lock.holds.share(this, thread);
      }
    }
    settle();
  }

  /** Begins a call inside another one. Returns null if that and all its inner calls have ended. */
  @Nullable GuardedCall inner(GuardedCall around, Election same, String description) {
    try (var _ = monitor.enter()) {
      if (!serves(around)) {
        return null;
      }
      GuardedCall inner = around.inner(same, description);
      attach(inner);
      return inner;
    }
  }

  /** Returns whether the outermost call around this one, or any call inside that, goes on. */
  boolean serves(GuardedCall call) {
    try (var _ = monitor.enter()) {
      return calls.stream()
          .anyMatch(each -> each.outermost.equals(call.outermost) && !each.hasEnded());
    }
  }

  /** Returns whether it serves a call, or has asynchronous calls that wait. */
  boolean hasWorkOf(GuardedCall call) {
    try (var _ = monitor.enter()) {
      return serves(call) || asyncCalls.keepsName();
    }
  }

  /** Returns whether it still has work. To be called under the monitor, before {@link #settle}. */
  boolean goesOn() {
    goOn();
    return state != State.ENDED;
  }

  /** Returns whether the name is held for this call, or for its transaction. */
  boolean covers(GuardedCall call) {
    try (var _ = monitor.enter()) {
      return serves(call) || (transaction != null && state != State.ENDED);
    }
  }

  void attach(GuardedCall call) {
    call.belongTo(this);
    calls.add(call);
    call.onEnd(() -> ended(call));
  }

  private void ended(GuardedCall call) {
    try (var _ = monitor.enter()) {
      calls.remove(call);
      if (calls.stream().anyMatch(other -> !other.stop.isCancelled())) {
        return;
      }
    }
    settle();
  }

  /** Begins the next sibling or ends the hold, if that is due. */
  void settle() {
    try (var _ = monitor.enter()) {
      goOn();
    }
    Long since = state == State.ENDED ? heldNanos.getAndSet(null) : null;
    if (since != null && isMeasured) {
      lock.campaign.meter().held(lock.name, lock.campaign.nanos() - since);
    }
    deliver();
  }

  /** Measures the hold from now on, unless an earlier sibling has begun that. */
  void measureFrom(long now) {
    isMeasured = true;
    showFrom(now);
  }

  /** Shows the hold to operators from now on. Of several keys, the meter hears only of one. */
  void showFrom(long now) {
    heldNanos.compareAndSet(null, now);
  }

  private void goOn() {
    calls.removeIf(GuardedCall::hasEnded);
    while (!waiting.isEmpty()) {
      CallRequest next = waiting.getFirst();
      if (next.answer.isDone()) {
        dequeue(next);
      } else if (state == State.ASKING) {
        break;
      } else if (!LeadershipView.lasts(Objects.requireNonNull(first))) {
        String cause = "an earlier call of its transaction or context has lost " + lock.name;
        answer(next, next.denied(CallDenial.of(next.description, cause, Reason.LEASE_LOST)));
      } else if (calls.isEmpty()) {
        GuardedCall call = next.begun(new CallLease.OfLock(this, first));
        description = next.description;
        attach(call);
        answer(next, call);
      } else {
        break;
      }
    }
    boolean awaitsCommit = transaction != null && state != State.ASKING;
    asyncCalls.advance(isIdle(awaitsCommit), state == State.FREED);
    if (state == State.FREED || (isIdle(awaitsCommit) && !asyncCalls.keepsName())) {
      state = calls.isEmpty() ? State.ENDED : State.FREED;
      if (member != null) {
        member.leave();
        lock.holds.unshare(this, transaction);
        lock.holds.unshare(this, HoldQueue.keyOf(context));
      }
    }
    // A run lasts as long as its hold, and the job's firings are skipped meanwhile.
    if (lock.cancelled.note(this, state == State.FREED ? Set.of() : calls)
        && (member == null || !waiting.isEmpty() || monitor.isAwaited())) {
      lock.cancelled.reportDelay();
    }
  }

  private boolean isIdle(boolean awaitsCommit) {
    return calls.isEmpty() && waiting.isEmpty() && !awaitsCommit;
  }

  private void answer(CallRequest request, GuardedCall call) {
    request.decided = call;
    answered.add(request);
    dequeue(request);
  }

  private void dequeue(CallRequest request) {
    lock.holds.wake(this);
    if (state == State.ASKING) {
      lock.deadlines.remove(request);
    }
    waiting.remove(request);
  }

  /** Not under the monitor, since it runs the code of callers. */
  void deliver() {
    List<CallRequest> due;
    List<GuardedCall> stopped;
    CompletableFuture<Void> awaited;
    try (var _ = monitor.enter()) {
      due = List.copyOf(answered);
      stopped = toStop;
      toStop = List.of();
      awaited = drainHold;
    }
    for (CallRequest request : due) {
      GuardedCall call = Objects.requireNonNull(request.decided);
      boolean isUnwanted = !request.answer.complete(call) && request.answer.isCancelled();
      try (var _ = monitor.enter()) {
        answered.remove(request);
      }
      if (isUnwanted) {
        call.end();
      }
    }
    for (GuardedCall call : stopped) {
      QueuedLogger.create()
          .log(
              Level.INFO,
              "this replica has given " + lock.name + " up, so it stops " + call.description);
      call.stop.byOperator();
    }
    asyncCalls.deliver();
    if (awaited != null && (state == State.ENDED || state == State.FREED)) {
      awaited.complete(null);
    }
    if (state == State.ENDED) {
      ended.complete(null);
    }
  }

  // The name. The lock calls these under its monitor, and only for a direct call.

  /** Decides what is due. {@link #deliver} must follow. */
  void advance(long now) {
    if (state == State.HELD && !LeadershipView.lasts(Objects.requireNonNull(latest))) {
      lose(latest.term(), now);
    } else if (state == State.ASKING_AGAIN) {
      askAgain();
    }
    lookedNanos = now;
    goOn();
  }

  /** Takes the name if it can. It must be the first hold that asks. */
  void ask(long now) {
    if (state == State.ASKING && !waiting.isEmpty() && take(waiting.getFirst().election, now)) {
      // Its calls now wait only for each other.
      waiting.forEach(lock.deadlines::remove);
      lookedNanos = now;
    }
    goOn();
  }

  void refuse(CallRequest request, CallDenial denial) {
    if (state == State.ASKING && waiting.contains(request)) {
      answer(request, request.denied(denial));
      goOn();
    } else {
      // S5: an error has left it behind.
      lock.deadlines.remove(request);
    }
  }

  /** O1: takes the lock under a grant in which no job of the name runs. */
  private boolean take(Election deciding, long now) {
    Leadership leadership = deciding.leadership().orElse(null);
    if (leadership == null
        || !lock.admitsUnder(leadership.term())
        || !Objects.requireNonNull(member).take(now)) {
      return false;
    }
    CompletableFuture<Void> awaited =
        Objects.requireNonNull(LeaderCalls.of(deciding)).begin("the lock " + lock.name);
    // A drain that has begun meanwhile would not wait for this hold.
    if (!deciding.isLeader() || !LeadershipView.lasts(leadership)) {
      awaited.complete(null);
      show(Place.NOWHERE, Need.NAME);
      return false;
    }
    drainHold = awaited;
    election = deciding;
    first = leadership;
    latest = leadership;
    state = State.HELD;
    return true;
  }

  private void lose(long token, long now) {
    boolean wasFrozen = now - lookedNanos >= lock.campaign.leaseNanos();
    if (lock.campaign.wasGivenUp(token)) {
      state = State.FREED;
      toStop = calls.stream().filter(this::serves).map(call -> call.outermost).distinct().toList();
    } else if (lock.campaign.trouble().isPresent() && !wasFrozen) {
      state = State.ASKING_AGAIN;
    } else {
      leaveName();
    }
  }

  private void askAgain() {
    Leadership again = Objects.requireNonNull(election).leadership().orElse(null);
    long lost = Objects.requireNonNull(latest).term();
    if (again != null) {
      latest = again;
      state = State.HELD;
    } else if (lock.campaign
        .holder()
        .filter(seen -> seen.leader().term() > lost && !lock.campaign.isOwn(seen.leader()))
        .isPresent()) {
      leaveName();
    }
  }

  private void leaveName() {
    state = State.LOST;
    show(Place.HERE, Need.NONE);
  }

  private void show(Place place, Need need) {
    Objects.requireNonNull(member).update(place, need, RunLock.NO_RECORD);
  }

  boolean asksAgain() {
    return state == State.ASKING_AGAIN;
  }

  /** Returns whether its calls wait for the name, and it has no answer to deliver. */
  boolean onlyWaits() {
    return state == State.ASKING && !waiting.isEmpty() && answered.isEmpty();
  }

  /** Returns whether it has a key or only awaits a commit. A replica may have thousands of both. */
  boolean needsNoLook() {
    return state == State.HELD
        && waiting.isEmpty()
        && (KeyedNames.isKey(lock.name) || (transaction != null && isIdle(false)));
  }

  /** Describes the direct call that has the name. */
  Optional<HoldingCall> holding() {
    Long since = heldNanos.get();
    if (since == null || latest == null || !excludesOthers()) {
      return Optional.empty();
    }
    Thread thread =
        calls.stream()
            .flatMap(call -> Stream.ofNullable(call.stop.thread()))
            .findFirst()
            .orElse(transaction instanceof Thread committing ? committing : null);
    long token = state == State.HELD ? latest.term() : 0;
    return Optional.of(new HoldingCall(this, lock.name, token, since, description, thread));
  }

  boolean excludesOthers() {
    return state != State.ENDED && state != State.FREED;
  }

  boolean isAsking() {
    return state == State.ASKING;
  }

  /** Returns whether the lock has nothing more to do for it, apart from the release. */
  boolean isOver() {
    return (state == State.ENDED || state == State.FREED) && answered.isEmpty() && toStop.isEmpty();
  }

  /** Returns whether it is the hold of a direct call, and has ended. */
  boolean isReleasing() {
    return member != null && state == State.ENDED;
  }
}
