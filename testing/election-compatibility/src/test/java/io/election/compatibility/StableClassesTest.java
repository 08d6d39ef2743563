package io.election.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Each public class of a published jar is either listed as API or left out of the Javadoc. */
class StableClassesTest {

  private static final Path ROOT = Path.of("../..");
  private static final Path POM = ROOT.resolve("pom.xml");

  @Test
  void javadocShowsExactlyTheListedClasses() throws IOException {
    String excluded = String.join(",", find("<sourceFileExclude>(.*?)<", POM));
    var internals = FileSystems.getDefault().getPathMatcher("glob:{" + excluded + "}");
    List<String> documented =
        publicClasses().stream()
            .filter(name -> !internals.matches(Path.of(name.replace('.', '/') + ".java")))
            .toList();

    assertThat(without(documented, StableClasses.api()))
        .as(
            "new public classes; move them to an internal package, or add them to release/stable/api.txt")
        .isEmpty();
    assertThat(without(StableClasses.api(), documented))
        .as("listed classes that are gone, or that a sourceFileExclude in pom.xml hides")
        .isEmpty();
  }

  @Test
  void newPublicClassesAreStableOrInAnInternalPackage() throws IOException {
    List<String> unmarked =
        without(publicClasses(), StableClasses.all()).stream()
            .filter(name -> !name.contains(".internal."))
            .toList();

    assertThat(without(unmarked, StableClasses.unmarked()))
        .as("new public classes; move them to a package that is named internal")
        .isEmpty();
    assertThat(without(StableClasses.unmarked(), unmarked))
        .as("outdated lines of release/stable/unmarked.txt")
        .isEmpty();
  }

  @Test
  void guidesAndExamplesOfferOnlyListedClasses() throws IOException {
    Set<String> named = new HashSet<>();
    for (String place : List.of("README.md", "docs/howto", "docs/integration", "docs/reference")) {
      for (Path page : files(ROOT.resolve(place), ".md")) {
        named.addAll(find("(?:`[@.]?(?:\\w+\\()?|io\\.election\\.[a-z0-9.]+)([A-Z]\\w+)", page));
      }
    }
    try (Stream<Path> examples = Files.list(ROOT.resolve("examples"))) {
      for (Path example : examples.toList()) {
        for (Path source : files(example.resolve("src/main"), ".java")) {
          named.addAll(find("io\\.election\\.[a-z0-9.]+([A-Z]\\w+)", source));
        }
      }
    }
    assertThat(named).contains("KeySource", "MicrometerInstruments", "LeaderOnly");
    StableClasses.api().forEach(name -> named.remove(simpleName(name)));
    // Applications use only its name, which ReleasedShopTest keeps. It cannot load without Spring.
    named.remove("ElectionAutoConfiguration");

    assertThat(publicClasses().stream().filter(name -> named.contains(simpleName(name))))
        .as("internal classes that a guide or an example names; add them to release/stable/api.txt")
        .isEmpty();
  }

  private static List<String> publicClasses() throws IOException {
    List<String> names = new ArrayList<>();
    for (Path source : publishedSources()) {
      for (String name : find("^public [a-z@ -]+ ([A-Z]\\w*)", source)) {
        names.add(find("^package (.*);", source).get(0) + "." + name);
      }
    }
    return names;
  }

  static List<Path> publishedSources() throws IOException {
    List<Path> sources = new ArrayList<>();
    for (String module : find("<module>(.*?)<", POM)) {
      Path directory = ROOT.resolve(module);
      // Only a published jar has a module name.
      if (Files.readString(directory.resolve("pom.xml")).contains("<module.name>")) {
        sources.addAll(files(directory.resolve("src/main/java"), ".java"));
      }
    }
    return sources;
  }

  private static List<Path> files(Path place, String suffix) throws IOException {
    if (!Files.exists(place)) {
      return List.of();
    }
    try (Stream<Path> files = Files.walk(place)) {
      return files.filter(file -> file.toString().endsWith(suffix)).toList();
    }
  }

  /** Returns the first group of each match. */
  private static List<String> find(String pattern, Path file) throws IOException {
    return Pattern.compile(pattern, Pattern.MULTILINE)
        .matcher(Files.readString(file))
        .results()
        .map(match -> match.group(1))
        .toList();
  }

  private static List<String> without(List<String> names, List<String> others) {
    return names.stream().filter(name -> !others.contains(name)).toList();
  }

  static String simpleName(String name) {
    return name.substring(name.lastIndexOf('.') + 1);
  }
}
