package io.election.quarkus;

import static org.assertj.core.api.Assertions.assertThat;

import io.election.member.keys.Settings;
import io.smallrye.config.ConfigMappings.ConfigClass;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The table of keys on the reference page is what {@link ElectionKeys} says. */
class ConfigurationReferenceTest {

  private static final Path PAGE = Path.of("../../docs/reference/configuration.md");
  private static final Path KEYS = Path.of("src/main/java/io/election/quarkus/ElectionKeys.java");

  /** The beginning of an interface, or a comment with the key that it describes. */
  private static final Pattern DECLARATION =
      Pattern.compile(
          "interface (?<group>\\w+) \\{"
              + "|/\\*\\*(?<comment>(?:(?!\\*/).)*)\\*/\\s+"
              + "(?:@WithDefault\\(\"(?<default>[^\"]*)\"\\)\\s+)?"
              + "(?<type>ConfigValue|Map<String, ConfigValue>) (?<name>\\w+)\\(\\);",
          Pattern.DOTALL);

  @Test
  void theTableIsWhatTheKeysSay() throws IOException {
    List<String> table = table(Files.readString(KEYS));

    assertThat(table).hasSize(mapping().size());
    assertThat(Files.readString(PAGE)).contains(String.join("\n", table));
  }

  @Test
  void theNodeKnowsTheSameKeysAndDefaults() {
    Map<String, String> fixed = new TreeMap<>();
    mapping().forEach((key, value) -> fixed.put(key, value == null ? "" : value));
    fixed.keySet().removeIf(key -> key.endsWith("*"));

    assertThat(Settings.defaults()).as("KeyTable in election-node").isEqualTo(fixed);
  }

  private static Map<String, String> mapping() {
    return ConfigClass.configClass(ElectionKeys.class).getProperties();
  }

  private static List<String> table(String source) {
    List<String> rows = new ArrayList<>();
    String group = "";
    Matcher declaration = DECLARATION.matcher(source);
    while (declaration.find()) {
      if (declaration.group("group") != null) {
        group =
            declaration.group("group").equals("ElectionKeys")
                ? "election."
                : "election." + written(declaration.group("group")) + ".";
      } else {
        String written = declaration.group("default");
        rows.add(
            "| `%s` | %s | %s |"
                .formatted(
                    group + written(declaration.group("name")) + key(declaration),
                    written == null ? "–" : "`" + written + "`",
                    markdown(declaration.group("comment"))));
      }
    }
    return rows;
  }

  /** What stands behind a name that is there for each member or user. */
  private static String key(Matcher declaration) {
    if (!declaration.group("type").startsWith("Map")) {
      return "";
    }
    return declaration.group("name").equals("members") ? ".ID" : ".USER";
  }

  /** {@code heartbeatInterval} is {@code heartbeat-interval}. */
  private static String written(String name) {
    return name.replaceAll("(?<=[a-z])(?=[A-Z])", "-").toLowerCase(Locale.ROOT);
  }

  private static String markdown(String comment) {
    return comment
        .replaceAll("\\s*\\n\\s*\\*? ?", " ")
        .replaceAll("\\{@code ([^}]*)}", "`$1`")
        .replaceAll("</?i>", "*")
        .strip();
  }
}
