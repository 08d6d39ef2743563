package io.election.client;

import io.election.api.file.Pem;
import io.election.api.file.TextFile;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.util.function.Supplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/** Makes of PEM texts what TLS needs. */
final class PemTls {

  /** No passwords of key stores: these are in memory alone. */
  private static final char[] NO_PASSWORD = {};

  private PemTls() {}

  /**
   * A context with these; see {@link NodeAccess#withCertificates}.
   *
   * @throws IllegalArgumentException if one cannot be used; the message begins with its name
   */
  static SSLContext context(
      @Nullable Supplier<TextFile> authority,
      @Nullable Supplier<TextFile> certificate,
      @Nullable Supplier<TextFile> privateKey) {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(
          certificate == null || privateKey == null ? null : keyManagers(certificate, privateKey),
          authority == null ? null : trustManagers(authority),
          null);
      return context;
    } catch (GeneralSecurityException | IOException unusable) {
      // Its own words may repeat what was given.
      throw new IllegalArgumentException(
          "certificate: the certificates are not a chain; put your own first, then each issuer once");
    }
  }

  private static KeyManager[] keyManagers(
      Supplier<TextFile> certificate, Supplier<TextFile> privateKey)
      throws GeneralSecurityException, IOException {
    Certificate[] chain =
        named("certificate", () -> Pem.certificates(certificate.get())).toArray(Certificate[]::new);
    PrivateKey key =
        named("private-key", () -> Pem.privateKeyOf(certificate.get(), privateKey.get()));
    KeyStore store = empty();
    store.setKeyEntry("own", key, NO_PASSWORD, chain);
    KeyManagerFactory factory =
        KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    factory.init(store, NO_PASSWORD);
    return factory.getKeyManagers();
  }

  private static TrustManager[] trustManagers(Supplier<TextFile> authority)
      throws GeneralSecurityException, IOException {
    KeyStore store = empty();
    int number = 0;
    for (Certificate each :
        named("certificate-authority", () -> Pem.certificates(authority.get()))) {
      store.setCertificateEntry("authority " + number++, each);
    }
    TrustManagerFactory factory =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    factory.init(store);
    return new TrustManager[] {
      new NodeTrust((X509ExtendedTrustManager) factory.getTrustManagers()[0])
    };
  }

  private static KeyStore empty() throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, NO_PASSWORD);
    return store;
  }

  private static <T> T named(String name, Supplier<T> reader) {
    try {
      return reader.get();
    } catch (IllegalArgumentException unusable) {
      throw new IllegalArgumentException(name + ": " + unusable.getMessage(), unusable);
    }
  }
}
