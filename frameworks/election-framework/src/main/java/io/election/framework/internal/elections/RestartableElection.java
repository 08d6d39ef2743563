package io.election.framework.internal.elections;

import io.election.api.Election;
import io.election.api.ElectionEvent;
import io.election.api.Leader;
import io.election.api.LeaderTask;
import io.election.api.LeaderTask.OnFailure;
import io.election.api.Leadership;
import io.election.api.Registration;
import io.election.api.internal.QuietElection;
import io.election.api.internal.wait.LeaderWait;
import io.election.engine.loop.Container;
import io.election.framework.internal.fakes.SteeredLock;
import io.election.tasks.internal.GivesWay;
import io.election.tasks.internal.calls.NameLock;
import io.election.tasks.internal.work.LeaderCalls;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The election that beans hold. They get it before the runtime starts, and keep it when the runtime
 * stops and starts again. So it remembers their tasks and listeners, and hands them to the real
 * election of each start.
 */
public final class RestartableElection
    implements Election, NameLock.Lockable, GivesWay, QuietElection {

  /** Only that of the default election has an effect. */
  public final Candidacy candidacy = new Candidacy();

  /** Gives way for a real election that cannot do so itself: that of a member's node. */
  public volatile GivesWay node = obstacle -> () -> {};

  /** The reasons why the application's work in this election has stopped. */
  final List<Obstacle> obstacles = new CopyOnWriteArrayList<>();

  /** Whether its name never gets a lasting leader (rule O13). */
  private final BooleanSupplier isExclusive;

  private final Container container;

  /** Completes at the first start, or the one after a suspension. A stop cancels it. */
  private volatile CompletableFuture<Void> nextStart = new CompletableFuture<>();

  /** Each task and listener, with its registration at the real election. Guarded by this. */
  private final Map<Function<Election, Registration>, Registration> registered =
      new LinkedHashMap<>();

  /** The election of the latest start. It stays after a stop, and then never leads. */
  private volatile @Nullable Election real;

  private volatile boolean isAsked;

  public RestartableElection(Container container) {
    this(container, () -> false);
  }

  public RestartableElection(Container container, BooleanSupplier isExclusive) {
    this.container = container;
    this.isExclusive = isExclusive;
  }

  public void attach(Election started) {
    synchronized (this) {
      real = started;
      registered.replaceAll((register, earlier) -> register.apply(started));
    }
    if (isAsked) {
      // K18: the new client follows the leader too.
      started.leader();
    }
    nextStart.complete(null);
  }

  /** Hands no present task or listener to a later election. */
  synchronized void forgetWork() {
    registered.clear();
  }

  /** Lets waits outlast the next stop. */
  public void expectRestart() {
    if (nextStart.isDone()) {
      nextStart = new CompletableFuture<>();
    }
  }

  /** Ends the waits for a start. */
  public void stopWaiting() {
    nextStart.cancel(false);
  }

  @Override
  public boolean isLeader() {
    candidacy.begin();
    Election election = real;
    return election != null && election.isLeader();
  }

  @Override
  public Optional<Leadership> leadership() {
    candidacy.begin();
    return Optional.ofNullable(real).flatMap(Election::leadership);
  }

  @Override
  public Optional<Leader> leader() {
    candidacy.begin();
    isAsked = true;
    return Optional.ofNullable(real).flatMap(Election::leader);
  }

  @Override
  public Optional<Leader> lastSeenLeader() {
    candidacy.begin();
    return Optional.ofNullable(real).flatMap(QuietElection::lastSeenLeader);
  }

  @Override
  public @Nullable LeaderCalls leaderCalls() {
    Election election = real;
    return election == null ? null : LeaderCalls.of(election);
  }

  @Override
  public @Nullable NameLock nameLock() {
    return NameLock.of(real);
  }

  @Override
  public boolean isExclusive() {
    return isExclusive.getAsBoolean() || NameLock.isExclusive(real);
  }

  @Override
  public Optional<Leader> awaitLeader(Duration timeout) throws InterruptedException {
    isAsked = true;
    return await(
        timeout, () -> LeaderWait.requireMayWait(container::requireMayWait), Election::awaitLeader);
  }

  @Override
  public Optional<Leadership> awaitLeadership(Duration timeout) throws InterruptedException {
    return await(timeout, container::requireMayWait, Election::awaitLeadership);
  }

  private interface Wait<T> {
    Optional<T> at(Election election, Duration timeout) throws InterruptedException;
  }

  /** Waits for the start, and for the rest of the time at the real election. */
  private <T> Optional<T> await(Duration timeout, Runnable requireMayWait, Wait<T> wait)
      throws InterruptedException {
    candidacy.begin();
    long beganNanos = System.nanoTime();
    if (!nextStart.isDone() && timeout.compareTo(Duration.ZERO) > 0) {
      requireMayWait.run();
      try {
        nextStart.get(TimeUnit.NANOSECONDS.convert(timeout), TimeUnit.NANOSECONDS);
      } catch (ExecutionException | TimeoutException | CancellationException notStarted) {
        return Optional.empty();
      }
    }
    Election election = real;
    return election == null
        ? Optional.empty()
        : wait.at(election, timeout.minusNanos(System.nanoTime() - beganNanos));
  }

  @Override
  public CompletionStage<Leadership> whenLeader() {
    candidacy.begin();
    CompletableFuture<Leadership> result = new CompletableFuture<>();
    Election election = real;
    if (election == null) {
      followNext(null, result);
    } else {
      follow(election, result);
    }
    return result;
  }

  @SuppressWarnings("FutureReturnValueIgnored") // The result takes the outcome.
  private @Nullable Void followNext(
      @Nullable Election ended, CompletableFuture<Leadership> result) {
    if (!result.isDone()) {
      nextStart.whenComplete(
          (started, stopped) -> {
            Election next = real;
            if (next == null || next.equals(ended)) {
              result.cancel(false);
            } else {
              follow(next, result);
            }
          });
    }
    return null;
  }

  private void follow(Election election, CompletableFuture<Leadership> result) {
    CompletableFuture<Leadership> wait = election.whenLeader().toCompletableFuture();
    wait.thenAccept(result::complete).exceptionally(stopped -> followNext(election, result));
    result.thenRun(() -> {}).exceptionally(withdrawn -> cancel(wait));
  }

  private static @Nullable Void cancel(CompletableFuture<?> future) {
    future.cancel(false);
    return null;
  }

  @Override
  public Registration runAsLeader(LeaderTask task, OnFailure onFailure) {
    if (isExclusive()) {
      throw new IllegalStateException(
          "a leader task needs a lasting leader, and this name is an @Exclusive lock; give the task another name");
    }
    candidacy.begin();
    return register(election -> election.runAsLeader(task, onFailure));
  }

  @Override
  public Registration subscribe(Consumer<? super ElectionEvent> listener) {
    candidacy.begin();
    return register(election -> election.subscribe(listener));
  }

  @Override
  public Registration overhear(Consumer<? super ElectionEvent> listener) {
    candidacy.begin();
    return register(election -> QuietElection.overhear(election, listener));
  }

  @Override
  public void yieldLeadership() {
    Optional.ofNullable(real).ifPresent(Election::yieldLeadership);
  }

  @Override
  public Registration giveWay(Obstacle obstacle) {
    Registration reported =
        register(
            election -> (election instanceof GivesWay leased ? leased : node).giveWay(obstacle));
    obstacles.add(obstacle);
    return () -> {
      obstacles.remove(obstacle);
      reported.close();
    };
  }

  @Override
  public boolean hasOffered() {
    return real instanceof GivesWay leased && leased.hasOffered();
  }

  /** Returns whether it stands for a fake whose name is a free lock at present. */
  public boolean isSteeredLock() {
    return real instanceof SteeredLock steered && steered.lock().get().isPresent();
  }

  /** Returns the real election if a client holds its leases. */
  public Optional<GivesWay> leased() {
    return real instanceof GivesWay leased ? Optional.of(leased) : Optional.empty();
  }

  synchronized Registration register(Function<Election, Registration> register) {
    Election election = real;
    registered.put(register, election == null ? () -> {} : register.apply(election));
    return () -> withdraw(register).ifPresent(Registration::close);
  }

  private synchronized Optional<Registration> withdraw(Function<Election, Registration> register) {
    return Optional.ofNullable(registered.remove(register));
  }
}
