package io.election.transport.stream;

import io.election.api.Member;
import io.election.api.transport.KnownMembers;
import io.election.api.transport.TransportSettings;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * The shared parts of all outbound connections of a transport.
 *
 * @param pathPrefix precedes the path of the upgrade request
 */
record Dialer(
    Reactor reactor,
    TransportSettings settings,
    Optional<Supplier<SSLContext>> tls,
    KnownMembers members,
    String pathPrefix,
    StreamTransport.Resolver resolver) {

  /** The secret and the TLS context with which a connection is opened. */
  record Credentials(Optional<byte[]> secret, Optional<SSLContext> tls) {
    boolean isSameAs(Credentials other) {
      return tls.equals(other.tls) && Arrays.equals(secret.orElse(null), other.secret.orElse(null));
    }
  }

  /**
   * May block. DNS and the JVM cache the old address of a name for many seconds, so the address
   * from which the peer has called follows those of its name. The handshake checks who answers
   * there.
   */
  InetAddress[] resolve(Member peer, @Nullable String callerAddress) throws UnknownHostException {
    if (callerAddress == null || peer.host().matches("[0-9.]+|.*:.*")) {
      return resolver.resolve(peer.host());
    }
    InetAddress caller = InetAddress.getAllByName(callerAddress)[0];
    // Calls through a sidecar proxy come from loopback, where the peer is not.
    try {
      InetAddress[] named = resolver.resolve(peer.host());
      return caller.isLoopbackAddress() && !named[0].isLoopbackAddress()
          ? named
          : Stream.concat(Arrays.stream(named), Stream.of(caller))
              .distinct()
              .toArray(InetAddress[]::new);
    } catch (UnknownHostException unknown) {
      if (caller.isLoopbackAddress()) {
        throw unknown;
      }
      return new InetAddress[] {caller};
    }
  }

  Credentials credentials() {
    return new Credentials(
        settings.security().sharedSecret().map(secret -> secret.bytes().get(0)),
        tls.map(Supplier::get));
  }
}
