package io.election.cli.output;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.election.api.internal.PemTls;
import io.election.client.NodeAccess;
import io.election.client.NodeClient;
import io.election.client.Survey;
import io.election.fixtures.certificates.CertificateAuthority;
import io.election.fixtures.certificates.CertificateAuthority.Identity;
import io.election.fixtures.nodes.ScriptedNode;
import io.election.fixtures.nodes.ScriptedNodes;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** E5: a command names why no node has answered, and its advice fits that cause. */
@Timeout(120)
class CommandFailureTest {

  private static final Duration LONG = Duration.ofMinutes(1);
  private static final String START = "start a cluster";
  private static final String TRUST = "name the authority";

  private final CertificateAuthority authority = new CertificateAuthority("nodes");
  private NodeAccess access;

  @BeforeEach
  void trustTheAuthority(@TempDir Path directory) {
    authority.write(directory.resolve("ca.crt"));
    access =
        NodeAccess.ANONYMOUS
            .withAdvice("log in", TRUST)
            .withCertificateFiles(directory.resolve("ca.crt"), null, null);
  }

  private String failureAt(String url, Duration timeout) {
    Survey survey = new Survey(List.of(new NodeClient(URI.create(url), access, timeout).ask()));
    return catchThrowable(() -> CommandFailure.requireAnswer(survey)).getMessage();
  }

  private String failureWith(Identity shown) throws Exception {
    try (ScriptedNode node =
        new ScriptedNode(
            PemTls.context(
                PemTls.keys(List.of(shown.certificate()), shown.keys().getPrivate()), null))) {
      return failureAt(node.url(), LONG);
    }
  }

  @Test
  void nobodyListens() throws Exception {
    assertThat(failureAt(ScriptedNodes.nobody(), LONG)).contains("(connection refused)", START);
  }

  @Test
  void aNodeBehindAProxyIsDown() {
    try (ScriptedNode proxy =
        new ScriptedNode().answers("/election", 502, "<h1>Bad Gateway</h1>")) {
      assertThat(failureAt(proxy.url(), LONG))
          .contains("a proxy does not reach it")
          .doesNotContain(START, "not an election node");
    }
  }

  @Test
  void aNodeIsSilent() throws Exception {
    try (ServerSocket frozen = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      assertThat(failureAt("http://localhost:" + frozen.getLocalPort(), Duration.ofMillis(100)))
          .contains("firewall")
          .doesNotContain(START);
    }
  }

  @Test
  void itsAuthorityIsUnknown() throws Exception {
    assertThat(failureWith(new CertificateAuthority("other").issue("127.0.0.1")))
        .contains("not signed by a trusted authority", TRUST)
        .doesNotContain(START);
  }

  @Test
  void itsCertificateHasExpired() throws Exception {
    Identity expired =
        authority.issue("CN=n", CertificateAuthority.validFor(Duration.ofHours(-1)), "127.0.0.1");

    assertThat(failureWith(expired)).contains("has expired", "renew").doesNotContain(START, TRUST);
  }

  @Test
  void itsCertificateIsForAnotherHost() throws Exception {
    assertThat(failureWith(authority.issue("db.example.org")))
        .contains("for another host", "that the certificate has")
        .doesNotContain(START, TRUST);
  }
}
