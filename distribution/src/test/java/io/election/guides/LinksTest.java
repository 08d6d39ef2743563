package io.election.guides;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Links in the project's Markdown, Javadoc and messages lead to a file and a heading. */
class LinksTest {

  private static final Path PROJECT = Path.of("..").toAbsolutePath().normalize();
  private static final Set<String> GENERATED = Set.of("target", "node_modules");
  private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^ *```.*?^ *```$");
  private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");
  private static final Pattern HTML_ANCHOR = Pattern.compile("<a id=\"([^\"]+)\"");
  private static final Pattern RELATIVE_LINK = Pattern.compile("]\\((?![a-z]+:)([^)\\s]+)\\)");
  private static final Pattern PAGE_OF_MANUAL = Pattern.compile("(docs/[\\w/-]+\\.md(#[\\w-]+)?)");
  private static final String SOURCE =
      ".*\\.(java|js|html|json|ya?ml|xml|properties|service|cfg|sh)";

  @Test
  void noLinkIsBroken() throws IOException {
    List<Path> pages = pages(PROJECT);
    List<String> broken = new ArrayList<>();
    for (Path page : pages) {
      brokenLinks(page).forEach(link -> broken.add(PROJECT.relativize(page) + ": " + link));
    }

    assertThat(pages).contains(PROJECT.resolve("README.md"));
    assertThat(broken).isEmpty();
  }

  @Test
  void sourcesNameOnlyPagesThatExist() throws IOException {
    List<String> named = new ArrayList<>();
    for (Path source : files(PROJECT, SOURCE)) {
      if (!source.toString().contains("/src/test/")) {
        find(PAGE_OF_MANUAL, source).forEach(named::add);
      }
    }

    assertThat(named).isNotEmpty();
    assertThat(broken(PROJECT.resolve("README.md"), named)).isEmpty();
  }

  @Test
  void theIndexListsEveryPage() throws IOException {
    Path docs = PROJECT.resolve("docs");
    Path index = docs.resolve("README.md");
    List<Path> listed = links(index).stream().map(docs::resolve).toList();

    assertThat(pages(docs)).filteredOn(page -> !listed.contains(page)).containsExactly(index);
  }

  @Test
  void missingFilesAndHeadingsAreFound(@TempDir Path directory) throws IOException {
    Path page =
        Files.writeString(
            directory.resolve("page.md"),
            """
            ## `run --election`, again
            [a](#run---election-again) [b](page.md#comment) [c](gone.md) [d](https://example.org)
            <a id="named"></a>[e](#named)
            ```
            # comment
            ```
            """);

    assertThat(brokenLinks(page)).containsExactly("page.md#comment", "gone.md");
  }

  private static List<Path> pages(Path directory) throws IOException {
    return files(directory, ".*\\.md");
  }

  private static List<Path> files(Path directory, String pattern) throws IOException {
    List<Path> found = new ArrayList<>();
    try (Stream<Path> files = Files.list(directory)) {
      for (Path file : files.toList()) {
        String name = file.getFileName().toString();
        if (name.matches(pattern)) {
          found.add(file);
        } else if (Files.isDirectory(file) && !name.startsWith(".") && !GENERATED.contains(name)) {
          found.addAll(files(file, pattern));
        }
      }
    }
    return found;
  }

  private static List<String> brokenLinks(Path page) throws IOException {
    return broken(page, links(page));
  }

  private static List<String> broken(Path page, List<String> links) throws IOException {
    List<String> broken = new ArrayList<>();
    for (String link : links) {
      String[] parts = link.split("#", 2);
      Path target = parts[0].isEmpty() ? page : page.resolveSibling(parts[0]);
      if (!Files.exists(target) || (parts.length == 2 && !anchors(target).contains(parts[1]))) {
        broken.add(link);
      }
    }
    return broken;
  }

  private static List<String> links(Path page) throws IOException {
    return find(RELATIVE_LINK, page).toList();
  }

  private static List<String> anchors(Path page) throws IOException {
    return Stream.concat(find(HEADING, page).map(LinksTest::anchor), find(HTML_ANCHOR, page))
        .toList();
  }

  /** Derives the anchor of a heading as GitHub does. */
  private static String anchor(String heading) {
    return heading.toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N}_ -]", "").replace(' ', '-');
  }

  private static Stream<String> find(Pattern pattern, Path page) throws IOException {
    String prose = CODE_BLOCK.matcher(Files.readString(page)).replaceAll("");
    return pattern.matcher(prose).results().map(match -> match.group(1));
  }
}
