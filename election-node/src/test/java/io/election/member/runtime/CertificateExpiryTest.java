package io.election.member.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.transport.KnownMembers;
import io.election.api.transport.MemberTlsFiles;
import io.election.fixtures.certificates.CertificateAuthority;
import io.election.fixtures.certificates.CertificateAuthority.Validity;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CertificateExpiryTest {

  private static final Instant END = Instant.parse("2040-01-01T00:00:00Z");

  private final CertificateAuthority authority = new CertificateAuthority("ours");

  @ParameterizedTest
  @CsvSource({"P1D, PT144M", "P90D, P9D", "P365D, P30D", "P3650D, P30D"})
  void noticeIsATenthOfTheLifetimeAndAtMostThirtyDays(Duration lifetime, Duration notice) {
    List<X509Certificate> own =
        List.of(authority.issue("CN=node-2", new Validity(END.minus(lifetime), END)).certificate());

    assertThat(CertificateExpiry.warnings(2, own, END.minus(notice).minusSeconds(1))).isEmpty();
    assertThat(CertificateExpiry.warnings(2, own, END.minus(notice)))
        .singleElement()
        .asString()
        .startsWith("node 2 needs the certificate of node-2, which expires at " + END);
    assertThat(CertificateExpiry.warnings(2, own, END.plusSeconds(1)))
        .singleElement()
        .asString()
        .contains("expired at " + END);
  }

  @Test
  void filesOfAMemberReportItsCertificateAndItsAuthority(@TempDir Path directory) {
    CertificateAuthority.Identity own = authority.issue("node-2");
    own.write(directory, "own");
    authority.write(directory.resolve("ca.crt"));
    List<X509Certificate> inUse = new ArrayList<>();

    new MemberTlsFiles(
            directory.resolve("own.crt"), directory.resolve("own.key"), directory.resolve("ca.crt"))
        .open(2, KnownMembers.ANY, inUse::addAll)
        .close();

    assertThat(inUse).containsExactly(own.certificate(), authority.certificate());
  }
}
