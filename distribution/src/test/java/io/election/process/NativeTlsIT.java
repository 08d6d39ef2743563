package io.election.process;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.fixtures.Awaiting;
import io.election.fixtures.certificates.CertificateAuthority;
import io.election.fixtures.servers.LoggedProcess;
import io.election.fixtures.servers.Ports;
import java.io.IOException;
import java.net.Socket;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node with BoringSSL. {@code .ci/long boringssl} also runs the other tests of TLS with it. */
@EnabledOnOs(OS.LINUX)
class NativeTlsIT {

  private static final String ON = "election.security.native-tls=true";
  private static final List<String> PROTOCOLS = List.of("TLSv1.2", "TLSv1.3");

  private final CertificateAuthority members = new CertificateAuthority("members");
  private final CertificateAuthority staff = new CertificateAuthority("staff");
  private final List<Integer> ports = Ports.consecutive(1);

  @TempDir private Path directory;

  @BeforeEach
  void writeCredentials() throws IOException {
    members.write(directory.resolve("members.crt"));
    staff.write(directory.resolve("staff.crt"));
    members.issue("node-1", "127.0.0.1").write(directory, "node-1");
    Files.writeString(directory.resolve("roles.properties"), "anything=admin\n");
  }

  private LoggedProcess start(String... more) {
    Stream<String> usual =
        Stream.of(
            "election.security.tls-configuration=peers",
            "election.security.protect-reads=true",
            "quarkus.tls.peers.key-store.pem.0.cert=node-1.crt",
            "quarkus.tls.peers.key-store.pem.0.key=node-1.key",
            "quarkus.tls.peers.trust-store.pem.certs=members.crt,staff.crt",
            "quarkus.http.auth.certificate-role-properties=roles.properties");
    String[] settings =
        Stream.concat(usual, Stream.of(more)).map("-D"::concat).toArray(String[]::new);
    return NodeJar.run(directory, NodeJar.node(1, ports, settings));
  }

  /** Opens a new connection, which resumes an earlier one of this client if the node allows. */
  private String status(SSLContext client, String protocol) {
    try (Socket socket = client.getSocketFactory().createSocket("127.0.0.1", ports.get(0))) {
      ((SSLSocket) socket).setEnabledProtocols(new String[] {protocol});
      socket
          .getOutputStream()
          .write(
              "GET /election HTTP/1.1\r\nHost: 127.0.0.1\r\nConnection: close\r\n\r\n"
                  .getBytes(US_ASCII));
      String answer = new String(socket.getInputStream().readAllBytes(), US_ASCII);
      return answer.isEmpty() ? "refused" : answer.split(" ", 3)[1];
    } catch (IOException refused) {
      return "refused";
    }
  }

  private SSLContext clientOf(CertificateAuthority issuer) {
    return TlsClient.contextShowing(members.certificate(), issuer.issue("ada"));
  }

  private static String libraries(LoggedProcess node) throws IOException {
    return Files.readString(Path.of("/proc/" + node.pid() + "/maps"));
  }

  @Test
  void certificateKeepsItsRoleOnLaterConnectionsUntilItsAuthorityIsRemoved() throws IOException {
    try (LoggedProcess node = start(ON)) {
      node.awaitOutput("Listening on");
      assertThat(libraries(node)).contains("tcnative");
      assertThat(node.output()).contains("uses BoringSSL", "RSA, P-256 or P-384");
      assertThat(node.output()).doesNotContain("fails a handshake");
      for (String protocol : PROTOCOLS) {
        staff.write(directory.resolve("staff.crt"));
        SSLContext ada = clientOf(staff);
        Awaiting.await("the authority counts", () -> status(ada, protocol).equals("200"));
        assertThat(Stream.generate(() -> status(ada, protocol)).limit(3)).containsOnly("200");
        assertThat(status(CertificateAuthority.context(members.certificate()), protocol))
            .isEqualTo("401");

        members.write(directory.resolve("staff.crt"));
        Awaiting.await("the removal", () -> status(clientOf(staff), protocol).equals("refused"));

        assertThat(status(ada, protocol)).isEqualTo("refused");
        assertThat(status(clientOf(members), protocol)).isEqualTo("200");
      }
    }
  }

  @Test
  void programWithTheJarOnItsClassPathKeepsTheTlsOfTheJdk() throws Exception {
    try (URLClassLoader program =
        new URLClassLoader(
            new URL[] {NodeJar.PATH.toUri().toURL()}, ClassLoader.getPlatformClassLoader())) {
      assertThat(
              program
                  .loadClass("io.netty.handler.ssl.SslContext")
                  .getMethod("defaultClientProvider")
                  .invoke(null))
          .hasToString("JDK");
    }
  }

  @Test
  @Tag("long")
  void nothingIsLoadedWithoutTheKey() throws IOException {
    try (LoggedProcess node = start("election.security.native-tls=false")) {
      node.awaitOutput("Listening on");

      assertThat(PROTOCOLS).map(protocol -> status(clientOf(staff), protocol)).containsOnly("200");
      assertThat(libraries(node)).doesNotContain("tcnative");
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("long")
  void configuredProtocolsReplaceTheDefault(boolean isNative) {
    try (LoggedProcess node =
        start("election.security.native-tls=" + isNative, "quarkus.tls.peers.protocols=TLSv1.3")) {
      node.awaitOutput("Listening on");

      assertThat(status(clientOf(staff), "TLSv1.3")).isEqualTo("200");
      assertThat(status(clientOf(staff), "TLSv1.2")).isEqualTo("refused");
    }
  }

  @Test
  @Tag("long")
  void libraryThatCannotBeLoadedGetsOneLine() {
    try (LoggedProcess node = start(ON, "io.netty.native.workdir=roles.properties/below")) {
      assertThat(node.exitCode()).isEqualTo(2);
      assertThat(node.errors()).hasLineCount(1).contains(ON, "io.netty.native.workdir");
      assertThat(directory.resolve("data")).doesNotExist();
    }
  }
}
