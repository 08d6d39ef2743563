package io.election.quarkus;

import io.election.member.keys.KeySource;
import io.election.member.keys.Settings;
import io.election.member.keys.StartRefusedException;
import io.smallrye.config.DefaultValuesConfigSource;
import io.smallrye.config.SmallRyeConfig;
import java.util.Collection;
import java.util.Map;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.jspecify.annotations.Nullable;

/** The configuration of Quarkus as a source of keys. */
record ConfigKeys(SmallRyeConfig config) implements KeySource {

  private static boolean isEnvironment(@Nullable String source) {
    return source != null && source.startsWith("EnvConfigSource");
  }

  @Override
  public @Nullable String value(String key) {
    return isOfApplication(key) ? null : config.getConfigValue(key).getValue();
  }

  @Override
  public @Nullable String rawValue(String key) {
    return isOfApplication(key) ? null : config.getConfigValue(key).getRawValue();
  }

  /**
   * On a backend, also one that tests replace, {@code node.id} may be the application's own key.
   */
  private boolean isOfApplication(String key) {
    if (!key.equals("node.id")
        || (value(KeyValues.REPLACED_ENGINE) == null
            && Settings.unchecked(this).otherEngine().isEmpty())) {
      return false;
    }
    try {
      String written = String.valueOf(config.getConfigValue(key).getValue());
      return Settings.unchecked(KeySource.of(Map.of(key, written))).nodeId().isEmpty();
    } catch (StartRefusedException noId) {
      return true;
    }
  }

  @Override
  public Collection<String> names() {
    return StreamSupport.stream(config.getPropertyNames().spliterator(), false).toList();
  }

  @Override
  public Collection<String> variables() {
    return sources()
        .filter(source -> isEnvironment(source.getName()))
        .flatMap(source -> source.getProperties().entrySet().stream())
        .filter(variable -> !variable.getValue().isBlank())
        .map(Map.Entry::getKey)
        .toList();
  }

  @Override
  public boolean isVariable(String key) {
    return isEnvironment(config.getConfigValue(key).getSourceName());
  }

  @Override
  public boolean isWritten(String key) {
    return sources()
        .filter(source -> !(source instanceof DefaultValuesConfigSource))
        .anyMatch(source -> source.getValue(key) != null);
  }

  private Stream<ConfigSource> sources() {
    return StreamSupport.stream(config.getConfigSources().spliterator(), false);
  }
}
