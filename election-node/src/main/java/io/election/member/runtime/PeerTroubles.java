package io.election.member.runtime;

import io.election.api.Member;
import io.election.api.transport.Bequest;
import io.election.api.transport.PeerRequest;
import io.election.api.transport.PeerResponse;
import io.election.api.transport.PeerTransport;
import io.election.api.transport.Refusal;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Remembers what went wrong in the latest call to each peer, in words for people. */
final class PeerTroubles implements PeerTransport {

  private final PeerTransport transport;
  private final Map<Integer, String> troubles = new ConcurrentHashMap<>();

  PeerTroubles(PeerTransport transport) {
    this.transport = transport;
  }

  /**
   * What is wrong with a peer.
   *
   * @return empty if its latest answer was a good one, or it was never asked
   */
  Optional<String> with(int peer) {
    return Optional.ofNullable(troubles.get(peer));
  }

  @Override
  public CompletionStage<PeerResponse> send(Member peer, PeerRequest request) {
    return transport
        .send(peer, request)
        .whenComplete((response, failure) -> remember(peer.id(), response, failure));
  }

  private void remember(int peer, @Nullable PeerResponse response, @Nullable Throwable failure) {
    if (response instanceof Refusal refusal) {
      troubles.put(peer, "it refuses this node: " + refusal.detail());
    } else if (failure == null) {
      troubles.remove(peer);
    } else if (!PeerTransport.wasNotSent(failure)) {
      troubles.put(peer, words(failure));
    }
  }

  private static String words(Throwable failure) {
    List<Throwable> causes = causes(failure).toList();
    if (has(TimeoutException.class, causes)) {
      return "no answer in time";
    }
    if (has(UnknownHostException.class, causes)) {
      return "its host name cannot be looked up";
    }
    if (has(ConnectException.class, causes)) {
      return "connection refused";
    }
    Throwable innermost = causes.get(causes.size() - 1);
    String message = innermost.getMessage();
    String cause = message == null ? innermost.getClass().getSimpleName() : message;
    return has(SSLException.class, causes) ? "no TLS connection: " + cause : cause;
  }

  private static boolean has(Class<? extends Throwable> kind, List<Throwable> causes) {
    return causes.stream().anyMatch(kind::isInstance);
  }

  private static Stream<Throwable> causes(Throwable failure) {
    return Stream.iterate(failure, cause -> cause != null, Throwable::getCause);
  }

  @Override
  public CompletionStage<Void> bequeath(@Nullable Bequest bequest) {
    return transport.bequeath(bequest);
  }

  @Override
  public void prepare() {
    transport.prepare();
  }

  @Override
  public void close() {
    transport.close();
  }
}
