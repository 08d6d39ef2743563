package io.election.quarkus;

import io.election.member.keys.KeySpelling;
import io.smallrye.config.SmallRyeConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Checks the keys {@code election.security.elect.USER}. A key that misses its user leaves that user
 * free to lead every name.
 */
public final class UserKeys {

  private static final String USERS = "quarkus.security.users.embedded.users.";

  private UserKeys() {}

  /**
   * A warning for each key whose user is not among the configured ones. It may be a user with a
   * certificate or a token, whom the configuration does not list.
   *
   * @throws StartRefused if a key differs from a configured user only by case, or names an unset
   *     variable
   */
  public static List<String> check(SmallRyeConfig config) {
    List<String> users = List.copyOf(keys(config, USERS).keySet());
    List<String> warnings = new ArrayList<>();
    keys(config, KeySpelling.NAMES_OF_USERS)
        .forEach(
            (user, key) -> {
              if (StartRefused.translate(() -> KeyValues.unchecked(config).text(key)).isEmpty()
                  || users.isEmpty()
                  || users.contains(user)) {
                return;
              }
              List<String> alike =
                  users.stream()
                      .filter(
                          other ->
                              KeySpelling.asVariable(other).equals(KeySpelling.asVariable(user)))
                      .toList();
              if (new ConfigKeys(config).isVariable(key) && !alike.isEmpty()) {
                // A variable has neither case nor dashes.
                return;
              }
              if (alike.stream().anyMatch(user::equalsIgnoreCase)) {
                throw new StartRefused(
                    "%s cannot be used: there is no user %s; did you mean %s?",
                    key, user, alike.get(0));
              }
              warnings.add(
                  key
                      + " names none of the configured users; it limits only a login by"
                      + " certificate or token as "
                      + user);
            });
    return warnings;
  }

  /** The keys with this prefix, by the user that they name. */
  private static Map<String, String> keys(SmallRyeConfig config, String prefix) {
    Map<String, String> keys = new TreeMap<>();
    for (String key : config.getPropertyNames()) {
      if (key.startsWith(prefix) && !key.endsWith("*")) {
        keys.put(key.substring(prefix.length()).replace("\"", ""), key);
      }
    }
    return keys;
  }
}
