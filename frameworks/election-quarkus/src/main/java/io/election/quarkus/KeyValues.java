package io.election.quarkus;

import io.election.api.Engine;
import io.election.framework.internal.modes.ClientKeys;
import io.election.member.keys.Settings;
import io.quarkus.runtime.LaunchMode;
import io.smallrye.config.SmallRyeConfig;
import java.util.Optional;
import org.eclipse.microprofile.config.Config;

/** Reads the keys from the configuration of Quarkus. */
public final class KeyValues {

  /** The engine that is nobody else's: nodes decide. */
  public static final String RAFT = Engine.RAFT.name();

  /** The key that holds the engine of production while a node replaces it in tests or dev mode. */
  public static final String REPLACED_ENGINE = "io.election.replaced-engine";

  private KeyValues() {}

  /**
   * Returns the keys. See {@link StartRefused#translate} for their refusals.
   *
   * @throws StartRefused if there is an unknown one
   */
  public static Settings settings(Config written) {
    return StartRefused.translate(
        () -> Settings.of(new ConfigKeys(written.unwrap(SmallRyeConfig.class))));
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
}
