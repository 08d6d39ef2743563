package io.election.compatibility;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The lists in {@code release/stable}. */
final class StableClasses {

  private StableClasses() {}

  static List<String> api() throws IOException {
    return read("api.txt");
  }

  static List<String> all() throws IOException {
    return Stream.concat(api().stream(), read("retained.txt").stream()).toList();
  }

  private static List<String> read(String name) throws IOException {
    return Files.readAllLines(Path.of("../../release/stable", name)).stream()
        .filter(line -> !line.isBlank() && !line.startsWith("#"))
        .toList();
  }
}
