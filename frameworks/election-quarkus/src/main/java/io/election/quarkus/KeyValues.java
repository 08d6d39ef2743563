package io.election.quarkus;

import io.election.api.Engine;
import io.election.api.named.ElectionName;
import io.election.api.transport.SharedSecret;
import io.quarkus.runtime.LaunchMode;
import io.smallrye.config.ConfigMappings;
import io.smallrye.config.ConfigMappings.ConfigClass;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.SmallRyeConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.eclipse.microprofile.config.Config;

/**
 * Reads the values of {@link ElectionKeys}. What cannot be used is refused in one line that names
 * the key.
 */
public final class KeyValues {

  private static final ConfigClass MAPPING = ConfigClass.configClass(ElectionKeys.class);

  /** Every key, with its default if it has one. */
  static final Map<String, String> DEFAULTS = new TreeMap<>(MAPPING.getProperties());

  /** The engine that is nobody else's: nodes decide. */
  public static final String RAFT = Engine.RAFT.name();

  private static final String ENGINE = "election.engine";

  private KeyValues() {}

  /**
   * The keys as they are written.
   *
   * @throws StartRefused if there is an unknown one
   */
  public static ElectionKeys keys(SmallRyeConfig config) {
    KeyNames.refuseUnknown(config);
    ConfigMappings.registerConfigMappings(config, Set.of(MAPPING));
    return config.getConfigMapping(ElectionKeys.class);
  }

  /**
   * Whether the application is a client of a cluster and has no node: it names nodes to ask, and
   * does not say which member it is. In dev mode and in tests it has a node all the same, or it
   * would need a cluster, or even take names from the one in production.
   */
  public static boolean areOfClient(Config written) {
    SmallRyeConfig config = written.unwrap(SmallRyeConfig.class);
    return LaunchMode.current() == LaunchMode.NORMAL
        && optional(look(config, "node.id"), Function.identity()).isEmpty()
        && optional(look(config, "election.client.urls"), Function.identity()).isPresent();
  }

  /**
   * Which engine of others decides who leads; empty if nodes do. An application has no node then.
   * In dev mode and in tests, the extension hides an engine that is set only for production.
   */
  public static Optional<String> otherEngine(Config written) {
    return optional(look(written.unwrap(SmallRyeConfig.class), ENGINE), KeyFormat::name)
        .filter(engine -> !engine.equals(RAFT));
  }

  /** Whether this process has a node, unless the application brings an election of its own. */
  static boolean haveNode(Config written) {
    return !areOfClient(written) && otherEngine(written).isEmpty();
  }

  /**
   * What the replicas of an application call the election between them, where an engine of others
   * decides it: several applications may share its server.
   */
  static String applicationName(Config config) {
    String name =
        config.getOptionalValue("quarkus.application.name", String.class).orElse("application");
    try {
      return ElectionName.check(name);
    } catch (IllegalArgumentException reserved) {
      // No election may be called "events", for example, but an application may.
      return name + "/replicas";
    }
  }

  static ConfigValue look(SmallRyeConfig config, String key) {
    try {
      return config.getConfigValue(key);
    } catch (IllegalArgumentException | NoSuchElementException unreadable) {
      throw new StartRefused(
          unreadable,
          "%s cannot be used: what it refers to cannot be read, or leads back to itself",
          key);
    }
  }

  /**
   * The file that a key names, if it names one.
   *
   * @throws StartRefused if the name cannot be used
   */
  public static Optional<Path> file(ConfigValue written) {
    return optional(written, KeyFormat::path);
  }

  /** The secret that members share, if they do. It follows its file. */
  public static Optional<SharedSecret> sharedSecret(ElectionKeys.Security keys) {
    try {
      return file(keys.sharedSecretFile()).map(SharedSecret::inFile);
    } catch (IllegalArgumentException unusable) {
      throw new StartRefused(
          unusable, "%s: %s", keys.sharedSecretFile().getName(), unusable.getMessage());
    }
  }

  /** The largest relative error between two clocks' rates that leases allow for. */
  public static double maxClockDrift(ElectionKeys keys) {
    return value(keys.maxClockDrift(), KeyFormat::drift);
  }

  /** How long a leader that gives up voluntarily waits for its work (rule R3). */
  public static Duration drainTimeout(ElectionKeys keys) {
    return value(keys.drainTimeout(), KeyFormat::drainTimeout);
  }

  /** The meaning of a key that has a default. */
  public static <T> T value(ConfigValue written, Function<String, T> meaning) {
    return optional(written, meaning).orElseThrow();
  }

  /**
   * The meaning of what is written; an empty value stands for the default.
   *
   * @param meaning throws an {@link IllegalArgumentException} that says what to write instead
   */
  public static <T> Optional<T> optional(ConfigValue written, Function<String, T> meaning) {
    String text = written.getValue() == null ? "" : written.getValue().strip();
    if (text.isEmpty()) {
      refuseUnsetVariable(written);
      text = DEFAULTS.get(written.getName());
    }
    try {
      return Optional.ofNullable(text).map(meaning);
    } catch (IllegalArgumentException unusable) {
      throw new StartRefused(
          unusable,
          "%s='%s' cannot be used: %s",
          written.getName(),
          written.getValue(),
          unusable.getMessage());
    }
  }

  /** The default in place of an unset variable could be another node's directory. */
  private static void refuseUnsetVariable(ConfigValue written) {
    if (written.getRawValue() != null && written.getRawValue().contains("${")) {
      throw new StartRefused(
          "%s='%s' cannot be used: it names a variable that is not set",
          written.getName(),
          written.getName().endsWith(".password") ? "..." : written.getRawValue());
    }
  }
}
