package io.election.http.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.election.api.internal.Digests;
import io.election.api.transport.SharedSecret;
import jakarta.inject.Singleton;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.eclipse.microprofile.config.Config;

/**
 * A digest of the settings that decide who may do what on this node, by which members compare them
 * (rule E4). It covers the passwords, so it goes only to members, and is keyed with their secret.
 */
@Singleton
public class LoginDigest {

  private static final Pattern OF_A_USER =
      Pattern.compile(
          "(quarkus\\.security\\.users\\.embedded\\.(users|roles)|election\\.security\\.elect)\\.[^*]+");

  private static final List<String> SWITCHES =
      List.of(
          AccessPolicy.PROTECT_READS,
          "election.security.open-steering",
          "quarkus.security.users.embedded.plain-text",
          "quarkus.oidc.tenant-enabled");

  private static final List<String> TEXTS =
      List.of("quarkus.oidc.auth-server-url", "quarkus.oidc.public-key");

  /** These say which tokens are good, and whose they are. */
  private static final Pattern OF_TOKENS =
      Pattern.compile("quarkus\\.oidc\\.(token|roles)\\.[^*]+");

  private final Map<String, Object> settings = new TreeMap<>();
  private volatile Map<String, Set<String>> certificateRoles = Map.of();

  LoginDigest(Config config) {
    for (String key : config.getPropertyNames()) {
      if (OF_A_USER.matcher(key).matches()
          || (OF_TOKENS.matcher(key).matches() && isSet(config, key))) {
        put(config, key);
      }
    }
    TEXTS.forEach(key -> put(config, key));
    SWITCHES.stream()
        .filter(key -> config.getOptionalValue(key, Boolean.class).orElse(false))
        .forEach(key -> settings.put(key, true));
  }

  /** Defaults differ between versions of Quarkus. Their sources have no positive ordinal. */
  private static boolean isSet(Config config, String key) {
    return config.getConfigValue(key).getSourceOrdinal() > 0;
  }

  /** A variable of the environment spells a key without case and dashes; lists have no order. */
  private void put(Config config, String key) {
    String value = config.getConfigValue(key).getValue();
    if (value != null) {
      settings.put(
          key.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", ""),
          Arrays.stream(value.split(",")).map(String::strip).sorted().toList());
    }
  }

  /** Takes the present roles of certificates, by their names. */
  public void certificateRoles(Map<String, Set<String>> roles) {
    Map<String, Set<String>> sorted = new TreeMap<>();
    roles.forEach((name, granted) -> sorted.put(name, new TreeSet<>(granted)));
    certificateRoles = sorted;
  }

  /** Returns the digest that this node sends. */
  public String value(Optional<SharedSecret> secret) {
    return values(secret).get(0);
  }

  /** Returns whether a member with the same settings sends this, with any accepted secret. */
  public boolean matches(String sent, Optional<SharedSecret> secret) {
    return values(secret).stream()
        .anyMatch(own -> MessageDigest.isEqual(own.getBytes(UTF_8), sent.getBytes(UTF_8)));
  }

  private List<String> values(Optional<SharedSecret> secret) {
    byte[] text = ("logins " + settings + certificateRoles).getBytes(UTF_8);
    return secret.map(SharedSecret::bytes).orElse(List.of(new byte[1])).stream()
        .map(key -> HexFormat.of().formatHex(Digests.hmac(key).doFinal(text)))
        .toList();
  }
}
