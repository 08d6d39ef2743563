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

/** Relative links in the project's Markdown lead to a file and a heading that exist. */
class LinksTest {

  private static final Path PROJECT = Path.of("..").toAbsolutePath().normalize();
  private static final Set<String> GENERATED = Set.of("target", "node_modules");
  private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^ *```.*?^ *```$");
  private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");
  private static final Pattern HTML_ANCHOR = Pattern.compile("<a id=\"([^\"]+)\"");
  private static final Pattern RELATIVE_LINK = Pattern.compile("]\\((?![a-z]+:)([^)\\s]+)\\)");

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
    List<Path> pages = new ArrayList<>();
    try (Stream<Path> files = Files.list(directory)) {
      for (Path file : files.toList()) {
        String name = file.getFileName().toString();
        if (name.endsWith(".md")) {
          pages.add(file);
        } else if (Files.isDirectory(file) && !name.startsWith(".") && !GENERATED.contains(name)) {
          pages.addAll(pages(file));
        }
      }
    }
    return pages;
  }

  private static List<String> brokenLinks(Path page) throws IOException {
    List<String> broken = new ArrayList<>();
    for (String link : links(page)) {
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
