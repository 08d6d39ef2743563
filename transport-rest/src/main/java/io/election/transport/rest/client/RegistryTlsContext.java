package io.election.transport.rest.client;

import io.election.api.internal.PemTls;
import io.quarkus.tls.TlsConfiguration;
import io.vertx.core.Vertx;
import java.security.cert.CRL;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.X509TrustManager;

/**
 * The members' TLS configuration as a context of the JDK. The registry reads its files again
 * whether or not they have changed, so the context is replaced only if their content differs.
 */
final class RegistryTlsContext implements Supplier<SSLContext> {

  private final MemberTls tls;
  private final String name;
  private final int nodeId;
  private final Vertx vertx;

  private TlsConfiguration seen;
  private List<?> content;
  private SSLContext context;

  /**
   * @throws IllegalArgumentException if the configuration cannot be used
   */
  RegistryTlsContext(MemberTls tls, String name, int nodeId, Vertx vertx) {
    this.tls = tls;
    this.name = name;
    this.nodeId = nodeId;
    this.vertx = vertx;
    seen = tls.usable(name, nodeId);
    content = tls.content(name, nodeId);
    context = contextOf(seen, vertx);
  }

  @Override
  public synchronized SSLContext get() {
    TlsConfiguration latest = tls.usable(name, nodeId);
    if (!latest.equals(seen)) {
      seen = latest;
      List<?> latestContent = tls.content(name, nodeId);
      if (!latestContent.equals(content)) {
        context = contextOf(latest, vertx);
        content = latestContent;
      }
    }
    return context;
  }

  private static SSLContext contextOf(TlsConfiguration configuration, Vertx vertx) {
    List<CRL> revoked = MemberTls.revocations(configuration);
    try {
      return PemTls.context(
          configuration.getKeyStoreOptions().getKeyManagerFactory(vertx).getKeyManagers(),
          new Unrevoked(PeerTlsConfiguration.chain(configuration, vertx), revoked));
    } catch (Exception unusable) {
      throw new IllegalArgumentException(
          "quarkus.tls." + configuration.getName() + " cannot be used: " + unusable.getMessage(),
          unusable);
    }
  }

  /** Applies the revocation lists, as Vert.x does for the calls of {@code rest}. */
  private record Unrevoked(X509TrustManager trust, List<CRL> lists) implements X509TrustManager {

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type)
        throws CertificateException {
      trust.checkServerTrusted(chain, type);
      for (X509Certificate certificate : chain) {
        if (lists.stream().anyMatch(list -> list.isRevoked(certificate))) {
          throw new CertificateException("the certificate there is revoked");
        }
      }
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type)
        throws CertificateException {
      throw new CertificateException("this trust manager checks servers only");
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return trust.getAcceptedIssuers();
    }
  }
}
