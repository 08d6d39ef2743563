package io.election.simulator.keys;

import io.election.api.Election;
import io.election.api.ElectionEvent;
import io.election.api.Leader;
import io.election.api.LeaderTask;
import io.election.api.Leadership;
import io.election.api.Registration;
import io.election.api.internal.FenceStore;
import io.election.api.internal.LeadershipView;
import io.election.api.lease.Grant;
import io.election.engine.loop.Container;
import io.election.tasks.internal.calls.NameCampaign;
import io.election.tasks.internal.calls.NameLock;
import io.election.tasks.internal.work.LeaderCalls;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Connects the product's lock of one key with the lease session and the sweep of its replica. */
final class KeyCampaign implements NameCampaign, Election, NameLock.Lockable, LeadershipView {
  private final KeyReplica replica;
  private final String key;
  private final NameLock lock;
  private final LeaderCalls calls = new LeaderCalls();
  private @Nullable SeenHolder seen;

  KeyCampaign(KeyReplica replica, String key) {
    this.replica = replica;
    this.key = key;
    this.lock =
        new NameLock(
            key,
            this,
            new Container() {
              // No task may wait in real time.
              @Override
              public boolean isEventLoop() {
                return true;
              }
            });
  }

  @Override
  public void ask(boolean isNeeded) {
    replica.sweep.used(key);
    if (isNeeded) {
      replica.session.want(key);
    } else {
      replica.session.leave(key, nanos());
    }
    wake();
  }

  @Override
  public void raised(FenceStore store) {
    replica.sweep.raised(key, store);
  }

  @Override
  public Glance glance() {
    Grant grant = replica.session.grant(key, nanos());
    return grant == null
        ? new Glance(0, 0, false, nanos())
        : new Glance(grant.token(), replica.session.leaseEndNanos(key), true, nanos());
  }

  @Override
  public void yieldLeadership() {
    throw new UnsupportedOperationException();
  }

  @Override
  public boolean isLeader() {
    return glance().leads();
  }

  @Override
  public Optional<Leadership> leadership() {
    return LeadershipView.super.leadership();
  }

  @Override
  public NameLock nameLock() {
    return lock;
  }

  @Override
  public LeaderCalls leaderCalls() {
    return calls;
  }

  @Override
  public boolean handsOverQuickly() {
    return replica.trial.leases.isSql;
  }

  @Override
  public boolean isReleased() {
    return replica.session.hasReleased(key);
  }

  @Override
  public long leaseNanos() {
    return replica.leaseNanos();
  }

  @Override
  public long nanos() {
    return replica.process.nanos();
  }

  @Override
  public void wake() {
    replica.wake();
  }

  @Override
  public boolean refusalShowsHolder() {
    return true;
  }

  // Unless the trial shows holders, its calls never learn of one, and so wait until their bound.

  void refused(Optional<Leader> holder, long askedNanos) {
    seen = holder.map(one -> new SeenHolder(one, askedNanos, nanos())).orElse(null);
  }

  @Override
  public void lookUp() {}

  @Override
  public Optional<SeenHolder> holder() {
    return Optional.ofNullable(seen);
  }

  @Override
  public Optional<Leader> leader() {
    return Optional.empty();
  }

  @Override
  public boolean isOwn(Leader holder) {
    return false;
  }

  @Override
  public boolean wasGivenUp(long token) {
    return false;
  }

  @Override
  public Optional<String> trouble() {
    return Optional.empty();
  }

  @Override
  public boolean isKept() {
    return false;
  }

  @Override
  public boolean isOver() {
    return false;
  }

  @Override
  public Registration subscribe(Consumer<? super ElectionEvent> listener) {
    throw onlyALock();
  }

  @Override
  public Optional<Leadership> awaitLeadership(Duration timeout) {
    throw onlyALock();
  }

  @Override
  public CompletionStage<Leadership> whenLeader() {
    throw onlyALock();
  }

  @Override
  public Registration runAsLeader(LeaderTask task, LeaderTask.OnFailure onFailure) {
    throw onlyALock();
  }

  private static AssertionError onlyALock() {
    return new AssertionError("a key serves as an election");
  }
}
