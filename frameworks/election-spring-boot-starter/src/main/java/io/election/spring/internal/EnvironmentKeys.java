package io.election.spring.internal;

import io.election.member.keys.KeySource;
import io.election.member.keys.ListKeys;
import io.election.member.keys.Settings;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * Reads the keys from Spring's environment with relaxed binding: {@code election.drainTimeout},
 * {@code ELECTION_DRAIN_TIMEOUT} and {@code ELECTION_DRAINTIMEOUT} all set {@code
 * election.drain-timeout}.
 */
public final class EnvironmentKeys implements KeySource {

  private final ConfigurableEnvironment environment;

  public EnvironmentKeys(ConfigurableEnvironment environment) {
    this.environment = environment;
  }

  @Override
  public @Nullable String value(String key) {
    String raw = rawValue(key);
    return raw == null ? null : environment.resolveRequiredPlaceholders(raw);
  }

  @Override
  public @Nullable String rawValue(String key) {
    for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
      // As in Spring, all items of a list come from one source.
      String value = ListKeys.value(key, name -> text(source, name));
      if (value != null) {
        return value;
      }
    }
    return null;
  }

  private static @Nullable String text(ConfigurationPropertySource source, String name) {
    ConfigurationProperty property =
        source.getConfigurationProperty(ConfigurationPropertyName.adapt(name, '.'));
    return property == null ? null : property.getValue().toString();
  }

  @Override
  public Collection<String> names() {
    Set<String> names = new TreeSet<>();
    for (PropertySource<?> source : environment.getPropertySources()) {
      if (source instanceof EnumerablePropertySource<?> listed
          && !(source instanceof SystemEnvironmentPropertySource)) {
        for (String name : listed.getPropertyNames()) {
          if (name.startsWith("election.")) {
            names.add(canonical(name));
          }
        }
      }
    }
    return names;
  }

  /** YAML and Spring write the id of a member as {@code election.members[2]}, too. */
  private static String canonical(String name) {
    return Settings.defaults().keySet().stream()
        .filter(key -> letters(key).equals(letters(name)))
        .findFirst()
        .orElseGet(() -> name.replaceFirst("^(election\\.members)\\[([0-9]+)]$", "$1.$2"));
  }

  private static String letters(String name) {
    return name.replace("-", "").replace("_", "").toLowerCase(Locale.ROOT);
  }

  @Override
  public Collection<String> variables() {
    List<String> variables = new ArrayList<>();
    for (PropertySource<?> source : environment.getPropertySources()) {
      if (source instanceof SystemEnvironmentPropertySource system) {
        for (Map.Entry<String, Object> variable : system.getSource().entrySet()) {
          if (variable.getKey().startsWith("ELECTION_")
              && !Objects.toString(variable.getValue(), "").isBlank()
              && !isWithoutDashes(variable.getKey())) {
            variables.add(variable.getKey());
          }
        }
      }
    }
    return variables;
  }

  /** Spring reads this spelling, so it must not be reported as a near miss. */
  private static boolean isWithoutDashes(String variable) {
    return Settings.defaults().keySet().stream()
        .anyMatch(key -> key.replace("-", "").replace('.', '_').equalsIgnoreCase(variable));
  }
}
