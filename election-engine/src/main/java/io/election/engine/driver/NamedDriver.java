package io.election.engine.driver;

import io.election.api.Registration;
import io.election.api.log.QueuedLogger;
import io.election.api.named.ElectionChange;
import io.election.api.named.LookalikeWarnings;
import io.election.api.named.NamedRequest;
import io.election.api.named.NamedRequestHandler;
import io.election.api.named.NamedResponse;
import io.election.api.named.NamedResponse.Reason;
import io.election.api.named.Operation;
import io.election.engine.Mandate;
import io.election.engine.named.NamedEffect;
import io.election.engine.named.NamedElections;
import io.election.engine.named.NamedInput;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Brings the requests of clients to the named elections, and the answers back. */
final class NamedDriver implements NamedRequestHandler {

  /** Each session may have a request that waits, and another one on its way. */
  private static final int MOST_REQUESTS = 50_000;

  private final NamedElections elections;
  private final NamedTally tally;
  private final Runnable wake;
  private final Queue<NamedInput> inbox = new ConcurrentLinkedQueue<>();

  /**
   * N30: these go before the inbox. A holder loses all its names if its attach is answered late,
   * while a reassertion has the extension that an attach has brought.
   */
  private final Queue<NamedInput> attachesOfHolders = new ConcurrentLinkedQueue<>();

  private final List<Consumer<? super ElectionChange>> watchers = new CopyOnWriteArrayList<>();
  private final OpenQuestions<NamedResponse> requests =
      new OpenQuestions<>(MOST_REQUESTS, NamedDriver::unavailable, Runnable::run);
  private final LookalikeWarnings lookalikes =
      new LookalikeWarnings(
          warning -> QueuedLogger.create(NamedDriver.class.getName()).log(Level.WARNING, warning));
  private long term;

  /**
   * @param clock the one that they go by
   * @param wake there is something in the inbox; called by any thread
   */
  NamedDriver(NamedElections elections, LongSupplier clock, Runnable wake) {
    this.elections = elections;
    this.tally = new NamedTally(clock);
    this.wake = wake;
  }

  private static NamedResponse unavailable() {
    return new NamedResponse.Refused(
        Reason.NOT_LEADING, "this node is stopping or is overloaded; ask another", 0, 0);
  }

  @Override
  public CompletionStage<NamedResponse> handle(String principal, NamedRequest request) {
    checkNames(request);
    CompletableFuture<NamedResponse> answer = new CompletableFuture<>();
    ask(principal, request, answer::complete);
    return answer;
  }

  /** On the caller's thread, so that the election's does not wait for it. */
  private void checkNames(NamedRequest request) {
    switch (request) {
      case NamedRequest.Candidacy candidacy -> lookalikes.check(candidacy.name());
      case NamedRequest.Attach attach -> attach.claims().forEach(this::checkName);
      case NamedRequest.KeepAlive keepAlive -> keepAlive.operations().forEach(this::checkName);
      case NamedRequest.Detach _,
          NamedRequest.Resignation _,
          NamedRequest.Show _,
          NamedRequest.Browse _,
          NamedRequest.Revoke _ -> {}
    }
  }

  private void checkName(Operation operation) {
    if (operation instanceof Operation.Want want) {
      lookalikes.check(want.wish().name());
    }
  }

  void ask(String principal, NamedRequest request, Consumer<? super NamedResponse> asker) {
    boolean goesFirst =
        request instanceof NamedRequest.Attach attach
            && attach.pendingNames() > 0
            && attach.claims().isEmpty();
    Queue<NamedInput> queue = goesFirst ? attachesOfHolders : inbox;
    requests.ask(
        exchange -> {
          queue.add(new NamedInput.Asked(exchange, principal, request));
          wake.run();
        },
        asker);
  }

  @Override
  public Registration watch(Consumer<? super ElectionChange> watcher) {
    watchers.add(watcher);
    return () -> watchers.remove(watcher);
  }

  NamedTally tally() {
    return tally;
  }

  /** Whether something has arrived, or it is time. */
  boolean isDue(LongSupplier clock) {
    return !inbox.isEmpty()
        || !attachesOfHolders.isEmpty()
        || elections.wakeUpAtNanos() != Long.MAX_VALUE
            && clock.getAsLong() >= elections.wakeUpAtNanos();
  }

  /** What is due goes first: requests may come without end. */
  NamedInput next(long nowNanos) {
    if (nowNanos >= elections.wakeUpAtNanos()) {
      return new NamedInput.WakeUp();
    }
    return attachesOfHolders.isEmpty() ? inbox.remove() : attachesOfHolders.remove();
  }

  boolean isConcernedBy(@Nullable Mandate mandate) {
    return elections.isConcernedBy(mandate);
  }

  long wakeUpAtNanos() {
    return elections.wakeUpAtNanos();
  }

  List<NamedEffect> step(long nowNanos, @Nullable Mandate mandate, NamedInput input) {
    term = mandate == null ? 0 : mandate.term();
    List<NamedEffect> effects = elections.step(nowNanos, mandate, input);
    tally.stepped(elections, nowNanos);
    return effects;
  }

  void carryOut(NamedEffect effect) {
    tally.count(effect, term);
    if (effect instanceof NamedEffect.Answer answer) {
      requests.answer(answer.exchange(), answer.response());
    } else if (effect instanceof NamedEffect.Changed changed) {
      watchers.forEach(watcher -> watcher.accept(changed.change()));
    }
  }

  void close() {
    requests.close();
  }
}
