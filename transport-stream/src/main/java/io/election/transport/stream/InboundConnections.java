package io.election.transport.stream;

import io.election.api.transport.KnownMembers;
import io.election.api.transport.LocalNode;
import io.election.api.transport.MemberCertificate;
import io.election.api.transport.Refusal;
import io.election.api.transport.SharedSecret;
import io.election.api.transport.TransportSettings;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Admits the connections that other members open, and limits their number and memory. Thread-safe.
 */
final class InboundConnections {

  /** The time for an HTTP request with its TLS handshake, and again for the first frame. */
  static final long HANDSHAKE_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** Applies before the upgrade, and again between it and the first frame. */
  static final int MOST_UNAUTHENTICATED = 64;

  /** A member needs two. More exist while they are replaced, or if two processes share an id. */
  static final int MOST_OF_ONE_MEMBER = 8;

  private static final int MOST_AUTHENTICATED = 256;

  private final int self;
  private final Optional<SharedSecret> secret;
  private final KnownMembers members;
  private final LocalNode node;
  private final LongSupplier clock;
  private final InstantSource wallClock;
  private final Consumer<Admission> memberConnected;
  private final long mostBufferedBytes;
  private final LongLists lists;

  // Guarded by this; oldest first.
  private final List<InboundConnection> unauthenticated = new ArrayList<>();
  private final List<InboundConnection> authenticated = new ArrayList<>();
  private boolean closed;

  /**
   * The other end of a connection, and the credentials with which it was admitted.
   *
   * @param tls this node's context at that time
   */
  record Admission(
      int member,
      boolean isOfOtherCluster,
      String address,
      Optional<byte[]> secret,
      Optional<MemberCertificate> certificate,
      Optional<SSLContext> tls) {}

  /**
   * @param memberConnected is told of each connection that was authenticated
   */
  InboundConnections(
      TransportSettings settings,
      LocalNode node,
      LongSupplier clock,
      InstantSource wallClock,
      Consumer<Admission> memberConnected) {
    this(settings, node, clock, wallClock, memberConnected, Runtime.getRuntime().maxMemory());
  }

  InboundConnections(
      TransportSettings settings,
      LocalNode node,
      LongSupplier clock,
      InstantSource wallClock,
      Consumer<Admission> memberConnected,
      long heapBytes) {
    this.self = settings.nodeId();
    this.secret = settings.security().sharedSecret();
    this.members = node.knownMembers();
    this.node = node;
    this.clock = clock;
    this.wallClock = wallClock;
    this.memberConnected = memberConnected;
    mostBufferedBytes = heapBytes / 8;
    lists = new LongLists((int) Math.max(2, Math.min(256, mostBufferedBytes / Frame.MOST_BYTES)));
  }

  StreamUpgrade negotiate(
      @Nullable String header, String address, Optional<X509Certificate> shown) {
    Hello offer = Hello.parse(header).orElse(null);
    if (offer == null) {
      return StreamUpgrade.refused(400, "the header " + StreamTransport.HEADER + " is malformed");
    }
    Optional<MemberCertificate> certificate =
        node.tls().isPresent() ? shown.map(MemberCertificate::new) : Optional.empty();
    Optional<byte[]> key = secrets().stream().filter(offer::isOfferWith).findFirst();
    String connection = "a connection of node " + offer.from() + " from " + address;
    if (node.tls().isPresent() && certificate.isEmpty()) {
      return unproven(connection + " came without a certificate; members must present one");
    }
    if (certificate.isPresent() && !certificate.get().isValidAt(wallClock.instant())) {
      return unproven(
          connection + " came with a certificate valid until " + certificate.get().validUntil());
    }
    if (certificate.isPresent() && !members.acceptClaim(certificate.get(), offer.from())) {
      String detail =
          connection + " came with the certificate of " + certificate.get().description();
      return StreamUpgrade.refused(
          403, node.peerRequests().refuse(Refusal.Reason.IMPERSONATION, detail).detail());
    }
    if (secret.isPresent() && key.isEmpty()) {
      return unproven(connection + " is not signed with the secret of this cluster");
    }
    if (offer.to() != self) {
      return StreamUpgrade.refused(
          421,
          String.format(
              Locale.ROOT,
              "node %d answers at the address of node %d: are two addresses swapped?",
              self,
              offer.to()));
    }
    Hello answer = offer.accept(key);
    Admission admission =
        new Admission(
            offer.from(),
            Hello.namesOtherCluster(header, members),
            address,
            key,
            certificate,
            node.tls().map(Supplier::get));
    return StreamUpgrade.accepted(
        answer,
        wire ->
            register(
                new InboundConnection(
                    this,
                    node,
                    admission,
                    wire,
                    new FrameReader(offer.macTowards(answer, key)),
                    new FrameWriter(answer.macTowards(offer, key)))));
  }

  /** Asked for each request, because a connection outlasts changes of the members. */
  boolean isOfMember(Admission admission) {
    return !admission.isOfOtherCluster() && members.isListed(admission.member());
  }

  boolean requiresProof() {
    return secret.isPresent() || node.tls().isPresent();
  }

  private StreamUpgrade unproven(String detail) {
    return StreamUpgrade.refused(
        401, node.peerRequests().refuse(Refusal.Reason.NOT_AUTHENTICATED, detail).detail());
  }

  private List<byte[]> secrets() {
    return secret.map(SharedSecret::bytes).orElse(List.of());
  }

  LongLists lists() {
    return lists;
  }

  long now() {
    return clock.getAsLong();
  }

  private synchronized InboundConnection register(InboundConnection connection) {
    if (closed) {
      connection.close();
    } else {
      unauthenticated.add(connection);
      if (unauthenticated.size() > MOST_UNAUTHENTICATED) {
        unauthenticated.remove(0).close();
      }
    }
    return connection;
  }

  /** The first frame of a connection has passed its check. */
  void authenticated(InboundConnection connection) {
    int member = connection.admission().member();
    synchronized (this) {
      if (!unauthenticated.remove(connection)) {
        return;
      }
      authenticated.add(connection);
      List<InboundConnection> ofMember =
          authenticated.stream().filter(each -> each.admission().member() == member).toList();
      if (ofMember.size() > MOST_OF_ONE_MEMBER) {
        evictLongestSilent(ofMember);
      } else if (authenticated.size() > MOST_AUTHENTICATED) {
        evictLongestSilent(authenticated);
      }
    }
    memberConnected.accept(connection.admission());
  }

  private void evictLongestSilent(List<InboundConnection> candidates) {
    InboundConnection silent =
        Collections.min(candidates, Comparator.comparingLong(InboundConnection::heardNanos));
    authenticated.remove(silent);
    silent.close();
  }

  /**
   * Closes the connections that buffer the most, until all together are within their share of the
   * heap. A connection for heartbeats buffers little, so it stays. The caller must hold no lock.
   */
  void limitMemory() {
    while (true) {
      InboundConnection largest = null;
      long largestBytes = 0;
      long totalBytes = 0;
      for (InboundConnection connection : all()) {
        long bytes = connection.bufferedBytes();
        totalBytes += bytes;
        if (bytes > largestBytes) {
          largest = connection;
          largestBytes = bytes;
        }
      }
      if (largest == null || totalBytes <= mostBufferedBytes) {
        return;
      }
      largest.close();
    }
  }

  synchronized void remove(InboundConnection connection) {
    unauthenticated.remove(connection);
    authenticated.remove(connection);
  }

  /** Closes the connections that are overdue, or whose credentials are no longer valid. */
  void sweep(long nowNanos) {
    List<byte[]> secrets = secrets();
    Optional<SSLContext> tls = node.tls().map(Supplier::get);
    Instant time = wallClock.instant();
    for (InboundConnection connection : all()) {
      Admission admission = connection.admission();
      boolean isRetired =
          admission.secret().isPresent()
              && secrets.stream().noneMatch(key -> Arrays.equals(key, admission.secret().get()));
      boolean isExpired =
          admission.certificate().isPresent() && !admission.certificate().get().isValidAt(time);
      if (isRetired || isExpired || connection.isOverdue(nowNanos)) {
        connection.close();
      } else if (!tls.equals(admission.tls())) {
        connection.askForRenewal(nowNanos);
      }
    }
  }

  synchronized List<InboundConnection> all() {
    List<InboundConnection> all = new ArrayList<>(authenticated);
    all.addAll(unauthenticated);
    return all;
  }

  synchronized void close() {
    closed = true;
    all().forEach(InboundConnection::close);
  }
}
