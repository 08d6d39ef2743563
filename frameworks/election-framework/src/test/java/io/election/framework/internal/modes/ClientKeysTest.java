package io.election.framework.internal.modes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.client.ClientInternals;
import io.election.client.NodeAccess;
import io.election.member.keys.KeySource;
import io.election.member.keys.Settings;
import io.election.member.keys.StartRefusedException;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An application whose password would cross a network in clear does not start. */
class ClientKeysTest {

  private static NodeAccess withPassword(String lines) {
    Map<String, String> keys =
        new HashMap<>(Map.of("election.client.user", "shop", "election.client.password", "s3cret"));
    for (String line : lines.split(" ", -1)) {
      String[] parts = line.split("=", 2);
      keys.put("election." + parts[0], parts[1]);
    }
    return new ClientKeys(Settings.unchecked(KeySource.of(keys)))
        .access(keys.containsKey("election.client.urls"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "client.urls=https://n0:7101,http://n1:7101",
        "members.1=127.0.0.1:7101 members.2=n1:7101",
        "members.1=127.0.0.1:7101 join=n1:7101"
      })
  void clearTextIsRefused(String lines) {
    assertThatThrownBy(() -> withPassword(lines))
        .isInstanceOf(StartRefusedException.class)
        .hasMessageContaining("in clear to http://n1:7101; use https, or set")
        .hasMessageNotContaining("s3cret");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "client.urls=https://n1:7101,http://localhost:7101",
        "members.1=n1:7101 security.tls-configuration=peers",
        "members.1=127.0.0.1:7101"
      })
  void tlsAndLoopbackAreNot(String lines) {
    assertThat(withPassword(lines)).hasToString("logged in");
  }

  @Test
  void theKeyTrustsTheNetwork() {
    NodeAccess access = withPassword("client.urls=http://n1:7101 security.insecure=true");

    assertThat(ClientInternals.checkedFor(access, List.of(URI.create("http://n1:7101"))))
        .hasToString("logged in");
  }
}
