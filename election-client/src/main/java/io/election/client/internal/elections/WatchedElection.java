package io.election.client.internal.elections;

import io.election.api.Election;
import io.election.api.ElectionEvent;
import io.election.api.Leader;
import io.election.api.LeaderTask;
import io.election.api.LeaderTask.OnFailure;
import io.election.api.Leadership;
import io.election.api.Registration;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * An election as its watcher sees it. No use of it changes a campaign, a lock or a partition of
 * that name. Safe for use by any thread.
 */
final class WatchedElection implements Election {

  /** Each listener and task, with its registration at the present election. Guarded by this. */
  private final Map<Function<LeasedElection, Registration>, Registration> registered =
      new LinkedHashMap<>();

  private volatile LeasedElection election;
  private volatile boolean hasEnded;

  WatchedElection(LeasedElection election) {
    this.election = election;
    // The client follows a name, and keeps its election, while anybody subscribes.
    registered.put(each -> each.subscribe(event -> {}), election.subscribe(event -> {}));
  }

  /** Moves on to a new election of the name, because a group of partitions has left the last. */
  synchronized void moveTo(LeasedElection next) {
    election = next;
    registered.replaceAll((register, earlier) -> register.apply(next));
  }

  /** Withdraws all listeners and tasks. */
  synchronized void end() {
    hasEnded = true;
    registered.values().forEach(Registration::close);
    registered.clear();
  }

  private synchronized Registration register(Function<LeasedElection, Registration> register) {
    if (!hasEnded) {
      registered.put(register, register.apply(election));
    }
    return () -> withdraw(register);
  }

  private synchronized void withdraw(Function<LeasedElection, Registration> register) {
    Optional.ofNullable(registered.remove(register)).ifPresent(Registration::close);
  }

  @Override
  public boolean isLeader() {
    return election.isLeader();
  }

  @Override
  public Optional<Leadership> leadership() {
    return election.leadership();
  }

  @Override
  public Optional<Leader> leader() {
    return hasEnded ? Optional.empty() : election.followedLeader();
  }

  @Override
  public Optional<Leader> awaitLeader(Duration timeout) throws InterruptedException {
    return election.awaitLeader(this, timeout, this::isLeft);
  }

  /** The end of a partition's election only moves the watch on. */
  private boolean isLeft() {
    LeasedElection present = election;
    return hasEnded || (present.hasEnded() && !present.servesOtherWork());
  }

  @Override
  public Optional<Leadership> awaitLeadership(Duration timeout) throws InterruptedException {
    return election.awaitLeadership(timeout);
  }

  @Override
  public CompletionStage<Leadership> whenLeader() {
    return election.whenLeader();
  }

  @Override
  public Registration runAsLeader(LeaderTask task, OnFailure onFailure) {
    return register(each -> each.runIfEntered(task, onFailure));
  }

  @Override
  public Registration subscribe(Consumer<? super ElectionEvent> listener) {
    return register(each -> each.subscribe(listener));
  }

  @Override
  public void yieldLeadership() {}
}
