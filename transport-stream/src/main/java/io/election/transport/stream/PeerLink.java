package io.election.transport.stream;

import io.election.api.Member;
import io.election.api.internal.HostAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * The calls to one peer at one address, and the connection that carries them.
 *
 * <p>A connection is <em>silent</em> when a call has timed out and nothing has arrived since that
 * call was sent. New calls then wait for whichever comes first: a frame on that connection, or a
 * new connection. So a pause of the peer costs no handshake, and TCP's back-off after a partition
 * delays nothing (rule M2).
 *
 * <p>Thread-safe. Calls are completed without the lock, since completion runs the caller's code.
 */
final class PeerLink {

  static final int MOST_CALLS = 256;

  /** An idle connection is tested, and kept open through firewalls, at this interval. */
  static final long PING_NANOS = TimeUnit.SECONDS.toNanos(15);

  private static final int MOST_ATTEMPTS = 4;

  /** The pause between attempts that no call waits for, if the peer has declined the upgrade. */
  private static final long DECLINED_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final Dialer dialer;
  private final Reactor reactor;
  private final Member peer;
  private final long timeoutNanos;
  private final long attemptNanos;

  private final Map<Integer, OpenCall<?>> calls = new LinkedHashMap<>();

  /** The connections that are being opened, oldest first. The first to succeed is used. */
  private final List<OutboundConnection> attempts = new ArrayList<>();

  /** The connections that were replaced and still carry calls. */
  private final List<OutboundConnection> retired = new ArrayList<>();

  private @Nullable OutboundConnection current;
  private volatile @Nullable String callerAddress;
  private boolean isSilent;
  private boolean isResolving;
  private boolean isClosed;
  private int lastNumber;
  private int failedAttempts;
  private long usedNanos;
  private long resolvingSinceNanos;
  private long pausedUntilNanos;

  PeerLink(Dialer dialer, Member peer) {
    this.dialer = dialer;
    this.reactor = dialer.reactor();
    this.peer = peer;
    timeoutNanos = dialer.settings().rpcTimeout().toNanos();
    // The first TLS handshake of a JVM can take longer than a call, and serves a later one.
    attemptNanos = Math.max(4 * timeoutNanos, InboundConnections.HANDSHAKE_NANOS);
    usedNanos = reactor.now();
  }

  /**
   * Sends a request, or keeps it until there is a connection. Never blocks.
   *
   * @return false if this link is closed; the call is untouched then
   */
  synchronized boolean start(OpenCall<?> call, long callTimeoutNanos) {
    if (isClosed) {
      return false;
    }
    usedNanos = reactor.now();
    OutboundConnection usable = isSilent ? null : current;
    long mostUnsent = call.isHeartbeat() ? 0 : Frame.MOST_BYTES;
    if (calls.size() >= MOST_CALLS || (usable != null && usable.unsentBytes() > mostUnsent)) {
      // Nobody has seen this result yet, so completing it runs no foreign code.
      call.result.completeExceptionally(new RejectedExecutionException("earlier calls still wait"));
      return true;
    }
    register(call, callTimeoutNanos);
    if (usable == null) {
      connectIfDue(usedNanos);
    } else {
      write(call, usable);
    }
    return true;
  }

  private void register(OpenCall<?> call, long callTimeoutNanos) {
    lastNumber = lastNumber % Integer.MAX_VALUE + 1;
    call.number = lastNumber;
    call.deadlineNanos = reactor.now() + callTimeoutNanos;
    calls.put(call.number, call);
    reactor.sweepBy(call.deadlineNanos);
  }

  private void write(OpenCall<?> call, OutboundConnection connection) {
    call.connection = connection;
    call.sentNanos = reactor.now();
    connection.write(call);
  }

  private void ping(OutboundConnection connection) {
    OpenCall<?> ping = OpenCall.ping();
    register(ping, timeoutNanos);
    write(ping, connection);
  }

  synchronized boolean isConnected() {
    return current != null && !isSilent;
  }

  /** Notes the IP address from which the peer has connected to this node. */
  void calledFrom(String address) {
    callerAddress = address;
  }

  /** Connects now, or tests the connection: the peer may have restarted without closing it. */
  synchronized void refresh() {
    if (current != null && !isSilent) {
      ping(current);
    } else if (!isClosed) {
      connectIfDue(reactor.now());
    }
  }

  /** TCP repeats a lost SYN only after a second, so each round of heartbeats sends its own. */
  private void connectIfDue(long nowNanos) {
    if (isResolving) {
      return;
    }
    if (!attempts.isEmpty()) {
      OutboundConnection newest = attempts.get(attempts.size() - 1);
      long patienceNanos =
          newest.isConnected() ? timeoutNanos : dialer.settings().heartbeatInterval().toNanos() / 2;
      if (nowNanos - newest.begunNanos() < patienceNanos) {
        return;
      }
      // The older ones stay, so that a slow handshake can finish.
      if (attempts.size() == MOST_ATTEMPTS) {
        attempts.remove(newest);
        newest.abandon();
      }
    }
    OutboundConnection attempt = new OutboundConnection(this, dialer, peer, nowNanos);
    int turn = failedAttempts + attempts.size();
    attempts.add(attempt);
    try {
      reactor.lookUp(() -> resolve(attempt, turn));
      isResolving = true;
      resolvingSinceNanos = nowNanos;
    } catch (OutOfMemoryError noThread) {
      reactor.execute(() -> lost(attempt, new IOException(noThread)));
    }
  }

  /** Each attempt resolves the name again. After a failure it takes the name's next address. */
  private void resolve(OutboundConnection attempt, int turn) {
    Runnable next;
    try {
      InetAddress[] addresses = dialer.resolve(peer, callerAddress);
      next = () -> attempt.connect(addresses[Math.floorMod(turn, addresses.length)]);
    } catch (UnknownHostException unknown) {
      next = () -> lost(attempt, unknown);
    } finally {
      synchronized (this) {
        isResolving = false;
      }
    }
    reactor.execute(next);
  }

  synchronized void established(OutboundConnection connection) {
    if (!attempts.remove(connection)) {
      return;
    }
    attempts.forEach(OutboundConnection::abandon);
    attempts.clear();
    retireCurrent();
    current = connection;
    pausedUntilNanos = 0;
    // The first frame must be small, and authenticates this end.
    ping(connection);
    writeWaiting(connection);
  }

  private void retireCurrent() {
    if (current != null) {
      retired.add(current);
    }
    current = null;
    isSilent = false;
  }

  /** Of the heartbeats that have waited, only the newest is worth sending. */
  private void writeWaiting(OutboundConnection connection) {
    List<OpenCall<?>> waiting = calls.values().stream().filter(PeerLink::isWaiting).toList();
    OpenCall<?> newest =
        waiting.stream().filter(OpenCall::isHeartbeat).reduce((older, newer) -> newer).orElse(null);
    fail(
        call -> isWaiting(call) && call.isHeartbeat() && !call.equals(newest),
        () -> new RejectedExecutionException("a newer heartbeat has replaced this one"));
    for (OpenCall<?> call : waiting) {
      if (calls.containsKey(call.number)) {
        write(call, connection);
      }
    }
  }

  private static boolean isWaiting(OpenCall<?> call) {
    return call.connection == null;
  }

  void received(OutboundConnection connection, Frame frame, FrameReader reader) {
    OpenCall<?> call;
    synchronized (this) {
      if (isSilent && connection.equals(current)) {
        isSilent = false;
        writeWaiting(connection);
      }
      call = calls.get(frame.call());
      if (call == null || !connection.equals(call.connection)) {
        return;
      }
      calls.remove(call.number);
    }
    call.complete(frame, reader);
  }

  synchronized void lost(OutboundConnection connection, IOException cause) {
    fail(call -> connection.equals(call.connection), () -> cause);
    retired.remove(connection);
    int index = attempts.indexOf(connection);
    if (connection.equals(current)) {
      current = null;
      isSilent = false;
    } else if (index >= 0) {
      attempts.remove(index);
      failedAttempts++;
      if (cause instanceof UpgradeDeclinedException) {
        pausedUntilNanos = reactor.now() + DECLINED_PAUSE_NANOS;
      }
      if (index == attempts.size()) {
        fail(PeerLink::isWaiting, () -> cause);
      }
      // The peer has failed the new credentials, so it must not stay trusted by the old ones.
      if (cause instanceof SSLException && current != null && current.isOutdated()) {
        retireCurrent();
      }
    }
  }

  /** Fails the calls that are overdue, and returns the next deadline. */
  synchronized long expire(long nowNanos) {
    // A sweep that is planned for the next call saves that call from waking the reactor.
    long nextNanos =
        usedNanos + timeoutNanos > nowNanos ? usedNanos + timeoutNanos : Long.MAX_VALUE;
    boolean isAnyOverdue = false;
    boolean isUnheard = false;
    for (OpenCall<?> call : calls.values()) {
      if (call.deadlineNanos > nowNanos) {
        nextNanos = Math.min(nextNanos, call.deadlineNanos);
      } else {
        isAnyOverdue = true;
        isUnheard |=
            current != null
                && current.equals(call.connection)
                && current.heardNanos() <= call.sentNanos;
      }
    }
    if (isAnyOverdue) {
      boolean awaitsDns = awaitsDns(nowNanos);
      fail(
          call -> call.deadlineNanos <= nowNanos,
          () ->
              awaitsDns
                  ? new UnknownHostException(peer.host() + ": no name server has answered in time")
                  : new TimeoutException("no answer in time"));
    }
    if (isUnheard && !isSilent && current != null) {
      isSilent = true;
      // A peer that only waits for its disk answers this at once, and keeps its connection.
      ping(current);
    }
    return nextNanos;
  }

  /** Whether a slow look-up, and not the peer, is why there is no connection. */
  private boolean awaitsDns(long nowNanos) {
    return isResolving
        && current == null
        && nowNanos - resolvingSinceNanos > timeoutNanos / 2
        && HostAddress.needsDns(peer.host());
  }

  /**
   * Looks after the connections; runs about once a second.
   *
   * @param isMember whether the connection is kept even if no call needs it
   * @return false if the link has closed itself
   */
  synchronized boolean maintain(long nowNanos, boolean isMember) {
    if (!isMember && calls.isEmpty() && nowNanos - usedNanos > 2 * timeoutNanos) {
      close();
      return false;
    }
    abandon(attempts, attempt -> nowNanos - attempt.begunNanos() > attemptNanos);
    abandon(retired, old -> calls.values().stream().noneMatch(call -> old.equals(call.connection)));
    if (current != null
        && isSilent
        && nowNanos - current.heardNanos() > PING_NANOS + attemptNanos) {
      retireCurrent();
    }
    if (current == null || isSilent || current.isOutdated()) {
      if (nowNanos >= pausedUntilNanos) {
        connectIfDue(nowNanos);
      }
    } else if (nowNanos - current.heardNanos() > PING_NANOS) {
      ping(current);
    }
    return true;
  }

  private static void abandon(List<OutboundConnection> list, Predicate<OutboundConnection> which) {
    List<OutboundConnection> chosen = list.stream().filter(which).toList();
    list.removeAll(chosen);
    chosen.forEach(OutboundConnection::abandon);
  }

  private void fail(Predicate<OpenCall<?>> which, Supplier<Exception> cause) {
    for (OpenCall<?> call : calls.values().stream().filter(which).toList()) {
      calls.remove(call.number);
      reactor.execute(() -> call.result.completeExceptionally(cause.get()));
    }
  }

  /** The reactor completes the open calls, so it must still run. */
  synchronized void close() {
    isClosed = true;
    fail(call -> true, () -> new IOException("the transport is closed"));
    abandon(attempts, any -> true);
    abandon(retired, any -> true);
    if (current != null) {
      current.close();
      current = null;
    }
  }
}
