package io.election.transport.stream;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.DictionaryEntries;
import com.code_intelligence.jazzer.junit.FuzzTest;
import io.election.api.Configuration;
import io.election.api.ElectionMonitor;
import io.election.api.named.NamedRequestHandler;
import io.election.api.transport.Incarnation;
import io.election.api.transport.LastWords;
import io.election.api.transport.LocalNode;
import io.election.api.transport.PeerRequest;
import io.election.api.transport.PeerRequestHandler;
import io.election.api.transport.PeerResponse;
import io.election.api.transport.PeerSecurity;
import io.election.api.transport.Refusal;
import io.election.api.transport.Sender;
import io.election.api.transport.SharedSecret;
import io.election.api.transport.TransferToken;
import io.election.api.transport.TransportSettings;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;

/**
 * The bytes that anybody can send to a member's own listener. They get at most one well-formed
 * response, however they are split, and never open a stream without the secret.
 */
class HttpExchangeFuzzTest {

  private static final Pattern RESPONSE =
      Pattern.compile(
          "HTTP/1\\.1 [2-5]\\d\\d [A-Za-z ]+\r\n(?:[A-Za-z-]+: [ -~]+\r\n)+\r\n(?:\\{[ -~]*\\})?");

  @FuzzTest(maxDuration = "30s")
  @DictionaryEntries({
    "GET /raft/v1/stream HTTP/1.1",
    "POST /raft/v1/last-words HTTP/1.1",
    "HEAD /leader HTTP/1.0",
    "POST /election/transfer HTTP/1.1",
    "Upgrade: election-stream/1",
    "X-Election-Stream: from=2 to=1 nonce=00000000000000000000000000000000 proof=none",
    "Content-Length: 36",
    "Transfer-Encoding: chunked",
    "Origin: null",
    "{\"leaderId\":2,\"term\":5,\"number\":\"a\"}"
  })
  void anyRequestGetsAtMostOneResponse(byte[] request) {
    List<String> responses = new Listener().respond(request, Math.max(1, request.length));

    assertThat(responses).hasSizeLessThan(2).allMatch(RESPONSE.asMatchPredicate());
    assertThat(new Listener().respond(request, 1)).isEqualTo(responses);
  }

  private static final class Listener
      implements LocalNode, PeerRequestHandler, HttpExchange.Client {
    private static final TransportSettings SETTINGS =
        new TransportSettings(
            1,
            List.of(),
            Duration.ofSeconds(1),
            Duration.ofSeconds(1),
            new PeerSecurity(
                Optional.empty(), Optional.of(new SharedSecret("known to the listener alone"))),
            LastWords.OFF);

    private final List<String> responses = new ArrayList<>();

    List<String> respond(byte[] request, int step) {
      HttpExchange exchange = new HttpExchange(this, this);
      for (int start = 0; start < request.length; start += step) {
        exchange.received(ByteBuffer.wrap(request, start, step));
      }
      return responses;
    }

    @Override
    public void reply(ByteBuffer response) {
      responses.add(StandardCharsets.ISO_8859_1.decode(response).toString());
    }

    @Override
    public CompletionStage<HttpReply> operate(OperatorPort.Request request, byte[] body) {
      return CompletableFuture.completedStage(
          HttpReply.problem(403, HexFormat.of().formatHex(body)));
    }

    @Override
    public boolean mustBeLocal() {
      return true;
    }

    @Override
    public StreamUpgrade negotiate(String hello) {
      return new InboundConnections(SETTINGS, this, () -> 0, () -> Instant.EPOCH, member -> {})
          .negotiate(hello, "127.0.0.1", Optional.empty());
    }

    @Override
    public Wire.Receiver switchProtocols(ByteBuffer response, StreamUpgrade upgrade) {
      throw new AssertionError("upgraded without the secret");
    }

    @Override
    public CompletionStage<PeerResponse> handle(PeerRequest request) {
      throw new AssertionError("a message has reached the node");
    }

    @Override
    public CompletionStage<Boolean> hearLastWords(TransferToken token) {
      return CompletableFuture.completedStage(token.term() == 5);
    }

    @Override
    public Refusal refuse(Refusal.Reason reason, String detail) {
      return new Refusal(
          new Sender("fuzz", 3, 1, new Incarnation(1, 1, 1), Configuration.NONE), reason, detail);
    }

    @Override
    public Optional<InetSocketAddress> listenAddress() {
      return Optional.empty();
    }

    @Override
    public Optional<Supplier<SSLContext>> tls() {
      return Optional.empty();
    }

    @Override
    public PeerRequestHandler peerRequests() {
      return this;
    }

    @Override
    public NamedRequestHandler namedRequests() {
      throw new AssertionError("a named request has reached the node");
    }

    @Override
    public Optional<ElectionMonitor> monitor() {
      return Optional.empty();
    }
  }
}
