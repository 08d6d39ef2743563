package io.election.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;

/**
 * The files that the last release has written. A new release replaces them with {@code
 * -Dbaseline.write=true}.
 */
final class Baseline {

  private Baseline() {}

  /**
   * @param present what this version would put into the file
   */
  static byte[] read(String name, byte[] present) throws IOException {
    Path file = Path.of("../release/baseline", name);
    if (Boolean.getBoolean("baseline.write")) {
      Files.createDirectories(file.getParent());
      Files.write(file, present);
    }
    return Files.readAllBytes(file);
  }

  static String read(String name, String present) throws IOException {
    return new String(read(name, present.getBytes(StandardCharsets.UTF_8)), StandardCharsets.UTF_8);
  }

  /** Lines may be added, but none may go or change. */
  static void isKeptBy(String name, Collection<String> present) throws IOException {
    List<String> released =
        read(name, String.join("\n", new TreeSet<>(present)) + "\n")
            .lines()
            .filter(line -> !line.isEmpty())
            .toList();
    assertThat(released).isNotEmpty();
    assertThat(released.stream().filter(line -> !present.contains(line)))
        .as("released, and gone or changed (release/baseline/%s)", name)
        .isEmpty();
  }
}
