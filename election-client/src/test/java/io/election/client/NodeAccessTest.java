package io.election.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.client.NodeReply.Unanswered;
import io.election.fixtures.nodes.ScriptedNode;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node says where the others are, and so could a stranger on its port: they get no login. */
class NodeAccessTest {

  private static final NodeAccess LOGIN =
      NodeAccess.ANONYMOUS
          .withToken("to.ken")
          .onlyAt(List.of(URI.create("http://one.example:7101"), URI.create("http://[::1]:7102")));

  @ParameterizedTest
  @ValueSource(
      strings = {
        "http://one.example:7103",
        "https://ONE.example/shop",
        "http://localhost:7101",
        "http://127.0.0.1:7103"
      })
  void aLoginGoesToEveryNodeOnAHostThatWasNamed(String url) {
    assertThat(LOGIN.authorizationAt(URI.create(url))).isEqualTo("Bearer to.ken");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "http://evil.example:7101",
        "http://one.example.evil.example:7101",
        "http://one.example@evil.example:7101",
        "http://127.0.0.1.evil.example:7101",
        "http://10.0.0.1:7101"
      })
  void aLoginGoesNowhereElse(String url) {
    assertThat(LOGIN.authorizationAt(URI.create(url))).isNull();
  }

  @Test
  void whoWantsALoginAndGetsNoneIsToldApart() throws Exception {
    try (ScriptedNode node = new ScriptedNode().knowsOnly("Bearer to.ken")) {
      NodeAccess elsewhere = LOGIN.onlyAt(List.of(URI.create("http://one.example:7101")));

      NodeReply reply = NodeClient.of(URI.create(node.url()), elsewhere).ask();

      assertThat(node.lastAuthorization()).isEqualTo("none");
      assertThat(((Unanswered) reply).reason())
          .isEqualTo(
              "log in here; a login goes to the hosts that were named only, and 127.0.0.1 was not");
    }
  }
}
