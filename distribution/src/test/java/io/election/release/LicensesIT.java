package io.election.release;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.election.process.NodeJar;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Compares the notices in node.jar with its classes, and with the jars that they came from. */
class LicensesIT {
  private static final String LICENSES = "META-INF/licenses/";
  private static final Pattern LIBRARY =
      Pattern.compile("(?m)^([^\\s:]+):([^\\s:]+):([^\\s:]+)\\R  licence: (.+)$");
  private static final Pattern NOTICE =
      Pattern.compile("(?i).*(licen[cs]e|notice)[^/]*(?<!\\.class)");

  /** Our own packages, and those that Quarkus generates. */
  private static final Pattern BUILT_HERE =
      Pattern.compile(
          "io/election/.*|io/quarkus/(runner|generated|deployment|arc/(setup|generator)"
              + "|rest/runtime|runtime/generated)/.*");

  private static ZipFile node;
  private static String text;
  private static List<Library> libraries;

  private record Library(String group, String name, String version, String licences) {
    String directory() {
      return group.replace('.', '/') + "/" + name + "/" + version + "/";
    }

    ZipFile open() throws IOException {
      // The list has one entry for the jars of all systems.
      String system = name.equals("netty-tcnative-boringssl-static") ? "-linux-x86_64" : "";
      String jar = directory() + name + "-" + version + system + ".jar";
      return new ZipFile(Path.of(System.getProperty("local.repository"), jar).toFile());
    }
  }

  @BeforeAll
  static void readTheList() throws IOException {
    node = new ZipFile(NodeJar.PATH.toFile());
    text = new String(read(node, LICENSES + "THIRD-PARTY.txt"), UTF_8);
    libraries =
        LIBRARY
            .matcher(text)
            .results()
            .map(line -> new Library(line.group(1), line.group(2), line.group(3), line.group(4)))
            .toList();
    assertThat(libraries).extracting(Library::name).contains("h2", "netty-common", "quarkus-core");
  }

  @AfterAll
  static void close() throws IOException {
    node.close();
  }

  /**
   * Quarkus resolves the dependencies by itself, and can ship one that Maven takes for a test's.
   */
  @Test
  void everyPackageBelongsToAListedLibrary() throws IOException {
    Set<String> unlisted = packages(node);
    for (Library library : libraries) {
      try (ZipFile jar = library.open()) {
        unlisted.removeAll(packages(jar));
      }
    }
    assertThat(unlisted).filteredOn(BUILT_HERE.asMatchPredicate().negate()).isEmpty();
  }

  @Test
  void everyLibraryKeepsItsOwnNotices() throws IOException {
    for (Library library : libraries) {
      try (ZipFile jar = library.open()) {
        for (String notice : notices(jar)) {
          assertThat(read(node, LICENSES + library.directory() + notice))
              .as("%s of %s", notice, library)
              .isEqualTo(read(jar, notice));
        }
      }
    }
  }

  /** The general text of these licences names no copyright holder, but they demand one. */
  @Test
  void everyLibraryUnderBsdOrMitNamesItsCopyrightHolder() throws IOException {
    for (Library library : libraries) {
      if (library.licences().matches(".*(BSD|MIT(?!-0)).*")) {
        try (ZipFile jar = library.open()) {
          assertThat(!notices(jar).isEmpty() || text.contains("Notices of " + library.group()))
              .as("%s has a notice in its jar or in src/main/licenses/notices", library)
              .isTrue();
        }
      }
    }
  }

  @Test
  void everyLicenceHasItsText() throws IOException {
    for (Library library : libraries) {
      for (String licence : library.licences().split(", ", -1)) {
        assertThat(text)
            .contains(Files.readString(Path.of("src/main/licenses/texts", licence + ".txt")));
      }
    }
    assertThat(Path.of("../LICENSE")).hasBinaryContent(read(node, LICENSES + "LICENSE"));
  }

  private static List<String> notices(ZipFile jar) {
    return jar.stream().map(ZipEntry::getName).filter(NOTICE.asMatchPredicate()).toList();
  }

  private static Set<String> packages(ZipFile jar) {
    Set<String> packages = new TreeSet<>();
    jar.stream()
        .map(ZipEntry::getName)
        .filter(name -> name.endsWith(".class"))
        .forEach(name -> packages.add(name.substring(0, name.lastIndexOf('/') + 1)));
    return packages;
  }

  private static byte[] read(ZipFile jar, String name) throws IOException {
    ZipEntry entry = jar.getEntry(name);
    assertThat(entry).as("%s in %s", name, jar.getName()).isNotNull();
    return jar.getInputStream(entry).readAllBytes();
  }
}
