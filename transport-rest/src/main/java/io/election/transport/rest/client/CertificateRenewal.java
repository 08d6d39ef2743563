package io.election.transport.rest.client;

import io.election.api.log.QueuedLogger;
import io.election.api.transport.MemberCertificate;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.security.cert.Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Lets a transport go over to new certificates while it runs. */
final class CertificateRenewal {

  private static final Logger LOG = QueuedLogger.create();

  private final String name;
  private final int nodeId;
  private final MemberTls tls;
  private final RestPeerTransport transport;
  private List<Set<Certificate>> inUse;
  private final boolean isReportedElsewhere;
  private String reported = "";

  /**
   * @param name the TLS configuration that the transport uses
   * @param isReportedElsewhere whether a {@link TlsFileWatch} says why new files are refused
   */
  CertificateRenewal(
      String name,
      int nodeId,
      MemberTls tls,
      RestPeerTransport transport,
      boolean isReportedElsewhere) {
    this.name = name;
    this.nodeId = nodeId;
    this.tls = tls;
    this.transport = transport;
    this.isReportedElsewhere = isReportedElsewhere;
    this.inUse = tls.certificates(name, nodeId);
  }

  /**
   * The files of a TLS configuration were read again. That happens whether or not they have
   * changed, and connections are not given up for nothing.
   *
   * @throws IllegalArgumentException if the new certificates cannot be used; the old ones stay
   */
  synchronized void readAgain(String configuration) {
    if (!configuration.equals(name)) {
      return;
    }
    try {
      tls.adopt(name, nodeId);
      reported = "";
    } catch (IllegalArgumentException unusable) {
      String cause = String.valueOf(unusable.getMessage());
      if (!isReportedElsewhere && !cause.equals(reported)) {
        LOG.log(Level.WARNING, cause + "; the previous credentials stay in use");
      }
      reported = cause;
      throw unusable;
    }
    List<Set<Certificate>> now = tls.certificates(name, nodeId);
    if (!now.equals(inUse)) {
      inUse = now;
      transport.reconnect();
      LOG.log(Level.INFO, String.format(Locale.ROOT, "node %d: certificates were renewed", nodeId));
      warnIfNotValid();
    }
  }

  /** No peer takes such a certificate; each says so in words of its own, if at all. */
  void warnIfNotValid() {
    MemberCertificate own = tls.certificate(name, nodeId);
    if (!own.isValidAt(Instant.now())) {
      LOG.log(
          Level.WARNING,
          String.format(
              Locale.ROOT,
              "node %d: the certificate of quarkus.tls.%s is valid from %s until %s and not now, so all peers refuse this node",
              nodeId,
              name,
              own.validFrom(),
              own.validUntil()));
    }
  }
}
