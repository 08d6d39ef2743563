package io.election.storage.tck.internal;

import io.election.api.store.ElectionStoreFactory;
import java.util.HashMap;
import java.util.Map;

/**
 * Makes the factory of a contract again in a child process. Its settings travel in the environment,
 * because every user of the machine can read arguments.
 */
public final class ChildFactory {

  private static final String PREFIX = "STORE_CONTRACT_";

  private ChildFactory() {}

  /** Hands the settings to the process that this builder starts. */
  public static ProcessBuilder withSettings(ProcessBuilder child, Map<String, String> settings) {
    settings.forEach((key, value) -> child.environment().put(PREFIX + key, value));
    return child;
  }

  /** Returns a factory of this class, configured with the settings that this process was handed. */
  public static ElectionStoreFactory make(String className) throws ReflectiveOperationException {
    Map<String, String> settings = new HashMap<>();
    System.getenv()
        .forEach(
            (name, value) -> {
              if (name.startsWith(PREFIX)) {
                settings.put(name.substring(PREFIX.length()), value);
              }
            });
    ElectionStoreFactory factory =
        Class.forName(className)
            .asSubclass(ElectionStoreFactory.class)
            .getConstructor()
            .newInstance();
    factory.configure(Map.copyOf(settings));
    return factory;
  }
}
