package io.election.transport.stream;

import io.election.api.Member;
import io.election.api.internal.ConnectionFault;
import io.election.api.transport.MemberCertificate;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;

/**
 * One connection to a peer, from the name look-up through the upgrade to its end. It reads on the
 * reactor. Its link guards the rest, and writes to it.
 */
final class OutboundConnection implements SocketWire.Endpoint {

  private final PeerLink link;
  private final Dialer dialer;
  private final Member peer;
  private final Dialer.Credentials credentials;
  private final long begunNanos;
  private final HttpHead.Reader response = new HttpHead.Reader();

  private @Nullable Hello offer;
  private @Nullable FrameReader reader;
  private volatile @Nullable FrameWriter writer;
  private volatile @Nullable SocketWire wire;
  private volatile boolean isConnected;
  private volatile boolean isAbandoned;
  private volatile boolean isRenewalAsked;
  private volatile long heardNanos;

  OutboundConnection(PeerLink link, Dialer dialer, Member peer, long nowNanos) {
    this.link = link;
    this.dialer = dialer;
    this.peer = peer;
    credentials = dialer.credentials();
    begunNanos = nowNanos;
  }

  /** Runs on the reactor. */
  void connect(InetAddress address) {
    try {
      SSLEngine engine =
          credentials.tls().map(tls -> tls.createSSLEngine(peer.host(), peer.port())).orElse(null);
      if (engine != null) {
        engine.setUseClientMode(true);
        // N31: this makes the hello longer than a client's, so that it waits in another line.
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setApplicationProtocols(new String[] {"http/1.1"});
        engine.setSSLParameters(parameters);
      }
      SocketWire socket = new SocketWire(dialer.reactor(), SocketChannel.open(), engine, this);
      wire = socket;
      if (isAbandoned) {
        socket.close();
      } else {
        socket.connect(new InetSocketAddress(address, peer.port()));
      }
    } catch (IOException failure) {
      closed(failure);
    }
  }

  @Override
  public void connected() {
    isConnected = true;
  }

  @Override
  public void opened(SocketWire socket) throws IOException {
    if (credentials.tls().isPresent()) {
      requirePeer(socket.certificate().map(MemberCertificate::new));
    }
    offer = Hello.offer(dialer.settings().nodeId(), peer.id(), credentials.secret());
    String request =
        String.join(
            "\r\n",
            "GET " + dialer.pathPrefix() + StreamTransport.PATH + " HTTP/1.1",
            "Host: " + peer.address(),
            "Connection: upgrade",
            "Upgrade: " + StreamTransport.PROTOCOL,
            StreamTransport.HEADER + ": " + offer.toHeader(dialer.members()),
            "\r\n");
    socket.write(StandardCharsets.US_ASCII.encode(request));
  }

  private void requirePeer(Optional<MemberCertificate> shown) throws SSLException {
    if (shown
        .filter(certificate -> dialer.members().identifies(certificate, peer.id()))
        .isEmpty()) {
      throw new SSLPeerUnverifiedException(
          String.format(
              Locale.ROOT,
              "the certificate there is that of %s; %s is expected",
              PeerText.printable(shown.map(MemberCertificate::description).orElse("nobody")),
              MemberCertificate.nameOf(peer.id())));
    }
  }

  @Override
  public void received(ByteBuffer bytes) throws IOException {
    if (reader == null) {
      HttpHead head = response.read(bytes);
      if (head == null) {
        return;
      }
      reader = upgrade(head);
      heardNanos = dialer.reactor().now();
      link.established(this);
    }
    for (Frame frame = reader.next(bytes); frame != null; frame = reader.next(bytes)) {
      heardNanos = dialer.reactor().now();
      if (frame.type() == Frame.RENEW) {
        isRenewalAsked = true;
      }
      link.received(this, frame, reader);
    }
  }

  private FrameReader upgrade(HttpHead head) throws ProtocolException {
    String header = head.header(StreamTransport.HEADER);
    String node = "node " + peer.id() + " at " + peer.address();
    if (header != null && header.startsWith(StreamUpgrade.REFUSED)) {
      String cause = PeerText.printable(header.substring(StreamUpgrade.REFUSED.length()));
      throw new ProtocolException(node + " refuses the connection: " + cause);
    }
    if (head.startLine().matches("HTTP/\\S+ 50[234]\\b.*")) {
      // A proxy that cannot pass an upgrade on may answer in the same way.
      throw new UpgradeDeclinedException(
          node + " gives a gateway's error: " + ConnectionFault.BEHIND_PROXY.words());
    }
    Hello own = Objects.requireNonNull(offer);
    Hello answer = Hello.parse(header).orElse(null);
    if (answer == null || !head.startLine().startsWith("HTTP/1.1 101")) {
      throw new UpgradeDeclinedException(
          String.format(
              Locale.ROOT,
              "%s does not speak the transport stream; it answers %s%s with \"%s\"",
              node,
              dialer.pathPrefix(),
              StreamTransport.PATH,
              PeerText.printable(head.startLine())));
    }
    Optional<byte[]> secret = credentials.secret();
    if (answer.from() != own.to() || answer.to() != own.from()) {
      throw new ProtocolException(node + " answers as node " + answer.from());
    }
    if (secret.isPresent() && !answer.accepts(own, secret.get())) {
      throw new ProtocolException(node + " does not sign with the secret of this cluster");
    }
    writer = new FrameWriter(own.macTowards(answer, secret));
    return new FrameReader(answer.macTowards(own, secret));
  }

  @Override
  public void closed(IOException cause) {
    link.lost(this, cause);
  }

  /** Requires that the connection is established. */
  void write(OpenCall<?> call) {
    Objects.requireNonNull(wire).write(call.encode(Objects.requireNonNull(writer)));
  }

  long unsentBytes() {
    SocketWire socket = wire;
    return socket == null ? 0 : socket.unsentBytes();
  }

  long begunNanos() {
    return begunNanos;
  }

  /** When the last frame arrived. */
  long heardNanos() {
    return heardNanos;
  }

  /** Whether TCP has connected. */
  boolean isConnected() {
    return isConnected;
  }

  /** Whether either end has other credentials than when it was opened. */
  boolean isOutdated() {
    return isRenewalAsked || !credentials.isSameAs(dialer.credentials());
  }

  /** Lets the kernel deliver what was written, such as a stopping leader's last request. */
  void close() {
    Objects.requireNonNull(wire).close();
  }

  void abandon() {
    isAbandoned = true;
    SocketWire socket = wire;
    if (socket != null) {
      socket.abort();
    }
  }
}
