package io.election.cdi;

import io.election.member.keys.KeySource;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.jspecify.annotations.Nullable;

/** Reads the keys from MicroProfile Config. Loaded only where the server has that API. */
record MicroProfileKeys(Config config) implements KeySource {

  static KeySource orPlain(ClassLoader loader) {
    try {
      return new MicroProfileKeys(ConfigProvider.getConfig(loader));
    } catch (IllegalStateException noImplementation) {
      return PlainKeys.ofThisProcess(loader);
    }
  }

  @Override
  public @Nullable String value(String key) {
    return config.getConfigValue(key).getValue();
  }

  @Override
  public @Nullable String rawValue(String key) {
    return config.getConfigValue(key).getRawValue();
  }

  /** Leaves out the environment, whose source may list a dotted guess for each variable. */
  @Override
  public Collection<String> names() {
    Set<String> names = new TreeSet<>();
    for (ConfigSource source : config.getConfigSources()) {
      if (!source.getName().matches("(?i)(sys|system ?)?env.*")) {
        names.addAll(source.getPropertyNames());
      }
    }
    return names;
  }

  @Override
  public Collection<String> variables() {
    return PlainKeys.namesWithValues(System.getenv());
  }
}
