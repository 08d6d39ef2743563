package io.election.member;

import io.election.api.Member;
import io.election.api.transport.PeerRequest;
import io.election.api.transport.PeerResponse;
import io.election.api.transport.PeerTransport;
import io.election.api.transport.PeerTransportFactory;
import io.election.api.transport.TransportSettings;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The transport of a member that is alone and opens no port. */
final class NoPeers implements PeerTransportFactory, PeerTransport {

  @Override
  public String name() {
    return "alone";
  }

  @Override
  public PeerTransport open(TransportSettings settings) {
    return this;
  }

  @Override
  public CompletionStage<PeerResponse> send(Member peer, PeerRequest request) {
    return CompletableFuture.failedStage(new IllegalStateException("this node is alone"));
  }

  @Override
  public void close() {}
}
