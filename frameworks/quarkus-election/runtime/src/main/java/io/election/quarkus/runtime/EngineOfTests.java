package io.election.quarkus.runtime;

import io.election.quarkus.KeyValues;
import io.quarkus.runtime.LaunchMode;
import io.smallrye.config.ConfigSourceContext;
import io.smallrye.config.ConfigSourceFactory;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.PropertiesConfigSource;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.jspecify.annotations.Nullable;

/**
 * Keeps tests and dev mode out of the elections of production. If the engine and its server are set
 * only in files that production reads, too, the application gets a node of its own instead.
 */
public final class EngineOfTests implements ConfigSourceFactory {

  /** Has the name of the engine that was replaced. */
  static final String REPLACED = KeyValues.REPLACED_ENGINE;

  private static final String ENGINE = "election.engine";
  private static final String STORE = "election.schedule.store";

  /** From here on come {@code .env}, the environment, system properties and a test's overrides. */
  private static final int ORDINAL_OF_THIS_RUN = 295;

  /** Has copies of values from all other sources. */
  private static final String COPIES = "BuildTime RunTime Fixed";

  /** The test resources of Maven and Gradle, and the servers that Quarkus starts. */
  private static final Pattern SOURCE_OF_TESTS =
      Pattern.compile("[/\\\\]test-classes[/\\\\]|[/\\\\]resources[/\\\\]test[/\\\\]|DevServices");

  private static final Pattern DATABASE_IN_PROCESS = Pattern.compile("jdbc:h2:mem:.*");

  @Override
  public Iterable<ConfigSource> getConfigSources(ConfigSourceContext config) {
    if (LaunchMode.current() == LaunchMode.NORMAL) {
      return List.of();
    }
    return Stream.concat(ownNode(config).stream(), noJobStore(config).stream()).toList();
  }

  /** A node of its own would otherwise claim the firings of production. */
  private static List<ConfigSource> noJobStore(ConfigSourceContext config) {
    if (!value(config, STORE).equalsIgnoreCase("jdbc")
        || isSetForThisRun(config, STORE)
        || hasDatabaseOfThisRun(config)) {
      return List.of();
    }
    return List.of(
        new PropertiesConfigSource(
            Map.of(STORE, "auto"), "no shared job store", ORDINAL_OF_THIS_RUN - 1));
  }

  private static List<ConfigSource> ownNode(ConfigSourceContext config) {
    String engine = value(config, ENGINE);
    if (engine.isEmpty()
        || engine.equals(KeyValues.RAFT)
        || isSetForThisRun(config, ENGINE)
        || hasServerOfThisRun(config, engine)) {
      return List.of();
    }
    Map<String, String> node =
        Map.ofEntries(
            Map.entry(ENGINE, KeyValues.RAFT),
            Map.entry(REPLACED, engine),
            // Also if it has a node.id, which means nothing on another engine.
            Map.entry("io.election.alone", "true"),
            // The other engines allow a longer ttl than a node does.
            Map.entry("election.client.ttl", "5s"));
    return List.of(new PropertiesConfigSource(node, "a node of its own", ORDINAL_OF_THIS_RUN - 1));
  }

  private static boolean hasServerOfThisRun(ConfigSourceContext config, String engine) {
    return switch (engine) {
      case "jdbc" -> hasDatabaseOfThisRun(config);
      case "etcd" -> isSetForThisRun(config, "election.etcd.endpoints");
      case "kubernetes" ->
          Stream.of("api-server-url", "master-url", "namespace")
                  .anyMatch(key -> isSetForThisRun(config, "quarkus.kubernetes-client." + key))
              // fabric8's mock server sets this.
              || System.getProperty("kubernetes.master") != null;
      default -> false;
    };
  }

  private static boolean hasDatabaseOfThisRun(ConfigSourceContext config) {
    String name = value(config, "election.jdbc.datasource");
    return (name.isEmpty() ? Stream.of("") : Stream.of(name + ".", "\"" + name + "\"."))
        .map(source -> "quarkus.datasource." + source + "jdbc.url")
        .anyMatch(
            key ->
                isSetForThisRun(config, key)
                    || DATABASE_IN_PROCESS.matcher(value(config, key)).matches());
  }

  private static boolean isSetForThisRun(ConfigSourceContext config, String key) {
    List<String> profiles = config.getProfiles();
    return isSetByDevServices(config, key)
        || config.getConfigSources().stream()
            .anyMatch(
                source ->
                    (isOfThisRun(source, profiles) && isSet(source.getValue(key)))
                        || source.getPropertyNames().stream()
                            .filter(name -> isInProfile(name, key, profiles))
                            .anyMatch(name -> isSet(source.getValue(name))));
  }

  /** Dev Services give their addresses as defaults, which rank below every file. */
  private static boolean isSetByDevServices(ConfigSourceContext config, String key) {
    return !value(config, key).isEmpty()
        && config.getValue(key).getConfigSourceOrdinal() < ConfigSource.DEFAULT_ORDINAL;
  }

  private static boolean isOfThisRun(ConfigSource source, List<String> profiles) {
    String name = source.getName();
    return (source.getOrdinal() >= ORDINAL_OF_THIS_RUN && !name.contains(COPIES))
        || SOURCE_OF_TESTS.matcher(name).find()
        || profiles.stream().anyMatch(profile -> name.contains("application-" + profile + "."));
  }

  /** Whether the name is the key with a prefix like {@code %test.} or {@code %dev,test.}. */
  private static boolean isInProfile(String name, String key, List<String> profiles) {
    if (!name.startsWith("%") || !name.endsWith("." + key)) {
      return false;
    }
    String prefix = name.substring(1, name.length() - key.length() - 1);
    return Stream.of(prefix.split(",", -1)).anyMatch(profiles::contains);
  }

  private static boolean isSet(@Nullable String value) {
    return value != null && !value.isBlank();
  }

  private static String value(ConfigSourceContext config, String key) {
    try {
      ConfigValue value = config.getValue(key);
      return value == null || value.getValue() == null ? "" : value.getValue().strip();
    } catch (IllegalArgumentException | NoSuchElementException unreadable) {
      // It is reported where the key is used.
      return "";
    }
  }
}
