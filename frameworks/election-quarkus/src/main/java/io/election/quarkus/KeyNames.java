package io.election.quarkus;

import io.election.member.keys.KeySpelling;
import io.smallrye.config.SmallRyeConfig;
import java.util.List;
import java.util.Optional;

/** Finds keys and environment variables that are meant for Election and would be ignored. */
public final class KeyNames {

  private KeyNames() {}

  /** Returns a warning for each variable that is nearly a key. */
  public static List<String> warnings(SmallRyeConfig config) {
    return KeyValues.unchecked(config).warnings();
  }

  /** Returns the key that a name is a misspelling of. Case and separators do not count. */
  public static Optional<String> nearest(String name) {
    return KeySpelling.nearest(name);
  }
}
