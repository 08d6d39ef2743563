package io.election.transport.rest.client;

import io.election.api.transport.CallFailure;
import io.election.api.transport.PeerTransport;
import io.election.api.transport.VoteRequest;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Holds back the repeats of a pre-vote while the peer answers too late (rule M4). Without a leader,
 * every node asks every other in each heartbeat interval, and each call that times out costs a new
 * connection. On cold JVMs that work alone can keep all answers late. Thread-safe.
 */
final class PreVoteSpacing {
  /** With the default timings this is the longest round. */
  private static final int TIMEOUTS_UNTIL_REPEAT = 4;

  private final LongSupplier nanoTime;
  private final long pauseNanos;
  private boolean isLate;
  private long round;
  private long sentNanos;

  PreVoteSpacing(LongSupplier nanoTime, Duration timeout) {
    this.nanoTime = nanoTime;
    pauseNanos = TIMEOUTS_UNTIL_REPEAT * timeout.toNanos();
  }

  /** Returns whether the request may be sent now. */
  synchronized boolean admit(VoteRequest request) {
    if (!request.preVote() || request.isGreeting()) {
      return true;
    }
    long nowNanos = nanoTime.getAsLong();
    if (isLate && request.round() == round && nowNanos - sentNanos < pauseNanos) {
      return false;
    }
    round = request.round();
    sentNanos = nowNanos;
    return true;
  }

  /** Takes the outcome of any call to the peer; the failure is null if the peer has answered. */
  synchronized void callEnded(@Nullable Throwable failure) {
    if (failure == null) {
      isLate = false;
    } else if (!PeerTransport.wasNotSent(failure)) {
      isLate = CallFailure.of(failure) == CallFailure.TIMEOUT;
    }
  }
}
