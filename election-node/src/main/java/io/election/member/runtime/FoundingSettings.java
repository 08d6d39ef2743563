package io.election.member.runtime;

import io.election.api.Member;
import io.election.api.transport.MemberTlsFiles;
import io.election.engine.Founding;
import io.election.member.keys.KeyFormat;
import io.election.member.keys.Settings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What the keys say about the founding of a cluster.
 *
 * @param chosen by {@code election.bootstrap} or by the mode; empty for the default (rule B6)
 * @param isOnLoopback whether the node may have peers, and all listed members and its own port are
 *     on loopback
 * @param initOptions the options with which {@code members init} reaches this node and logs in
 */
public record FoundingSettings(
    Optional<Founding> chosen, boolean isOnLoopback, List<String> initOptions) {

  /** Returns the settings of a node that founds in this way wherever it runs. */
  static FoundingSettings of(Founding chosen) {
    return new FoundingSettings(Optional.of(chosen), false, List.of());
  }

  static FoundingSettings read(
      Settings keys,
      Hosting host,
      boolean isAlone,
      Member self,
      MemberEndpoint endpoint,
      boolean isOnLoopback) {
    Optional<Boolean> mayFound = keys.optional("election.bootstrap", KeyFormat::flag);
    // B1: in a test no other cluster can exist.
    if (isAlone || (host.mode() == Hosting.Mode.TEST && mayFound.orElse(true))) {
      return of(Founding.AT_ONCE);
    }
    return new FoundingSettings(
        mayFound.map(may -> may ? Founding.AFTER_LISTENING : Founding.ON_INIT),
        isOnLoopback,
        initOptions(keys, host, self, endpoint));
  }

  /** B8: with {@code election.bootstrap=true}, any majority of empty directories may vote. */
  boolean heedsFirstDirectory() {
    return isOnLoopback && !chosen.equals(Optional.of(Founding.AFTER_LISTENING));
  }

  private static List<String> initOptions(
      Settings keys, Hosting host, Member self, MemberEndpoint endpoint) {
    Optional<String> serversTls = keys.text(MemberEndpoint.TLS_CONFIGURATION);
    Optional<MemberTlsFiles> files = endpoint.tls().or(() -> serversTls.flatMap(host::pemFiles));
    boolean hasTls = files.isPresent() || serversTls.isPresent();
    // Commands accept each certificate that a member may have at its listed address.
    String address = self.hasWildcardAddress() ? "localhost:" + self.port() : self.address();
    List<String> options = new ArrayList<>();
    options.addAll(List.of("--url", (hasTls ? "https://" : "http://") + address));
    keys.file("election.security.shared-secret-file")
        .ifPresent(secret -> options.addAll(List.of("--shared-secret-file", absolute(secret))));
    if (hasTls) {
      // The commands read no key store, so its owner has to export these files.
      options.addAll(
          List.of(
              "--certificate",
              files.map(pem -> absolute(pem.certificate())).orElse("CERTIFICATE.pem"),
              "--private-key",
              files.map(pem -> absolute(pem.privateKey())).orElse("KEY.pem"),
              "--certificate-authority",
              files.map(pem -> absolute(pem.authorities())).orElse("CA.pem")));
    }
    return List.copyOf(options);
  }

  private static String absolute(Path file) {
    return file.toAbsolutePath().toString();
  }
}
