package io.election.quarkus;

import io.election.api.Engine;
import io.election.api.transport.SharedSecret;
import io.election.framework.ClientKeys;
import io.election.member.keys.KeySource;
import io.election.member.keys.Settings;
import io.quarkus.runtime.LaunchMode;
import io.smallrye.config.ConfigMappings;
import io.smallrye.config.ConfigMappings.ConfigClass;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.SmallRyeConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.eclipse.microprofile.config.Config;
import org.jspecify.annotations.Nullable;

/**
 * Reads the values of {@link ElectionKeys}. What cannot be used is refused in one line that names
 * the key.
 */
public final class KeyValues {

  private static final ConfigClass MAPPING = ConfigClass.configClass(ElectionKeys.class);

  /** The engine that is nobody else's: nodes decide. */
  public static final String RAFT = Engine.RAFT.name();

  /** The key that holds the engine of production while a node replaces it in tests or dev mode. */
  public static final String REPLACED_ENGINE = "io.election.replaced-engine";

  private KeyValues() {}

  /**
   * The keys as they are written.
   *
   * @throws StartRefused if there is an unknown one
   */
  public static ElectionKeys keys(SmallRyeConfig config) {
    settings(config);
    return config.getConfigMapping(ElectionKeys.class);
  }

  /**
   * The same keys as the node reads them. See {@link StartRefused#translate} for their refusals.
   *
   * @throws StartRefused if there is an unknown one
   */
  public static Settings settings(Config written) {
    SmallRyeConfig config = written.unwrap(SmallRyeConfig.class);
    Settings settings = StartRefused.translate(() -> Settings.of(new ConfigKeys(config)));
    // The defaults become part of the configuration. Unknown keys were refused above, and this
    // method does not look for them again: the mapping cannot list the keys of a user's store.
    ConfigMappings.registerConfigProperties(config, Set.of(MAPPING));
    return settings;
  }

  /** Returns the keys without looking for unknown ones. */
  public static Settings unchecked(Config config) {
    return Settings.unchecked(new ConfigKeys(config.unwrap(SmallRyeConfig.class)));
  }

  /**
   * Whether the application is a client of a cluster and has no node: it names nodes to ask, and
   * does not say which member it is. In dev mode and in tests it has a node all the same, or it
   * would need a cluster, or even take names from the one in production.
   */
  public static boolean areOfClient(Config written) {
    Settings keys = unchecked(written);
    return LaunchMode.current() == LaunchMode.NORMAL
        && StartRefused.translate(
            () -> keys.text("node.id").isEmpty() && keys.text("election.client.urls").isPresent());
  }

  /**
   * Which engine of others decides who leads; empty if nodes do. An application has no node then.
   * In dev mode and in tests, the extension hides an engine that is set only for production.
   */
  public static Optional<String> otherEngine(Config written) {
    return StartRefused.translate(unchecked(written)::otherEngine);
  }

  /** Whether this process has a node, unless the application brings an election of its own. */
  public static boolean haveNode(Config written) {
    return !areOfClient(written) && otherEngine(written).isEmpty();
  }

  /**
   * What the replicas of an application call the election between them, where an engine of others
   * decides it: several applications may share its server.
   */
  static String applicationName(Config config) {
    String built =
        config.getOptionalValue("quarkus.application.name", String.class).orElse("application");
    return ClientKeys.electionOf(
        StartRefused.translate(() -> ClientKeys.applicationName(unchecked(config), built)));
  }

  /**
   * The file that a key names, if it names one.
   *
   * @throws StartRefused if the name cannot be used
   */
  public static Optional<Path> file(ConfigValue written) {
    return read(written, keys -> keys.file(written.getName()));
  }

  /** The secret that members share, if they do. It follows its file. */
  public static Optional<SharedSecret> sharedSecret(ElectionKeys.Security keys) {
    return read(keys.sharedSecretFile(), Settings::sharedSecret);
  }

  /** The largest relative error between two clocks' rates that leases allow for. */
  public static double maxClockDrift(ElectionKeys keys) {
    return read(keys.maxClockDrift(), Settings::maxClockDrift);
  }

  /** How long a leader that gives up voluntarily waits for its work (rule R3). */
  public static Duration drainTimeout(ElectionKeys keys) {
    return read(keys.drainTimeout(), Settings::drainTimeout);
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
    return read(written, keys -> keys.optional(written.getName(), meaning));
  }

  private static <T> T read(ConfigValue written, Function<Settings, T> reader) {
    return StartRefused.translate(() -> reader.apply(Settings.unchecked(new OneKey(written))));
  }

  private record OneKey(ConfigValue written) implements KeySource {

    @Override
    public @Nullable String value(String key) {
      return written.getValue();
    }

    @Override
    public @Nullable String rawValue(String key) {
      return written.getRawValue();
    }

    @Override
    public Collection<String> names() {
      return Set.of(written.getName());
    }
  }
}
