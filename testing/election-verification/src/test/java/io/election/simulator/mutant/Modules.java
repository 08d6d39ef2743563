package io.election.simulator.mutant;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Where the mutants are, and the sources that they change. */
final class Modules {

  private static final Pattern MODULE = Pattern.compile("<module>(.*)</module>");

  private Modules() {}

  /** Maven says where the module is; elsewhere the tests run in it. */
  static Path verification() {
    return Path.of(System.getProperty("basedir", "")).toAbsolutePath();
  }

  static Path project() {
    return verification().resolve("../..").normalize();
  }

  static String source(String file) {
    return MODULE
        .matcher(read(project().resolve("pom.xml")))
        .results()
        .map(module -> project().resolve(module.group(1)).resolve("src/main/java").resolve(file))
        .filter(Files::exists)
        .findFirst()
        .map(Modules::read)
        .orElseThrow(
            () -> new IllegalStateException("the mutant no longer applies: there is no " + file));
  }

  static List<Path> javaFiles(Path root) {
    try (Stream<Path> files = Files.walk(root)) {
      return files.filter(file -> file.toString().endsWith(".java")).toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
