package io.election.etcd;

import io.election.fixtures.servers.LocalHost;
import io.election.fixtures.servers.LoggedProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** A certificate for 127.0.0.1 that vouches for itself. */
record SelfSigned(Path file, KeyStore store) {

  private static final String ALIAS = "etcd";
  private static final String PASSWORD = "password";

  static SelfSigned make(Path file, String name) throws IOException, GeneralSecurityException {
    List<String> command = new ArrayList<>(List.of(LocalHost.jdk("keytool"), "-genkeypair"));
    command.addAll(List.of("-keyalg", "EC", "-alias", ALIAS, "-dname", "CN=" + name));
    command.addAll(List.of("-ext", "san=ip:127.0.0.1", "-storetype", "PKCS12"));
    command.addAll(List.of("-storepass", PASSWORD, "-keystore", file.toString()));
    LoggedProcess.run(command.toArray(String[]::new));
    return new SelfSigned(file, KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray()));
  }

  /** Shows this certificate, and trusts only it. */
  SSLContext context() throws IOException, GeneralSecurityException {
    KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(store, PASSWORD.toCharArray());
    KeyStore trusted = KeyStore.getInstance("PKCS12");
    trusted.load(null, null);
    trusted.setCertificateEntry(ALIAS, store.getCertificate(ALIAS));
    TrustManagerFactory trust =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init(trusted);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
    return context;
  }

  Path certificateFile() throws IOException, GeneralSecurityException {
    return pem("certificate.pem", "CERTIFICATE", store.getCertificate(ALIAS).getEncoded());
  }

  Path keyFile() throws IOException, GeneralSecurityException {
    return pem("key.pem", "PRIVATE KEY", store.getKey(ALIAS, PASSWORD.toCharArray()).getEncoded());
  }

  private Path pem(String name, String label, byte[] content) throws IOException {
    String text = Base64.getMimeEncoder().encodeToString(content);
    return Files.writeString(
        file.resolveSibling(name),
        "-----BEGIN " + label + "-----\n" + text + "\n-----END " + label + "-----\n");
  }
}
