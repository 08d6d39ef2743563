package io.election.quarkus;

import io.election.api.named.ElectionName;
import io.smallrye.common.expression.Expression;
import io.smallrye.common.expression.Expression.Flag;
import java.util.Optional;
import org.eclipse.microprofile.config.Config;

/**
 * Expands the name of an election in an annotation, such as <code>report-${region:eu}</code>, from
 * the configuration. This class is no API.
 */
public final class NameExpression {

  private NameExpression() {}

  /** Whether this name is expanded. Any other one is taken as it is, with all its dollar signs. */
  public static boolean isIn(String written) {
    return written.contains("${");
  }

  /**
   * Returns the name of the election.
   *
   * @throws IllegalArgumentException if a key is missing or the result is no name; the message is
   *     one line for people
   */
  public static String expand(String written, Config config) {
    if (!isIn(written)) {
      return written;
    }
    String name =
        Expression.compile(
                written, Flag.LENIENT_SYNTAX, Flag.NO_TRIM, Flag.NO_SMART_BRACES, Flag.DOUBLE_COLON)
            .evaluate(
                (expression, result) -> {
                  Optional<String> value =
                      config.getOptionalValue(expression.getKey(), String.class);
                  if (value.isPresent()) {
                    result.append(value.get());
                  } else if (expression.hasDefault()) {
                    expression.expandDefault();
                  } else {
                    throw new IllegalArgumentException(
                        expression.getKey()
                            + " is not set; set it, give a default after a colon, or write $${"
                            + " for a literal ${");
                  }
                });
    try {
      return ElectionName.check(name);
    } catch (IllegalArgumentException noName) {
      throw new IllegalArgumentException(
          "it expands to '" + name + "', but " + noName.getMessage(), noName);
    }
  }
}
