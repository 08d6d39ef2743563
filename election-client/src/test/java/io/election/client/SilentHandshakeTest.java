package io.election.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.client.NodeReply.Unanswered;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class SilentHandshakeTest {

  /** N31: a node skips a handshake only if it sees that the client has gone. */
  @Test
  void aClientThatGivesUpClosesItsConnection() throws IOException {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      URI url = URI.create("https://127.0.0.1:" + server.getLocalPort());

      NodeReply reply = new NodeClient(url, NodeAccess.ANONYMOUS, Duration.ofMillis(300)).ask();

      assertThat(reply).isInstanceOf(Unanswered.class);
      try (Socket accepted = server.accept()) {
        accepted.setSoTimeout(20_000);
        assertThat(accepted.getInputStream().readAllBytes()).startsWith(22);
      }
    }
  }
}
