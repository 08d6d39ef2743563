package io.election.transport.rest.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.Member;
import io.election.api.transport.PeerResponse;
import io.election.api.transport.PeerSecurity;
import io.election.api.transport.SharedSecret;
import io.election.transport.rest.Nodes;
import io.quarkus.test.junit.QuarkusTest;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A call fails unless the member that was asked gives a valid answer. */
@QuarkusTest
class RestPeerBadAnswerTest extends RestPeerFixture {

  private static final String FROM_2 = "{" + Nodes.NODE_2_FIELDS + ",";

  /** Somebody on the line answers in the peer's place. */
  @Test
  void whereMembersSignAnAnswerThatNobodySignedIsNone() throws Exception {
    Member peer = server.asMember(2);
    SharedSecret secret = new SharedSecret("the secret of the members");
    PeerSecurity signing = new PeerSecurity(Optional.empty(), Optional.of(secret));
    transport = factory.open(settings(NEVER, NEVER, signing, peer));

    CompletionStage<PeerResponse> response = transport.send(peer, HEARTBEAT);
    LoopbackServer.Call call = server.nextCall();
    assertThat(call.head()).contains("X-Election-Signature: Election-HMAC-SHA256 node=1,to=2,");
    call.answer(200, "application/json", YES);

    assertThatThrownBy(() -> response.toCompletableFuture().get())
        .isInstanceOf(ExecutionException.class)
        .hasMessageContaining("not signed with the secret of this cluster");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "nonsense",
        "{}",
        FROM_2 + "\"term\":5,\"granted\":true,\"promiseLeftNanos\":0}",
        FROM_2 + "\"term\":-5,\"accepted\":true,\"priority\":1,\"promisedNanos\":500}",
        FROM_2 + "\"term\":5,\"accepted\":true,\"promisedNanos\":500}",
        FROM_2 + "\"term\":5,\"accepted\":true,\"priority\":101,\"promisedNanos\":500}",
        FROM_2 + "\"term\":5,\"accepted\":true,\"priority\":-1,\"promisedNanos\":500}",
        FROM_2 + "\"term\":5,\"accepted\":true,\"priority\":1}",
        FROM_2 + "\"term\":5,\"accepted\":true,\"priority\":1,\"promisedNanos\":-1}"
      })
  void anAnswerThatIsNoneIsAFailure(String body) throws Exception {
    assertThat(failureAfter(200, "application/json", body))
        .isNotInstanceOf(RejectedExecutionException.class);
  }

  /** Two addresses are swapped: the member there is well, but not the one that was asked. */
  @Test
  void anAnswerOfAnotherMemberIsAFailure() throws Exception {
    Member node3 = server.asMember(3);
    open(NEVER, NEVER, node3);
    CompletableFuture<PeerResponse> answer = transport.send(node3, HEARTBEAT).toCompletableFuture();
    server.nextCall().answer(200, "application/json", YES);
    assertThat(failureOf(answer))
        .hasMessage(
            "node 2 answers at %s, which is the address of node 3 here: are two addresses swapped?"
                .formatted(node3.address()));
  }

  @Test
  void anEndlessAnswerIsAFailure() throws Exception {
    assertThat(failureAfter(200, "application/json", YES + " ".repeat(70_000)))
        .hasMessageContaining("64 KiB");
  }

  @Test
  void bytesThatAreNotHttpAreAFailure() throws Exception {
    open(NEVER, NEVER, server.asMember(2));
    CompletableFuture<PeerResponse> answer = heartbeatTo(server);
    server.nextCall().write("SSH-2.0-OpenSSH\r\n\r\n");
    assertThat(failureOf(answer)).isNotInstanceOf(RejectedExecutionException.class);
  }

  @ParameterizedTest
  @ValueSource(ints = {204, 400, 500, 502})
  void anErrorThatIsNoRefusalIsAFailure(int status) throws Exception {
    assertThat(
            failureAfter(status, "application/problem+json", status == 204 ? "" : "{\"status\":1}"))
        .hasMessage("node 2 answered with HTTP status " + status);
  }

  /** What keeps members apart is told with what to look at; the log says it once. */
  @ParameterizedTest
  @CsvSource({
    "404, text/html, quarkus.rest.path",
    "404, application/problem+json, quarkus.rest.path",
    "401, text/html, quarkus.http.auth.permission",
    "403, text/html, quarkus.http.auth.permission"
  })
  void anErrorOfTheApplicationThereNamesWhatToSet(int status, String type, String setting)
      throws Exception {
    assertThat(failureAfter(status, type, "{}"))
        .hasMessageStartingWith("node 2 answered with HTTP status " + status)
        .hasMessageContaining("/raft/v1/append-entries")
        .hasMessageContaining(setting);
  }

  /** A message for one member must not reach another that an answer names. */
  @Test
  void aRedirectIsNotFollowed() throws Exception {
    try (LoopbackServer elsewhere = LoopbackServer.start()) {
      open(NEVER, NEVER, server.asMember(2));
      CompletableFuture<PeerResponse> answer = heartbeatTo(server);
      server
          .nextCall()
          .write(
              "HTTP/1.1 307 Elsewhere\r\nLocation: http://127.0.0.1:%d/\r\nContent-Length: 0\r\n\r\n"
                  .formatted(elsewhere.port()));
      assertThat(failureOf(answer)).hasMessage("node 2 answered with HTTP status 307");
      assertThat(elsewhere.connectionsSoFar()).isZero();
    }
  }

  @Test
  void theErrorOfAProxyIsNotTakenForTheAnswerOfThePeer() throws Exception {
    assertThat(failureAfter(503, "text/html", "no server"))
        .hasMessageContaining("a proxy does not reach it");
  }

  private Throwable failureAfter(int status, String type, String body) throws Exception {
    open(NEVER, NEVER, server.asMember(2));
    CompletableFuture<PeerResponse> answer = heartbeatTo(server);
    server.nextCall().answer(status, type, body);
    return failureOf(answer);
  }
}
