package io.election.etcd;

import static java.util.concurrent.TimeUnit.NANOSECONDS;

import com.google.protobuf.Message;
import io.election.api.lease.LeaseException;
import io.election.etcd.EtcdMember.AsWitness;
import io.election.etcd.EtcdMember.ForRequests;
import io.election.etcd.EtcdMember.ForVersion;
import io.election.etcd.EtcdMember.Purpose;
import io.etcd.jetcd.api.TxnResponse;
import io.grpc.Deadline;
import java.net.InetAddress;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Asks one member of etcd, and the next one when that fails. A connection that has failed is
 * replaced, since gRPC waits longer and longer before it mends one. A connection that is still
 * being prepared is kept for a later call.
 */
final class EtcdConnection implements Etcd {

  private static final Duration SHORTEST_STEP_TIMEOUT = Duration.ofSeconds(3);

  /** More requests than these need time for their number alone. */
  private static final int FEW_REQUESTS = 4;

  private static final int LOOKUPS_IN_PATIENCE = 8;

  static final int PATIENCES_IN_TTL = 4;

  private final EtcdCluster cluster;
  private final EtcdHosts hosts;
  private final Supplier<@Nullable SSLContext> tls;
  private final Duration patience;

  /** While etcd answers quickly, a silent member is given up in half the time. */
  private volatile boolean isQuick;

  private volatile @Nullable EtcdVersion version;
  private volatile boolean hasShownCertificate;

  // Guarded by this.
  private final Map<Integer, EtcdMember> members = new HashMap<>();
  private final int[] attempts;
  private int current;
  private @Nullable EtcdThreads threads;
  private @Nullable Runnable hint;
  private boolean isClosed;

  EtcdConnection(EtcdCluster cluster, Duration patience) {
    this(cluster, cluster::tls, patience);
  }

  /**
   * Connects at the first request.
   *
   * @param tls is asked for each new connection; gives null for the certificates that Java trusts
   * @param patience the longest that a call waits for etcd
   */
  EtcdConnection(EtcdCluster cluster, Supplier<@Nullable SSLContext> tls, Duration patience) {
    this(
        cluster,
        new EtcdHosts(
            cluster.members(),
            InetAddress::getAllByName,
            patience.dividedBy(LOOKUPS_IN_PATIENCE),
            new EtcdSilence(patience.multipliedBy(PATIENCES_IN_TTL), System::nanoTime)),
        tls,
        patience);
  }

  EtcdConnection(
      EtcdCluster cluster, EtcdHosts hosts, Supplier<@Nullable SSLContext> tls, Duration patience) {
    this.cluster = cluster;
    this.hosts = hosts;
    this.tls = tls;
    this.patience = patience;
    this.attempts = new int[cluster.members().size()];
  }

  @Override
  public List<Reply> ask(List<? extends Message> requests) throws LeaseException {
    if (requests.isEmpty()) {
      return List.of();
    }
    try {
      loadClasses();
      long limit = patience.toNanos() / (isQuick && requests.size() <= FEW_REQUESTS ? 2 : 1);
      Deadline deadline = Deadline.after(limit, NANOSECONDS);
      try {
        return new Round(requests, deadline).run();
      } finally {
        isQuick = limit - deadline.timeRemaining(NANOSECONDS) < patience.toNanos() / 4;
      }
    } catch (InterruptedException interrupted) {
      throw interruption(interrupted);
    }
  }

  private static LeaseException interruption(InterruptedException interrupted) {
    Thread.currentThread().interrupt();
    return new LeaseException("the wait for etcd was interrupted", interrupted);
  }

  /** The time that the first connection needs for this does not count as etcd's. */
  private void loadClasses() throws LeaseException, InterruptedException {
    EtcdMember first;
    synchronized (this) {
      if (threads != null) {
        return;
      }
      first = member();
    }
    try {
      first.opened().get(patience.toNanos(), NANOSECONDS);
    } catch (ExecutionException | TimeoutException notOpen) {
      // The round reports it.
    }
  }

  /** Requests that are sent together, and again to the next member as long as time is left. */
  private final class Round {
    private final List<? extends Message> requests;
    private final Deadline deadline;
    private final @Nullable Reply[] replies;
    private EtcdFailure failure = EtcdFailure.of(new TimeoutException());
    private @Nullable String proxy;

    Round(List<? extends Message> requests, Deadline deadline) {
      this.requests = requests;
      this.deadline = deadline;
      this.replies = new Reply[requests.size()];
    }

    List<Reply> run() throws LeaseException, InterruptedException {
      // The first member is asked twice: it may only have forgotten the login.
      for (int tries = 0; tries <= attempts.length && !deadline.isExpired(); tries++) {
        EtcdMember member = member();
        if (askMember(member)) {
          break;
        }
        proxy = proxy == null ? member.proxy() : proxy;
      }
      failure = failure.through(proxy);
      if (Arrays.stream(replies).allMatch(reply -> reply == null)) {
        throw failure.exception();
      }
      Reply none = failure.reply();
      List<Reply> all = new ArrayList<>();
      for (Reply reply : replies) {
        all.add(reply == null ? none : reply);
      }
      return all;
    }

    /** Returns whether all requests have a reply now. */
    private boolean askMember(EtcdMember member) throws InterruptedException {
      boolean wasReady = member.isReady();
      try {
        await(member.ready());
      } catch (TimeoutException stillConnecting) {
        pass(member);
        return false;
      } catch (ExecutionException failed) {
        failure = failureOf(failed).after(failure);
        drop(member);
        return false;
      }
      if (member.hasShownCertificate()) {
        hasShownCertificate = true;
      }
      Map<Integer, Future<? extends Message>> sent = new LinkedHashMap<>();
      for (int index = 0; index < replies.length; index++) {
        if (replies[index] == null) {
          sent.put(index, member.send(requests.get(index), deadline));
        }
      }
      boolean isComplete = true;
      boolean hasMajority = false;
      for (Map.Entry<Integer, Future<? extends Message>> call : sent.entrySet()) {
        try {
          Message answer = await(call.getValue());
          replies[call.getKey()] = Reply.of(answer);
          hasMajority |= answer instanceof TxnResponse;
        } catch (ExecutionException | TimeoutException failed) {
          EtcdFailure one = failureOf(failed);
          if (one.isFinal()) {
            replies[call.getKey()] = one.reply();
          } else {
            failure = one.after(failure);
            isComplete = false;
          }
        }
      }
      // A member that has run some transactions and lacked the time for others is only busy.
      if (isComplete || (hasMajority && deadline.isExpired())) {
        keep(member);
      } else if (!wasReady && deadline.isExpired()) {
        // The preparation has used up the time. The next call gives this member all of it.
        pass(member);
      } else {
        drop(member);
      }
      return isComplete;
    }

    private <T> T await(Future<T> future)
        throws InterruptedException, ExecutionException, TimeoutException {
      return future.get(deadline.timeRemaining(NANOSECONDS), NANOSECONDS);
    }
  }

  private static EtcdFailure failureOf(Exception failed) {
    Throwable cause = failed.getCause();
    return EtcdFailure.of(cause == null ? failed : cause);
  }

  /** A member that is ready, or else the one whose turn it is. */
  private synchronized EtcdMember member() throws LeaseException {
    if (isClosed) {
      throw new LeaseException("the connection to etcd is closed", null);
    }
    if (threads != null && threads.network().isShuttingDown()) {
      // Netty ends its thread for good after an Error (rule S5). The other threads end when idle.
      threads = null;
      List.copyOf(members.values()).forEach(this::drop);
    }
    for (EtcdMember member : List.copyOf(members.values())) {
      if (member.hasMoved(System.nanoTime())) {
        members.values().remove(member);
        member.close();
      }
    }
    for (Map.Entry<Integer, EtcdMember> member : members.entrySet()) {
      if (member.getValue().isReady()) {
        current = member.getKey();
        return member.getValue();
      }
    }
    EtcdMember member = members.get(current);
    if (member == null) {
      Purpose purpose = new ForRequests(witnesses());
      member = connect(cluster, cluster.members().get(current), attempts[current]++, purpose);
      members.put(current, member);
    }
    return member;
  }

  /** They connect on the network's thread, so they must not need this lock. */
  private EtcdWitnesses witnesses() {
    EtcdThreads running = threads();
    return new EtcdWitnesses(
        cluster.members(),
        hosts,
        place ->
            new EtcdMember(
                cluster,
                place.member(),
                hosts,
                tls,
                running,
                stepTimeout(),
                0,
                new AsWitness(place.address())));
  }

  private EtcdMember connect(EtcdCluster login, URI address, int attempt, Purpose purpose) {
    return new EtcdMember(login, address, hosts, tls, threads(), stepTimeout(), attempt, purpose);
  }

  private synchronized EtcdThreads threads() {
    if (threads == null) {
      threads = EtcdThreads.forMembers(attempts.length);
    }
    return threads;
  }

  private Duration stepTimeout() {
    Duration twice = patience.multipliedBy(2);
    return twice.compareTo(SHORTEST_STEP_TIMEOUT) > 0 ? twice : SHORTEST_STEP_TIMEOUT;
  }

  /** Gives the turn to the next member. */
  private synchronized void pass(EtcdMember member) {
    if (member.equals(members.get(current))) {
      current = (current + 1) % attempts.length;
    }
  }

  private synchronized void drop(EtcdMember failed) {
    pass(failed);
    members.values().remove(failed);
    failed.close();
  }

  /** Makes a member that has answered the only one. */
  private synchronized void keep(EtcdMember member) {
    if (!members.containsValue(member)) {
      return;
    }
    members.values().stream().filter(other -> !other.equals(member)).forEach(EtcdMember::close);
    members.values().retainAll(List.of(member));
    member.served();
    member.learnIdentity(System.nanoTime());
    if (hint != null) {
      member.watch(hint);
    }
    version = member.version().orElse(null);
  }

  @Override
  public synchronized void onChange(Runnable changed) {
    hint = changed;
  }

  @Override
  public Optional<EtcdVersion> version() {
    return Optional.ofNullable(version);
  }

  @Override
  public List<EtcdVersion> askVersions() throws LeaseException {
    // A login is slow, and an old member tells its version without one.
    EtcdCluster anonymous = new EtcdCluster(cluster.members(), null, null, null);
    List<EtcdMember> asked;
    synchronized (this) {
      if (isClosed || attempts.length == 1) {
        return List.of();
      }
      asked =
          cluster.members().stream()
              .map(address -> connect(anonymous, address, 0, new ForVersion()))
              .toList();
    }
    try {
      CompletableFuture.allOf(
              asked.stream().map(EtcdMember::ready).toArray(CompletableFuture<?>[]::new))
          .get(patience.toNanos() / 2, NANOSECONDS);
    } catch (ExecutionException | TimeoutException silent) {
      // A member that is down must not stop a start.
    } catch (InterruptedException interrupted) {
      throw interruption(interrupted);
    } finally {
      asked.forEach(EtcdMember::close);
    }
    return asked.stream().flatMap(member -> member.version().stream()).toList();
  }

  @Override
  public boolean hasUser() {
    return cluster.user() != null || hasShownCertificate;
  }

  @Override
  public void close() {
    List<EtcdMember> open;
    EtcdThreads running;
    synchronized (this) {
      isClosed = true;
      open = List.copyOf(members.values());
      members.clear();
      running = threads;
      threads = null;
    }
    open.forEach(EtcdMember::close);
    try {
      for (EtcdMember member : open) {
        member.awaitClosed();
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
    if (running != null) {
      running.close();
    }
  }
}
