package io.election.quarkus;

import io.election.framework.internal.FenceRows;
import io.quarkus.runtime.LaunchMode;
import io.smallrye.config.PropertiesConfigSourceLoader;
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

  private static final String PRODUCTION_FILE = "application-prod.properties";

  private PrivateNode() {}

  static FenceRows fenceRows(Config config, LaunchMode mode) {
    if (mode == LaunchMode.NORMAL
        || KeyValues.otherEngine(config).isPresent()
        || Stream.concat(
                StreamSupport.stream(config.getConfigSources().spliterator(), false),
                ofProduction())
            .noneMatch(PrivateNode::namesEngineOrCluster)) {
      return FenceRows.SHARED;
    }
    if (mode == LaunchMode.DEVELOPMENT) {
      return FenceRows.DEV;
    }
    boolean joinsCluster =
        KeyValues.unchecked(config).nodeId().isPresent()
            && config.getOptionalValue(KeyValues.REPLACED_ENGINE, String.class).isEmpty();
    return joinsCluster ? FenceRows.SHARED : FenceRows.TEST;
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
