package io.election.transport.stream;

import io.election.api.Member;
import io.election.api.transport.TransportSettings;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/**
 * The shared parts of all outbound connections of a transport.
 *
 * @param pathPrefix precedes the path of the upgrade request
 */
record Dialer(
    Reactor reactor,
    TransportSettings settings,
    Optional<Supplier<SSLContext>> tls,
    String pathPrefix,
    StreamTransport.Resolver resolver) {

  /** The secret and the TLS context with which a connection is opened. */
  record Credentials(Optional<byte[]> secret, Optional<SSLContext> tls) {
    boolean isSameAs(Credentials other) {
      return tls.equals(other.tls) && Arrays.equals(secret.orElse(null), other.secret.orElse(null));
    }
  }

  /** May block. */
  InetAddress[] resolve(Member peer) throws UnknownHostException {
    return resolver.resolve(peer.host());
  }

  Credentials credentials() {
    return new Credentials(
        settings.security().sharedSecret().map(secret -> secret.bytes().get(0)),
        tls.map(Supplier::get));
  }
}
