package io.election.process;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.election.fixtures.certificates.CertificateAuthority;
import io.election.fixtures.certificates.CertificateAuthority.Identity;
import io.election.fixtures.servers.LoggedProcess;
import io.election.fixtures.servers.Ports;
import java.io.IOException;
import java.io.OutputStream;
import java.net.http.HttpClient;
import java.net.http.HttpTimeoutException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real node whose key store gets a renewed key under a second alias. */
class KeyStoreRenewalIT {

  private static final String ADDRESS = "127.0.0.1";
  private static final String PASSWORD = "the password of the store";
  private static final String SEVERAL = "keys for this node";

  @TempDir private Path directory;

  private final CertificateAuthority authority = new CertificateAuthority("the members' CA");
  private final HttpClient anybody = TlsClient.anonymous(authority.certificate());
  private final int port = Ports.free();
  private final Identity renewed = authority.issue("node-1", ADDRESS);

  @Test
  void aSecondKeyInPkcs12IsAWarningUntilTheOldOneIsDeleted() throws Exception {
    renewUnderASecondAlias("p12");
  }

  @Test
  @Tag("long")
  void aSecondKeyInJksIsAWarningUntilTheOldOneIsDeleted() throws Exception {
    renewUnderASecondAlias("jks");
  }

  private void renewUnderASecondAlias(String format) throws Exception {
    store(format, Map.of("first", renewed));
    try (LoggedProcess node = start(format)) {
      // The store decides the order of its aliases, so the old key gets each of them once.
      for (List<String> aliases : List.of(List.of("first", "second"), List.of("second", "first"))) {
        Identity old = expiringIn(aliases.get(0).equals("first") ? 30 : 40);
        store(format, Map.of(aliases.get(0), old, aliases.get(1), renewed));

        awaitWarnings(
            warnings ->
                assertThat(warnings)
                    .satisfiesExactlyInAnyOrder(
                        line -> assertThat(line).contains("which expires at " + endOf(old)),
                        line ->
                            assertThat(line)
                                .startsWith("node." + format + " has 2 EC " + SEVERAL)
                                .contains(
                                    "'%s' (until %s)".formatted(aliases.get(0), endOf(old)),
                                    "'%s' (until %s)".formatted(aliases.get(1), endOf(renewed)))));
      }

      store(format, Map.of("first", renewed));

      awaitWarnings(warnings -> assertThat(warnings).isEmpty());
      awaitShown(renewed);
      assertThat(node.output().lines().filter(line -> line.contains(SEVERAL))).hasSize(2);
    }
  }

  @Test
  @Tag("long")
  void aNodeStartsWithTwoKeysAndWarns() throws Exception {
    store("p12", Map.of("first", renewed, "second", authority.issue("node-1", ADDRESS)));
    try (LoggedProcess node = start("p12")) {
      node.awaitOutput(SEVERAL);
      awaitWarnings(warnings -> assertThat(warnings).singleElement().asString().contains(SEVERAL));
    }
  }

  @Test
  @Tag("long")
  void aCopyAnotherAlgorithmAndAKeyForBrowsersAreNoSecondKey() throws Exception {
    Identity old = expiringIn(30);
    store(
        "p12",
        Map.of(
            "another algorithm",
            authority.issueOnCurve("Ed25519", "node-1", ADDRESS),
            "browsers",
            authority.issue("www.shop.test", ADDRESS),
            "copy",
            old,
            "first",
            old));
    try (LoggedProcess node = start("p12")) {
      awaitWarnings(
          warnings ->
              assertThat(warnings).singleElement().asString().contains("expires at " + endOf(old)));
      assertThat(node.output()).doesNotContain(SEVERAL);
    }
  }

  @Test
  @Tag("long")
  void aConfiguredAliasLeavesOneKey() throws Exception {
    store("p12", Map.of("first", expiringIn(30), "second", renewed));
    try (LoggedProcess node =
        start(
            "p12",
            "quarkus.tls.peers.key-store.p12.alias=second",
            "quarkus.tls.peers.key-store.p12.alias-password=" + PASSWORD)) {
      awaitShown(renewed);
      awaitWarnings(warnings -> assertThat(warnings).isEmpty());
      assertThat(node.output()).doesNotContain(SEVERAL);
    }
  }

  @Test
  @Tag("long")
  void anAliasWithoutItsPasswordIsExplained() throws Exception {
    store("p12", Map.of("first", renewed));
    try (LoggedProcess node = launch("p12", "quarkus.tls.peers.key-store.p12.alias=first")) {
      assertThat(node.exitCode()).isEqualTo(1);
      assertThat(node.errors())
          .containsOnlyOnce("needs quarkus.tls.peers.key-store.p12.alias-password")
          .doesNotContain("NullPointerException");
    }
  }

  private Identity expiringIn(int minutes) {
    return authority.issue(
        "CN=a member",
        CertificateAuthority.validFor(Duration.ofMinutes(minutes)),
        "node-1",
        ADDRESS);
  }

  private static String endOf(Identity identity) {
    return identity.certificate().getNotAfter().toInstant().toString();
  }

  private void store(String format, Map<String, Identity> keys)
      throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance(format.equals("p12") ? "PKCS12" : "JKS");
    store.load(null, null);
    for (Map.Entry<String, Identity> key : new TreeMap<>(keys).entrySet()) {
      store.setKeyEntry(
          key.getKey(),
          key.getValue().keys().getPrivate(),
          PASSWORD.toCharArray(),
          new Certificate[] {key.getValue().certificate()});
    }
    Path next = directory.resolve("next");
    try (OutputStream output = Files.newOutputStream(next)) {
      store.store(output, PASSWORD.toCharArray());
    }
    Files.move(next, directory.resolve("node." + format), StandardCopyOption.ATOMIC_MOVE);
  }

  private LoggedProcess start(String format, String... more) {
    LoggedProcess node = launch(format, more);
    node.awaitOutput("Listening on");
    return node;
  }

  private LoggedProcess launch(String format, String... more) {
    authority.write(directory.resolve("ca.crt"));
    String[] settings =
        Stream.concat(
                Stream.of(
                    "election.security.tls-configuration=peers",
                    "quarkus.tls.peers.key-store." + format + ".path=node." + format,
                    "quarkus.tls.peers.key-store." + format + ".password=" + PASSWORD,
                    "quarkus.tls.peers.trust-store.pem.certs=ca.crt",
                    "quarkus.tls.peers.reload-period=2s"),
                Stream.of(more))
            .map(setting -> "-D" + setting)
            .toArray(String[]::new);
    return NodeJar.run(directory, NodeJar.node(1, List.of(port), settings));
  }

  private void awaitShown(Identity identity) {
    Patiently.await("the node shows the certificate")
        .until(
            () ->
                TlsClient.shownAt(authority.certificate(), ADDRESS, port)
                    .equals(identity.certificate()));
  }

  private void awaitWarnings(Consumer<List<String>> check) {
    Patiently.await("the status has the warnings")
        .ignoreExceptionsInstanceOf(HttpTimeoutException.class)
        .untilAsserted(() -> check.accept(warnings()));
  }

  private List<String> warnings() throws IOException {
    String status = NodeAnswer.get(anybody, "https://" + ADDRESS + ":" + port + "/election").body();
    List<String> warnings = new ArrayList<>();
    new ObjectMapper()
        .readTree(status)
        .path("warnings")
        .forEach(line -> warnings.add(line.asText()));
    return warnings;
  }
}
