package io.election.node;

import io.election.api.file.Reloading;
import io.election.api.file.TextFile;
import io.election.http.access.LoginDigest;
import io.election.quarkus.PropertiesFile;
import io.election.quarkus.StartRefused;
import io.quarkus.security.credential.CertificateCredential;
import io.quarkus.security.identity.AuthenticationRequestContext;
import io.quarkus.security.identity.SecurityIdentity;
import io.quarkus.security.identity.SecurityIdentityAugmentor;
import io.quarkus.security.runtime.QuarkusSecurityIdentity;
import io.quarkus.vertx.http.runtime.security.CertificateRoleAttribute;
import io.smallrye.mutiny.Uni;
import jakarta.annotation.PreDestroy;
import jakarta.inject.Singleton;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.security.auth.x500.X500Principal;
import org.eclipse.microprofile.config.Config;

/**
 * Gives a certificate the roles that the file names now. Quarkus reads that file only once, and
 * misreads a byte order mark.
 */
@Singleton
class CertificateRoles implements SecurityIdentityAugmentor {

  static final String KEY = "quarkus.http.auth.certificate-role-properties";

  private final Optional<Reloading<CertificateRoleAttribute>> roles;

  CertificateRoles(Config config, LoginDigest logins) {
    String attribute =
        config
            .getOptionalValue("quarkus.http.auth.certificate-role-attribute", String.class)
            .orElse("CN");
    AtomicBoolean isChange = new AtomicBoolean();
    try {
      roles =
          config
              .getOptionalValue(KEY, Path.class)
              // Quarkus has refused a missing file, unless it is on the class path.
              .filter(Files::exists)
              .map(
                  path ->
                      Reloading.of(
                          path,
                          file -> {
                            Map<String, Set<String>> read = read(file, isChange.getAndSet(true));
                            logins.certificateRoles(read);
                            return new CertificateRoleAttribute(attribute, read);
                          }));
    } catch (IllegalArgumentException unusable) {
      throw new StartRefused(unusable, "%s: %s", KEY, unusable.getMessage());
    }
  }

  private static Map<String, Set<String>> read(TextFile file, boolean isChange) {
    if (isChange && file.asPlainUtf8().isBlank()) {
      throw file.refusal("is empty (to take all roles away, leave a comment in it)");
    }
    Map<String, Set<String>> roles = new HashMap<>();
    for (Map.Entry<String, String> line : PropertiesFile.plain(file).entrySet()) {
      try {
        roles.put(line.getKey(), Set.copyOf(RoleLists.checked(line.getValue())));
      } catch (IllegalArgumentException unusable) {
        throw file.refusal("cannot be used: " + unusable.getMessage());
      }
    }
    return roles;
  }

  @Override
  public Uni<SecurityIdentity> augment(SecurityIdentity who, AuthenticationRequestContext context) {
    return Uni.createFrom().item(withRoles(who));
  }

  SecurityIdentity withRoles(SecurityIdentity who) {
    CertificateCredential shown = who.getCredential(CertificateCredential.class);
    if (roles.isEmpty() || shown == null || !(who.getPrincipal() instanceof X500Principal)) {
      return who;
    }
    return QuarkusSecurityIdentity.builder()
        .setPrincipal(who.getPrincipal())
        .addCredentials(who.getCredentials())
        .addAttributes(who.getAttributes())
        .addRoles(roles.get().get().rolesMapper().apply(shown.getCertificate()))
        .build();
  }

  @PreDestroy
  void close() {
    roles.ifPresent(Reloading::close);
  }
}
