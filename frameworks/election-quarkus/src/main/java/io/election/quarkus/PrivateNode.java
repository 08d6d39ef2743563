package io.election.quarkus;

import io.election.framework.fence.ApplicationFences;
import io.election.framework.internal.FenceRowChoice;
import io.election.framework.internal.FenceRows;
import io.election.framework.internal.RunFacts;
import io.quarkus.runtime.LaunchMode;
import io.smallrye.config.ConfigValue;
import io.smallrye.config.EnvConfigSource;
import io.smallrye.config.PropertiesConfigSourceLoader;
import io.smallrye.config.SmallRyeConfig;
import java.nio.file.Path;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.spi.ConfigSource;

/** Recognizes a lone node of tests or dev mode that replaces a configured engine or cluster. */
final class PrivateNode {

  private static final Pattern ENGINE_OR_CLUSTER =
      Pattern.compile("election\\.(engine|client\\.urls|join|members\\.\\d+)");

  private static final Pattern SOURCE_OF_TESTS =
      Pattern.compile("test-classes|resources.test|application-test\\.|DevServices");

  private static final String PRODUCTION_FILE = "application-prod.properties";

  private PrivateNode() {}

  static RunFacts facts(Config config, LaunchMode mode) {
    if (mode == LaunchMode.NORMAL
        || KeyValues.otherEngine(config).isPresent()
        || (mode == LaunchMode.TEST && joinsCluster(config))) {
      return RunFacts.ORDINARY;
    }
    return new RunFacts(
        mode == LaunchMode.TEST ? RunFacts.Kind.LONE_TEST : RunFacts.Kind.LONE_DEV_MODE,
        () -> replacesEngineOrCluster(config),
        () -> hasDatabaseOfTest(config));
  }

  /** For tests: returns the rows that would keep a run with these keys away from production. */
  static FenceRows fenceRows(Config config, LaunchMode mode) {
    FenceRowChoice choice =
        FenceRowChoice.of(
            facts(config, mode),
            () -> config.getOptionalValue(FenceRows.KEY, Boolean.class),
            () -> false);
    return choice == FenceRowChoice.SHARED_AT_RISK ? FenceRows.TEST : choice.rows();
  }

  private static boolean joinsCluster(Config config) {
    return KeyValues.unchecked(config).nodeId().isPresent()
        && config.getOptionalValue(KeyValues.REPLACED_ENGINE, String.class).isEmpty();
  }

  private static boolean replacesEngineOrCluster(Config config) {
    return Stream.concat(
            StreamSupport.stream(config.getConfigSources().spliterator(), false), ofProduction())
        .anyMatch(PrivateNode::namesEngineOrCluster);
  }

  /** Decides only about a warning. Dev Services rank below files, and overrides above variables. */
  private static boolean hasDatabaseOfTest(Config config) {
    String source =
        ApplicationFences.dataSourceName(KeyValues.unchecked(config))
            .map(name -> name + ".")
            .orElse("");
    ConfigValue url =
        config
            .unwrap(SmallRyeConfig.class)
            .getConfigValue("quarkus.datasource." + source + "jdbc.url");
    return url.getValue() != null
        && (url.getProfile() != null
            || url.getValue().matches("jdbc:(h2:mem|tc):.*")
            || url.getSourceOrdinal() < ConfigSource.DEFAULT_ORDINAL
            || url.getSourceOrdinal() > EnvConfigSource.ORDINAL
            || SOURCE_OF_TESTS.matcher(url.getSourceName()).find());
  }

  /** Quarkus does not load the file of another profile. */
  private static Stream<ConfigSource> ofProduction() {
    ClassLoader loader = Thread.currentThread().getContextClassLoader();
    String beside = Path.of("config", PRODUCTION_FILE).toUri().toString();
    try {
      return Stream.concat(
          PropertiesConfigSourceLoader.inClassPath(PRODUCTION_FILE, 0, loader).stream(),
          PropertiesConfigSourceLoader.inFileSystem(beside, 0, loader).stream());
    } catch (RuntimeException unreadable) {
      // It may be encrypted in a checkout, and this run does not need it.
      return Stream.empty();
    }
  }

  /** Looks in every profile, since {@code %prod} hides a key from this run. */
  private static boolean namesEngineOrCluster(ConfigSource source) {
    return source.getPropertyNames().stream()
        .filter(name -> ENGINE_OR_CLUSTER.matcher(name.replaceFirst("^%[^.]+\\.", "")).matches())
        .map(name -> Objects.requireNonNullElse(source.getValue(name), "").strip())
        .anyMatch(value -> !value.isEmpty() && !value.equals(KeyValues.RAFT));
  }
}
