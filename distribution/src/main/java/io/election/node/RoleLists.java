package io.election.node;

import io.election.api.file.TextFile;
import io.smallrye.config.ConfigSourceInterceptor;
import io.smallrye.config.ConfigSourceInterceptorContext;
import io.smallrye.config.ConfigValue;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads a user's roles as people write them. Quarkus takes a blank for a part of a role. */
final class RoleLists implements ConfigSourceInterceptor {

  static final String PREFIX = "quarkus.security.users.embedded.roles.";

  private static final long serialVersionUID = 1L;

  @Override
  public @Nullable ConfigValue getValue(ConfigSourceInterceptorContext context, String name) {
    ConfigValue written = context.proceed(name);
    return written == null || written.getValue() == null || !name.startsWith(PREFIX)
        ? written
        : written.withValue(String.join(",", split(written.getValue())));
  }

  private static List<String> split(String roles) {
    return Arrays.stream(roles.split(",", -1))
        .map(role -> role.replaceAll("^\\h+|\\h+$", ""))
        .toList();
  }

  /**
   * The roles in a list.
   *
   * @throws IllegalArgumentException if one of them is one of ours with quotes, a comment or a
   *     second role beside it, or in upper case
   */
  static List<String> checked(String roles) {
    for (String role : split(roles)) {
      if (!role.matches("admin|worker|elect")
          && role.matches("(?i)(.*[^\\w.:/-])?(admin|worker|elect)([^\\w.:/-].*)?")) {
        throw new IllegalArgumentException(
            "the role '"
                + TextFile.visible(role)
                + "' grants nothing; write roles in lower case with commas between them, without"
                + " quotes or a comment");
      }
    }
    return split(roles);
  }
}
