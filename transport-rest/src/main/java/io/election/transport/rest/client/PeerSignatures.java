package io.election.transport.rest.client;

import io.election.api.Member;
import io.election.api.transport.SharedSecret;
import io.election.api.transport.TransportSettings;
import io.election.transport.rest.security.ClockReading;
import io.election.transport.rest.security.RequestSignature;
import io.election.transport.rest.security.SigningKey;
import jakarta.ws.rs.HttpMethod;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Signs what goes to one peer and believes only answers that are signed, if members do that. */
final class PeerSignatures {

  private final int self;
  private final int peer;
  private final Optional<SharedSecret> secret;

  /** The peer's clock as it read when this process' clock read zero; null before it was told. */
  private volatile @Nullable ClockReading peerClock;

  PeerSignatures(Member peer, TransportSettings settings) {
    this.self = settings.nodeId();
    this.peer = peer.id();
    this.secret = settings.security().sharedSecret();
  }

  /**
   * Signs a request that is about to be sent; one that is sent again is signed again.
   *
   * @return empty if members do not sign
   */
  Optional<RequestSignature> sign(String path, byte[] body) {
    return secret
        .map(SigningKey::new)
        .map(
            known ->
                RequestSignature.sign(known, self, peer, peerTime(), HttpMethod.POST, path, body));
  }

  private ClockReading peerTime() {
    ClockReading atZero = peerClock;
    return atZero == null
        ? ClockReading.UNKNOWN
        : new ClockReading(atZero.clock(), Math.max(0, atZero.millis() + ownMillis()));
  }

  private static long ownMillis() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
  }

  /**
   * Takes over the clock that the peer tells where it did not take a request.
   *
   * @param request the signature of the request; empty if members do not sign
   * @param told the header {@link RequestSignature#HEADER} of the answer; null if it has none
   * @return whether the request is worth signing anew
   */
  boolean learnClock(Optional<RequestSignature> request, @Nullable String told) {
    Optional<ClockReading> reading =
        request.flatMap(
            signed ->
                keys().flatMap(key -> ClockReading.parse(key, signed, told).stream()).findFirst());
    reading.ifPresent(now -> peerClock = new ClockReading(now.clock(), now.millis() - ownMillis()));
    return reading.isPresent();
  }

  /**
   * Whether an answer comes from a member that has read the request.
   *
   * @param request the signature of the request; empty if members do not sign
   * @param claimed the signature of the answer; null if it has none
   */
  boolean isAnswered(
      Optional<RequestSignature> request, @Nullable String claimed, int status, byte[] body) {
    return request
        .map(signed -> keys().anyMatch(key -> signed.isAnswered(key, claimed, status, body)))
        .orElse(true);
  }

  /** An answer has the key of its request, which may no longer be the first in the file. */
  private Stream<SigningKey> keys() {
    return SigningKey.believed(secret.orElseThrow()).stream();
  }
}
