package io.election.http.access;

import java.security.Principal;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;
import org.eclipse.microprofile.config.Config;

/**
 * Finds {@code election.security.elect.USER}. A user without such a key may lead every name, so the
 * key counts in each spelling: with or without quotes, and with a certificate's common name.
 */
final class AllowedNames {

  private static final String PREFIX = "election.security.elect.";

  private static final Pattern COMMON_NAME = Pattern.compile("(?:^|,)CN=([^,+\\\\]+)(?:[,+]|$)");

  private AllowedNames() {}

  /** The names that this user may lead, as {@link Applicant} takes them. */
  static String of(Principal user, Config config) {
    return names(user)
        .flatMap(AllowedNames::spellings)
        .flatMap(name -> config.getOptionalValue(PREFIX + name, String.class).stream())
        .findFirst()
        .orElse(Applicant.ALL_NAMES);
  }

  private static Stream<String> names(Principal user) {
    Matcher commonName = COMMON_NAME.matcher(user.getName());
    return user instanceof X500Principal && commonName.find()
        ? Stream.of(user.getName(), commonName.group(1))
        : Stream.of(user.getName());
  }

  private static Stream<String> spellings(String name) {
    String quoted = '"' + name + '"';
    return name.matches("[\\w-]+") ? Stream.of(name, quoted) : Stream.of(quoted, name);
  }
}
