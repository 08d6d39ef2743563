package io.election.transport.rest.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.election.api.transport.KnownMembers;
import io.election.fixtures.certificates.CertificateAuthority;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Whom a node believes to have reached when it calls node 2. */
class NamedPeerTrustManagerTest {

  private static final CertificateAuthority AUTHORITY = new CertificateAuthority("the members' CA");
  private static final NamedPeerTrustManager TRUST =
      new NamedPeerTrustManager(
          CertificateAuthority.trusting(AUTHORITY.certificate()), 2, KnownMembers.ANY);

  private static void reach(CertificateAuthority.Identity shown) throws CertificateException {
    TRUST.checkServerTrusted(new X509Certificate[] {shown.certificate()}, "ECDHE_ECDSA");
  }

  @Test
  void thePeerThatIsCalled() throws CertificateException {
    reach(AUTHORITY.issue("node-2"));
  }

  @Test
  void notAnotherMember() {
    assertThatThrownBy(() -> reach(AUTHORITY.issue("node-3")))
        .isInstanceOf(CertificateException.class)
        .hasMessage("the certificate there is that of anything, node-3; node-2 is expected");
  }

  @Test
  void notSomebodyWhomAnotherAuthorityCallsSo() {
    assertThatThrownBy(() -> reach(new CertificateAuthority("the members' CA").issue("node-2")))
        .isInstanceOf(CertificateException.class);
  }

  @Test
  void notThePeerWithACertificateThatHasRunOut() {
    assertThatThrownBy(
            () ->
                reach(
                    AUTHORITY.issue(
                        "CN=node-2", CertificateAuthority.validFor(Duration.ofSeconds(-1)))))
        .isInstanceOf(CertificateException.class);
  }

  @Test
  void nobodyIsLetInByIt() {
    X509Certificate[] peer = {AUTHORITY.issue("node-2").certificate()};
    assertThatThrownBy(() -> TRUST.checkClientTrusted(peer, "ECDHE_ECDSA"))
        .isInstanceOf(CertificateException.class);
    assertThat(TRUST.getAcceptedIssuers()).containsExactly(AUTHORITY.certificate());
  }
}
