package io.election.client;

import io.election.api.Leader;
import io.election.api.LossReason;
import io.election.api.lease.Grant;
import io.election.api.lease.LeaseBackend;
import io.election.api.lease.LeaseException;
import io.election.api.named.Client;
import io.election.api.named.Numbered;
import io.election.client.lease.LeaseSession;
import io.election.client.lease.LeaseSession.Answer;
import io.election.client.lease.LeaseSession.Call;
import io.election.client.lease.LeaseSession.Change;
import io.election.engine.loop.LeadershipView.Glance;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Keeps the leases that a client has from a server that is none of ours. */
final class BackendKeeper extends LeaseKeeper {

  private final LeaseBackend backend;

  /** Guarded by itself. */
  private final LeaseSession session;

  private volatile @Nullable String trouble;
  private @Nullable CompletableFuture<Void> releasedAll;

  /**
   * @param asking runs what blocks until the server answers
   */
  BackendKeeper(
      LeaseSession session,
      Client client,
      LongSupplier clock,
      LeaseBackend backend,
      Executor asking) {
    super(client, clock, asking);
    this.session = session;
    this.backend = backend;
    backend.onChange(() -> execute(this::look));
  }

  private void look() {
    synchronized (session) {
      session.look();
    }
  }

  @Override
  long leaseNanos() {
    return session.leaseNanos();
  }

  @Override
  Glance glance(String name) {
    synchronized (session) {
      // Read where the session can't change: who was told no is not told yes again (rule D12).
      long now = clock.getAsLong();
      Grant grant = session.grant(name, now);
      return grant == null
          ? new Glance(Numbered.NONE, now, false, now)
          : new Glance(grant.token(), session.leaseEndNanos(name), true, now);
    }
  }

  @Override
  Optional<Leader> leaderOf(String name) {
    try {
      return backend.observe(name);
    } catch (LeaseException unknown) {
      return Optional.empty();
    }
  }

  @Override
  void want(String name) {
    synchronized (session) {
      session.want(name);
    }
  }

  @Override
  void giveBack(String name) {
    synchronized (session) {
      session.leave(name, clock.getAsLong());
    }
  }

  /** Why the latest call failed; empty if it did not. For any thread. */
  Optional<String> trouble() {
    return Optional.ofNullable(trouble);
  }

  /** Completes when nothing is left that has to be given back. On the keeper's thread. */
  CompletableFuture<Void> releasedAll() {
    CompletableFuture<Void> released = new CompletableFuture<>();
    releasedAll = released;
    return released;
  }

  @Override
  long exchange(boolean isSilent) {
    List<Call> calls;
    long wakeUp;
    synchronized (session) {
      calls = session.next(clock.getAsLong());
      wakeUp = session.wakeUpAtNanos();
      if (releasedAll != null && session.hasReleasedAll()) {
        releasedAll.complete(null);
      }
    }
    calls.forEach(this::make);
    if (!calls.isEmpty()) {
      elections().forEach(LeasedElection::observe);
    }
    tellChanges();
    return wakeUp;
  }

  private void make(Call call) {
    try {
      asking.execute(() -> execute(outcome(call)));
    } catch (RejectedExecutionException | OutOfMemoryError noThread) {
      failed(call, noThread);
    }
  }

  /** Whatever happens, the session has to hear of it, or it would wait for ever. */
  private Runnable outcome(Call call) {
    try {
      Answer answer = call.make(backend);
      return () -> answered(answer);
    } catch (LeaseException | RuntimeException | Error failure) {
      return () -> failed(call, failure);
    }
  }

  private void failed(Call call, Throwable failure) {
    String cause = String.valueOf(failure.getMessage());
    trouble = cause;
    hasTrouble(cause);
    synchronized (session) {
      call.failed(clock.getAsLong());
    }
  }

  private void answered(Answer answer) {
    trouble = null;
    hasNoTrouble();
    synchronized (session) {
      answer.tell(clock.getAsLong());
    }
    tellChanges();
    elections().forEach(LeasedElection::renewed);
  }

  private void tellChanges() {
    List<Change> changes;
    synchronized (session) {
      changes = session.takeChanges();
    }
    changes.forEach(this::tell);
  }

  private void tell(Change change) {
    if (change instanceof Change.Acquired acquired) {
      Grant grant = acquired.grant();
      say(Level.INFO, "leads " + grant.name() + ", with token " + grant.token());
      acquired(grant.name(), grant.token());
    } else if (change instanceof Change.Lost lost) {
      say(Level.INFO, "leads " + lost.grant().name() + " no more");
      LeasedElection election = election(lost.grant().name());
      if (election != null) {
        election.lost(
            lost.grant().token(),
            lost.isTaken() ? LossReason.TRANSFERRED : LossReason.LOST_MAJORITY);
      }
    } else if (change instanceof Change.Unwanted unwanted) {
      LeasedElection election = election(unwanted.grant().name());
      if (election != null) {
        election.handOver();
      }
    }
  }
}
