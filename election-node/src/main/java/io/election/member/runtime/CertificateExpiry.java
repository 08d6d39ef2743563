package io.election.member.runtime;

import io.election.api.transport.MemberCertificate;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;

/** Warns before a certificate that a member needs expires (rule E4). */
final class CertificateExpiry {

  private static final Duration LONGEST_NOTICE = Duration.ofDays(30);

  /** A renewal on schedule, such as 15 days before the end of 90, must cause no warning. */
  private static final int NOTICES_IN_A_LIFETIME = 10;

  private CertificateExpiry() {}

  static List<String> warnings(int nodeId, List<X509Certificate> certificates, Instant now) {
    return certificates.stream()
        .filter(certificate -> !now.isBefore(noticeOf(certificate)))
        .map(certificate -> warning(nodeId, certificate, now))
        .toList();
  }

  private static Instant noticeOf(X509Certificate certificate) {
    Instant end = certificate.getNotAfter().toInstant();
    Duration part =
        Duration.between(certificate.getNotBefore().toInstant(), end)
            .dividedBy(NOTICES_IN_A_LIFETIME);
    return end.minus(part.compareTo(LONGEST_NOTICE) < 0 ? part : LONGEST_NOTICE);
  }

  private static String warning(int nodeId, X509Certificate certificate, Instant now) {
    Instant end = certificate.getNotAfter().toInstant();
    return String.format(
        Locale.ROOT,
        "node %d needs the certificate of %s, which %s at %s; renew it, or members and clients may refuse this node",
        nodeId,
        new MemberCertificate(certificate).description(),
        now.isAfter(end) ? "expired" : "expires",
        end);
  }
}
