package io.election.node;

import java.util.Locale;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Secrets that were given as arguments, where every user of the machine reads them. */
final class ExposedSecrets {

  private static final Pattern SECRET_KEY =
      Pattern.compile(
          "quarkus\\.security\\.users\\.embedded\\.users\\..+"
              + "|(quarkus\\.(oidc|tls)|election\\.(store|transport))\\.(.+[.-])?(secret|password)(\\..+)?");

  private ExposedSecrets() {}

  /** What to say about each; never the secret. */
  static Stream<String> in(Properties systemProperties) {
    return systemProperties.stringPropertyNames().stream()
        .filter(key -> SECRET_KEY.matcher(key).matches())
        .sorted()
        .map(
            key ->
                String.format(
                    Locale.ROOT,
                    "election: warning: every user of this machine can see %s in the process list; write it into config/application.properties or the environment",
                    key));
  }
}
