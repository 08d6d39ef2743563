package io.election.quarkus;

import io.election.framework.calls.NameTemplate;
import org.eclipse.microprofile.config.Config;

/**
 * Expands the name of an election in an annotation, such as <code>report-${region:eu}</code>, from
 * the configuration. This class is no API.
 */
public final class NameExpression {

  private NameExpression() {}

  /** Whether this name is expanded. Any other one is taken as it is, with all its dollar signs. */
  public static boolean isIn(String written) {
    return NameTemplate.isIn(written);
  }

  /**
   * Returns the name of the election.
   *
   * @throws IllegalArgumentException if a key is missing or the result is no name; the message is
   *     one line for people
   */
  public static String expand(String written, Config config) {
    return NameTemplate.expand(written, key -> config.getOptionalValue(key, String.class));
  }
}
