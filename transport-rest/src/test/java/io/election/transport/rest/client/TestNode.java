package io.election.transport.rest.client;

import io.election.api.ElectionMonitor;
import io.election.api.Member;
import io.election.api.Registration;
import io.election.api.named.ElectionChange;
import io.election.api.named.NamedRequest;
import io.election.api.named.NamedRequestHandler;
import io.election.api.named.NamedResponse;
import io.election.api.transport.LastWords;
import io.election.api.transport.LocalNode;
import io.election.api.transport.PeerRequestHandler;
import io.election.api.transport.PeerSecurity;
import io.election.api.transport.TransportSettings;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/** The least that a transport needs of a node. */
record TestNode(PeerRequestHandler peerRequests, Optional<InetSocketAddress> listenAddress)
    implements LocalNode {

  static TestNode withoutPort(PeerRequestHandler handler) {
    return new TestNode(handler, Optional.empty());
  }

  static TransportSettings settings(int id, Member... peers) {
    return new TransportSettings(
        id,
        List.of(peers),
        Duration.ofSeconds(30),
        Duration.ofMillis(100),
        PeerSecurity.NONE,
        LastWords.OFF);
  }

  @Override
  public Optional<Supplier<SSLContext>> tls() {
    return Optional.empty();
  }

  @Override
  public NamedRequestHandler namedRequests() {
    return new NamedRequestHandler() {
      @Override
      public CompletionStage<NamedResponse> handle(String principal, NamedRequest request) {
        return CompletableFuture.completedStage(new NamedResponse.Ended());
      }

      @Override
      public Registration watch(Consumer<? super ElectionChange> watcher) {
        throw new UnsupportedOperationException();
      }
    };
  }

  @Override
  public Optional<ElectionMonitor> monitor() {
    return Optional.empty();
  }
}
