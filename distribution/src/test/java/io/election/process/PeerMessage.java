package io.election.process;

import io.election.fixtures.servers.HttpCalls;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A message to a node, sent by whoever likes to.
 *
 * @param path where to
 * @param signature the header {@code X-Election-Signature}; null for none
 */
record PeerMessage(String path, String body, @Nullable String signature) {

  static final String VOTE = "/raft/v1/request-vote";
  static final String HEARTBEAT = "/raft/v1/append-entries";
  static final String TIMEOUT_NOW = "/raft/v1/timeout-now";

  /** Asks for a vote in a term far above everybody's: whoever believes it steps down. */
  static PeerMessage higherTerm(String clusterId, int sender) {
    return new PeerMessage(
        VOTE,
        """
        {"clusterId":"%s","protocolVersion":3,"senderId":%d,
         "incarnation":{"directory":4,"starts":4,"nonce":4},"configuration":"birth 0000000000000000 term 0 version 0 tentative members 1/127.0.0.1:7101/voter/-/- 2/127.0.0.1:7102/voter/-/- 3/127.0.0.1:7103/voter/-/-","term":1000000,
         "round":3,"preVote":false}"""
            .formatted(clusterId, sender),
        null);
  }

  /** A heartbeat of a leader in a term far above everybody's. */
  static PeerMessage forgedLeader(int sender) {
    return new PeerMessage(
        HEARTBEAT,
        """
        {"clusterId":"local","protocolVersion":3,"senderId":%d,
         "incarnation":{"directory":4,"starts":4,"nonce":4},"configuration":"birth 0000000000000000 term 0 version 0 tentative members 1/127.0.0.1:7101/voter/-/- 2/127.0.0.1:7102/voter/-/- 3/127.0.0.1:7103/voter/-/-","term":1000000,
         "round":3,"reachable":[1,2,3],"transferSeal":"a7",
         "promise":{"lengthNanos":500000000,"spreadNanos":1,"intervalNanos":1}}"""
            .formatted(sender),
        null);
  }

  byte[] bytes() {
    return body.getBytes(StandardCharsets.UTF_8);
  }

  PeerMessage signed(@Nullable String newSignature) {
    return new PeerMessage(path, body, newSignature);
  }

  /** Sends it; gives the status and the body of the answer. */
  Answer send(HttpClient client, String url) throws IOException {
    HttpRequest.Builder request =
        HttpCalls.request("POST", url + path, body).timeout(Duration.ofSeconds(10));
    if (signature != null) {
      request.header("X-Election-Signature", signature);
    }
    HttpResponse<String> response = HttpCalls.send(client, request);
    return new Answer(
        response.statusCode(),
        response.body(),
        response.headers().firstValue("X-Election-Signature").orElse(null));
  }

  /**
   * What came back.
   *
   * @param clock the header {@code X-Election-Signature}, which tells a clock to a stranger; null
   *     if there is none
   */
  record Answer(int status, String body, @Nullable String clock) {}
}
