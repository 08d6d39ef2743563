package io.election.transport.rest.security;

import io.election.api.transport.MemberCertificate;
import io.election.api.transport.PeerSecurity;
import io.election.api.transport.Refusal;
import io.election.api.transport.SharedSecret;
import io.election.api.transport.TransportSettings;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.time.InstantSource;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Believes a request only if it proves that a member sent it, by all that {@link PeerSecurity} asks
 * for. Safe for use by any thread.
 */
@Singleton
public class PeerAuthentication {

  private final int self;
  private final boolean certificates;
  private final PeerIdentities identities;

  /** Follows its file; empty if members do not sign. */
  private final Optional<SharedSecret> secret;

  private final InstantSource wallClock;
  private final LongSupplier clock;
  private final String clockName = RequestSignature.randomNumber();
  private final ReplayWindow window = new ReplayWindow();

  @Inject
  PeerAuthentication(TransportSettings settings, PeerIdentities identities) {
    this(
        settings.nodeId(),
        settings.security(),
        identities,
        InstantSource.system(),
        millisSince(System.nanoTime()));
  }

  private static LongSupplier millisSince(long startNanos) {
    return () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
  }

  /**
   * @param wallClock says whether a certificate is valid, and nothing else
   * @param clock milliseconds since this process began
   */
  PeerAuthentication(
      int self,
      PeerSecurity security,
      PeerIdentities identities,
      InstantSource wallClock,
      LongSupplier clock) {
    this.self = self;
    this.identities = identities;
    this.certificates = security.tlsConfiguration().isPresent();
    this.secret = security.sharedSecret();
    this.wallClock = wallClock;
    this.clock = clock;
  }

  /**
   * Who sent a request. What the request says of itself is still to be {@linkplain
   * ProvenSender#mustBe compared}.
   *
   * @throws UnprovenSenderException if it does not prove its sender
   */
  public ProvenSender prove(ReceivedRequest request) {
    Optional<MemberCertificate> certificate =
        certificates ? Optional.of(certificate(request)) : Optional.empty();
    if (secret.isEmpty()) {
      return new ProvenSender(
          request.address(), certificate, Optional.empty(), Optional.empty(), identities.members());
    }
    RequestSignature signature = signature(request);
    SigningKey key = keyOf(signature, request);
    requireFresh(signature, key);
    return new ProvenSender(
        request.address(),
        certificate,
        Optional.of(signature),
        Optional.of(key),
        identities.members());
  }

  /**
   * The signature of an answer.
   *
   * @return empty if answers are not signed
   */
  public Optional<String> signAnswer(ProvenSender asker, int status, byte[] body) {
    return asker
        .key()
        .flatMap(key -> asker.signature().map(request -> request.signAnswer(key, status, body)));
  }

  private MemberCertificate certificate(ReceivedRequest request) {
    MemberCertificate certificate =
        request
            .certificate()
            .map(MemberCertificate::new)
            .orElseThrow(
                () ->
                    new UnprovenSenderException(
                        Refusal.Reason.NOT_AUTHENTICATED,
                        String.format(
                            Locale.ROOT,
                            "a message from %s came without a certificate; members must present one",
                            request.address())));
    if (!certificate.isValidAt(wallClock.instant())) {
      throw new UnprovenSenderException(
          Refusal.Reason.NOT_AUTHENTICATED,
          String.format(
              Locale.ROOT,
              "a message from %s came with a certificate of %s that is valid until %s",
              request.address(),
              certificate.description(),
              certificate.validUntil()));
    }
    return certificate;
  }

  private static RequestSignature signature(ReceivedRequest request) {
    return RequestSignature.parse(request.signature())
        .orElseThrow(
            () ->
                new UnprovenSenderException(
                    Refusal.Reason.NOT_AUTHENTICATED,
                    String.format(
                        Locale.ROOT,
                        "a message from %s is not signed; members sign with their shared secret",
                        request.address())));
  }

  private SigningKey keyOf(RequestSignature signature, ReceivedRequest request) {
    return SigningKey.believed(secret.orElseThrow()).stream()
        .filter(key -> signature.covers(key, request.method(), request.path(), request.body()))
        .findFirst()
        .orElseThrow(
            () ->
                new UnprovenSenderException(
                    Refusal.Reason.NOT_AUTHENTICATED,
                    String.format(
                        Locale.ROOT,
                        "a message from %s is not signed with the secret of this cluster, or was changed on its way",
                        request.address())));
  }

  /** A message is for this process, and for one time. */
  private void requireFresh(RequestSignature signature, SigningKey key) {
    if (signature.to() != self) {
      throw replayed(
          String.format(
              Locale.ROOT,
              "a message of node %d to node %d came to node %d; a replay, or members at wrong addresses",
              signature.from(),
              signature.to(),
              self));
    }
    int from = signature.from();
    ClockReading now = new ClockReading(clockName, clock.getAsLong());
    if (!signature.time().clock().equals(clockName)) {
      throw new UnprovenSenderException(
          Refusal.Reason.REPLAYED,
          String.format(
              Locale.ROOT,
              "a message of node %d was not signed with the clock of this process; the response carries that clock",
              from),
          now.toHeader(key, signature),
          true);
    }
    switch (window.admit(signature, now.millis())) {
      case NEW -> {}
      case SEEN ->
          throw replayed(
              String.format(Locale.ROOT, "a message of node %d came again: a replay", from));
      case OUTSIDE_WINDOW ->
          throw new UnprovenSenderException(
              Refusal.Reason.REPLAYED,
              String.format(
                  Locale.ROOT,
                  "a message of node %d was signed more than %d s away from this node's clock; a replay, or a machine that slept",
                  from,
                  ReplayWindow.WINDOW_MILLIS / 1000),
              now.toHeader(key, signature),
              false);
      case BEFORE_MEMORY ->
          throw replayed(
              String.format(
                  Locale.ROOT,
                  "a message of node %d was signed before the start of this node's replay window; a replay, or far too many messages",
                  from));
    }
  }

  private static UnprovenSenderException replayed(String detail) {
    return new UnprovenSenderException(Refusal.Reason.REPLAYED, detail);
  }
}
