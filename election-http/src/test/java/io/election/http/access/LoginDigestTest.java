package io.election.http.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.api.transport.SharedSecret;
import io.smallrye.config.EnvConfigSource;
import io.smallrye.config.PropertiesConfigSource;
import io.smallrye.config.SmallRyeConfigBuilder;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoginDigestTest {

  private static final Map<String, String> ADA =
      Map.of(
          "quarkus.security.users.embedded.users.ada", "4d6f",
          "quarkus.security.users.embedded.roles.ada", "admin,elect");

  private static LoginDigest of(Map<String, String> file, Map<String, String> environment) {
    return new LoginDigest(
        new SmallRyeConfigBuilder()
            .withSources(new PropertiesConfigSource(file, "file", 100))
            .withSources(new EnvConfigSource(environment, 300))
            .build());
  }

  private static boolean isThatOfAda(LoginDigest digest) {
    return of(ADA, Map.of()).matches(digest.value(Optional.empty()), Optional.empty());
  }

  @ParameterizedTest
  @CsvSource({
    "quarkus.security.users.embedded.users.ada, 4d70, false",
    "quarkus.security.users.embedded.users.bob, 4d6f, false",
    "quarkus.security.users.embedded.roles.ada, admin, false",
    "election.security.elect.ada, billing, false",
    "election.security.protect-reads, true, false",
    "quarkus.oidc.token.audience, election, false",
    "quarkus.oidc.token.issuer, https://login.example, false",
    "quarkus.oidc.token.principal-claim, email, false",
    "quarkus.oidc.roles.role-claim-path, permissions, false",
    "quarkus.oidc.token.required-claims.azp, shop, false",
    "quarkus.oidc.token.age, 1s, false",
    "quarkus.oidc.public-key, MIIB, false",
    "election.security.protect-reads, false, true",
    "quarkus.security.users.embedded.roles.ada, 'elect, admin', true",
    "node.id, 2, true"
  })
  void onlyWhatChangesAccessChangesIt(String key, String value, boolean isSame) {
    Map<String, String> file = new HashMap<>(ADA);
    file.put(key, value);

    assertThat(isThatOfAda(of(file, Map.of()))).isEqualTo(isSame);
  }

  @Test
  void usersFromTheEnvironmentAreTheSameUsers() {
    Map<String, String> environment =
        Map.of(
            "QUARKUS_SECURITY_USERS_EMBEDDED_USERS_ADA", "4d6f",
            "QUARKUS_SECURITY_USERS_EMBEDDED_ROLES_ADA", "admin,elect");

    assertThat(isThatOfAda(of(Map.of(), environment))).isTrue();
  }

  @Test
  void defaultsOfAQuarkusVersionDoNotCount() {
    LoginDigest digest =
        new LoginDigest(
            new SmallRyeConfigBuilder()
                .withSources(new PropertiesConfigSource(ADA, "file", 100))
                .withDefaultValue("quarkus.oidc.token.issued-at-required", "true")
                .build());

    assertThat(isThatOfAda(digest)).isTrue();
  }

  @Test
  void rolesOfCertificatesCount() {
    LoginDigest digest = of(ADA, Map.of());

    digest.certificateRoles(Map.of("shop", Set.of("elect")));

    assertThat(isThatOfAda(digest)).isFalse();
  }

  @Test
  void itIsKeyedWithTheSecretAndSurvivesItsRotation() {
    LoginDigest digest = of(ADA, Map.of());
    String sent = digest.value(Optional.of(new SharedSecret("the old secret of all")));

    assertThat(digest.matches(sent, Optional.empty())).isFalse();
    assertThat(
            digest.matches(
                sent,
                Optional.of(new SharedSecret("the new secret of all\nthe old secret of all"))))
        .isTrue();
  }
}
