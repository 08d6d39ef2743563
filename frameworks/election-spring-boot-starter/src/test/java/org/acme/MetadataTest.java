package org.acme;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.member.keys.Settings;
import io.election.spring.ElectionAutoConfiguration;
import java.io.InputStream;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** An IDE offers each key that the starter reads, with its default. */
class MetadataTest {

  private static final String FILE = "META-INF/spring-configuration-metadata.json";

  private static final Pattern PROPERTY =
      Pattern.compile(
          "\\{\"name\": \"(election\\.[^\"]*)\".*?(?:\"defaultValue\": \"?([^\"]*?)\"?)?},?\n");

  private static final Set<String> OF_QUARKUS =
      Set.of(
          "election.dashboard",
          "election.last-words",
          "election.security.open-steering",
          "election.security.tls-configuration");

  @Test
  void metadataListsTheKeys() throws Exception {
    Map<String, String> expected = new TreeMap<>(Settings.defaults());
    expected.keySet().removeAll(OF_QUARKUS);
    // These have no fixed name, or another default than in Quarkus.
    expected.putAll(
        Map.of("election.members", "", "election.engine", "", "election.transport", ""));

    Map<String, String> listed = new TreeMap<>();
    for (URL file :
        Collections.list(ElectionAutoConfiguration.class.getClassLoader().getResources(FILE))) {
      try (InputStream text = file.openStream()) {
        Matcher property =
            PROPERTY.matcher(new String(text.readAllBytes(), StandardCharsets.UTF_8));
        while (property.find()) {
          listed.put(property.group(1), Objects.toString(property.group(2), ""));
        }
      }
    }

    assertThat(listed).as("the starter's %s", FILE).isEqualTo(expected);
  }
}
