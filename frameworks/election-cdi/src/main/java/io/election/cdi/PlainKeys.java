package io.election.cdi;

import io.election.member.keys.KeySource;
import io.election.member.keys.StartRefusedException;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.net.URL;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Reads the keys where there is no MicroProfile Config, from its three default sources and in its
 * order: system properties, environment variables, and a file.
 */
record PlainKeys(Properties system, Map<String, String> environment, Properties file)
    implements KeySource {

  private static final String FILE = "META-INF/microprofile-config.properties";

  static PlainKeys ofThisProcess(ClassLoader loader) {
    Properties file = new Properties();
    try {
      List<URL> copies = Collections.list(loader.getResources(FILE));
      // The first one on the class path wins.
      Collections.reverse(copies);
      for (URL copy : copies) {
        URLConnection connection = copy.openConnection();
        // A cached jar would stay open after a redeployment.
        connection.setUseCaches(false);
        try (Reader text =
            new InputStreamReader(connection.getInputStream(), StandardCharsets.UTF_8)) {
          file.load(text);
        }
      }
    } catch (IOException | IllegalArgumentException unreadable) {
      throw new StartRefusedException(
          unreadable, "%s cannot be read: %s", FILE, String.valueOf(unreadable.getMessage()));
    }
    return new PlainKeys(System.getProperties(), System.getenv(), file);
  }

  static List<String> namesWithValues(Map<String, String> environment) {
    return environment.entrySet().stream()
        .filter(variable -> !variable.getValue().isBlank())
        .map(Map.Entry::getKey)
        .toList();
  }

  @Override
  public @Nullable String value(String key) {
    String variable = key.replaceAll("[^A-Za-z0-9]", "_").toUpperCase(Locale.ROOT);
    return system.getProperty(key, environment.getOrDefault(variable, file.getProperty(key)));
  }

  @Override
  public Collection<String> names() {
    Set<String> names = new TreeSet<>(file.stringPropertyNames());
    names.addAll(system.stringPropertyNames());
    return names;
  }

  @Override
  public Collection<String> variables() {
    return namesWithValues(environment);
  }
}
