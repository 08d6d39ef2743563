package io.election.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The Javadoc and the reference group the classes as {@code release/stable/api.txt} does. */
class ReadersTest {

  private static final Path ROOT = Path.of("../..");

  @Test
  void javadocGivesEachClassItsReader() throws IOException {
    Map<String, String> shown = new HashMap<>();
    String pom = Files.readString(ROOT.resolve("pom.xml"));
    for (MatchResult group : find("<title>For (.*)</title>\\s*<packages>(.*)<", pom)) {
      String packages = group.group(2).replace(".", "\\.").replace("*", ".*").replace(':', '|');
      StableClasses.api().stream()
          .filter(name -> name.matches("(" + packages + ")\\.[A-Z]\\w*"))
          .forEach(name -> shown.put(name, group.group(1)));
    }
    for (Path source : StableClassesTest.publishedSources()) {
      if (source.endsWith("package-info.java")) {
        shown.putAll(exceptionsIn(Files.readString(source)));
      }
    }

    assertThat(shown)
        .as(
            "give a package a group in pom.xml, and list other readers' classes in its package-info")
        .containsExactlyInAnyOrderEntriesOf(StableClasses.readers());
  }

  @Test
  void referenceHasARowWithClassesOfEachReader() throws IOException {
    Map<String, String> readers = StableClasses.readers();
    String page = Files.readString(ROOT.resolve("docs/reference/java.md"));
    String section = find("(?s)## Classes by reader\n(.*?)\n## ", page).get(0).group(1);
    List<MatchResult> rows = find("(?m)^\\| (.*?) \\|(.*`.*)", section);

    assertThat(rows.stream().map(row -> row.group(1)))
        .containsExactlyElementsOf(readers.values().stream().distinct().toList());
    for (MatchResult row : rows) {
      Stream<String> own =
          readers.keySet().stream().filter(name -> row.group(1).equals(readers.get(name)));
      assertThat(find("`@?([A-Z]\\w+)", row.group(2)).stream().map(name -> name.group(1)))
          .as("the classes for %s", row.group(1))
          .isNotEmpty()
          .isSubsetOf(own.map(StableClassesTest::simpleName).toList());
    }
  }

  /** Returns the readers of the classes that paragraphs like "For applications: …" list. */
  private static Map<String, String> exceptionsIn(String packageInfo) {
    String text = packageInfo.replaceAll("\\s*\n \\* ", " ");
    String prefix = find("(?m)^package (.*);", text).get(0).group(1) + ".";
    Map<String, String> readers = new HashMap<>();
    for (MatchResult paragraph : find("<p>For ([\\w ]+): ([^.]*)", text)) {
      find("@link (\\w+)", paragraph.group(2))
          .forEach(link -> readers.put(prefix + link.group(1), paragraph.group(1)));
    }
    return readers;
  }

  private static List<MatchResult> find(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().toList();
  }
}
