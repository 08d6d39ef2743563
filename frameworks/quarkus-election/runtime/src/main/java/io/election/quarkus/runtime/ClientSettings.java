package io.election.quarkus.runtime;

import static io.election.quarkus.KeyValues.optional;
import static io.election.quarkus.KeyValues.value;

import io.election.api.DurationFormat;
import io.election.api.file.TextFile;
import io.election.api.lease.TokenFloor;
import io.election.api.named.Client;
import io.election.api.named.NamedRequest;
import io.election.client.ElectionClient;
import io.election.client.NodeAccess;
import io.election.quarkus.ElectionKeys;
import io.election.quarkus.KeyValues;
import io.election.quarkus.StartRefused;
import io.quarkus.runtime.LaunchMode;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.SmallRyeConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.eclipse.microprofile.config.Config;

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
    Duration drainTimeout,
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
        asksOthers ? withCertificates(keys, withLogin(config, all, anonymous())) : anonymous(),
        asksOthers
            && optional(keys.user(), Function.identity()).isEmpty()
            && KeyValues.file(keys.tokenFile()).isEmpty()
            && KeyValues.file(all.security().sharedSecretFile()).isPresent(),
        asksOthers
            ? KeyValues.file(keys.certificate()).map(ClientSettings::text)
            : Optional.empty(),
        KeyValues.maxClockDrift(all),
        KeyValues.drainTimeout(all),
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
  private static NodeAccess withLogin(Config config, ElectionKeys all, NodeAccess access) {
    ElectionKeys.Client keys = all.client();
    Optional<String> user = optional(keys.user(), Function.identity());
    Optional<String> password = optional(keys.password(), Function.identity());
    Optional<Path> passwordFile = KeyValues.file(keys.passwordFile());
    Optional<Path> tokenFile = KeyValues.file(keys.tokenFile());
    refuseBoth(keys.password(), keys.passwordFile());
    refuseBoth(keys.user(), keys.tokenFile());
    if ((password.isPresent() || passwordFile.isPresent()) != user.isPresent()) {
      throw new StartRefused(
          "%s and %s belong together; set both, or none",
          keys.user().getName(),
          (passwordFile.isPresent() ? keys.passwordFile() : keys.password()).getName());
    }
    if (tokenFile.isPresent()) {
      // A member asks its own node as the same principal, and cannot tell that of a token.
      if (!KeyValues.areOfClient(config)) {
        throw new StartRefused(
            "%s is for a client of election.client.urls; a member logs in with a user, a certificate or the shared secret",
            keys.tokenFile().getName());
      }
      return named(keys.tokenFile().getName() + ": ", () -> access.withTokenFile(tokenFile.get()));
    }
    if (passwordFile.isPresent()) {
      return named(
          keys.passwordFile().getName() + ": ",
          () -> access.withPasswordFile(user.orElseThrow(), passwordFile.get()));
    }
    return optional(keys.user(), name -> access.withPassword(name, password.orElseThrow()))
        .or(() -> KeyValues.sharedSecret(all.security()).map(access::withSharedSecret))
        .orElse(access);
  }

  private static void refuseBoth(ConfigValue one, ConfigValue other) {
    if (optional(one, Function.identity()).isPresent()
        && optional(other, Function.identity()).isPresent()) {
      throw new StartRefused(
          "%s and %s are two ways to log in; choose one", one.getName(), other.getName());
    }
  }

  private static NodeAccess withCertificates(ElectionKeys.Client keys, NodeAccess access) {
    Path authority = KeyValues.file(keys.certificateAuthority()).orElse(null);
    Path certificate = KeyValues.file(keys.certificate()).orElse(null);
    Path privateKey = KeyValues.file(keys.privateKey()).orElse(null);
    if ((certificate == null) != (privateKey == null)) {
      throw new StartRefused(
          "%s and %s belong together; set both, or none",
          keys.certificate().getName(), keys.privateKey().getName());
    }
    // The message begins with the name of what is unusable, which the key has, too.
    return authority == null && certificate == null
        ? access
        : named(
            "election.client.",
            () -> access.withCertificateFiles(authority, certificate, privateKey));
  }

  private static NodeAccess named(String prefix, Supplier<NodeAccess> reader) {
    try {
      return reader.get();
    } catch (IllegalArgumentException unusable) {
      throw new StartRefused(unusable, "%s%s", prefix, unusable.getMessage());
    }
  }

  private static String text(Path file) {
    return String.join("\n", TextFile.read(file).lines(line -> true));
  }
}
