package io.election.engine.driver;

import io.election.api.Configuration;
import io.election.api.Member;
import io.election.api.transport.HeartbeatRequest;
import io.election.api.transport.HeartbeatResponse;
import io.election.api.transport.Incarnation;
import io.election.api.transport.PeerRequest;
import io.election.api.transport.PeerResponse;
import io.election.api.transport.PeerTransport;
import io.election.api.transport.Sender;
import io.election.api.transport.VoteRequest;
import io.election.api.transport.VoteResponse;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Function;
import java.util.stream.Stream;

/** Peers that say yes to everything at once, unless they are told to behave otherwise. */
public final class ScriptedTransport implements PeerTransport {

  /** The list that everybody knows; each member by its directory. */
  public static final Configuration MEMBERS =
      new Configuration(
          1,
          0,
          0,
          true,
          Stream.of(1, 2, 3)
              .map(id -> new Member(id, "127.0.0.1", 7100 + id).on(100 + id))
              .toList());

  private final BlockingQueue<Sent> sent = new LinkedBlockingQueue<>();
  private final Map<Integer, Function<PeerRequest, CompletionStage<PeerResponse>>> scripts =
      new ConcurrentHashMap<>();

  /** What was sent to whom. */
  public record Sent(int peer, PeerRequest request) {}

  @Override
  public CompletionStage<PeerResponse> send(Member peer, PeerRequest request) {
    sent.add(new Sent(peer.id(), request));
    return scripts
        .getOrDefault(peer.id(), asked -> CompletableFuture.completedFuture(yes(peer.id(), asked)))
        .apply(request);
  }

  public void script(int peer, Function<PeerRequest, CompletionStage<PeerResponse>> behaviour) {
    scripts.put(peer, behaviour);
  }

  public void neverAnswers(int peer) {
    script(peer, request -> new CompletableFuture<>());
  }

  /** Everything that was sent since the last call. */
  public BlockingQueue<Sent> sent() {
    return sent;
  }

  public static Sender sender(int peer) {
    return sender("test", Sender.CURRENT_PROTOCOL_VERSION, peer, 1000 + peer);
  }

  public static Sender sender(String cluster, int version, int peer, long nonce) {
    return new Sender(cluster, version, peer, new Incarnation(100 + peer, 1, nonce), MEMBERS);
  }

  public static PeerResponse yes(int peer, PeerRequest request) {
    return request instanceof VoteRequest
        ? new VoteResponse(sender(peer), request.term(), true, 0)
        : new HeartbeatResponse(
            sender(peer),
            request.term(),
            true,
            1,
            ((HeartbeatRequest) request).promise().lengthNanos());
  }

  @Override
  public void close() {}
}
