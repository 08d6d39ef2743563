package io.election.member.runtime;

import io.election.api.Member;
import io.election.api.transport.Loopback;
import io.election.api.transport.MemberTlsFiles;
import io.election.member.keys.KeyFormat;
import io.election.member.keys.Settings;
import io.election.member.keys.StartRefusedException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The port of a member that listens itself.
 *
 * @param address empty if a server of the application owns the port, or the member is alone
 * @param tls empty without TLS
 * @param protectsReads whether the status needs the members' credentials
 * @param opensSteering whether everybody may control a member that has no credentials
 */
public record MemberEndpoint(
    Optional<InetSocketAddress> address,
    Optional<MemberTlsFiles> tls,
    boolean protectsReads,
    boolean opensSteering) {

  /** The member opens no port. */
  public static final MemberEndpoint NONE =
      new MemberEndpoint(Optional.empty(), Optional.empty(), false, false);

  static final String LISTEN = "election.listen";
  static final String CERTIFICATE = "election.security.certificate";
  static final String TLS_CONFIGURATION = "election.security.tls-configuration";

  private static final String PRIVATE_KEY = "election.security.private-key";
  private static final String AUTHORITY = "election.security.certificate-authority";

  static MemberEndpoint read(Settings keys, Hosting host, Member self, List<Member> members) {
    if (host.hasServer()) {
      for (String key : List.of(LISTEN, CERTIFICATE, PRIVATE_KEY, AUTHORITY)) {
        refuse(
            keys,
            key,
            "Quarkus owns this node's port; write "
                + (key.equals(LISTEN)
                    ? "quarkus.http.host and quarkus.http.port"
                    : TLS_CONFIGURATION));
      }
      return NONE;
    }
    refuse(
        keys,
        TLS_CONFIGURATION,
        "it needs Quarkus; write " + CERTIFICATE + ", .private-key and .certificate-authority");
    return new MemberEndpoint(
        Optional.of(
            keys.optional(LISTEN, KeyFormat::listenAddress)
                .orElseGet(() -> defaultAddress(host, self, members))),
        tls(keys),
        keys.flag("election.security.protect-reads"),
        keys.flag("election.security.open-steering"));
  }

  private static void refuse(Settings keys, String key, String reason) {
    if (keys.text(key).isPresent()) {
      throw new StartRefusedException("%s cannot be used: %s", key, reason);
    }
  }

  /**
   * The name that members use need not be an address of this machine. And a machine's own name is
   * often on loopback for itself alone (127.0.1.1 in Debian), while others find it elsewhere.
   */
  private static InetSocketAddress defaultAddress(Hosting host, Member self, List<Member> members) {
    return Loopback.isCalled(self.host())
            || members.stream().map(Member::host).allMatch(host::isOnLoopback)
        ? new InetSocketAddress(self.host(), self.port())
        : new InetSocketAddress(self.port());
  }

  private static Optional<MemberTlsFiles> tls(Settings keys) {
    Optional<Path> certificate = keys.file(CERTIFICATE);
    Optional<Path> key = keys.file(PRIVATE_KEY);
    Optional<Path> authority = keys.file(AUTHORITY);
    if (certificate.isPresent() && key.isPresent() && authority.isPresent()) {
      return Optional.of(new MemberTlsFiles(certificate.get(), key.get(), authority.get()));
    }
    if (certificate.isPresent() || key.isPresent() || authority.isPresent()) {
      throw new StartRefusedException(
          "%s, %s and %s belong together; set all, or none", CERTIFICATE, PRIVATE_KEY, AUTHORITY);
    }
    return Optional.empty();
  }

  /** Whether this port and these members are on loopback. It looks their names up. */
  boolean isOnLoopbackWith(List<Member> members) {
    return address.isPresent()
        && exposedBy().isEmpty()
        && members.stream().allMatch(member -> Loopback.addressOf(member.host()).isPresent());
  }

  /** Returns the setting that makes the member listen beyond loopback. */
  Optional<String> exposedBy() {
    return address
        .filter(bound -> bound.isUnresolved() || !bound.getAddress().isLoopbackAddress())
        .map(bound -> LISTEN + "=" + bound.getHostString() + ":" + bound.getPort());
  }
}
