package io.election.transport.rest.client;

import io.election.api.internal.CertificateChoice;
import io.election.api.internal.MemberTrust;
import io.election.api.log.QueuedLogger;
import io.election.http.access.TlsFiles;
import io.quarkus.tls.TlsConfiguration;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;

/** Lets a transport go over to new certificates while it runs. */
final class CertificateRenewal {

  private static final Logger LOG = QueuedLogger.create();

  private final String name;
  private final int nodeId;
  private final MemberTls tls;
  private final RestPeerTransport transport;
  private final TlsFiles files;
  private final CertificateChoice<TlsConfiguration> choice;
  private final Consumer<MemberTrust> trustChanged;
  private List<?> inUse;
  private MemberTrust trust;
  private String reported = "";

  /**
   * @param name the TLS configuration that the transport uses
   * @param trustChanged gets each new trust store or revocation list
   */
  CertificateRenewal(
      String name,
      int nodeId,
      MemberTls tls,
      RestPeerTransport transport,
      TlsFiles files,
      CertificateChoice<TlsConfiguration> choice,
      Consumer<MemberTrust> trustChanged) {
    this.name = name;
    this.nodeId = nodeId;
    this.tls = tls;
    this.transport = transport;
    this.files = files;
    this.choice = choice;
    this.trustChanged = trustChanged;
    this.trust = tls.trust(name, nodeId);
    this.inUse = tls.content(name, nodeId);
  }

  /**
   * The files of a TLS configuration were read again. That happens whether or not they have
   * changed, and connections are not given up for nothing.
   *
   * @return whether the new certificate waits, so that only the new trust is in use
   * @throws IllegalArgumentException if the new certificates cannot be used; the old ones stay
   */
  synchronized boolean readAgain(String configuration) {
    if (!configuration.equals(name)) {
      return false;
    }
    try {
      tls.adopt(name, nodeId, files, choice);
      reported = "";
    } catch (IllegalArgumentException unusable) {
      String cause = String.valueOf(unusable.getMessage());
      // If there are files, their TlsFileWatch says why they are refused.
      if (files.watchedPaths().isEmpty() && !cause.equals(reported)) {
        LOG.log(Level.WARNING, cause + "; the previous credentials stay in use");
      }
      reported = cause;
      throw unusable;
    }
    followContent();
    return choice.isWaiting();
  }

  /**
   * Adopts the trust alone, while the key or the certificate is unusable.
   *
   * @return the state for the HTTP server; empty if the trust is as before
   * @throws IllegalArgumentException the given one, if the trust cannot be loaded either
   */
  synchronized Optional<TlsConfiguration> renewTrust(IllegalArgumentException unusable) {
    TlsConfiguration state = tls.adoptTrust(name, nodeId).orElseThrow(() -> unusable);
    choice.keep(unusable);
    MemberTrust before = trust;
    followContent();
    return trust.equals(before) ? Optional.empty() : Optional.of(state);
  }

  private void followContent() {
    MemberTrust latest = tls.trust(name, nodeId);
    if (!latest.equals(trust)) {
      trust = latest;
      trustChanged.accept(latest);
    }
    List<?> now = tls.content(name, nodeId);
    if (!now.equals(inUse)) {
      inUse = now;
      transport.reconnect();
      if (!choice.isWaiting()) {
        LOG.log(
            Level.INFO, String.format(Locale.ROOT, "node %d: certificates were renewed", nodeId));
      }
    }
  }
}
