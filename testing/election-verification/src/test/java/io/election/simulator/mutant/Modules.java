package io.election.simulator.mutant;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Where the mutants are, and the sources that they change. */
final class Modules {

  private Modules() {}

  /** Maven says where the module is; elsewhere the tests run in it. */
  static Path verification() {
    return Path.of(System.getProperty("basedir", "")).toAbsolutePath();
  }

  static String source(String file) {
    for (String module :
        List.of(
            "election-api",
            "election-tasks",
            "election-engine",
            "storage-file",
            "tools/election-simulator",
            "election-client")) {
      Path source =
          verification().resolve("../..").resolve(module).resolve("src/main/java").resolve(file);
      if (Files.exists(source)) {
        try {
          return Files.readString(source);
        } catch (IOException e) {
          throw new UncheckedIOException(e);
        }
      }
    }
    throw new IllegalStateException("the mutant no longer applies: there is no " + file);
  }
}
