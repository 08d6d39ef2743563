package io.election.faults;

import io.election.fixtures.certificates.CertificateAuthority;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;

/**
 * The files by which the nodes of a {@link Cluster} authenticate each other.
 *
 * @param settings of each node
 * @param trust the JVM options of a caller; empty if the nodes speak plain HTTP
 */
record Credentials(IntFunction<Map<String, String>> settings, List<String> trust) {

  private static final String PASSWORD = "changeit";

  static Credentials secret(Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("secret"), "0123456789abcdef".repeat(4));
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("r--------"));
    return new Credentials(
        node -> Map.of("election.security.shared-secret-file", file.toString()), List.of());
  }

  static Credentials certificates(Path directory) throws IOException, GeneralSecurityException {
    CertificateAuthority authority = new CertificateAuthority("peers");
    authority.write(directory.resolve("ca.crt"));
    for (int node : Cluster.ALL) {
      authority
          .issue("node-" + node, Network.host(node), Network.watchedHost(node))
          .write(directory, "node-" + node);
    }
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    store.setCertificateEntry("peers", authority.certificate());
    Path file = directory.resolve("trust.p12");
    try (OutputStream output = Files.newOutputStream(file)) {
      store.store(output, PASSWORD.toCharArray());
    }
    return new Credentials(
        node ->
            Map.of(
                "election.security.tls-configuration", "peers",
                "quarkus.tls.peers.key-store.pem.0.cert", directory + "/node-" + node + ".crt",
                "quarkus.tls.peers.key-store.pem.0.key", directory + "/node-" + node + ".key",
                "quarkus.tls.peers.trust-store.pem.certs", directory + "/ca.crt"),
        List.of(
            "-Djavax.net.ssl.trustStore=" + file,
            "-Djavax.net.ssl.trustStorePassword=" + PASSWORD));
  }

  String url(int node) {
    return (trust.isEmpty() ? "http://" : "https://") + Network.address(node);
  }
}
