package io.election.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Nobody who reads the name of a class has to ask which one is meant. */
class ClassNamesTest {

  private static final PathMatcher MAIN_CLASS =
      FileSystems.getDefault().getPathMatcher("glob:**/src/main/java/**/[A-Z]*.java");

  @Test
  void noTwoClassesShareAName() throws IOException {
    List<String> names =
        MainSources.all().stream()
            .filter(MAIN_CLASS::matches)
            .filter(ClassNamesTest::isOfProduct)
            .map(file -> file.getFileName().toString())
            .toList();

    assertThat(names).contains("Election.java").doesNotHaveDuplicates();
  }

  /** Examples and sample applications show the same job in each framework. */
  private static boolean isOfProduct(Path file) {
    return file.toString().contains("/src/main/java/io/election/");
  }
}
