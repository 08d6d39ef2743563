package io.election.client.internal.http;

import io.election.api.internal.PemTls;
import io.election.api.transport.MemberCertificate;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Trusts a certificate of the cluster's own authority that names the address called, as everywhere,
 * or that names a member, like node-2: those need not know by which address they are called.
 */
public final class NodeTrust extends X509ExtendedTrustManager {

  private final X509ExtendedTrustManager authority;

  public NodeTrust(List<X509Certificate> authorities) throws GeneralSecurityException, IOException {
    this.authority = (X509ExtendedTrustManager) PemTls.trust(authorities);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    if (new MemberCertificate(chain[0]).namesMember()) {
      authority.checkServerTrusted(chain, type);
    } else {
      authority.checkServerTrusted(chain, type, socket);
    }
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    if (new MemberCertificate(chain[0]).namesMember()) {
      authority.checkServerTrusted(chain, type);
    } else {
      authority.checkServerTrusted(chain, type, engine);
    }
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
    authority.checkServerTrusted(chain, type);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
      throws CertificateException {
    authority.checkClientTrusted(chain, type, socket);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
      throws CertificateException {
    authority.checkClientTrusted(chain, type, engine);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
    authority.checkClientTrusted(chain, type);
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return authority.getAcceptedIssuers();
  }
}
