package io.election.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.client.NodeAccess;
import io.election.client.NodeClient;
import io.election.fixtures.certificates.CertificateAuthority;
import io.election.fixtures.servers.LoggedProcess;
import io.election.fixtures.servers.Ports;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The ClientHellos of members and commands differ in length from an application's (rule N31). */
@Tag("long")
class HandshakeLinesIT {

  private static final int PATIENCE_MILLIS = (int) LoggedProcess.PATIENCE.toMillis();

  @TempDir private Path directory;

  private ServerSocket peer;
  private int applicationLength;

  @BeforeEach
  void hearAnApplication() throws IOException {
    peer = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    peer.setSoTimeout(PATIENCE_MILLIS);
    new NodeClient(URI.create(url()), NodeAccess.ANONYMOUS, Duration.ofSeconds(3)).ask();
    applicationLength = nextHelloLength();
  }

  @AfterEach
  void stop() throws IOException {
    peer.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"rest", "stream"})
  void aMemberSendsALongerHello(String transport) throws IOException {
    CertificateAuthority members = new CertificateAuthority("members");
    members.write(directory.resolve("members.crt"));
    members.issue("node-1", "127.0.0.1").write(directory, "node-1");
    String[] arguments =
        NodeJar.node(
            1,
            List.of(Ports.consecutive(1).get(0), peer.getLocalPort()),
            "-Delection.transport=" + transport,
            "-Delection.security.tls-configuration=peers",
            "-Dquarkus.tls.peers.key-store.pem.0.cert=node-1.crt",
            "-Dquarkus.tls.peers.key-store.pem.0.key=node-1.key",
            "-Dquarkus.tls.peers.trust-store.pem.certs=members.crt");

    try (LoggedProcess node = NodeJar.run(directory, arguments)) {
      node.awaitOutput("Listening on");

      // A member on stream can call through both transports.
      for (int hello = 0; hello < 10; hello++) {
        assertThat(nextHelloLength()).isGreaterThan(applicationLength);
      }
    }
  }

  @Test
  void aCommandSendsAShorterHello() throws IOException {
    try (LoggedProcess status = NodeJar.run(directory, "status", "--url=" + url())) {
      assertThat(nextHelloLength()).as(status::errors).isLessThan(applicationLength);
    }
  }

  private String url() {
    return "https://127.0.0.1:" + peer.getLocalPort();
  }

  private int nextHelloLength() throws IOException {
    try (Socket caller = peer.accept()) {
      caller.setSoTimeout(PATIENCE_MILLIS);
      DataInputStream record = new DataInputStream(caller.getInputStream());
      assertThat(record.readNBytes(3)).startsWith(22);
      return record.readUnsignedShort();
    }
  }
}
