package io.election.simulator.keys;

import static io.election.simulator.keys.KeyWorld.TTL;

import io.election.api.Fence;
import io.election.api.Leader;
import io.election.api.NotLeaderException;
import io.election.api.internal.keys.KeySets;
import io.election.api.lease.Grant;
import io.election.api.lease.LeaseException;
import io.election.api.lease.Owner;
import io.election.client.lease.LeaseSession;
import io.election.client.lease.RecordBackend;
import io.election.client.lease.internal.KeySweep;
import io.election.client.partition.HolderList;
import io.election.tasks.internal.calls.DirectCall;
import io.election.tasks.internal.calls.GuardedCall;
import io.election.tasks.internal.calls.NameLock;
import io.election.tasks.internal.calls.SetQueue;
import io.election.tasks.internal.calls.SeveralKeys;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A client made of the product's parts, and an application that increments counters by key. */
final class KeyReplica implements KeySweep.Client {
  final KeysTrial trial;
  final KeyProcess process;
  final LeaseSession session;
  final KeySweep sweep;

  /** It admits one set of three keys at a time, or two pairs. */
  final SetQueue sets = new SetQueue(4);

  private final KeyWorld world;
  private final RecordBackend backend;
  private final FenceRows fences;
  private final Map<String, KeyCampaign> campaigns = new TreeMap<>();
  private long turns;

  KeyReplica(KeysTrial trial, String name) {
    this.trial = trial;
    this.world = trial.world;
    this.process = new KeyProcess(world);
    this.backend = new RecordBackend(new LeaseRows(trial.leases, process), process::nanos);
    this.fences = new FenceRows(trial.fences, this);
    this.session =
        new LeaseSession(
            new Owner(name, "", name), Duration.ofNanos(TTL), 0.05, backend.callPolicy());
    this.sweep =
        new KeySweep(
            this,
            trial.sweepsRecords ? LeaseSession.keysOf(backend) : null,
            process::nanos,
            process::spawn);
    if (trial.leases.isSql) {
      session.pollFaster(key -> true);
    }
    if (trial.showsHolders) {
      session.onRefusal(
          (keys, askedNanos) ->
              keys.stream()
                  .filter(campaigns::containsKey)
                  .forEach(key -> campaign(key).refused(backend.seenHolder(key), askedNanos)));
    }
  }

  boolean holds(String key, long token) {
    return token == token(key);
  }

  /** Returns 0 if it has no lease. */
  long token(String key) {
    Grant grant = process.isDead ? null : session.grant(key, process.nanos());
    return grant == null ? 0 : grant.token();
  }

  // The application. For a task of the process.

  /** Makes one fenced call, and returns how long it has waited for its key. */
  long increment(String key, long workNanos) {
    KeyCampaign campaign = campaign(key);
    long askedAt = world.now;
    GuardedCall call = process.await(request(campaign).answer());
    long waited = world.now - askedAt;
    try {
      if (call.leads()) {
        call.proceed(() -> transact(campaign, key, call, workNanos));
      }
    } catch (NotLeaderException refused) {
      trial.ledger.refused(call);
    } catch (SQLException broken) {
      // The transaction rolls back.
    } finally {
      if (call.leads()) {
        trial.fences.locks(key).remove(this);
      }
      call.end();
    }
    return waited;
  }

  /** Makes one fenced call that increments several keys, and returns whether it has committed. */
  boolean incrementEach(String set, Runnable work) {
    List<String> keys = KeySets.namesIn(set);
    GuardedCall call =
        new SeveralKeys(set, "the call", null, sets, (key, wait) -> request(campaign(key), wait))
            .await(process);
    try {
      return call.leads() && call.proceed(() -> transactEach(keys, call, work));
    } catch (NotLeaderException refused) {
      trial.ledger.refused(call);
      return false;
    } catch (SQLException broken) {
      return false;
    } finally {
      if (call.leads()) {
        keys.forEach(key -> trial.fences.locks(key).remove(this));
      }
      call.end();
    }
  }

  @SuppressWarnings("NullAway") // The simulated table needs no connection.
  private boolean transactEach(List<String> keys, GuardedCall call, Runnable work)
      throws SQLException {
    Fence fence = call.raise(fences, null);
    Map<String, Long> tokens = new HashMap<>();
    Map<String, Long> counts = new HashMap<>();
    for (String key : keys) {
      GuardedCall inner = Objects.requireNonNull(request(campaign(key)).answer().getNow(null));
      world.require(inner.isInner(), "an inner call does not share its key");
      tokens.put(key, inner.token());
      trial.ledger.begins(key, inner.token());
      inner.end();
    }
    for (String key : keys) {
      counts.put(key, load(key));
    }
    work.run();
    fence.check(null);
    process.approach("commit");
    for (String key : keys) {
      trial.ledger.commits(key, tokens.get(key), counts.get(key));
    }
    return true;
  }

  private KeyCampaign campaign(String key) {
    return campaigns.computeIfAbsent(key, first -> new KeyCampaign(this, key));
  }

  private static DirectCall request(KeyCampaign campaign) {
    return request(campaign, null);
  }

  private static DirectCall request(KeyCampaign campaign, @Nullable Duration wait) {
    return DirectCall.request(campaign.nameLock(), campaign, "the call", wait, null);
  }

  @SuppressWarnings("NullAway") // The simulated table needs no connection.
  private boolean transact(KeyCampaign campaign, String key, GuardedCall call, long workNanos)
      throws SQLException {
    Fence fence = call.raise(fences, null);
    trial.ledger.begins(key, call.token());
    long count = load(key);
    process.sleep(workNanos);
    GuardedCall inner = request(campaign).answer().join();
    try {
      if (inner.leads()) {
        inner.raise(fences, null);
      }
    } finally {
      inner.end();
    }
    fence.check(null);
    process.mayPause();
    trial.ledger.commits(key, call.token(), count);
    return true;
  }

  private long load(String key) throws SQLException {
    try {
      return process.ask("load", () -> trial.ledger.count(key));
    } catch (LeaseException broken) {
      throw new SQLException(broken);
    }
  }

  // The client

  @Override
  public void wake() {
    turnAfter(0);
  }

  private void turnAfter(long nanos) {
    long turn = ++turns;
    process.after(
        nanos,
        () -> {
          if (turn == turns) {
            turn();
          }
        });
  }

  private void turn() {
    long turn = turns;
    long now = process.nanos();
    session.next(now).forEach(call -> process.spawn(() -> make(call)));
    session.takeChanges();
    long next = Math.min(session.wakeUpAtNanos(), sweep.turn());
    for (KeyCampaign campaign : campaigns.values()) {
      long nanos = campaign.nameLock().turn();
      next = nanos == NameLock.IDLE ? next : Math.min(next, now + nanos);
    }
    if (turn == turns && next < Long.MAX_VALUE) {
      turnAfter(Math.max(next, now + 1_000) - now);
    }
  }

  private void make(LeaseSession.Call call) {
    try {
      call.make(backend).tell(process.nanos());
    } catch (LeaseException failure) {
      call.failed(process.nanos());
    }
    for (LeaseSession.Change change : session.takeChanges()) {
      if (change instanceof LeaseSession.Change.Acquired acquired) {
        trial.ledger.granted(acquired.grant());
      }
    }
    wake();
  }

  /** Answers as a cluster does, whose new leader does not know the holders yet. */
  @Override
  public HolderList holders(String prefix) throws LeaseException {
    return process.ask(
        "list",
        () -> {
          Map<String, Leader> holders = new HashMap<>();
          boolean isComplete = process.faults == 0 || world.random.nextInt(3) > 0;
          trial
              .leases
              .select(name -> isComplete && name.startsWith(prefix))
              .forEach(
                  (name, row) -> {
                    long age = world.now - trial.leases.writtenAt.getOrDefault(name, 0L);
                    if (row.record().holder() != null && age < TTL) {
                      holders.put(name, new Leader("any", "", row.record().token(), Instant.EPOCH));
                    }
                  });
          return new HolderList(holders, isComplete);
        });
  }

  @Override
  public long leaseNanos() {
    return session.leaseNanos();
  }

  @Override
  public boolean isClosing() {
    return false;
  }
}
