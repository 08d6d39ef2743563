package io.election.transport.rest.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.transport.PeerResponse;
import io.quarkus.test.junit.QuarkusTest;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** After each renewal of certificates, the transport opens new connections to its peers. */
@QuarkusTest
class ReconnectTest extends RestPeerFixture {

  @Test
  void aLateConnectionOfAnEarlierRenewalDoesNotReplaceTheNewestOne() throws Exception {
    open(NEVER, NEVER, server.asMember(2));
    LoopbackServer.Call earlier = reconnect();
    LoopbackServer.Call newest = reconnect();

    newest.answer(200, "application/json", "{}");
    earlier.answer(200, "application/json", "{}");
    server.awaitDisconnect();

    CompletableFuture<PeerResponse> answer = heartbeatTo(server);
    LoopbackServer.Call heartbeat = server.nextCall();
    heartbeat.answer(200, "application/json", YES);
    assertThat(answer.get()).isEqualTo(YES_VALUE);
    assertThat(earlier.connection().isClosed()).isTrue();
    assertThat(newest.connection().isClosed()).isFalse();
  }

  private LoopbackServer.Call reconnect() throws InterruptedException {
    ((RestPeerTransport) transport).reconnect();
    return server.nextCall();
  }
}
