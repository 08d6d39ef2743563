package io.election.engines;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the tables of a lock's neighbours in {@code src/test/neighbours}, and that of the starter.
 */
@Tag("long")
@Timeout(1200)
class SpringBootNeighboursIT {

  private static final Path SOURCES = Path.of("src/test/neighbours");
  private static final Path TESTS_OF_STARTER =
      OutsideBuild.ROOT.resolve("frameworks/election-spring-boot-starter/src/test/java/org/acme");

  @Test
  void eachRowHasItsResult(@TempDir Path directory) throws IOException {
    OutsideBuild build = new OutsideBuild(directory);
    Path project = directory.resolve("project");
    Path tests = project.resolve("src/test/java/org/acme");
    List<String> tables =
        new ArrayList<>(
            List.of("KotlinNeighboursTest", "LibraryNeighboursTest", "ResilienceNeighboursTest"));
    for (String table : tables) {
      copy(SOURCES.resolve(table + ".java"), tests);
    }
    copy(TESTS_OF_STARTER.resolve("Contexts.java"), tests);
    copy(TESTS_OF_STARTER.resolve("SpringNeighboursTest.java"), tests);
    copy(SOURCES.resolve("KotlinShop.kt"), project.resolve("src/main/kotlin"));
    Files.writeString(
        project.resolve("pom.xml"),
        Files.readString(SOURCES.resolve("pom.xml")).replace("OUR_VERSION", build.version()));

    build.run(project, "test");

    tables.add("SpringNeighboursTest");
    for (String table : tables) {
      assertThat(project.resolve("target/surefire-reports/org.acme." + table + ".txt"))
          .content()
          .contains("Failures: 0, Errors: 0, Skipped: 0");
    }
  }

  private static void copy(Path file, Path folder) throws IOException {
    Files.copy(file, Files.createDirectories(folder).resolve(file.getFileName()));
  }
}
