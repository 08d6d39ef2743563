package io.election.quarkus.deployment;

import io.quarkus.builder.Version;
import java.util.function.BooleanSupplier;

/**
 * Refuses the versions outside the range that the extension's POM declares, which Quarkus does not
 * enforce. It is a condition, since Quarkus evaluates those before any step can fail to link.
 */
final class SupportedQuarkus implements BooleanSupplier {

  private static final int OLDEST_MINOR = 33;

  @Override
  public boolean getAsBoolean() {
    require(Version.getVersion());
    return true;
  }

  static void require(String version) {
    String[] parts = version.split("\\D", -1);
    if (!parts[0].equals("3") || Integer.parseInt(parts[1]) < OLDEST_MINOR) {
      throw new IllegalStateException(
          "Election needs Quarkus 3."
              + OLDEST_MINOR
              + " or a later Quarkus 3, but this application has "
              + version);
    }
  }
}
