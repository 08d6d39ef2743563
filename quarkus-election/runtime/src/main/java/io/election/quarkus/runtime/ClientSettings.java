package io.election.quarkus.runtime;

import static io.election.quarkus.KeyValues.optional;
import static io.election.quarkus.KeyValues.value;

import io.election.api.DurationFormat;
import io.election.api.lease.TokenFloor;
import io.election.api.named.Client;
import io.election.api.named.NamedRequest;
import io.election.client.ElectionClient;
import io.election.client.NodeAccess;
import io.election.quarkus.ElectionKeys;
import io.election.quarkus.KeyValues;
import io.election.quarkus.StartRefused;
import io.quarkus.runtime.LaunchMode;
import io.smallrye.config.SmallRyeConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import org.eclipse.microprofile.config.Config;
import org.jspecify.annotations.Nullable;

/**
 * What {@code election.client.*} means, checked.
 *
 * @param cluster the nodes to ask; empty if none are named
 * @param name what the client is called; empty if nothing is said
 * @param user as whom it logs in with a password; empty if it does not
 * @param sendsSecret whether it logs in with the shared secret of the members
 * @param certificate what it shows, as PEM; empty if it shows none
 * @param maxClockDrift counts where no cluster of ours decides
 * @param tokenFloor what all tokens have to exceed where no cluster of ours decides
 */
record ClientSettings(
    Optional<ElectionClient.Builder> cluster,
    Duration ttl,
    Optional<String> name,
    String user,
    NodeAccess access,
    boolean sendsSecret,
    Optional<String> certificate,
    double maxClockDrift,
    long tokenFloor) {

  /**
   * In dev mode and in tests nobody but the application's own node is asked, so what is needed for
   * others may be missing there.
   *
   * @throws StartRefused if a value cannot be used
   */
  static ClientSettings read(Config config) {
    ElectionKeys all = KeyValues.keys(config.unwrap(SmallRyeConfig.class));
    ElectionKeys.Client keys = all.client();
    boolean asksOthers = LaunchMode.current() == LaunchMode.NORMAL;
    return new ClientSettings(
        asksOthers ? optional(keys.urls(), ElectionClient::connect) : Optional.empty(),
        value(keys.ttl(), ClientSettings::ttl),
        optional(keys.name(), name -> new Client(name, "").name()),
        asksOthers ? optional(keys.user(), Function.identity()).orElse("") : "",
        asksOthers ? withCertificates(keys, withLogin(all, anonymous())) : anonymous(),
        asksOthers
            && optional(keys.user(), Function.identity()).isEmpty()
            && KeyValues.sharedSecret(all.security()).isPresent(),
        asksOthers ? optional(keys.certificate(), ClientSettings::file) : Optional.empty(),
        KeyValues.maxClockDrift(all),
        Math.max(
            value(all.tokenFloor(), TokenFloor::parse),
            value(all.named().tokenFloor(), TokenFloor::parse)));
  }

  private static NodeAccess anonymous() {
    return NodeAccess.ANONYMOUS.withAdvice(
        "log in with election.client.user and election.client.password",
        "name the certificate of the cluster's own authority with"
            + " election.client.certificate-authority");
  }

  private static Duration ttl(String text) {
    Duration ttl = DurationFormat.parse(text);
    if (ttl.toMillis() < NamedRequest.SHORTEST_TTL_MILLIS) {
      throw new IllegalArgumentException(
          "write 1s or more; in less, a leader that only pauses would be replaced all the time");
    }
    return ttl;
  }

  /** Who has the secret of the members needs no other login. */
  private static NodeAccess withLogin(ElectionKeys all, NodeAccess access) {
    ElectionKeys.Client keys = all.client();
    Optional<String> password = optional(keys.password(), Function.identity());
    if (password.isPresent() != optional(keys.user(), Function.identity()).isPresent()) {
      throw new StartRefused(
          "%s and %s belong together; set both, or none",
          keys.user().getName(), keys.password().getName());
    }
    return optional(keys.user(), user -> access.withPassword(user, password.orElseThrow()))
        .or(() -> KeyValues.sharedSecret(all.security()).map(access::withSharedSecret))
        .orElse(access);
  }

  private static NodeAccess withCertificates(ElectionKeys.Client keys, NodeAccess access) {
    String authority = optional(keys.certificateAuthority(), ClientSettings::file).orElse(null);
    String certificate = optional(keys.certificate(), ClientSettings::file).orElse(null);
    String privateKey = optional(keys.privateKey(), ClientSettings::file).orElse(null);
    if ((certificate == null) != (privateKey == null)) {
      throw new StartRefused(
          "%s and %s belong together; set both, or none",
          keys.certificate().getName(), keys.privateKey().getName());
    }
    return authority == null && certificate == null
        ? access
        : withCertificates(access, authority, certificate, privateKey);
  }

  private static NodeAccess withCertificates(
      NodeAccess access,
      @Nullable String authority,
      @Nullable String certificate,
      @Nullable String privateKey) {
    try {
      return access.withCertificates(authority, certificate, privateKey);
    } catch (IllegalArgumentException unusable) {
      // It begins with the name of what is unusable, which the key has, too.
      throw new StartRefused(unusable, "election.client.%s", unusable.getMessage());
    }
  }

  private static String file(String name) {
    try {
      return Files.readString(Path.of(name));
    } catch (IOException | IllegalArgumentException unreadable) {
      throw new IllegalArgumentException("name a file that this application may read", unreadable);
    }
  }
}
