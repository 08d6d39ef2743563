package io.election.release;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.election.api.Configuration;
import io.election.api.Member;
import io.election.api.transport.HeartbeatRequest;
import io.election.api.transport.HeartbeatResponse;
import io.election.api.transport.Incarnation;
import io.election.api.transport.PromiseRequest;
import io.election.api.transport.Recipient;
import io.election.api.transport.Refusal;
import io.election.api.transport.Sender;
import io.election.api.transport.SharedSecret;
import io.election.api.transport.TableRequest;
import io.election.api.transport.TableResponse;
import io.election.api.transport.TimeoutNowRequest;
import io.election.api.transport.TimeoutNowResponse;
import io.election.api.transport.TransferToken;
import io.election.api.transport.VoteRequest;
import io.election.api.transport.VoteResponse;
import io.election.fixtures.release.Baseline;
import io.election.transport.rest.security.ClockReading;
import io.election.transport.rest.security.RequestSignature;
import io.election.transport.rest.security.SigningKey;
import io.election.transport.rest.wire.PeerMessages;
import io.election.transport.rest.wire.Refusals;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/**
 * A node reads what the last release sends, and sends everything that the last release reads. So
 * both can be in one cluster.
 */
class ReleasedProtocolTest {

  static final Incarnation PROCESS = new Incarnation(4711, 3, -42);
  static final Configuration MEMBERS =
      new Configuration(
          77,
          7,
          2,
          true,
          5_000,
          List.of(
              Member.of(1, "n1:7101").on(815),
              Member.of(2, "[::1]:7102").on(4711),
              Member.of(3, "10.0.0.3:7101").as(Member.Kind.WITNESS),
              Member.of(4, "n4:7101").learningToBe(Member.Kind.VOTER)));

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Sender SENDER =
      new Sender("orders", Sender.CURRENT_PROTOCOL_VERSION, 2, PROCESS, MEMBERS);
  private static final Recipient RECIPIENT = new Recipient(6, new Incarnation(815, 1, 99));
  private static final TransferToken TOKEN =
      new TransferToken(1, 6, "00112233445566778899aabbccddeeff", true);

  @Test
  void votes() throws IOException {
    isKept(
        "vote-request",
        new VoteRequest(SENDER, 7, 12, false, TOKEN, RECIPIENT),
        PeerMessages::write,
        PeerMessages::readVoteRequest);
    isKept(
        "vote-response",
        new VoteResponse(SENDER, 7, false, 250),
        PeerMessages::write,
        PeerMessages::readVoteResponse);
  }

  @Test
  void heartbeats() throws IOException {
    isKept(
        "heartbeat-request",
        new HeartbeatRequest(
            SENDER,
            7,
            12,
            Set.of(1, 2),
            TOKEN.seal(),
            new PromiseRequest(500, 400, 100),
            RECIPIENT),
        PeerMessages::write,
        PeerMessages::readHeartbeatRequest);
    isKept(
        "heartbeat-response",
        new HeartbeatResponse(SENDER, 7, true, 5, 500),
        PeerMessages::write,
        PeerMessages::readHeartbeatResponse);
  }

  @Test
  void handOvers() throws IOException {
    isKept(
        "timeout-now-request",
        new TimeoutNowRequest(SENDER, 7, 12, TOKEN.number(), RECIPIENT),
        PeerMessages::write,
        PeerMessages::readTimeoutNowRequest);
    isKept(
        "timeout-now-response",
        new TimeoutNowResponse(SENDER, 7, true),
        PeerMessages::write,
        PeerMessages::readTimeoutNowResponse);
    isKept(
        "table-request",
        new TableRequest(SENDER, 7, 12, 2, true, "sessions", RECIPIENT),
        PeerMessages::write,
        PeerMessages::readTableRequest);
    isKept(
        "table-response",
        new TableResponse(SENDER, 7, 2),
        PeerMessages::write,
        PeerMessages::readTableResponse);
    isKept("last-words", TOKEN, PeerMessages::writeLastWords, PeerMessages::readLastWords);
  }

  @Test
  void refusals() throws IOException {
    isKept(
        "refusal",
        new Refusal(SENDER, Refusal.Reason.OLD_INCARNATION, "it was started again", 4),
        Refusals::write,
        body -> Refusals.read(body).orElseThrow());
  }

  private static <T> void isKept(
      String name, T message, Function<T, byte[]> writer, Function<byte[], T> reader)
      throws IOException {
    byte[] present = writer.apply(message);
    byte[] released = Baseline.ofProject().read("protocol/" + name + ".json", present);

    assertThat(reader.apply(released)).isEqualTo(message);
    // A node passes over fields that it does not know.
    assertThat(JSON.readTree(present).properties())
        .containsAll(JSON.readTree(released).properties());
  }

  @Test
  void signatures() throws IOException {
    SigningKey key = new SigningKey(new SharedSecret("the secret of this cluster"));
    byte[] body = {'{', '}'};
    String path = "/raft/v1/append-entries";
    RequestSignature present =
        RequestSignature.sign(
            key, 2, 1, new ClockReading(TOKEN.number(), 1234), "POST", path, body);
    List<String> released =
        Baseline.ofProject()
            .read(
                "protocol/signatures.txt",
                present.toHeader() + "\n" + present.signAnswer(key, 200, body) + "\n")
            .lines()
            .toList();

    RequestSignature read = RequestSignature.parse(released.get(0)).orElseThrow();
    assertThat(read.covers(key, "POST", path, body)).isTrue();
    assertThat(released).containsExactly(read.toHeader(), read.signAnswer(key, 200, body));
  }
}
