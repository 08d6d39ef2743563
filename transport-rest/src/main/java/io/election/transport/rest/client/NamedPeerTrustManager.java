package io.election.transport.rest.client;

import io.election.api.transport.KnownMembers;
import io.election.api.transport.MemberCertificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Locale;
import javax.net.ssl.X509TrustManager;

/**
 * Trusts a server that others trust, too, and whose certificate identifies the peer that is called.
 */
final class NamedPeerTrustManager implements X509TrustManager {

  private final X509TrustManager chain;
  private final int peer;
  private final KnownMembers members;

  /**
   * @param chain says whether a certificate comes from whom this node trusts
   * @param peer the node that is called
   */
  NamedPeerTrustManager(X509TrustManager chain, int peer, KnownMembers members) {
    this.members = members;
    this.chain = chain;
    this.peer = peer;
  }

  @Override
  public void checkServerTrusted(X509Certificate[] certificates, String type)
      throws CertificateException {
    chain.checkServerTrusted(certificates, type);
    MemberCertificate shown = new MemberCertificate(certificates[0]);
    if (!members.identifies(shown, peer)) {
      throw new CertificateException(
          String.format(
              Locale.ROOT,
              "the certificate there is that of %s; %s is expected",
              shown.description(),
              MemberCertificate.nameOf(peer)));
    }
  }

  @Override
  public void checkClientTrusted(X509Certificate[] certificates, String type)
      throws CertificateException {
    throw new CertificateException("this trust manager checks servers only");
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return chain.getAcceptedIssuers();
  }
}
